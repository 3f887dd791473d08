//! The view of one instant, for a picture or a frame of a film.

use super::features::comparison;
use super::features::outcome::Explaining;
use super::startup::Startup;
use super::{Environment, State};
use crate::action::Navigation;
use crate::address::RequestedRun;
use crate::address::link_view::LinkView;
use crate::address::options::Options;
use crate::view::View;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::replay::slices::pause;
use quorumscope_engine::scenario::Scenario;
use quorumscope_scene::theme::Theme;
use std::cell::Cell;
use std::rc::Rc;

/// How many batches of steps a session makes in one slice.
const ROUNDS_PER_SLICE: u32 = 8;

/// How much of a frame's time each look at the clock uses up, in milliseconds.
pub(super) const TICK_MS: f64 = 0.1;

/// No browser. Its clock moves only when it is read, so the work of a frame is the same everywhere.
#[derive(Default)]
pub(super) struct Headless {
    /// By how many milliseconds. At 0 it stands still, and no work is left for a later frame.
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

/// A paused page at the start of a run, with the speed and the viewpoint of `shown`. `normal_speed`
/// is that of its 1×.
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

/// Moves such a page to an instant.
pub(super) async fn seek(state: &mut State, at: Time) {
    state.track.session.set_min_end(at);
    state.navigate(&Navigation::PauseAt(at));
    finish_seek(state).await;
    state.track.update_if_changed(Span::ZERO);
    state.refresh();
}

/// Finishes a seek without frames, each of which would read all messages in flight.
pub(super) async fn finish_seek(state: &mut State) {
    while state.track.session.busy() {
        pause().await;
        state.continue_seek();
    }
}

/// What the page shows of a run alone, with the moment, the selection and the viewpoint of `shown`.
/// It works in [slices](quorumscope_engine::replay::slices).
pub async fn view_in_slices(scenario: &Scenario, shown: &LinkView, hides_faults: bool) -> Rc<View> {
    let options = Options {
        hides_faults,
        ..Options::default()
    };
    let run = RequestedRun {
        scenario: scenario.clone(),
        view: shown.clone(),
        ..RequestedRun::default()
    };
    let mut startup = Startup::of(options, Ok(run), &Headless::default());
    let session = &mut startup.session;
    let slice = || {
        let mut rounds = 0..ROUNDS_PER_SLICE;
        move || rounds.next().is_some()
    };
    while session.busy() {
        session.continue_move(&mut slice());
        pause().await;
    }
    session.precompute(&mut slice());
    while session.is_precomputing() {
        pause().await;
        session.precompute(&mut slice());
    }
    let mut state = State::new(startup, Rc::new(Headless::default()));
    let nodes = state.track.scenario.membership.services().end;
    let (target, viewpoint) = shown.focus(nodes);
    state.ui.selection.focus_on(target, viewpoint);
    state.install(0, &Explaining);
    state.track.update_if_changed(Span::ZERO);
    state.refresh();
    state.view
}

/// Whether the view has reached the present instant, with the verdict of each run.
#[must_use]
pub fn is_view_final(state: &State) -> bool {
    state.track.features.outcomes.are_final()
        && !(state.view.clock.busy
            || comparison::comparison_lags(state)
            || state.is_comparison_stale())
}
