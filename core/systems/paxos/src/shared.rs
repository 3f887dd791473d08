//! Adapts the engine's general narration to Paxos, by giving the script action `propose` a caption
//! of its own.

use crate::spec::action::PROPOSE;
use quorumscope_engine::declarations::wording::{Wording, shared};
use quorumscope_engine::text;

pub(crate) const WORDING: &[Wording] =
    &[shared::action(PROPOSE.name).caption(text!("{Node} wants the value {value}."))];
