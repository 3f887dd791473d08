//! Finds when a protocol's reaction to faults is over.
//!
//! The reaction consists of the narrated rules that the run applies, but that the same run without
//! the faults never does.

use crate::outcome::compare::factors::{Cause, without};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::replay::trials::Trials;
use quorumscope_engine::replay::{replay, until};
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;

/// A reaction is over once none of its rules has applied for this many message delays.
const QUIET_DELAYS: u64 = 4;

/// Returns when the first reaction to `faults`, at or after `since`, is over. Returns `None` if no
/// reaction is found.
pub(super) async fn end(world: &dyn World, faults: &[Cause], since: Time) -> Option<Time> {
    let scenario = world.scenario();
    let trials = Trials::of(world);
    let without_faults = trials.run(&without(scenario, faults)?).await?;
    let notable = |event: &Event| match event.kind {
        EventKind::RuleApplied(rule, _) if rule.narrated && event.at >= since => Some(rule),
        _ => None,
    };
    // Collect the rules that the run applies even without the faults.
    let mut usual_rules = Vec::new();
    let mut last_reaction_at = None::<Time>;
    replay(&*without_faults, &mut |_, events| {
        for rule in events.iter().filter_map(notable) {
            usual_rules.extend(Some(rule.name).filter(|name| !usual_rules.contains(name)));
        }
        until(false)
    })
    .await;
    // Follow the real run until no other rule has applied for a while. If the latency has no upper
    // bound, 100 ms stands in for it.
    let delay = scenario.latency.upper_bound().unwrap_or(Span::from_ms(100));
    replay(world, &mut |past, events| {
        let now = past.now();
        let mut rules = events.iter().filter_map(notable);
        if last_reaction_at.is_some_and(|last| now.since(last) > delay.times(QUIET_DELAYS)) {
            return until(true);
        } else if rules.any(|rule| !usual_rules.contains(&rule.name)) {
            last_reaction_at = Some(now);
        }
        until(false)
    })
    .await;
    last_reaction_at
}
