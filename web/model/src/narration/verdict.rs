//! The verdict on a run so far: its gravest violation, its outcome, a stall, or that its properties
//! hold.

use crate::run::present::{Present, RunReader};
use crate::scene::Ink;
use quorumscope_core::analysis::outcome::{Outcome, OutcomeKind};
use quorumscope_core::analysis::overview::Topic;
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::engine::text::language::decimal;
use quorumscope_core::systems::declared::explains_outcomes;
use quorumscope_core::{systems, t};

/// How a verdict looks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// Properties were checked, and hold.
    Good,
    /// There is no evidence either way.
    Neutral,
    /// Nothing is violated, but the run is no success.
    Warn,
    /// A property is violated.
    Bad,
}

impl Tone {
    /// The tone of an outcome.
    #[must_use]
    pub fn of(outcome: &Outcome) -> Self {
        match outcome.kind() {
            OutcomeKind::Violated => Self::Bad,
            OutcomeKind::Tolerated | OutcomeKind::Normal => Self::Good,
            _ if !outcome.is_checked() => Self::Neutral,
            _ => Self::Warn,
        }
    }

    /// The name of its icon.
    #[must_use]
    pub const fn icon(self) -> &'static str {
        match self {
            Self::Good => "check",
            Self::Neutral | Self::Warn => "wait",
            Self::Bad => "broken",
        }
    }

    /// Its CSS class.
    #[must_use]
    pub const fn class(self) -> &'static str {
        match self {
            Self::Good => "good",
            Self::Neutral => "open",
            Self::Warn => "stalled",
            Self::Bad => "bad",
        }
    }

    /// Its colour in a picture.
    #[must_use]
    pub const fn ink(self) -> Ink {
        match self {
            Self::Good => Ink::Good,
            Self::Neutral => Ink::Muted,
            Self::Warn => Ink::Warn,
            Self::Bad => Ink::Bad,
        }
    }
}

/// What is known of a run besides its present state, and may be shown.
#[derive(Clone, Copy, Debug, Default)]
pub struct Known<'a> {
    /// Its outcome.
    pub outcome: Option<&'a Outcome>,
    /// Its scenario, for the system's bound until there is an outcome.
    pub scenario: Option<&'a Scenario>,
    /// Whether it is over, and was meant to show an attack that did not take place.
    pub is_unattacked: bool,
    /// The worst end of a request so far, where the outcome does not tell it.
    pub loss: Option<Loss>,
}

/// How a request has ended without its response, from better to worse.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Loss {
    /// It got a fallback response.
    Fallback,
    /// It failed.
    Failure,
}

impl Loss {
    /// The worst of a run up to an instant.
    pub(crate) fn worst(run: &RunReader, now: Time) -> Option<Self> {
        run.event_log(|log| {
            let ends = log.asked.iter().flatten().filter_map(|it| it.failed);
            let past = ends.filter(|(at, _)| *at <= now);
            past.map(|(_, is_fallback)| {
                if is_fallback {
                    Self::Fallback
                } else {
                    Self::Failure
                }
            })
            .max()
        })
    }
}

/// The verdict on a run up to an instant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// Its colour and icon.
    pub tone: Tone,
    /// Its text, in the page's language.
    pub text: String,
    /// The index of the violated property that it names, and the time of the violation.
    pub violation: Option<(usize, Time)>,
}

impl Verdict {
    /// The verdict on a run.
    #[must_use]
    pub fn of(present: &Present, known: Known<'_>) -> Self {
        let all = present.properties.iter().enumerate().rev();
        let violated =
            all.filter_map(|(index, it)| Some((index, it.promise, it.witnesses.first()?.at)));
        let Some((index, property, at)) = violated.max_by_key(|(_, it, _)| it.gravity) else {
            let (tone, text) = without_violation(present, known);
            return Self {
                tone,
                text: text.into(),
                violation: None,
            };
        };
        let title = present.spec.property_title(property.name);
        let what = systems::overview(present.spec.name).violation(property.name, &title);
        let when = t!("at {time} ms", time = decimal(at.ms(), 0));
        Self {
            tone: Tone::Bad,
            text: format!("{what} {when}"),
            violation: Some((index, at)),
        }
    }
}

fn without_violation(present: &Present, known: Known<'_>) -> (Tone, &'static str) {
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
            (Tone::Warn, t(OutcomeKind::NotAttacked.title()))
        }
        Some(it)
            if it.kind() == OutcomeKind::RequestsFailed && known.loss == Some(Loss::Fallback) =>
        {
            (Tone::Warn, t!("Fallbacks served"))
        }
        Some(it) if Tone::of(it) != Tone::Good => (Tone::of(it), t(it.title())),
        None if is_stalled && is_consensus => (Tone::Warn, t!("No progress")),
        None if is_stalled => (Tone::Warn, t!("Disrupted")),
        None if known.loss == Some(Loss::Failure) => {
            (Tone::Warn, t(OutcomeKind::RequestsFailed.title()))
        }
        _ if tells_agreement && !has_decided => match present.ended {
            true => (Tone::Warn, t!("No decision")),
            false => (Tone::Neutral, t!("No decision")),
        },
        _ if !is_checked => (Tone::Neutral, t!("Not checked")),
        None if known
            .scenario
            .is_some_and(|it| is_beyond_bound(present, it, tells_agreement)) =>
        {
            (Tone::Warn, t!("Holds, but not guaranteed"))
        }
        _ if tells_agreement => (Tone::Good, t!("Agreement holds")),
        _ => (Tone::Good, t!("No violation")),
    }
}

/// Whether the settings and the traitors so far exceed the bound for agreement, or that of a program.
fn is_beyond_bound(present: &Present, scenario: &Scenario, tells_agreement: bool) -> bool {
    let spec = present.spec;
    if !(spec.is_programmable() || tells_agreement && explains_outcomes(spec.name)) {
        return false;
    }
    // Absences bound progress; only traitors endanger agreement.
    let mut attack = scenario.clone();
    (attack.script).retain(|it| it.at <= present.now && it.fault.name == "corrupt");
    (systems::overview(spec.name).bound)(&attack).is_some_and(|it| !it.holds)
}
