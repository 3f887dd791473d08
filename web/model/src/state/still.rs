//! Runs a page without a browser, to draw pictures with captions and the frames of a film.
//!
//! Captions depend on the page's features and on its pace, so these pictures use a whole `State` in
//! order to match the page. A stage without a caption needs only the session's `Instant`.

use super::features::comparison;
use super::startup::Startup;
use super::{Environment, State};
use crate::action::Navigation;
use crate::address::RequestedRun;
use crate::address::link_view::LinkView;
use crate::address::options::Options;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::replay::slices::pause;
use quorumscope_engine::scenario::Scenario;
use quorumscope_scene::theme::Theme;
use std::cell::Cell;
use std::rc::Rc;

/// The time that passes with each reading of the headless clock, in milliseconds.
pub(super) const TICK_MS: f64 = 0.1;

/// An environment without a browser. Its clock moves only when it is read, so a frame does the same
/// work on every machine.
#[derive(Default)]
pub(super) struct Headless {
    /// The milliseconds by which each reading moves the clock. At 0 the clock stands still, and no
    /// work is left for a later frame.
    pub(super) tick: f64,
    pub(super) now: Cell<f64>,
}

impl Environment for Headless {
    fn now_ms(&self) -> f64 {
        self.now.replace(self.now.get() + self.tick)
    }
    fn address(&self) -> String {
        String::new()
    }
    fn entry_state(&self) -> Option<String> {
        None
    }
    fn stored(&self, _: &str) -> Option<String> {
        None
    }
    fn is_framed(&self) -> bool {
        false
    }
    fn device_memory(&self) -> Option<f64> {
        None
    }
    fn prefers_reduced_motion(&self) -> bool {
        false
    }
    fn theme(&self) -> Theme {
        Theme::Light
    }
}

/// Returns a paused page at the start of a run, with the speed and the viewpoint of `shown`.
/// `normal_speed` is the speed that the page calls 1×.
pub(super) fn page(
    scenario: &Scenario,
    shown: &LinkView,
    normal_speed: Option<f64>,
    hides_faults: bool,
) -> State {
    let environment = Rc::new(Headless {
        tick: TICK_MS,
        ..Headless::default()
    });
    let options = Options {
        autoplay: Some(false),
        hides_faults,
        ..Options::default()
    };
    let run = RequestedRun {
        scenario: scenario.clone(),
        speed: normal_speed,
        view: LinkView {
            speed: shown.speed,
            ..LinkView::default()
        },
        ..RequestedRun::default()
    };
    let mut state = State::new(Startup::of(options, Ok(run), &*environment), environment);
    let (_, viewpoint) = shown.focus(scenario.membership.services().end);
    state.ui.selection.focus_on(None, viewpoint);
    state
}

/// Moves a headless page to an instant, and rebuilds its view.
pub(super) async fn seek(state: &mut State, at: Time) {
    state.track.session.set_min_end(at);
    state.navigate(&Navigation::PauseAt(at));
    finish_seek(state).await;
    state.track.update_if_changed(Span::ZERO);
    state.refresh();
}

/// Finishes a seek without running frames, each of which would read all messages in flight.
pub(super) async fn finish_seek(state: &mut State) {
    while state.track.session.busy() {
        pause().await;
        state.continue_seek();
    }
}

/// Returns whether the view has reached the current instant, and has the verdict of each run.
#[must_use]
pub fn is_view_final(state: &State) -> bool {
    state.track.features.outcomes.are_final()
        && !(state.view.clock.busy
            || comparison::comparison_lags(state)
            || state.is_comparison_stale())
}
