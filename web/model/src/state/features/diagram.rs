//! Prepares and draws the space-time diagram of the main run.
//!
//! Before each paint, the controller chooses the diagram's scale, which may compress intervals in
//! which nothing happens. It then fits the visible time range to the run, or to the events that a
//! lesson points out. `quorumscope_scene` does the drawing itself.

use crate::state::{Controller, Signal, State};
use crate::study::Study;
use crate::ui::BottomPanel;
use crate::view::figure::{FigureView, KeyInstant};
use quorumscope_scene::Scene;
use quorumscope_scene::overlay::Overlay;
use quorumscope_scene::spacetime::{Extent, Sources, Window, plain, spacetime_with};
use quorumscope_session::spotlight::Spotlight;
use quorumscope_session::visibility::Fact;

use quorumscope_engine::base::time::Time;
use quorumscope_engine::trace::event_log::EventLog;

/// The controller that fits the diagram's time range, and computes logical timestamps if the
/// diagram shows them.
pub struct Diagram;

impl Controller for Diagram {
    fn on(&self, state: &mut State, signal: Signal<'_>) {
        if let Signal::Painting = signal {
            let shows_timestamps = state.ui.shows_timestamps(state.track.scenario.spec)
                && state.ui.bottom.panel.has(BottomPanel::SpaceTime);
            let nodes = state.track.present.actors.len();
            state.track.marks.update_timestamps(nodes, shows_timestamps);
            compress_idle_time(state);
            fit_window(state);
            include_named_events(state);
        }
    }
}

/// Chooses how far the diagram's scale compresses idle time. The scale stays linear if two runs
/// share it, or if a lesson measures an interval on it.
fn compress_idle_time(state: &mut State) {
    let ui = &state.ui;
    let session = &state.track.session;
    let is_shared = state.compared.second().is_some() || session.shown_ghost().is_some();
    let measures_interval = ui.exhibits()[0]
        .iter()
        .any(|exhibit| exhibit.interval.is_some());
    let until = if is_shared || measures_interval {
        Time::ZERO
    } else if ui.allows(Fact::Outcome) {
        Time::NEVER
    } else {
        // While the outcome is hidden, compress only the past. A compressed interval ahead would
        // reveal that nothing happens in it.
        session.now()
    };
    state.track.marks.compress_idle_time(until);
}

/// Fits the diagram's time range to the critical path if one is shown, then to the events that a
/// lesson's step highlights, and otherwise to the runs.
fn fit_window(state: &mut State) {
    let ui = &mut state.ui;
    let track = &mut state.track;
    let interval = track.features.path.overlay().map(Overlay::interval);
    if let Some(window) =
        interval.and_then(|interval| ui.bottom.window.framing(interval, &track.marks.scale))
    {
        ui.bottom.window = window;
        return;
    }
    let stop = ui.place.study.as_ref().and_then(Study::rests_at);
    let around = |stop| {
        ui.bottom
            .window
            .around(&ui.exhibits().concat(), track.session.now(), stop)
    };
    if !state.playback.is_playing()
        && let Some(window) = stop.and_then(around)
    {
        ui.bottom.window = window.on(&track.marks.scale);
        return;
    }
    let is_outcome_hidden = !ui.allows(Fact::Outcome);
    let scale = &track.marks.scale;
    let main_extent = Extent::of(&track.session, &track.present, is_outcome_hidden).on(scale);
    let main_extent = if is_outcome_hidden {
        main_extent
    } else {
        track.baseline.keep_axis(main_extent, &track.scenario)
    };
    let second_extent = match state.compared.second() {
        // Only a lesson and a figure draw their second run on this axis.
        Some(run) if ui.place.study.is_some() || track.features.twin.is_shown() => {
            Extent::of(&run.session, &run.present, is_outcome_hidden)
        }
        _ => main_extent,
    };
    ui.bottom.window = ui.bottom.window.fitted(
        &[main_extent, second_extent],
        Time(scale.position(track.session.now().0 as f64) as u64),
        !state.playback.is_playing(),
    );
}

/// Widens the time range to include the events that an answered step names, while the step's run
/// rests.
fn include_named_events(state: &mut State) {
    let now = state.track.session.now();
    let ui = &mut state.ui;
    let study = ui
        .place
        .study
        .as_ref()
        .filter(|study| study.rests_at().is_some_and(|at| now <= at));
    let outcome = study.and_then(|study| study.explained_outcome());
    if let Some(outcome) = outcome
        && !state.playback.is_playing()
    {
        let scale = &state.track.marks.scale;
        let positions = outcome
            .named_times
            .iter()
            .map(|at| scale.position(at.0 as f64));
        ui.bottom.window = ui.bottom.window.including(positions);
    }
}

/// Draws the diagram of the main run.
#[must_use]
pub fn scene(state: &State, size: (f32, f32)) -> Scene {
    let figure = state.track.features.figure.shown();
    let instant = figure.as_ref().and_then(|figure| figure.instant.as_ref());
    let spotlight = figure.as_deref().and_then(FigureView::spotlight);
    scene_resting_at(state, instant, spotlight, size)
}

/// Draws the diagram of the main run. For a figure, `instant` is the key instant, and the diagram
/// covers the time that leads up to it.
pub(crate) fn scene_resting_at(
    State { track, ui, .. }: &State,
    instant: Option<&KeyInstant>,
    spotlight: Option<&Spotlight>,
    size: (f32, f32),
) -> Scene {
    let session = &track.session;
    let ghost = session.shown_ghost();
    let diverged = session.diverged_at();
    let is_before_rest = instant.is_some_and(|instant| session.now() < instant.at);
    let draw = |ghost: Option<&EventLog>| {
        session.reader().event_log(|event_log| {
            let sources = Sources {
                present: &track.present,
                event_log,
                ghost,
                now: session.now(),
                marks: &track.marks,
                timestamps: track.marks.timestamps.as_ref(),
                scenario: &track.visible_scenario,
                diverged_at: diverged,
                focus: track.focus,
                visibility: ui.visibility().in_figure(is_before_rest),
                exhibits: &ui.exhibits()[0],
                spotlight,
            };
            let overlay = track.features.path.overlay();
            let replay = instant.map(|instant| instant.start..instant.at);
            let window = replay.as_ref().map_or(ui.bottom.window, |replay| {
                Window::over(replay.start, replay.end, &track.marks.scale)
            });
            let of_figure = replay.and_then(|replay| plain::draw(&sources, replay, size));
            of_figure.unwrap_or_else(|| spacetime_with(&sources, overlay, window, size))
        })
    };
    match ghost {
        Some(ghost) => ghost.event_log(|event_log| draw(Some(event_log))),
        None => draw(None),
    }
}
