//! What this system says of the events and inputs that all systems share.

use crate::spec::action::ACQUIRE;
use quorumscope_engine::declarations::needs::Condition::Never;
use quorumscope_engine::declarations::wording::{Wording, shared};
use quorumscope_engine::text;

pub(crate) const WORDING: &[Wording] = &[
    shared::action(ACQUIRE.name).caption(text!("{Node} is asked to acquire the lock.")),
    shared::inputs(&["restart.lost_writes"]).needs(&[Never(text!(
        "all state is one record, so any lost write loses all of it"
    ))]),
];
