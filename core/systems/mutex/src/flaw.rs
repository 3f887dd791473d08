//! Deliberate bugs of the mutual exclusion algorithms. The setting `broken` enables at most one.

use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::removable::{self, RemovableRule};

/// In Lamport's algorithm, a node enters as soon as it is first in its own queue.
pub(crate) const NO_WAIT: &str = "no-wait";
/// In Ricart-Agrawala, two nodes with equal timestamps both reply.
pub const NO_TIE_BREAK: &str = "no-tie-break";
/// In Maekawa's algorithm, a voter never asks for its vote back.
pub(crate) const NO_INQUIRE: &str = "no-inquire";
/// The storage accepts a write with any fencing token.
pub(crate) const NO_FENCING: &str = "no-fencing";

/// The bugs with their descriptions.
pub const REMOVABLE: &[RemovableRule] = super::removable::RULES;

/// The setting `broken`, with which a user enables one of the bugs in `REMOVABLE`.
pub(super) const SETTING: Parameter =
    removable::parameter(&removable::values::<{ REMOVABLE.len() + 1 }>(REMOVABLE));
