//! Finds out whether more time helps an unfinished run, by replaying it with later time limits. The
//! answer is the run's *sequel*.

use crate::outcome::is_unfinished;
use crate::outcome::time_limit::{COARSE, LimitSearch};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::replay::trials::Trials;
use quorumscope_engine::world::World;

/// A longer replay with more events than this is not extended again.
const MAX_EXTENDED_EVENTS: u64 = 40_000;

/// What a later time limit does for an unfinished run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Sequel {
    /// A later limit changes nothing, because no message or timer is pending.
    Idle,
    /// The run finishes with this limit.
    Finishes(Time),
    /// The run ends with this limit, but only because its clients give up.
    GivesUp(Time),
    /// The run is unfinished at this limit, but responses still arrive.
    Advances(Time),
    /// The run is unfinished at this limit, and responses have ceased.
    Stalls(Time),
    /// No later limit was tried.
    Unknown,
}

impl Sequel {
    /// Returns the limit with which the run finishes, if one was found.
    pub(crate) const fn finishing_limit(self) -> Option<Time> {
        match self {
            Self::Finishes(limit) | Self::GivesUp(limit) => Some(limit),
            _ => None,
        }
    }

    /// Returns whether more time is known not to have helped.
    pub(crate) const fn is_stuck(self) -> bool {
        matches!(self, Self::Idle | Self::Stalls(_))
    }
}

/// Replays an unfinished run with later and later time limits.
pub(crate) async fn sequel(world: &dyn World, trials: &Trials) -> Sequel {
    let scenario = world.scenario();
    if world.now() < scenario.until {
        return Sequel::Idle;
    }
    // The clients of a program give up, so no later response could count.
    if scenario.spec.is_programmable() {
        return Sequel::Unknown;
    }
    let search = LimitSearch {
        factors: COARSE,
        max_events: MAX_EXTENDED_EVENTS,
        is_finished: &|replay| !is_unfinished(replay),
    };
    search.run(scenario, trials).await
}
