//! Verdicts: the outcome and the guarantee of each property in a run, and stall detection.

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
    /// It was checked, and nothing violated it.
    Holds,
    /// It was violated; its [`PropertyStatus`] has the witnesses.
    Violated,
    /// The run did not test the property; holds the reason as a sentence.
    NotChecked(String),
}

impl Status {
    /// Its name in reports.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Holds => "holds",
            Self::Violated => "violated",
            Self::NotChecked(_) => "not-checked",
        }
    }

    /// Why the property was not checked, if it was not.
    #[must_use]
    pub fn reason(&self) -> Option<&str> {
        match self {
            Self::NotChecked(why) => Some(why),
            _ => None,
        }
    }
}

/// One property in one run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// What the run has shown.
    pub status: Status,
    /// Whether theory guarantees it in this run.
    pub given: Guarantee,
}

/// The verdict on each property, in the order of [`World::properties`].
#[must_use]
pub fn verdicts(world: &dyn World) -> Vec<Verdict> {
    let assumptions = FaultAssumptions::of(world);
    let verdict = |(index, property): (usize, &PropertyStatus)| {
        let guarantee = assumptions.guarantee(property.promise);
        let status = match (property.holds(), property.checked) {
            (false, _) => Status::Violated,
            (true, true) => Status::Holds,
            (true, false) => {
                let own = world.why_unchecked(index);
                Status::NotChecked(own.unwrap_or_else(|| default_reason(property, &guarantee)))
            }
        };
        Verdict {
            status,
            given: guarantee,
        }
    };
    world.properties().iter().enumerate().map(verdict).collect()
}

/// Why a property is not checked, if its checker gives no reason.
fn default_reason(property: &PropertyStatus, guarantee: &Guarantee) -> String {
    match guarantee
        .why_not()
        .filter(|_| property.promise.is_state_based())
    {
        Some(why) => why.into(),
        None => t!("Nothing that it applies to has happened in this run.").into(),
    }
}

/// A run that has ended while it could not make progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stall {
    /// Since when operations have waited without any of them ending.
    pub since: Time,
    /// How many operations wait.
    pub waiting: usize,
    /// The reason, as shown in the UI; `None` if the system gives none.
    pub why: Option<String>,
}

impl Stall {
    /// The stall in a sentence, without its reason.
    #[must_use]
    pub fn description(&self) -> String {
        t!(
            "The run has stalled: {waiting:# operation has|# operations have} had no response since {since}.",
            since = self.since,
            waiting = self.waiting
        )
    }
}

/// A shorter wait may be an election or a retry that the end of the run cuts short.
const SHORTEST_STALL: Span = Span::from_ms(2_000);

/// Detects a permanent stall: the run has ended, and requests of live, correct nodes are pending.
///
/// A run that reaches its time limit must also have gone without a response for longer than its
/// system allows, or for two seconds while the system cannot make progress.
#[must_use]
pub fn stall(world: &dyn World) -> Option<Stall> {
    world.ended().then(|| stall_so_far(world))?
}

/// Like `stall`, but as if the run ended now: for a run that only repeats itself from here on.
#[must_use]
pub fn stall_so_far(world: &dyn World) -> Option<Stall> {
    let now = world.now();
    let scenario = world.scenario();
    let oldest = requests::waiting(world).map(|request| request.at).min()?;
    let waiting = requests::waiting(world).count();
    let ends = issued_requests(world).filter_map(|request| request.end().filter(|at| *at <= now));
    let since = ends.fold(oldest, Time::max);
    let waited = now.since(since);
    let alert = obstacle(world);
    let overdue = (scenario.spec.response_bound)(scenario).is_some_and(|bound| waited > bound);
    let stuck = alert.is_some() && waited >= SHORTEST_STALL;
    (world.is_drained() || overdue || stuck).then(|| Stall {
        since,
        waiting,
        why: alert.map(|alert| alert.full),
    })
}
