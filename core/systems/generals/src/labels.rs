//! How steps and messages are encoded in the labels of the trace.

use crate::path::Path;
use quorumscope_engine::model::protocol::{Claim, Label, NodeId};

/// Returns the claim that tells the checkers that a general has reached `stage` for this
/// commander's order.
pub(crate) const fn reached(stage: u8, commander: NodeId, votes: u32) -> Claim {
    Claim::Reached {
        stage,
        label: label(0, Path::of(commander)),
        votes,
    }
}

/// Returns the trace label for a round and a relay path.
pub(crate) const fn label(round: u32, path: Path) -> Label {
    Label {
        view: round,
        sequence: path.number(),
        digest: 0,
    }
}
