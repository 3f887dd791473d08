//! Moves a figure's controls through the positions that the parameter `then` lists.
//!
//! A *position* is an extra step after the author's steps, and shows the point of its own run. That
//! run is the run of the previous position with one control moved, as a reader would move it.
//!
//! A button acts at the point of the previous run, so the figure reaches a new position by passing
//! through all earlier ones, without showing them. The runs are then kept. A position therefore has
//! the same run after Page Down, after Page Up and after a reload.

mod reading;

pub(crate) use reading::edit;
pub use reading::read;

use super::{StepSearch, stepping};
use crate::action::{Action, Change, Navigation};
use crate::state::{State, settings};
use crate::view::figure::Position;
use quorumscope_engine::scenario::Scenario;
use quorumscope_session::playback::{Pause, PlaybackCommand};
use std::rc::Rc;

/// The runs of the positions that the figure has visited, beginning with the author's run.
#[derive(Default)]
pub(super) struct Visited {
    runs: Vec<Rc<Scenario>>,
}

impl Visited {
    /// Returns the run of a position, if it has been visited. Position 0 is the author's run.
    pub(super) fn run(&self, position: usize) -> Option<&Rc<Scenario>> {
        self.runs.get(position)
    }

    fn has(&self, position: usize, run: &Scenario) -> bool {
        (self.run(position)).is_some_and(|visited| visited.canonical() == run.canonical())
    }
}

/// Returns whether a figure is waiting for the code that presses a button.
#[must_use]
pub fn needs_editing(state: &State) -> bool {
    matches!(state.track.features.figure.work, StepSearch::Pressing)
}

/// Checks whether a new run belongs to the expected position. Any other change cancels the move to
/// a position.
pub(super) fn follow_run(state: &mut State, run: &Rc<Scenario>, is_authors: bool) {
    let figure = &mut state.track.features.figure;
    let Some(shown) = figure.shown().filter(|shown| !shown.further.all.is_empty()) else {
        return;
    };
    // A host page may send the author's run after the figure has opened.
    let is_other_figure = is_authors && !figure.visited.has(0, run);
    if is_other_figure {
        figure.visited.runs = vec![Rc::clone(run)];
    }
    let is_expected = !is_other_figure && figure.visited.has(shown.further.reached, run);
    figure.change(|shown| {
        let further = &mut shown.further;
        further.is_left = !is_expected && !is_authors;
        if !is_expected {
            further.goal = None;
        }
        if !is_expected && is_authors {
            further.reached = 0;
        }
    });
}

/// Starts moving to a dot. The dots number the author's steps first, and then all positions.
pub(super) fn travel(state: &mut State, dot: usize) -> Option<()> {
    let figure = &mut state.track.features.figure;
    let shown = figure.shown()?;
    let further = &shown.further;
    // Start from the dot's own position if that has been visited, and otherwise from the last
    // visited position.
    let nearest_visited = (further.position_of(dot)).min(figure.visited.runs.len().checked_sub(1)?);
    figure.presentation.forget_changes();
    figure.change(|shown| shown.further.goal = Some(dot));
    if further.is_left || nearest_visited != further.reached {
        restore(state, nearest_visited);
    } else if shown.is_current || needs_editing(state) {
        proceed(state);
    }
    Some(())
}

/// Takes the next step towards the goal: shows the goal if it belongs to the run on the stage, and
/// otherwise moves the next control. The steps of the run on the stage must be known.
pub(super) fn proceed(state: &mut State) -> Option<()> {
    let figure = &mut state.track.features.figure;
    let shown = figure.shown()?;
    let further = &shown.further;
    let goal = further.goal?;
    if further.position_of(goal) == further.reached {
        figure.change(|shown| {
            shown.further.goal = None;
            shown.is_current = true;
        });
        super::compare(state);
        let is_position = further.reached > 0;
        stepping::go_to(state, if is_position { usize::MAX } else { goal }, false);
        return Some(());
    }
    // The next position has been visited before, so its run is known.
    if figure.visited.run(further.reached + 1).is_some() {
        restore(state, further.reached + 1);
        return Some(());
    }
    // While a button waits for its code, every frame repeats this call, so go to the point only
    // once.
    if shown.is_current {
        stepping::go_to(state, usize::MAX, false);
        state.track.session.continue_move(&mut || true);
        let figure = &mut state.track.features.figure;
        figure.change(|shown| shown.is_current = false);
    }
    // Move the control of the next position, as a reader would.
    let is_moved = match further.all.get(further.reached)? {
        Position::Setting(field, value) => {
            let authors_run = state.track.features.figure.visited.run(0)?;
            // `read` has already tried this edit. If it fails all the same, the position repeats
            // the previous run.
            if let Ok(edit) = edit(*field, value, &state.track.scenario, authors_run) {
                state.edits.field = None;
                state.dispatch(Action::Edit(edit));
                state.edits.field = None;
            }
            true
        }
        Position::Button(title) => {
            let mut buttons = shown.buttons.iter();
            let button = buttons.find(|button| button.experiment.title == *title)?;
            state.apply_by_controller(&Change::Experiment(button.experiment).into())
        }
    };
    if !is_moved {
        state.track.features.figure.work = StepSearch::Pressing;
        return None;
    }
    settings::finish_search(state);
    let run = Rc::clone(&state.track.scenario);
    state.track.features.figure.visited.runs.push(run);
    await_steps(state, further.reached + 1);
    Some(())
}

/// Puts the run of a visited position on the stage.
fn restore(state: &mut State, position: usize) {
    let runs = &state.track.features.figure.visited.runs;
    let run = Rc::clone(&runs[position]);
    state.ui.side.original = Some(Rc::clone(&runs[0]));
    let now = state.track.session.destination();
    state.edits.field = None;
    settings::finish_search(state);
    state.track.session.replace(&run);
    state.on_run_changed();
    // Stay at the same instant, which gives the picture closest to the coming one.
    state.navigate(&Navigation::PauseAt(now));
    await_steps(state, position);
}

/// Records that the run on the stage belongs to `position`, and makes the figure request that run's
/// steps.
fn await_steps(state: &mut State, position: usize) {
    state.playback.apply(PlaybackCommand::Pause(Pause::Moment));
    let figure = &mut state.track.features.figure;
    figure.request = None;
    figure.film = None;
    figure.work = StepSearch::Done;
    figure.change(|shown| {
        shown.is_current = false;
        shown.further.reached = position;
        shown.further.is_left = false;
    });
}
