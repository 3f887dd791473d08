//! Broadcast's wording for events and inputs that all systems share.

use crate::spec::action::BROADCAST;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::declarations::wording::{Wording, shared};

pub(crate) const WORDING: &[Wording] = &[
    shared::action(BROADCAST.name).untold(),
    shared::named("content").means(Meaning::Cosmetic),
];
