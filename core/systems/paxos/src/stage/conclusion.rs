//! Sums up a Paxos run for the caption that appears when playback pauses at the outcome.

use super::{Run, is_multi, quorums};
use crate::Node;
use crate::spec::properties::Agreement;
use quorumscope_engine::t;

/// Returns a sentence that says what was chosen, and how many nodes have learned it.
pub(crate) fn conclusion(run: &Run<'_>) -> Option<String> {
    let agreement = run.world.checker::<Agreement>()?;
    let ballots = agreement.ballots;
    let Some((latest, _)) = agreement.latest else {
        return Some(t!(
            "No value was chosen in {ballots:# ballot|# ballots}",
            ballots
        ));
    };
    let mut chosen = agreement.votes.chosen(latest.slot, quorums(run).accept);
    let other = chosen.find(|proposal| proposal.value != latest.value);
    let value = latest.value.shown();
    let decisions = run.nodes.iter().filter_map(Node::decisions);
    let informed_count = decisions
        .filter(|decision| decision.get(latest.slot) == Some(latest.value))
        .count();
    Some(match other {
        Some(other) => t!(
            "Both {some} and {last} were chosen",
            some = other.value.shown(),
            last = value
        ),
        None if is_multi(run) => t!(
            "{count:# value was|# values were} chosen in {ballots:# ballot|# ballots}",
            count = agreement.chosen,
            ballots
        ),
        None => t!(
            "The value {last} was chosen, and {count:# node knows|# nodes know} it",
            last = value,
            count = informed_count
        ),
    })
}
