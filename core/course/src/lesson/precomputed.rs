//! Stores the scenarios and outcomes of a screen's choices, which the build computes in advance.
//!
//! A screen has only a few choices, so the build can play them all. The page can then show the tour
//! without the code that applies changes to runs and evaluates queries.

use super::prose::Computed;
use super::{Evaluation, Moment, Outcome, Step};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::EventId;
use quorumscope_export::source::SourceError;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The runs of one choice, and the parts of their [`Outcome`] that a screen reads. Times are in
/// microseconds.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Precomputed {
    documents: Vec<String>,
    start: u64,
    stop: u64,
    result: Option<usize>,
    evidence: Option<(usize, EventId, u64)>,
    figures: Vec<(String, Computed)>,
}

impl Precomputed {
    fn of(step: &Rc<Step>, scenarios: &[Scenario]) -> Option<Self> {
        let outcome = Evaluation::new(step, scenarios).finish().ok()?;
        Some(Self {
            documents: scenarios
                .iter()
                .map(|scenario| scenario.canonical().to_string())
                .collect(),
            start: outcome.start.0,
            stop: outcome.stop.0,
            result: outcome.result,
            evidence: outcome
                .evidence
                .map(|evidence| (evidence.run, evidence.event, evidence.at.0)),
            figures: outcome.figures.0.into_iter().collect(),
        })
    }
}

/// Plays every choice of a step, and stores the results in the step. Returns `None` if the step is
/// not a valid screen.
pub(crate) fn precompute(step: &mut Rc<Step>) -> Option<()> {
    let given = step.scenarios().ok()?;
    let mut results = vec![Precomputed::of(step, &given)?];
    for choice in 0..step.screen()?.choice_count(given.first()?) {
        results.push(Precomputed::of(
            step,
            &step.scenarios_of_choice(choice).ok()?,
        )?);
    }
    Rc::make_mut(step).precomputed = results;
    Some(())
}

impl Step {
    /// Returns the stored results of a choice, or those of the unchanged step for `None`.
    fn stored(&self, choice: Option<usize>) -> Option<&Precomputed> {
        self.precomputed.get(choice.map_or(0, |choice| choice + 1))
    }

    /// Returns the stored scenarios of a choice in the prebuilt tour, or those of the step itself
    /// if `choice` is `None`.
    ///
    /// # Errors
    /// Names the system that must be loaded first.
    pub fn precomputed_scenarios(
        &self,
        choice: Option<usize>,
    ) -> Result<Vec<Scenario>, SourceError> {
        let documents = self
            .stored(choice)
            .map_or(&[][..], |stored| &stored.documents);
        let parsed = documents.iter().map(|document| Scenario::parse(document));
        parsed
            .map(|scenario| scenario.map_err(|problem| self.at.with(problem)))
            .collect()
    }

    /// Returns the stored outcome of a choice, or of the step itself. Only the start, stop, result,
    /// evidence and figures are filled in.
    #[must_use]
    pub fn precomputed_outcome(&self, choice: Option<usize>) -> Option<Outcome> {
        let stored = self.stored(choice)?;
        let mut outcome = Outcome {
            start: Time(stored.start),
            stop: Time(stored.stop),
            result: stored.result,
            evidence: stored.evidence.map(|(run, event, at)| Moment {
                run,
                event,
                at: Time(at),
            }),
            ..Outcome::default()
        };
        outcome.figures.0.extend(stored.figures.iter().cloned());
        Some(outcome)
    }
}
