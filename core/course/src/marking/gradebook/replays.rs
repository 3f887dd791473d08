//! Hands out the runs and programs of a class, so that other threads can replay them.

use super::{Marking, progress_of};
use crate::code::{Finding, ReplayKey, finding_of};
use crate::intake::Submission;
use crate::labs::as_handed_out;
use crate::lesson::Evaluation;
use crate::progress::Record;
use quorumscope_export::link;

/// A run to replay, or a program to test. Unlike a scenario, it can be sent to another thread.
#[derive(Clone, Debug)]
pub struct Replay {
    /// The step's name in result codes.
    step: String,
    /// The run, as in a link.
    run: String,
    key: ReplayKey,
}

impl Marking {
    /// The replays that a submission needs, except those that equal an earlier submission's.
    pub fn new_replays(&mut self, submission: &Submission) -> Vec<Replay> {
        let submission = self.fitted(submission);
        let steps = progress_of(&submission)
            .into_iter()
            .flat_map(|it| &it.steps);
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

    /// Carries out a replay from a marking with the same lessons. Returns `None` if it cannot be
    /// judged, or once `more` returns false.
    pub fn replay(&mut self, replay: &Replay, more: &mut dyn FnMut() -> bool) -> Option<Finding> {
        let (run, extras) = link::decode(&replay.run).ok()?;
        let step = as_handed_out(&self.marker.step(&replay.step)?, extras.engine.as_deref());
        let mut evaluation = Evaluation::of_attempt(&step, &run).ok()?;
        evaluation.go_on(more);
        evaluation.result().map(finding_of)
    }

    /// Keeps the result of a replay for [`Self::add`].
    pub fn record(&mut self, replay: &Replay, finding: Finding) {
        self.marker.record(replay.key.clone(), finding);
    }
}
