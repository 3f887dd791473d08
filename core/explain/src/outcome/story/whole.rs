//! Keeps the ending of a story consistent with the outcome of the whole run.
//!
//! A story follows one request, which may be answered while others fail, or while a property is
//! violated. In those cases the story gets a worse ending, or a last beat that sums up the run.

use super::ending::State;
use super::plot::Plot;
use super::{About, Beat, BeatRole, StoryEnding, words};
use crate::outcome::compare::sequel::{Sequel, sequel};
use crate::outcome::{is_unfinished, subject};
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::analysis::situation::FirstViolation;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::replay::trials::Trials;
use quorumscope_engine::world::{World, issued_requests};

/// The facts on which the outcome of the whole run rests.
pub(super) struct Whole<'a> {
    pub(super) violation: Option<FirstViolation<'a>>,
    /// Whether more requests fail than without faults. Under overload, others may fail instead.
    pub(super) adds_failures: bool,
    /// What more time does, if work is left.
    pub(super) sequel: Option<Sequel>,
}

impl<'a> Whole<'a> {
    pub(super) async fn of(run: &'a dyn World, baseline: &dyn World) -> Self {
        Self {
            violation: subject::beside(run, baseline),
            adds_failures: Requests::of(run).failed > Requests::of(baseline).failed,
            sequel: if run.ended() && is_unfinished(run) {
                Some(sequel(run, &Trials::of(run)).await)
            } else {
                None
            },
        }
    }
}

impl Plot<'_> {
    /// Returns whether a property has been violated by `at`.
    pub(super) fn is_violated_by(&self, at: Time) -> bool {
        self.whole
            .violation
            .is_some_and(|violation| violation.witness.at <= at)
    }

    /// Returns the ending of the last story, if the run has work left.
    pub(super) fn unfinished(&self, state: &State) -> Option<StoryEnding> {
        let sequel = self.whole.sequel.filter(|_| self.is_final())?;
        Some(match sequel {
            Sequel::Finishes(_) | Sequel::GivesUp(_) | Sequel::Advances(_) => {
                StoryEnding::OutOfTime
            }
            _ if state.lacks_quorum() => StoryEnding::NoQuorum,
            Sequel::Unknown => StoryEnding::OutOfTime,
            _ => StoryEnding::Blocked,
        })
    }

    /// Returns a beat that sums up the run's requests, if the `last` beat leaves their fate open or
    /// hides their loss.
    pub(super) fn summary(&self, last: &Beat, ending: StoryEnding) -> Option<Beat> {
        let at = last.during.end;
        let has_losses = self.whole.adds_failures || self.whole.sequel.is_some();
        let is_needed = match last.part {
            BeatRole::Detection => self.scenario().clients() > 0 && ending != StoryEnding::Idle,
            BeatRole::Recovery => has_losses && !self.scenario().spec.is_programmable(),
            _ => false,
        };
        (is_needed && self.is_final()).then(|| {
            Beat::new(
                BeatRole::Result,
                at..at,
                words::losses(&*self.run.world, &*self.calm.world),
                Vec::new(),
            )
            .about(About::WholeRun)
        })
    }

    /// Returns a worse ending and its beat, if the run went worse than the work that the story has
    /// `followed`.
    pub(super) fn worse_than(
        &self,
        followed: Option<StoryEnding>,
        state: &State,
    ) -> Option<(StoryEnding, Beat)> {
        let world = &*self.run.world;
        let beat = |part, at: Time, sentence, nodes| Beat::new(part, at..at, sentence, nodes);
        let has_failed = matches!(
            followed,
            Some(StoryEnding::Failed | StoryEnding::NoQuorum | StoryEnding::Blocked)
        );
        // Playback pauses on a violation that occurs during the run. A violation that only the end
        // reveals adds nothing to failed work.
        if let Some(FirstViolation { witness, .. }) = self.whole.violation
            && (self.onset.at..self.next).contains(&witness.at)
            && (!has_failed || followed == Some(StoryEnding::Failed) && witness.at < world.now())
        {
            let sentence = crate::outcome::compare::told(world, witness);
            return Some((
                StoryEnding::Violated,
                beat(
                    BeatRole::Violation,
                    witness.at,
                    sentence,
                    witness.nodes.clone(),
                ),
            ));
        }
        if has_failed
            || followed == Some(StoryEnding::OutOfTime)
            || self.scenario().spec.is_programmable()
        {
            return None;
        }
        // Otherwise the run is worse if a later request fails, or if work is left at the end.
        let mut later_requests =
            issued_requests(world).filter(|request| request.at >= self.onset.at);
        let has_losses =
            !self.is_repair() && later_requests.any(|request| self.has_failed(request, state.at));
        let ending = has_losses
            .then_some(StoryEnding::Failed)
            .or(self.unfinished(state))?;
        let (part, sentence) = match ending {
            StoryEnding::OutOfTime => (BeatRole::Result, words::out_of_time(world)),
            StoryEnding::Failed => (BeatRole::Result, words::losses(world, &*self.calm.world)),
            _ => (BeatRole::NoRecovery, words::whole_run(world)),
        };
        Some((
            ending,
            beat(part, self.onset.at, sentence, Vec::new()).about(About::WholeRun),
        ))
    }
}
