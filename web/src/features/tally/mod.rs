//! Counts the votes of a run (the *tally*), for the tables that show them.
//!
//! The feature has no components. It only registers the controller `Tallies`.

use crate::features::Feature;
use quorumscope_model::state::Controller;
use quorumscope_model::state::features::tally::Tallies;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Tallies)
    }
}
