//! Non-triviality, the property that rules out needless aborts.
//!
//! A protocol that always aborts would satisfy agreement and validity. This property therefore
//! demands a commit when no participant votes no and nothing fails. It is guaranteed only if the
//! timeouts are long enough for the network's latency.

use super::properties::{entered, intact_logs};
use crate::Phase;
use crate::rules::BOOK;
use crate::spec::settings;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, EnvironmentChange, Evaluation, EvaluationContext,
    Guarantee, Property, Witness,
};
use quorumscope_engine::declarations::wording::Declared;
use quorumscope_engine::model::protocol::Claim;
use quorumscope_engine::shared::stages::witness;
use quorumscope_engine::shared::timeouts::suffices;
use quorumscope_engine::{t, text};

pub(super) const NON_TRIVIALITY: Declared<Property> = Property::builder(text!("non-triviality"))
    .title(text!("Non-triviality"))
    .description(
        "If every participant is willing to vote yes and nothing fails, the decision is to commit.",
    )
    .source(BOOK)
    .severity(2)
    .guarantee(timeouts_fit)
    .claims(&[ClaimFilter::Reached])
    .checker(|scenario| {
        Box::new(NonTriviality {
            may_abort: !settings::read(&scenario.settings).vote_no.is_empty(),
            ..NonTriviality::default()
        })
    })
    .violation(text!("Needless abort"));

/// Promises non-triviality only if no timeout can expire in a run without faults. The votes arrive
/// within two message delays, `prepare` within one, and `precommit` within three.
fn timeouts_fit(faults: &FaultAssumptions) -> Guarantee {
    let config = settings::read(&faults.settings);
    let participant_delays = if config.three_phases { 3 } else { 1 };
    let fits = |delay: Span| {
        suffices(config.timeout, Span::ZERO, 2, delay)
            && suffices(config.doubt, Span::ZERO, participant_delays, delay)
    };
    if faults.max_latency.is_some_and(fits) {
        intact_logs(faults)
    } else {
        Guarantee::Never(
            t!("With this latency, a timeout can expire although nothing has failed.").into(),
        )
    }
}

// Checks that the first abort of a run has a reason.
#[derive(Clone, Default)]
struct NonTriviality {
    /// Whether an abort is justified, because a participant is set to vote no or a fault has begun.
    may_abort: bool,
    has_committed: bool,
    has_aborted: bool,
    violation: Option<Witness>,
}

impl Checker for NonTriviality {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        // A fault is reported only after the step that it triggers, so excuse an abort at the same
        // instant.
        self.violation
            .take_if(|violation| violation.at == change.now);
        self.may_abort = true;
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        match entered(claim) {
            Some(Phase::Committed) => self.has_committed = true,
            Some(Phase::Aborted) if !self.has_aborted => {
                self.has_aborted = true;
                self.violation = (!self.may_abort).then(|| {
                    let node = context.membership.name(context.node);
                    let sentence = t!("{node} aborted, although nothing had failed and no participant had voted no", node);
                    witness(context.now, &[context.node], &[], sentence)
                });
            }
            _ => {}
        }
    }

    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some(Evaluation {
            checked: self.violation.is_some() || self.has_committed && !self.has_aborted,
            violations: Vec::from_iter(self.violation.clone()),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        let why = || t!("After a fault or a no vote, the transaction may abort.").into();
        self.may_abort.then(why)
    }
}
