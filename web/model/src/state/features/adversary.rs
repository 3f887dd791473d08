//! Searches the choices of a Byzantine node that the user controls.
//!
//! The run pauses when such a node must choose what to send. While the node waits, this feature
//! runs an `AdversarySearch` over the possible choices, one time slice per refresh.

use crate::state::{Controller, Signal, State};
use quorumscope_exploration::adversary::{AdversarySearch, SearchOutcome};

/// The search over the choices of the Byzantine node that is waiting for the user.
#[derive(Default)]
pub(crate) struct ChoiceSearch {
    /// The number of events before the current wait, which identifies that wait.
    events: Option<u64>,
    /// The search in progress. `None` if no node waits, or if the run has no choices that can be
    /// searched.
    search: Option<AdversarySearch>,
}

impl ChoiceSearch {
    /// Returns what the search has found so far.
    pub(crate) fn outcome(&self) -> Option<SearchOutcome> {
        self.search.as_ref().map(AdversarySearch::outcome)
    }

    pub(super) fn is_searching(&self) -> bool {
        self.outcome().is_some_and(|outcome| !outcome.finished)
    }
}

/// The controller that continues the search while the node waits for the user.
pub struct Adversary;

impl Controller for Adversary {
    fn on(&self, state: &mut State, signal: Signal<'_>) {
        if let Signal::Refreshing = signal {
            search_adversary(state);
        }
    }
}

/// The time that the search may take in one frame, in milliseconds. The run is paused meanwhile.
const SEARCH_SLICE_MS: f64 = 30.0;

/// Continues the search for one time slice. Starts a new search when the run has moved to another
/// wait, and drops the search when no node waits.
fn search_adversary(state: &mut State) {
    let deadline = state.deadline(SEARCH_SLICE_MS);
    let track = &mut state.track;
    let choice_search = &mut track.features.adversary;
    if state.playback.is_playing() || state.ui.mode.locked || track.present.awaited.is_empty() {
        *choice_search = ChoiceSearch::default();
        return;
    }
    if choice_search.events != Some(track.present.events) {
        choice_search.events = Some(track.present.events);
        choice_search.search = track.session.reader().with_world(AdversarySearch::new);
    }
    if let Some(search) = &mut choice_search.search {
        search.resume(&mut || !deadline.passed());
    }
}
