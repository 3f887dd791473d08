//! The tour's controller. The screens of other lessons are run by the feature `lesson`.

use crate::browser::chapters;
use quorumscope_course::library::TOUR;
use quorumscope_model::action::{Action, Change};
use quorumscope_model::state::course::tour;
use quorumscope_model::state::{Controller, Signal, State};

pub(super) struct Tour;

impl Controller for Tour {
    fn apply(&self, state: &mut State, action: &Action) -> bool {
        let Action::Change(Change::Study(action)) = action else {
            return false;
        };
        let source = || chapters::outline_or_retry(TOUR);
        if !tour::apply_in_tour(state, action, source) {
            return false;
        }
        chapters::dismiss_failure(&mut state.notice);
        if let Some(press) = chapters::take_early_press() {
            tour::apply_in_tour(state, &press, source);
        }
        true
    }

    fn on(&self, state: &mut State, signal: Signal<'_>) {
        if matches!(signal, Signal::Advanced) {
            tour::advance_tour(state);
        }
    }
}
