//! Finds the steps of a run by replaying it. The steps are needed by a presenter's clicker, and by
//! a figure whose steps the build has not stored.
//!
//! The feature has no components. It only registers the controller `Replaying`.

use crate::features::Feature;
use quorumscope_model::state::Controller;
use quorumscope_model::state::features::Replaying;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Replaying)
    }
}
