//! Adapts the engine's restart options to the vote. A process keeps all of its state in a restart
//! or none, so the options for a partial loss do not apply.

use quorumscope_engine::declarations::wording::{Wording, shared};

pub(crate) const WORDING: &[Wording] = &[shared::ALL_OR_NOTHING];
