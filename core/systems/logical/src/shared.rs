//! What this system says of the events and inputs that all systems share.

use quorumscope_engine::declarations::wording::{Wording, shared};

pub(crate) const WORDING: &[Wording] = &[
    shared::EVENT_ACTION.untold(),
    shared::HAPPENED.untold(),
    shared::NO_DISK,
];
