//! Tracks phases that consist of work rather than of messages.
//!
//! The current phase is the one whose rule a node applied last. A job whose map task is repeated is
//! therefore in the map phase again.

use super::{PhaseProgress, PhaseState, Position};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::overview::Phase;
use quorumscope_engine::trace::{Event, EventId, EventKind, event_index};

struct Start {
    event: EventId,
    at: Time,
    phase: usize,
}

/// Each change of the phase, in order.
#[derive(Default)]
pub(super) struct Starts {
    all: Vec<Start>,
    /// The first event that is not indexed.
    after: EventId,
}

impl Starts {
    pub(super) fn update(&mut self, phases: &[Phase], events: &[Event]) {
        for event in events[event_index(events, self.after)..]
            .iter()
            .take_while(|_| !phases.is_empty())
        {
            self.after = event.id + 1;
            if let EventKind::RuleApplied(rule, _) = event.kind
                && let Some(phase) = phases
                    .iter()
                    .position(|phase| phase.rule == Some(rule.name))
                && self.all.last().is_none_or(|last| last.phase != phase)
            {
                self.all.push(Start {
                    event: event.id,
                    at: event.at,
                    phase,
                });
            }
        }
    }

    /// Sets the progress and the start of each phase of the present job in `states`.
    pub(super) fn mark(&self, states: &mut [PhaseState], present: Position) {
        let begun = &self.all[..self
            .all
            .partition_point(|start| start.event < present.events)];
        // The present job extends from the latest start of phase 0 to the next one.
        let job_start = begun
            .iter()
            .rposition(|start| start.phase == 0)
            .unwrap_or(0);
        for start in self.all[job_start..]
            .chunk_by(|_, next| next.phase > 0)
            .next()
            .unwrap_or_default()
        {
            states[start.phase].start.get_or_insert(start.at);
        }
        if let Some(current) = begun.last() {
            states[..current.phase]
                .iter_mut()
                .for_each(|state| state.progress = PhaseProgress::Done);
            states[current.phase].progress = PhaseProgress::Current;
        }
    }
}
