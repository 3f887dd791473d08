//! The search over the choices of a Byzantine node that the user plays.

use super::{Controller, Signal, State};
use quorumscope_core::analysis::adversary::AdversarySearch;

/// Continues the search while the node waits for the user.
pub struct Adversary;

impl Controller for Adversary {
    fn on(&self, state: &mut State, signal: Signal<'_>) {
        if let Signal::Refreshing = signal {
            search_adversary(state);
        }
    }
}

/// The milliseconds of a frame that the adversary search may take; the run is paused meanwhile.
const SEARCH_SLICE_MS: f64 = 30.0;

fn search_adversary(state: &mut State) {
    let stop = state.deadline(SEARCH_SLICE_MS);
    let track = &mut state.track;
    if state.playback.is_playing() || state.ui.mode.locked || track.present.awaited.is_empty() {
        track.search = None;
        return;
    }
    let events = track.present.events;
    if track.search.as_ref().is_none_or(|(at, _)| *at != events) {
        let search = track.session.reader().with_world(AdversarySearch::new);
        track.search = Some((events, search));
    }
    if let Some((_, Some(search))) = &mut track.search {
        search.resume(&mut || !stop.passed());
    }
}
