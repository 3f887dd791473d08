//! Hands out the runs and programs of a class, so that other threads can replay them.
//!
//! The main thread collects the work with [`Marking::new_replays`]. Each worker has its own
//! `Marking` with the same lessons, and calls [`Marking::replay`]. The main thread then stores each
//! result with [`Marking::record`], so that [`Marking::add`] finds it in the cache.

use super::{Marking, progress_of};
use crate::code::{Finding, ReplayKey, finding_of};
use crate::intake::Submission;
use crate::labs::as_handed_out;
use crate::lesson::Evaluation;
use crate::progress::Record;
use quorumscope_export::link;

/// A run to replay, or a program to test. Unlike a scenario, this value can be sent to another
/// thread.
#[derive(Clone, Debug)]
pub struct Replay {
    /// The step's name in result codes.
    step: String,
    /// The run, encoded as in a link.
    run: String,
    key: ReplayKey,
}

impl Marking {
    /// Returns the replays that a submission needs, except those that have already been handed out.
    pub fn new_replays(&mut self, submission: &Submission) -> Vec<Replay> {
        let submission = self.fitted(submission);
        let steps = progress_of(&submission)
            .into_iter()
            .flat_map(|progress| &progress.steps);
        let replay = |(name, record): (&String, &Record)| {
            let run = record.run.as_ref().filter(|_| self.is_selected(name))?;
            let step = self.marker.step(name);
            let step = step.filter(|step| step.goal().is_some() && !step.withheld)?;
            let (scenario, extras) = link::decode(run).ok()?;
            let key = ReplayKey::of(&as_handed_out(&step, extras.engine.as_deref()), &scenario);
            self.handed_out.insert(key.clone()).then(|| Replay {
                step: name.clone(),
                run: run.clone(),
                key,
            })
        };
        steps.filter_map(replay).collect()
    }

    /// Carries out a replay that a marking with the same lessons handed out. Returns `None` if the
    /// run cannot be judged, or if `more` returns `false` before it ends.
    pub fn replay(&mut self, replay: &Replay, more: &mut dyn FnMut() -> bool) -> Option<Finding> {
        let (run, extras) = link::decode(&replay.run).ok()?;
        let step = as_handed_out(&self.marker.step(&replay.step)?, extras.engine.as_deref());
        let mut evaluation = Evaluation::of_attempt(&step, &run).ok()?;
        evaluation.go_on(more);
        evaluation.result().map(finding_of)
    }

    /// Stores the result of a replay for [`Self::add`].
    pub fn record(&mut self, replay: &Replay, finding: Finding) {
        self.marker.record(replay.key.clone(), finding);
    }
}
