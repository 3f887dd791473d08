//! The outcome of a run with its reason: not only whether the properties held, but why.
//!
//! It is computed from what happened in the run, never from the settings alone. Where the final
//! state does not tell, the run is replayed and its events are read, so the result is the same
//! whether or not the run recorded them.

mod diagnosis;
#[doc(hidden)]
pub mod explainer;
#[doc(hidden)]
pub mod figure;
mod leaders;
mod reasons;
#[doc(hidden)]
pub mod replay;
mod responders;
#[doc(hidden)]
pub mod timeouts;

use crate::base::time::Time;
use crate::model::protocol::NodeId;
use crate::registry::deferred;
use crate::registry::linked::registry;
use crate::scenario::Scenario;
use crate::text;
use crate::world::{World, open};
use explainer::{Explainer, Reason};
use figure::Figure;
use serde_json::{Value, json};

/// What became of a run. The kinds are in order of precedence: a run has the first that applies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum OutcomeKind {
    /// A safety property is violated.
    Violated,
    /// Work is left, and too few nodes answer for it ever to finish.
    NoQuorum,
    /// A correct, reachable leader was replaced.
    TimeoutTooShort,
    /// Work is left at the time limit.
    OutOfTime,
    /// Work is left, and no message or timer is pending that could finish it.
    Stuck,
    /// There are faults, but none had an effect.
    NotAttacked,
    /// All properties held, beyond the bound within which theory guarantees them.
    Unguaranteed,
    /// Faults acted, and a rule or a quorum stopped them.
    Tolerated,
    /// There was no fault.
    Normal,
}

impl OutcomeKind {
    /// All kinds, in order of precedence.
    pub const ALL: &[Self] = &[
        Self::Violated,
        Self::NoQuorum,
        Self::TimeoutTooShort,
        Self::OutOfTime,
        Self::Stuck,
        Self::NotAttacked,
        Self::Unguaranteed,
        Self::Tolerated,
        Self::Normal,
    ];

    /// Its name in reports.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Violated => "violated",
            Self::NoQuorum => "no-quorum",
            Self::TimeoutTooShort => "timeout-too-short",
            Self::OutOfTime => "out-of-time",
            Self::Stuck => "stuck",
            Self::NotAttacked => "not-attacked",
            Self::Unguaranteed => "unguaranteed",
            Self::Tolerated => "tolerated",
            Self::Normal => "normal",
        }
    }

    /// Its title, in English.
    #[must_use]
    pub const fn title(self) -> &'static str {
        match self {
            Self::Violated => text!("Safety violated"),
            Self::NoQuorum => text!("No quorum"),
            Self::TimeoutTooShort => text!("Timeout too short"),
            Self::OutOfTime => text!("Out of time"),
            Self::Stuck => text!("Stuck"),
            Self::NotAttacked => text!("Faults had no effect"),
            Self::Unguaranteed => text!("Held, but not guaranteed"),
            Self::Tolerated => text!("Faults tolerated"),
            Self::Normal => text!("No fault"),
        }
    }
}

/// The outcome of a run, and its reason.
#[derive(Clone, Debug, PartialEq)]
pub struct Outcome {
    kind: OutcomeKind,
    reason: Reason,
}

impl Outcome {
    /// Its kind.
    #[must_use]
    pub const fn kind(&self) -> OutcomeKind {
        self.kind
    }

    /// What happened and why, in two sentences.
    #[must_use]
    pub fn says(&self) -> String {
        self.sentences().join(" ")
    }

    /// What happened, and why.
    #[must_use]
    pub fn sentences(&self) -> [&str; 2] {
        [&self.reason.fact, &self.reason.cause]
    }

    /// For a violation of agreement, the voters for each of the two conflicting values.
    #[must_use]
    pub const fn quorums(&self) -> Option<&[Vec<NodeId>; 2]> {
        self.reason.quorums.as_ref()
    }

    /// The picture of the reason.
    #[doc(hidden)]
    #[must_use]
    pub const fn figure(&self) -> Option<&Figure> {
        self.reason.figure.as_ref()
    }

    /// The field `outcome` of a report.
    pub(crate) fn to_value(&self) -> Value {
        let mut value = json!({ "kind": self.kind.name(), "says": self.says() });
        if let Some(quorums) = self.quorums() {
            value["quorums"] = json!(quorums);
        }
        value
    }
}

fn explainer(world: &dyn World) -> Option<&'static Explainer> {
    let system = world.scenario().spec.name;
    deferred::lookup(registry().explainers, system, |it| it.explainer).flatten()
}

/// The outcome of a run. `None` if its system explains none, or if the run has neither ended nor
/// violated a safety property.
#[must_use]
pub fn of(world: &dyn World) -> Option<Outcome> {
    let explainer = explainer(world)?;
    if !world.ended() && diagnosis::gravest_violation(world).is_none() {
        return None;
    }
    let finding = diagnosis::diagnose(world, explainer);
    Some(Outcome {
        kind: finding.kind(),
        reason: reasons::reason(world, explainer, finding),
    })
}

/// Only the kind of an ended run's outcome, which is cheaper than [`of`].
#[must_use]
pub fn kind_of(world: &dyn World) -> OutcomeKind {
    diagnosis::diagnose(world, explainer(world).unwrap_or(&Explainer::PLAIN)).kind()
}

/// The whole run of a scenario, unless it takes more than `max_steps`.
#[doc(hidden)]
#[must_use]
pub fn finished(scenario: &Scenario, max_steps: u64) -> Option<Box<dyn World>> {
    let mut world = open(scenario);
    world.run_until(Time::NEVER, max_steps).then_some(world)
}

/// The severity and the time of the violation that a run's outcome explains, if there is one.
#[doc(hidden)]
#[must_use]
pub fn violation(world: &dyn World) -> Option<(u8, Time)> {
    diagnosis::gravest_violation(world).map(|(property, witness)| (property.gravity, witness.at))
}
