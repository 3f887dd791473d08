//! Searches for a time limit within which a run finishes.
//!
//! All functions here use the same search, which replays the run with later and later limits. They
//! differ in their factors and budgets, and in what counts as finished. Budgets are counted in
//! events, so the result does not depend on the machine.

use super::compare::sequel::{Sequel, sequel};
use super::is_unfinished;
use super::measure::work::requests;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::replay::slices::finish;
use quorumscope_engine::replay::trials::{Trials, longer};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;

/// The factors for asking whether more time helps at all.
pub(super) const COARSE: &[u64] = &[4, 16, 64, 256];
/// The factors for a limit that is not much later than it needs to be.
const DOUBLINGS: &[u64] = &[2, 4, 8, 16, 32, 64, 128, 256, 512, 1024, 2048];
/// A run with more events than this keeps its limit, because the replays are repeated on every move
/// of a slider.
const MAX_DOUBLED_EVENTS: u64 = 100_000;

/// How to look for a later limit.
pub(super) struct LimitSearch<'a> {
    /// The factors by which the limit is extended, in turn.
    pub(super) factors: &'a [u64],
    /// A replay with more events than this is not extended again.
    pub(super) max_events: u64,
    /// Whether an ended replay has had enough time.
    pub(super) is_finished: &'a dyn Fn(&dyn World) -> bool,
}

impl LimitSearch<'_> {
    /// Tries each factor in turn, until a replay finishes or grows too long. Returns what the last
    /// replay showed.
    pub(super) async fn run(&self, scenario: &Scenario, trials: &Trials) -> Sequel {
        let mut sequel = Sequel::Unknown;
        let mut previous_limit = scenario.until;
        for &factor in self.factors {
            let Some(replay) = trials.run(&longer(scenario, factor)).await else {
                break;
            };
            let limit = replay.scenario().until;
            if (self.is_finished)(&*replay) {
                let replay_requests = requests(&*replay);
                // If requests fail and the extra time brings no response, the run ends only because
                // its clients give up.
                return if replay_requests.failed > 0
                    && replay_requests.last_response <= Some(scenario.until)
                {
                    Sequel::GivesUp(limit)
                } else {
                    Sequel::Finishes(limit)
                };
            }
            sequel = if requests(&*replay).last_response > Some(previous_limit) && is_cut(&*replay)
            {
                Sequel::Advances(limit)
            } else {
                Sequel::Stalls(limit)
            };
            if replay.events() > self.max_events || !is_cut(&*replay) {
                break;
            }
            previous_limit = limit;
        }
        sequel
    }
}

/// Returns whether a run ended because it reached its time limit.
fn is_cut(world: &dyn World) -> bool {
    world.now() >= world.scenario().until
}

/// Returns a later limit within which an unfinished run does all its work, if one is found.
pub async fn finishing(run: &Scenario) -> Option<Time> {
    let search = LimitSearch {
        factors: COARSE,
        max_events: u64::MAX,
        is_finished: &|replay| !is_unfinished(replay),
    };
    search.run(run, &Trials::default()).await.finishing_limit()
}

/// Returns the limit that an ended run needs for its work. This is the run's own limit, unless its
/// outcome would say that more time helps.
pub async fn needed(world: &dyn World) -> Time {
    let later = if is_unfinished(world) {
        sequel(world, &Trials::of(world)).await.finishing_limit()
    } else {
        None
    };
    later.unwrap_or(world.scenario().until)
}

/// Doubles a run's limit until the run finishes, and returns that limit. Returns the run's own
/// limit if no doubling is enough.
///
/// `opening` is the system's opening scenario. It shows whether the system's runs end by
/// themselves, and whether they finish at all.
#[must_use]
pub fn sufficient(run: &Scenario, opening: &Scenario) -> Time {
    finish(doubled(run, opening)).unwrap_or(run.until)
}

/// Like [`sufficient`], but works in [`slices`](quorumscope_engine::replay::slices), and returns
/// `None` if the run keeps its limit.
pub async fn doubled(run: &Scenario, opening: &Scenario) -> Option<Time> {
    // The clients of a program give up, so more time changes nothing for them.
    if run.spec.is_programmable() {
        return None;
    }
    let world = Trials::with_budget(MAX_DOUBLED_EVENTS).run(run).await?;
    if !is_cut(&*world) {
        return None;
    }
    // A system with heartbeats never ends by itself, so it counts as finished when its work is
    // done.
    let opening = Trials::with_budget(MAX_DOUBLED_EVENTS).run(opening).await;
    let ends_by_itself = opening.as_deref().is_some_and(|opening| !is_cut(opening));
    let is_endless = opening.as_deref().is_some_and(is_unfinished);
    let had_work = is_unfinished(&*world);
    if !ends_by_itself && !had_work {
        return None;
    }
    let search = LimitSearch {
        factors: DOUBLINGS,
        max_events: MAX_DOUBLED_EVENTS,
        is_finished: &|replay| !is_cut(replay) || had_work && !is_endless && !is_unfinished(replay),
    };
    // The last replay may have twice the maximum number of events, and the earlier replays as many
    // again.
    let trials = Trials::with_budget(4 * MAX_DOUBLED_EVENTS);
    search.run(run, &trials).await.finishing_limit()
}
