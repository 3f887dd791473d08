//! Adapts the inputs that all systems share to gossip. A restart can lose only as many writes as a
//! node's undo log holds.

use crate::node::UNDO_BUDGET;
use quorumscope_engine::declarations::needs::Condition::Within;
use quorumscope_engine::declarations::wording::{Wording, shared};

pub(crate) const WORDING: &[Wording] = &[shared::inputs(&["restart.lost_writes"]).needs(&[
    Within(|scenario| (UNDO_BUDGET / (usize::from(scenario.servers()) + 1) + 1) as i64),
])];
