//! Shows conflicts on the stage: what a traitor tells each node, the facts of a violation, and the
//! line of a partition.
//!
//! The feature has no components. It only registers the controller `Conflicts`.

use crate::features::Feature;
use quorumscope_model::state::Controller;
use quorumscope_model::state::features::conflicts::Conflicts;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Conflicts)
    }
}
