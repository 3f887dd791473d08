//! How steps and messages are encoded in the labels of the trace.

use crate::path::Path;
use quorumscope_engine::model::protocol::{Claim, Label, NodeId};

/// A `Claim::Reached`, which reports to the checkers a general's `stage` for this commander's
/// order.
pub(crate) const fn reached(stage: u8, commander: NodeId, votes: u32) -> Claim {
    Claim::Reached {
        stage,
        label: label(0, Path::of(commander)),
        votes,
    }
}

/// The trace label of a round and relay path.
pub(crate) const fn label(round: u32, path: Path) -> Label {
    Label {
        view: round,
        sequence: path.number(),
        digest: 0,
    }
}
