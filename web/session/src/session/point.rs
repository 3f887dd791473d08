//! Replays a run to the point that corresponds to an instant of another run, so that the two runs
//! can be compared.

use quorumscope_engine::analysis::situation::FirstViolation;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::replay::trials::Trials;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, issued_requests, open};
use quorumscope_explain::outcome::story;

/// The point up to which two compared runs are measured.
#[derive(Clone, Copy, PartialEq)]
pub enum Point {
    /// Up to the first response that a client accepts.
    FirstResponse,
    /// Up to a time.
    Instant(Time),
    /// To the end of the run.
    End,
}

impl Point {
    /// Returns the point that a run has reached.
    pub fn of(world: &dyn World) -> Self {
        if world.ended() {
            Self::End
        } else if first_response(world) == Some(world.now()) {
            Self::FirstResponse
        } else {
            Self::Instant(world.now())
        }
    }

    /// Returns the point, and its time, at which to compare a figure that comes to rest at the
    /// instant `at`.
    ///
    /// Runs without faults differ in how long their work takes, so they are compared by their first
    /// request.
    pub async fn of_figure(run: &Scenario, at: Time) -> Option<(Self, Time)> {
        let world = Self::Instant(at).replay(run).await?;
        let is_plain = !story::is_possible(run) && FirstViolation::leading(&*world).is_none();
        Some(match first_response(&*world).filter(|_| is_plain) {
            Some(response_at) => (Self::FirstResponse, response_at),
            None => (Self::of(&*world), at),
        })
    }

    /// Runs a scenario up to this point; `None` if that exceeds the replays' budget.
    pub async fn replay(self, scenario: &Scenario) -> Option<Box<dyn World>> {
        let trials = Trials::default();
        let end = match self {
            Self::End => Time::NEVER,
            Self::Instant(at) => at,
            Self::FirstResponse => {
                // A first replay finds the time of the response, and a second one stops exactly
                // there.
                let has_one = |world: &dyn World| first_response(world).is_some();
                let world = trials.run_until(scenario, Time::NEVER, &has_one).await?;
                match first_response(&*world) {
                    Some(at) => at,
                    None => return Some(world),
                }
            }
        };
        trials.run_until(scenario, end, &|_| false).await
    }
}

/// Returns the run of a scenario at the instant `at`, or `None` if that takes more than
/// `max_steps`. An `earlier` replay of the same scenario is continued if it has not passed that
/// instant.
pub fn replayed_to(
    scenario: &Scenario,
    earlier: Option<Box<dyn World>>,
    at: Time,
    max_steps: u64,
) -> Option<Box<dyn World>> {
    let usable = earlier.filter(|world| world.now() <= at);
    let mut world = usable.unwrap_or_else(|| open(scenario));
    world.run_until(at, max_steps).then_some(world)
}

fn first_response(world: &dyn World) -> Option<Time> {
    let responses = issued_requests(world).filter_map(|request| Some(request.response?.0));
    responses.min()
}
