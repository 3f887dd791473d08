//! Runs the replays that find the steps of a run, and that find what a setting has changed.
//!
//! The replays pull in all the code that explains a run. To keep that code in a separate download,
//! the figure reaches them only through a trait object, and the clicker only through their
//! controller.

use super::{FigureState, ReplayResult, StepSearch};
use crate::action::{Action, UiAction};
use crate::state::features::clicker;
use crate::state::{Controller, Signal, State};
use crate::view::slider::Moved;
use crate::view::telling::Request;
use quorumscope_engine::replay::slices::Sliced;
use quorumscope_session::hooks::IS_SPLIT;
use std::rc::Rc;

pub(super) trait Replays {
    /// Starts the replays that find the steps of the requested run.
    fn find_steps(&self, request: Request) -> Sliced<'static, ReplayResult>;
    /// Starts comparing a changed run with an earlier one. Returns `None` if the run's sentence
    /// needs no comparison.
    fn compare(&self, figure: &FigureState) -> Option<Sliced<'static, ReplayResult>>;
}

/// The controller that lets a figure and the clicker replay their run.
pub struct Replaying;

impl Controller for Replaying {
    fn start(&self, state: &mut State) {
        state.track.features.figure.replays = Some(&Self);
    }

    fn apply(&self, state: &mut State, action: &Action) -> bool {
        let Action::Ui(UiAction::Clicker(direction)) = action else {
            return false;
        };
        clicker::press(state, *direction);
        true
    }

    fn on(&self, state: &mut State, signal: Signal<'_>) {
        if matches!(signal, Signal::Advanced) {
            clicker::work(state);
        }
    }
}

/// Returns the replays, if their code has been loaded. A build that is not split always has them.
pub(super) const fn available_replays(
    loaded: Option<&'static dyn Replays>,
) -> Option<&'static dyn Replays> {
    if const { IS_SPLIT } {
        loaded
    } else {
        Some(&Replaying)
    }
}

/// Returns whether a figure is waiting for the code of the replays.
#[must_use]
pub const fn needs_replays(state: &State) -> bool {
    matches!(state.track.features.figure.work, StepSearch::Unstarted)
}

impl Replays for Replaying {
    fn find_steps(&self, request: Request) -> Sliced<'static, ReplayResult> {
        Box::pin(async move { ReplayResult::Instant(request.find_steps().await) })
    }

    fn compare(&self, figure: &FigureState) -> Option<Sliced<'static, ReplayResult>> {
        let shown = figure.shown()?;
        let instant = shown.current().filter(|instant| !instant.stands_alone)?;
        let at = instant.at;
        let sentence = Rc::clone(&instant.sentence);
        let run = Rc::clone(&figure.request.as_ref()?.run);
        let earlier = match shown.further.shown() {
            // Compare a position with the previous position, which the class has just seen.
            Some(_) => [figure.visited.run(shown.further.reached - 1).cloned(), None],
            // A drag passes through many values, so try the author's run before the previous run.
            None => [Some(shown.original.clone()?), figure.former.clone()],
        };
        Some(Box::pin(async move {
            for earlier_run in earlier.iter().flatten() {
                if let Some(moved) = Moved::of_setting(earlier_run, &run, &shown.fields, at).await {
                    return ReplayResult::Change(moved.after(sentence).describe().await);
                }
            }
            ReplayResult::Change(None)
        }))
    }
}
