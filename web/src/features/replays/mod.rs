//! The replays that find a run's steps: for the clicker, and for a figure whose steps the build has
//! not stored.

use crate::features::Feature;
use quorumscope_model::state::Controller;
use quorumscope_model::state::features::Replaying;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Replaying)
    }
}
