//! What this system says of the events and inputs that all systems share.

use crate::node::UNDO_BUDGET;
use quorumscope_engine::declarations::needs::Condition::Within;
use quorumscope_engine::declarations::wording::{Wording, shared};

pub(crate) const WORDING: &[Wording] = &[shared::inputs(&["restart.lost_writes"]).needs(&[
    Within(|it| (UNDO_BUDGET / (usize::from(it.servers()) + 1) + 1) as i64),
])];
