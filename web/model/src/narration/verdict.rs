//! The verdict on a run so far: its gravest violation, its outcome, a stall, or that its properties
//! hold.

use crate::run::present::Present;
use quorumscope_core::analysis::outcome::{Grade, Outcome, OutcomeKind};
use quorumscope_core::analysis::overview::Topic;
use quorumscope_core::analysis::situation::Violation;
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::text::language::decimal;
use quorumscope_core::systems::declared::explains_outcomes;
use quorumscope_core::{systems, t};

/// What is known of a run besides its present state, and may be shown.
#[derive(Clone, Copy, Debug, Default)]
pub struct Known<'a> {
    /// Its outcome.
    pub outcome: Option<&'a Outcome>,
    /// Whether its system's bound fails at present.
    pub is_beyond_bound: bool,
    /// Whether it is over, and was meant to show an attack that did not take place.
    pub is_unattacked: bool,
    /// Whether a client has given up, where no outcome tells it.
    pub has_failed_request: bool,
}

/// The verdict on a run up to an instant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// How well the run has gone.
    pub grade: Grade,
    /// Its text, in the page's language.
    pub text: String,
    /// The index of the violated property that it names, and the time of the violation.
    pub violation: Option<(usize, Time)>,
}

impl Verdict {
    /// The verdict on a run.
    #[must_use]
    pub fn of(present: &Present, known: Known<'_>) -> Self {
        let leads = |it: &Violation<'_>| match known.outcome {
            Some(outcome) => outcome.property() == Some(it.index),
            None => present.trade_off != Some(it.property.name),
        };
        let name = |it: Violation<'_>| {
            let title = present.spec.property_title(it.property.name);
            systems::overview(present.spec.name).violation(it.property.name, &title)
        };
        if let Some(violation) = Violation::gravest(&present.properties, &leads) {
            let at = violation.witness.at;
            let when = t!("at {time} ms", time = decimal(at.ms(), 0));
            return Self {
                grade: Grade::Violated,
                text: format!("{} {when}", name(violation)),
                violation: Some((violation.index, at)),
            };
        }
        let (grade, text) = without_violation(present, known);
        // "No violation" would be false of a run that gives a property up.
        let text = match Violation::gravest(&present.properties, &|_| grade == Grade::Good) {
            None => text.into(),
            Some(given_up) => match known.outcome.filter(|it| it.kind() != OutcomeKind::Normal) {
                Some(outcome) => t(outcome.title()).into(),
                None => t!("{what}, by design", what = name(given_up)),
            },
        };
        Self {
            grade,
            text,
            violation: None,
        }
    }
}

fn without_violation(present: &Present, known: Known<'_>) -> (Grade, &'static str) {
    let is_consensus = systems::overview(present.spec.name).topic == Topic::Consensus;
    let has_failed = known
        .outcome
        .is_some_and(|it| it.kind() < OutcomeKind::NotAttacked);
    let is_stalled = present.board.headline.alert.is_some();
    let is_checked = present.properties.iter().any(|it| it.judged);
    // Where agreement is checked only at the end, nodes may disagree until then.
    let tells_agreement = is_consensus
        && !(present.properties.iter())
            .any(|it| it.promise.name == "agreement" && it.promise.is_state_based() && !it.judged);
    let has_decided =
        is_checked && (present.actors.iter()).any(|it| it.status.honest && it.summary.done > 0);
    match known.outcome {
        _ if known.is_unattacked && !has_failed => {
            (Grade::Untested, t(OutcomeKind::NotAttacked.title()))
        }
        Some(it) if it.grade() != Grade::Good => (it.grade(), t(it.title())),
        None if is_stalled && is_consensus => (Grade::Failed, t!("No progress")),
        None if is_stalled => (Grade::Failed, t!("Disrupted")),
        None if known.has_failed_request => (Grade::Failed, t(OutcomeKind::RequestsFailed.title())),
        _ if tells_agreement && !has_decided => match present.ended {
            true => (Grade::Failed, t!("No decision")),
            false => (Grade::Unchecked, t!("No decision")),
        },
        _ if !is_checked => (Grade::Unchecked, t!("Not checked")),
        // Absences bound progress; only traitors endanger agreement.
        None if known.is_beyond_bound
            && present.actors.iter().any(|it| !it.status.honest)
            && (present.spec.is_programmable()
                || tells_agreement && explains_outcomes(present.spec.name)) =>
        {
            (Grade::Doubtful, t!("Holds, but not guaranteed"))
        }
        _ if tells_agreement => (Grade::Good, t!("Agreement holds")),
        _ => (Grade::Good, t!("No violation")),
    }
}
