//! What this system says of the events and inputs that all systems share.

use crate::spec::action::PROPOSE;
use quorumscope_engine::declarations::wording::{Wording, shared};
use quorumscope_engine::text;

pub(crate) const WORDING: &[Wording] =
    &[shared::action(PROPOSE.name).caption(text!("{Node} wants the value {value}."))];
