//! The search over the choices of a Byzantine node that the user plays.

use crate::state::{Controller, Signal, State};
use quorumscope_exploration::adversary::{AdversarySearch, SearchOutcome};

/// The search over the choices of the node that waits.
#[derive(Default)]
pub(crate) struct ChoiceSearch {
    /// The number of events before that wait.
    events: Option<u64>,
    /// `None` also if the run has no choices that can be searched.
    search: Option<AdversarySearch>,
}

impl ChoiceSearch {
    /// What it has found so far.
    pub(crate) fn outcome(&self) -> Option<SearchOutcome> {
        self.search.as_ref().map(AdversarySearch::outcome)
    }

    pub(super) fn is_searching(&self) -> bool {
        self.outcome().is_some_and(|outcome| !outcome.finished)
    }
}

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
    let own = &mut track.features.adversary;
    if state.playback.is_playing() || state.ui.mode.locked || track.present.awaited.is_empty() {
        *own = ChoiceSearch::default();
        return;
    }
    if own.events != Some(track.present.events) {
        own.events = Some(track.present.events);
        own.search = track.session.reader().with_world(AdversarySearch::new);
    }
    if let Some(search) = &mut own.search {
        search.resume(&mut || !stop.passed());
    }
}
