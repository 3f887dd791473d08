//! Sums up a run of atomic commit for the caption that is shown when playback pauses at the
//! outcome.

use super::{Run, participants};
use crate::Phase;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};

/// Returns sentences that say what the participants decided, and which live participants stay in
/// doubt.
pub(crate) fn conclusion(run: &Run<'_>) -> Option<String> {
    let count = |phase| {
        participants(run)
            .filter(|(_, node)| node.phase == phase)
            .count() as u64
    };
    let in_doubt = participants(run)
        .filter(|(id, node)| node.phase.is_in_doubt() && run.world.node_status(*id).up);
    let in_doubt: Vec<NodeId> = in_doubt.map(|(id, _)| id).collect();
    let committed = count(Phase::Committed);
    let aborted = count(Phase::Aborted);
    let template = match (committed, aborted) {
        (0, 0) => text!("No participant has decided[. {Who} {who:stays|stay} in doubt]"),
        (_, 0) => text!(
            "{committed} of {all:# participant|# participants} committed[, and {open:the other one has|the other # have} not decided][. {Who} {who:stays|stay} in doubt]"
        ),
        (0, _) => {
            text!(
                "{aborted} of {all:# participant|# participants} aborted[, and {open:the other one has|the other # have} not decided][. {Who} {who:stays|stay} in doubt]"
            )
        }
        _ => text!(
            "{committed} of {all} participants committed, but {aborted} aborted[, and {open:the other one has|the other # have} not decided][. {Who} {who:stays|stay} in doubt]"
        ),
    };
    let total = participants(run).count() as u64;
    let mut fields = Fields::new(run.membership())
        .number("committed", committed)
        .number("aborted", aborted)
        .number("all", total)
        .nodes("who", &in_doubt);
    // The participants in doubt are named anyway, so the count is needed only if there are others.
    let undecided = total - committed - aborted;
    if undecided > in_doubt.len() as u64 {
        fields = fields.number("open", undecided);
    }
    Some(say(template, &fields).text)
}
