//! Atomic commit's wording for events and inputs that all systems share.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::declarations::wording::{Wording, shared};

pub(crate) const WORDING: &[Wording] = &[shared::absence(0).cue(Cue::blocked(
    "Nobody can decide until the coordinator returns.",
))];
