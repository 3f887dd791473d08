//! How steps and messages are encoded in the labels of the trace.

use quorumscope_engine::model::protocol::{Claim, Label};

pub(crate) const fn round_label(round: u32) -> Label {
    Label {
        view: round,
        sequence: 0,
        digest: 0,
    }
}

pub(crate) const fn reached(stage: u8, votes: u32, round: u32) -> Claim {
    Claim::Reached {
        stage,
        label: round_label(round),
        votes,
    }
}
