//! Conflicts on the stage: what a traitor tells whom, the facts of a violation, and the line of a
//! partition.

use crate::features::Feature;
use quorumscope_model::state::Controller;
use quorumscope_model::state::features::conflicts::Conflicts;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Conflicts)
    }
}
