//! Gives a verdict on each property of a run, and detects runs that have stalled.
//!
//! A [`Verdict`] answers two separate questions: whether the property held in this run, and whether
//! theory guarantees it under the faults that occurred. A property can hold without being
//! guaranteed.

use super::requests;
use super::situation::obstacle;
use crate::base::time::{Span, Time};
use crate::check::assumptions::FaultAssumptions;
use crate::check::property::{Guarantee, PropertyStatus};
use crate::t;
use crate::world::World;
use crate::world::issued_requests;

/// The outcome of a property in a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Status {
    /// The property was checked, and nothing violated it.
    Holds,
    /// The property was violated. Its [`PropertyStatus`] holds the witnesses.
    Violated,
    /// The run did not test the property. The string is a sentence that gives the reason.
    NotChecked(String),
}

impl Status {
    /// Returns the name of this status in reports.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Holds => "holds",
            Self::Violated => "violated",
            Self::NotChecked(_) => "not-checked",
        }
    }

    /// Returns why the property was not checked, or `None` if it was checked.
    #[must_use]
    pub fn reason(&self) -> Option<&str> {
        match self {
            Self::NotChecked(why) => Some(why),
            _ => None,
        }
    }
}

/// The verdict on one property in one run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// What the run has shown.
    pub status: Status,
    /// Whether theory guarantees the property in this run.
    pub given: Guarantee,
}

/// Returns the verdict on each property, in the order of [`World::properties`].
#[must_use]
pub fn verdicts(world: &dyn World) -> Vec<Verdict> {
    let assumptions = FaultAssumptions::of(world);
    let verdict = |(index, property): (usize, &PropertyStatus)| {
        let guarantee = assumptions.guarantee(property.promise);
        let status = match (property.holds(), property.checked) {
            (false, _) => Status::Violated,
            (true, true) => Status::Holds,
            (true, false) => {
                let checker_reason = world.why_unchecked(index);
                Status::NotChecked(
                    checker_reason.unwrap_or_else(|| default_reason(property, &guarantee)),
                )
            }
        };
        Verdict {
            status,
            given: guarantee,
        }
    };
    world.properties().iter().enumerate().map(verdict).collect()
}

/// Explains why a property was not checked, for a checker that gives no reason of its own.
fn default_reason(property: &PropertyStatus, guarantee: &Guarantee) -> String {
    match guarantee
        .why_not()
        .filter(|_| property.promise.is_state_based())
    {
        Some(why) => why.into(),
        None => t!("Nothing that it applies to has happened in this run.").into(),
    }
}

/// The details of a run that ended while it could not make progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stall {
    /// The instant since which operations have waited without any of them ending.
    pub since: Time,
    /// The number of waiting operations.
    pub waiting: usize,
    /// The reason, as shown in the UI; `None` if the system gives none.
    pub why: Option<String>,
}

impl Stall {
    /// Describes the stall in a sentence, without its reason.
    #[must_use]
    pub fn description(&self) -> String {
        t!(
            "The run has stalled: {waiting:# operation has|# operations have} had no response since {since}.",
            since = self.since,
            waiting = self.waiting
        )
    }
}

/// The shortest wait that counts as a stall. A shorter wait may just be an election or a retry that
/// the end of the run cut short.
const SHORTEST_STALL: Span = Span::from_ms(2_000);

/// Detects a permanent stall: the run has ended, and requests of live, correct nodes are pending.
///
/// A run that reaches its time limit must also have gone without a response for longer than its
/// system allows, or for two seconds while the system cannot make progress.
#[must_use]
pub fn stall(world: &dyn World) -> Option<Stall> {
    world.ended().then(|| stall_so_far(world))?
}

/// Detects a stall as [`stall`] does, but as if the run ended now. This suits a run that will only
/// repeat itself from here on.
#[must_use]
pub fn stall_so_far(world: &dyn World) -> Option<Stall> {
    let now = world.now();
    let scenario = world.scenario();
    let oldest = requests::waiting(world).map(|request| request.at).min()?;
    let waiting = requests::waiting(world).count();
    let ends = issued_requests(world).filter_map(|request| request.end().filter(|at| *at <= now));
    // The wait began with the oldest waiting request, or with the last request that ended,
    // whichever is later.
    let since = ends.fold(oldest, Time::max);
    let waited = now.since(since);
    let alert = obstacle(world);
    let is_overdue = (scenario.spec.response_bound)(scenario).is_some_and(|bound| waited > bound);
    let is_stuck = alert.is_some() && waited >= SHORTEST_STALL;
    (world.is_drained() || is_overdue || is_stuck).then(|| Stall {
        since,
        waiting,
        why: alert.map(|alert| alert.full),
    })
}
