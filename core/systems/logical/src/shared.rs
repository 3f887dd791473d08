//! Adapts the engine's general narration and restart options to logical clocks.
//!
//! Scripted events get no general caption, because the stages that nodes report already describe
//! them. A restart never loses the clocks, so the options that lose state do not apply.

use quorumscope_engine::declarations::wording::{Wording, shared};

pub(crate) const WORDING: &[Wording] = &[
    shared::EVENT_ACTION.untold(),
    shared::HAPPENED.untold(),
    shared::NO_DISK,
];
