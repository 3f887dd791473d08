//! Warns about exhibits that the stage would contradict.
//!
//! An exhibit is a piece of evidence that a step shows with its answer. Exhibits are measured on
//! whole runs, but playback pauses at the step's stop. An exhibit that depends on later events
//! would therefore disagree with what the learner sees.

use super::Checker;
use crate::lesson::evaluation::{self, recording};
use crate::lesson::{Evaluation, Exhibit, Outcome, Step};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::t;
use quorumscope_engine::world::World;

/// The maximum number of events in a run that this check repeats. A longer run would stall the
/// editor.
const MAX_REPEATED: u64 = 200_000;

/// Returns the exhibits as they would be measured if the displayed runs ended at `stop`. A run that
/// is too long, or that executes a user's program, is used as it finished.
fn exhibits_at(step: &Step, finished: &[&dyn World], stop: Time) -> Option<Vec<Exhibit>> {
    let repeat = |(index, world): (usize, &&dyn World)| {
        let is_cheap = world.events() <= MAX_REPEATED && !world.scenario().spec.is_programmable();
        (is_cheap && !step.runs[index].hidden && stop < world.now()).then(|| {
            let mut again = recording(world.scenario());
            again.run_until(stop, u64::MAX);
            again
        })
    };
    let stopped: Vec<_> = finished.iter().enumerate().map(repeat).collect();
    let pairs = stopped.iter().zip(finished);
    let worlds: Vec<_> = pairs
        .map(|(replay, finished_run)| replay.as_deref().unwrap_or(*finished_run))
        .collect();
    Some(evaluation::outcome(step, &worlds, false).ok()?.exhibits)
}

impl<R: AsyncFnMut(&mut Evaluation)> Checker<'_, R> {
    /// Warns about each exhibit that includes events after the step's stop, or that has a different
    /// value at the stop.
    pub(super) fn check_exhibits(&mut self, outcome: &Outcome, worlds: &[&dyn World]) {
        let step = self.step;
        if self.seed.is_some() || outcome.exhibits.is_empty() {
            return;
        }
        let exhibits_at_stop = exhibits_at(step, worlds, outcome.stop).unwrap_or_default();
        // The two lists can be compared by index only if they have the same length.
        let is_aligned = exhibits_at_stop.len() == outcome.exhibits.len();
        for (index, exhibit) in outcome.exhibits.iter().enumerate() {
            let label = &exhibit.label;
            let at_stop = exhibits_at_stop.get(index).filter(|_| is_aligned);
            let warning = match at_stop {
                _ if exhibit.run.is_none_or(|run| step.runs[run].hidden) => continue,
                _ if exhibit.last > outcome.stop => t!(
                    "\"{label}\" includes events after the moment where the step stops",
                    label
                ),
                Some(at_stop) if at_stop.value != exhibit.value => t!(
                    "\"{label}\" is {value} at the end of the run, but {earlier} where the step stops",
                    label,
                    value = exhibit.text(),
                    earlier = at_stop.text()
                ),
                _ => continue,
            };
            self.warn(step.at, warning);
        }
    }
}
