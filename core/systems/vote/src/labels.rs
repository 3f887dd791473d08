//! Encodes the rounds, estimates and decisions of the vote in the engine's generic labels and
//! claims.

use crate::spec::stages::index::{BEGINS_FOR_0, BEGINS_FOR_1, DECIDES_0, DECIDES_1};
use quorumscope_engine::model::protocol::{Claim, Label};

pub(crate) const fn round_label(round: u32) -> Label {
    Label {
        view: round,
        sequence: 0,
        digest: 0,
    }
}

/// Returns the stage of a process that begins a round with this estimate.
pub(crate) const fn initial_stage(estimate: bool) -> u8 {
    if estimate { BEGINS_FOR_1 } else { BEGINS_FOR_0 }
}

/// Returns the stage of a process that has decided this value.
pub(crate) const fn decided_stage(value: bool) -> u8 {
    if value { DECIDES_1 } else { DECIDES_0 }
}

/// Builds the claim that a process has reached `stage` in `round`, on the strength of this many
/// `votes`.
pub(crate) const fn reached(stage: u8, votes: u32, round: u32) -> Claim {
    Claim::Reached {
        stage,
        label: round_label(round),
        votes,
    }
}
