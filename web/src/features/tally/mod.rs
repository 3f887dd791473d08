//! The tally of votes, for the tables that show them.

use crate::features::Feature;
use quorumscope_model::state::Controller;
use quorumscope_model::state::features::tally::Tallies;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Tallies)
    }
}
