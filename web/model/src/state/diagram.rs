//! The space-time diagram of the main run: its time range, timestamps and scene.

use super::{Controller, Signal, State};
use crate::scene::Scene;
use crate::scene::spacetime::{Extent, Sources, spacetime};
use crate::ui::BottomPanel;
use quorumscope_core::engine::trace::event_log::EventLog;

/// Fits the diagram's time range, and computes logical timestamps if it shows them.
pub struct Diagram;

impl Controller for Diagram {
    fn on(&self, state: &mut State, signal: Signal<'_>) {
        if let Signal::Painting = signal {
            let on = state.ui.shows_timestamps(state.track.scenario.spec)
                && state.ui.bottom.panel.has(BottomPanel::SpaceTime);
            let nodes = state.track.present.actors.len();
            state.track.marks.update_timestamps(nodes, on);
            fit_window(state);
        }
    }
}

/// Fits the diagram's time range to the events that a lesson step highlights, or else to the runs.
fn fit_window(state: &mut State) {
    let (ui, track) = (&mut state.ui, &state.track);
    let stop = ui
        .study
        .as_ref()
        .and_then(|it| Some(it.shown_outcome()?.stop))
        .filter(|_| !state.playback.playing);
    let around = |stop| {
        ui.bottom
            .window
            .around(&ui.exhibits().concat(), track.session.now(), stop)
    };
    if let Some(window) = stop.and_then(around) {
        ui.bottom.window = window;
        return;
    }
    let hidden = ui.hides_future() || ui.mode.hides_faults || ui.selection.viewpoint.is_some();
    let first = Extent::of(&track.session, &track.present, hidden);
    let second = state.comparison.as_ref().filter(|_| ui.study.is_some());
    let second = second.map_or(first, |run| Extent::of(&run.session, &run.present, hidden));
    ui.bottom.window = ui.bottom.window.fitted(
        &[first, second],
        track.session.now(),
        !state.playback.playing,
    );
}

/// Draws the diagram.
#[must_use]
pub fn scene(State { track, ui, .. }: &State, size: (f32, f32)) -> Scene {
    let session = &track.session;
    let (ghost, diverged) = (session.shown_ghost(), session.diverged_at());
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
                focus: track.focus.1,
                viewpoint: ui.selection.viewpoint,
                hides_faults: ui.mode.hides_faults,
                hides_future: ui.hides_future(),
                exhibits: &ui.exhibits()[0],
            };
            spacetime(&sources, ui.bottom.window, size)
        })
    };
    match ghost {
        Some(ghost) => ghost.event_log(|event_log| draw(Some(event_log))),
        None => draw(None),
    }
}
