//! The tour for first-time visitors: pauses once at each phase and explains it.

use crate::state::{Controller, Effect, Signal, State};
use crate::ui::Tour;
use quorumscope_core::systems;

/// Starts the tour, and pauses at its stops.
pub struct TourGuide;

impl Controller for TourGuide {
    fn start(&self, state: &mut State) {
        if !state.track.session.can_undo_redo().0 {
            state.start_tour();
        }
    }

    fn on(&self, state: &mut State, signal: Signal<'_>) {
        if matches!(signal, Signal::Painting) && state.playback.playing {
            state.explain_phase();
        }
    }
}

/// The flag that says that a system's tour was finished or dismissed.
fn storage_key(system: &str) -> String {
    format!("quorumscope-met-{system}")
}

impl State {
    /// Starts the current system's tour, unless the user has seen it.
    pub(crate) fn start_tour(&mut self) {
        let system = self.track.scenario.spec.name;
        let skip = !self.narration.bare_address
            || self.ui.place.study.is_some()
            || self.stored(&storage_key(system)).is_some();
        self.ui.tour = (!skip).then(Tour::default);
    }

    /// Pauses at a phase that has not been explained, while its messages are in flight.
    pub(crate) fn explain_phase(&mut self) {
        let (Some(tour), present) = (self.ui.tour, &self.track.present) else {
            return;
        };
        let reasons = systems::reasons_of(present.spec.name);
        let is_loaded = !reasons.is_empty() || systems::unseen(present.spec.name).is_none();
        if is_loaded && tour.explained.count_ones() as usize == reasons.len() {
            return self.end_tour();
        }
        let is_due = |index: &usize| {
            let mut kinds = present.kinds.iter().zip(&present.in_flight_by_kind);
            tour.explained & (1 << index) == 0
                && kinds.any(|(kind, count)| kind.name == reasons[*index].kind && *count > 0)
        };
        if let stop @ Some(index) = (0..reasons.len().min(32)).find(is_due) {
            self.playback.set_playing(false);
            self.ui.tour = Some(Tour {
                explained: tour.explained | (1 << index),
                stop,
            });
        }
    }

    /// Ends the tour, and remembers that.
    pub(crate) fn end_tour(&mut self) {
        if self.ui.tour.take().is_some() {
            self.emit(Effect::Store(
                storage_key(self.track.scenario.spec.name),
                "1",
            ));
        }
    }
}
