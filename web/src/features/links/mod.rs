//! The address: follows a new one, and keeps it up to date with the run.

use crate::features::Feature;
use quorumscope_model::state::Controller;
use quorumscope_model::state::features::links::Links;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Links)
    }
}
