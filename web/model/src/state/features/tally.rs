//! Loads what counts and draws the tally, for the systems that vote.

use crate::hooks;
use crate::state::{Controller, State};
use crate::ui::Dialog;

/// Enables the tally on the stage.
pub struct Tallies;

impl Controller for Tallies {
    fn start(&self, state: &mut State) {
        hooks::install_tally();
        state.compared.invalidate();
    }
}

/// Whether a run on the stage may show a tally.
#[must_use]
pub fn has_votes(state: &State) -> bool {
    let view = &state.view;
    // A shared figure may have room for them where this stage has none.
    let is_shared = state.ui.place.dialog == Some(Dialog::Share) && view.present.has_votes();
    // The inspector of a message shows the table of a view change.
    let is_inspected = view.details.is_some() && view.present.has_votes();
    is_shared
        || is_inspected
        || view.shows_tally()
        || view.compared_runs().any(|run| {
            let board = &run.present.board;
            run.present.has_votes() && (!board.has_rings() || board.is_vote_table())
        })
}
