//! How a protocol reacted to faults: the rules that it applied only because of them.

use super::factors::{Cause, without};
use crate::outcome::explainer::applied;
use crate::outcome::replay::{replay, until};
use crate::outcome::trials::Trials;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;

/// A reaction is over once none of its rules has applied for this many message delays.
const QUIET_DELAYS: u64 = 4;

/// The first series of notable rules that a run applies only because of some faults.
pub(crate) struct Reaction {
    pub(crate) from: Time,
    pub(crate) to: Time,
    /// Whether the first rule is a traitor's, and so part of the attack.
    pub(crate) is_attack: bool,
    /// The first rule, in its own sentence.
    pub(crate) says: String,
}

/// The reaction to `faults`, from an instant on.
pub(crate) async fn to(world: &dyn World, faults: &[Cause], since: Time) -> Option<Reaction> {
    let (scenario, trials) = (world.scenario(), Trials::of(world));
    let calm = trials.run(&without(scenario, faults)?).await?;
    let notable = |event: &Event| match event.what {
        EventKind::Because(rule, label) if rule.news && event.at >= since => {
            Some((event.node, rule, label))
        }
        _ => None,
    };
    let (mut usual, mut found) = (Vec::new(), None::<Reaction>);
    replay(&*calm, &mut |_, events| {
        for (_, rule, _) in events.iter().filter_map(notable) {
            usual.extend(Some(rule.name).filter(|it| !usual.contains(it)));
        }
        until(false)
    })
    .await;
    let delay = scenario.latency.upper_bound().unwrap_or(Span::from_ms(100));
    replay(world, &mut |past, events| {
        let (now, mut rules) = (past.now(), events.iter().filter_map(notable));
        match (&mut found, rules.find(|it| !usual.contains(&it.1.name))) {
            (Some(it), _) if now.since(it.to) > delay.times(QUIET_DELAYS) => return until(true),
            (Some(it), Some(_)) => it.to = now,
            (None, Some((node, rule, label))) => {
                let says = applied(past, node, rule, label);
                found = Some(Reaction {
                    from: now,
                    to: now,
                    is_attack: !past.node_status(node).honest,
                    says,
                });
            }
            (_, None) => {}
        }
        until(false)
    })
    .await;
    found
}
