//! Loads the code that counts votes for the table of votes, in systems that vote.
//!
//! This code, called the tally, is a download of its own. `has_votes` tells the page whether it is
//! needed.

use crate::state::{Controller, State};
use crate::ui::Dialog;
use quorumscope_scene::hooks;

/// The controller that enables the counting of votes.
pub struct Tallies;

impl Controller for Tallies {
    fn start(&self, state: &mut State) {
        hooks::install_tally();
        state.compared.invalidate();
    }
}

/// Returns whether the page may show a table of votes.
#[must_use]
pub fn has_votes(state: &State) -> bool {
    let view = &state.view;
    // A figure made in *Share* may have room for the table, even where this stage has none.
    let is_shared = state.ui.place.dialog == Some(Dialog::Share) && view.present.has_votes();
    // The inspector of a message shows the table of a view change.
    let is_inspected = view.details.is_some() && view.present.has_votes();
    let has_table = view.present.board.is_vote_table()
        || view
            .compared_runs()
            .any(|run| run.present.board.is_vote_table());
    is_shared || is_inspected || has_table
}
