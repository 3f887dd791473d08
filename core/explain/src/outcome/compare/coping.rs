//! Finds out how a system without reasons of its own has coped with the faults of a run.
//!
//! Such a system gives a summary to the cue of each rule with which it handles a fault. A replay
//! shows which of these rules the run has applied. A rule that the run also applies without its
//! faults is left out, because it is part of the normal work rather than a response to them.

use crate::outcome::story;
use quorumscope_engine::declarations::cue::Sign;
use quorumscope_engine::replay::trials::{LONGEST_RUN, Trials};
use quorumscope_engine::replay::{replay_from_start, until};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::World;

/// The maximum number of summaries in an ending.
const MAX_SUMMARIES: usize = 3;

/// Returns the summaries, in English, of the first rules that the run applies only because of its
/// faults.
pub(super) async fn summaries(world: &dyn World, trials: &Trials) -> Vec<&'static str> {
    let scenario = world.scenario();
    let mut cues = story::cues(scenario).iter();
    if cues.all(|cue| cue.summary.is_empty()) || !trials.afford(world) {
        return Vec::new();
    }
    let mut found = applied(scenario, world.events()).await;
    if !found.is_empty() {
        let usual = applied(&scenario.baseline(), LONGEST_RUN).await;
        found.retain(|summary| !usual.contains(summary));
    }
    found.truncate(MAX_SUMMARIES);
    found
}

/// Returns the summaries of the rules that a scenario's run applies within `max_events`, in the
/// order of their first use.
async fn applied(scenario: &Scenario, max_events: u64) -> Vec<&'static str> {
    let cues = story::cues(scenario);
    let mut found = Vec::new();
    replay_from_start(scenario, max_events, &mut |_, events| {
        for event in events {
            if let EventKind::RuleApplied(rule, _) = event.kind
                && let Some(cue) = cues.iter().find(|cue| cue.sign == Sign::Rule(rule.name))
                && !cue.summary.is_empty()
                && !found.contains(&cue.summary)
            {
                found.push(cue.summary);
            }
        }
        until(false)
    })
    .await;
    found
}
