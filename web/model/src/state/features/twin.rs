//! Derives the *twin* of a figure, which is a second run shown beside the first.
//!
//! The twin is derived again after each change of the first run. The feature *Side by side*
//! (`comparison`) then keeps both runs at the same instant.

pub mod picture;

use super::comparison::{Comparing, comparison_lags, sync_comparison};
use crate::action::External;
use crate::edit::twin::{Twin, TwinRun};
use crate::edit::variation::Variation;
use crate::state::{Controller, Signal, State};
use crate::study::Shared;
use crate::ui::Notice;
use quorumscope_engine::declarations::account::Callouts;
use quorumscope_engine::scenario::Scenario;
use quorumscope_scene::layout::LayoutCache;
use std::rc::Rc;
use std::task::Poll;

/// The twin of the run on the stage.
#[derive(Default)]
pub(crate) struct Pairing {
    has_asked_for_system: bool,
    /// The twin that the address describes. The outer `None` means that the address has not been
    /// read yet, and the inner `None` that its value is invalid.
    #[expect(clippy::option_option, reason = "unread differs from wrong")]
    twin: Option<Option<Twin>>,
    /// The main run from which `run` was derived.
    first: Option<Rc<Scenario>>,
    run: Option<(Rc<TwinRun>, Shared<Scenario>)>,
    /// Which violation the twin marks on its stage.
    pub(crate) callouts: Callouts,
    layouts: [LayoutCache; 2],
}

impl Pairing {
    pub(crate) const fn is_shown(&self) -> bool {
        self.run.is_some()
    }

    /// Returns the twin's scenario and title.
    pub(super) fn given(&self) -> Option<(Shared<Scenario>, Rc<str>)> {
        let (run, scenario) = self.run.as_ref()?;
        Some((scenario.clone(), run.titles[1].as_str().into()))
    }

    /// Returns the variation with which the full page shows the twin.
    pub(crate) fn variation(&self) -> Option<&Variation> {
        self.twin.as_ref()?.as_ref()?.variation()
    }

    pub(crate) fn show(&mut self, run: Option<Rc<TwinRun>>) {
        self.run = run.map(|run| {
            let scenario = Shared::new(run.scenario.clone());
            (run, scenario)
        });
    }
}

/// Returns whether the address asks for a twin.
#[must_use]
pub fn is_requested(state: &State) -> bool {
    requested(state).is_some()
}

/// Returns whether the figure's picture shows two runs, or will once the twin has been derived.
#[must_use]
pub fn takes_stage(state: &State) -> bool {
    state.has_twin() || is_requested(state) && state.track.features.twin.first.is_none()
}

/// Returns whether the twin has yet to reach the instant of the first run.
#[must_use]
pub fn lags(state: &State) -> bool {
    state.has_twin() && !state.playback.is_playing() && comparison_lags(state)
}

fn requested(state: &State) -> Option<&String> {
    state.options.figure.as_ref()?.twin.as_ref()
}

/// Returns the twin of the run on the stage. The result is pending until it is known whether that
/// run has a twin.
pub(super) fn current(state: &State) -> Poll<Option<Rc<TwinRun>>> {
    let pairing = &state.track.features.twin;
    let is_current =
        (pairing.first.as_ref()).is_some_and(|run| Rc::ptr_eq(run, &state.track.scenario));
    if is_current || !is_requested(state) {
        Poll::Ready(pairing.run.as_ref().map(|(run, _)| Rc::clone(run)))
    } else {
        Poll::Pending
    }
}

/// The controller that keeps a figure's twin in step with its first run.
pub struct Twinning;

impl Controller for Twinning {
    fn start(&self, state: &mut State) {
        Comparing.start(state);
    }

    fn on(&self, state: &mut State, signal: Signal<'_>) {
        if !matches!(signal, Signal::Advanced | Signal::Refreshing) {
            return;
        }
        let is_new = state.is_restored() && current(state).is_pending() && derive(state);
        if follow_callouts(state)
            || is_new
            || state.has_twin() && matches!(signal, Signal::Advanced)
        {
            sync_comparison(state);
        }
        if matches!(signal, Signal::Refreshing) {
            Comparing.on(state, signal);
        }
    }
}

/// Derives the twin of the run on the stage. Returns false while the twin's system is being loaded.
fn derive(state: &mut State) -> bool {
    let Some(value) = requested(state).cloned() else {
        return false;
    };
    let main_run = Rc::clone(&state.track.scenario);
    // The address is parsed only once, as soon as the twin's system is available.
    if state.track.features.twin.twin.is_none() {
        if let Some(absent) = Twin::missing(&value) {
            if !std::mem::replace(&mut state.track.features.twin.has_asked_for_system, true) {
                state.load_then(absent, External::SystemLoaded.into());
            }
            return false;
        }
        let authors_run = state.ui.side.original.as_ref().unwrap_or(&main_run);
        let twin = Twin::read(&value, &state.environment.address(), authors_run);
        state.track.features.twin.twin = Some(reported(state, twin));
    }
    let twin = state.track.features.twin.twin.iter().flatten().next();
    let run = twin.map(|twin| twin.run(&main_run));
    let run = run.and_then(|run| reported(state, run));
    let pairing = &mut state.track.features.twin;
    pairing.show(run.map(Rc::new));
    pairing.first = Some(main_run);
    true
}

/// Returns the value of `result`, or adds its error to the notice. After an error, the figure shows
/// its first run alone.
fn reported<T>(state: &mut State, result: Result<T, String>) -> Option<T> {
    let report = |problem: String| {
        let existing_text = state.notice.as_ref().map_or("", |notice| &notice.text);
        if !existing_text.contains(&problem) {
            let text = format!("{existing_text} {problem}");
            state.notice = Some(Notice::info(text.trim_start().into()));
        }
    };
    result.map_err(report).ok()
}

/// Makes the twin mark only the violation that the figure tells. Returns whether this changed
/// anything.
fn follow_callouts(state: &mut State) -> bool {
    let figure = state.track.features.figure.shown();
    let sides = (figure.as_ref()).and_then(|figure| figure.current()?.sides.as_ref());
    let callouts = &mut state.track.features.twin.callouts;
    sides.is_some_and(|sides| std::mem::replace(callouts, sides[1].callouts) != sides[1].callouts)
}
