//! Loads what counts the votes for a table of them, for the systems that vote.

use crate::state::{Controller, State};
use crate::ui::Dialog;
use quorumscope_scene::hooks;

/// Enables the tally.
pub struct Tallies;

impl Controller for Tallies {
    fn start(&self, state: &mut State) {
        hooks::install_tally();
        state.compared.invalidate();
    }
}

/// Whether the page may show a table of votes.
#[must_use]
pub fn has_votes(state: &State) -> bool {
    let view = &state.view;
    // A shared figure may have room for them where this stage has none.
    let is_shared = state.ui.place.dialog == Some(Dialog::Share) && view.present.has_votes();
    // The inspector of a message shows the table of a view change.
    let is_inspected = view.details.is_some() && view.present.has_votes();
    let has_table = view.present.board.is_vote_table()
        || view
            .compared_runs()
            .any(|run| run.present.board.is_vote_table());
    is_shared || is_inspected || has_table
}
