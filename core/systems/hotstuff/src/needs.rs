//! What the settings need in order to have an effect.

use quorumscope_engine::declarations::needs::Condition::AtLeast;
use quorumscope_engine::declarations::needs::{Need, need};

/// A client has one request outstanding at a time.
pub(crate) const ALL: &[Need] = &[need(&["batch"], &[AtLeast("clients", 2)])];
