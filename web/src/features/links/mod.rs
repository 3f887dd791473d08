//! Keeps the page's address in step with the run: it opens a new address, and updates the address
//! when the run changes.
//!
//! The feature has no components. It only registers the controller `Links`.

use crate::features::Feature;
use quorumscope_model::state::Controller;
use quorumscope_model::state::features::links::Links;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Links)
    }
}
