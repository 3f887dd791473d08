//! The rules that the setting `broken` can remove from the Chandy-Lamport algorithm.

use super::flaw;
use super::rules::PAPER;
use quorumscope_engine::model::removable::RemovableRule;

pub(super) const RULES: &[RemovableRule] = &[
    RemovableRule::new(flaw::NO_CHANNEL_STATE, "conservation")
        .title("Record no channel state")
        .rule("A node records the transfers that arrive on a channel after its own recording and before that channel's marker.")
        .source(PAPER)
        .hint("Start a snapshot at a node while a transfer is on its way there."),
    RemovableRule::new(flaw::LATE_MARKER, "consistent-cut")
        .title("Send markers late")
        .rule("After recording, a node sends a marker on each outgoing channel before any other message.")
        .source(PAPER)
        .hint("Start a snapshot, and let the initiator make a transfer within the next 20 ms."),
];
