//! Estimates the size of a run before it starts: its events and its peak of messages in flight.
//!
//! The estimate comes from short trial runs with one client, which measure the cost of an
//! operation. That cost is at most quadratic in a role's node count, so trials with three small
//! counts are enough to extrapolate to a large cluster.
//!
//! The script is ignored, so the estimate is for a fault-free run. [`forecast`] can be far too
//! high. A caller that refuses large runs should use [`beyond`], which checks the estimate against
//! the beginning of the real run.

use crate::base::time::{Span, Time};
use crate::model::parameter::{self, Value};
use crate::model::workload::{ARRIVALS, CONCURRENCY, RATE, REQUESTS};
use crate::primitives::membership::Membership;
use crate::scenario::Scenario;
use crate::trace::event_log::RequestRecord;
use crate::world::{World, issued_requests, open};

/// The estimated size of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Forecast {
    /// The total number of events.
    pub events: u64,
    /// The peak number of messages in flight.
    pub in_flight: u64,
}

/// The node counts that trial runs use in place of a larger count. Each has the form 3f + 1, so
/// that a quorum is about the same fraction of the nodes in every trial.
const TRIAL_SIZES: [u16; 3] = [10, 19, 31];
/// The number of operations that a trial run measures, not counting the first.
const OPERATIONS: usize = 10;
/// The step limit per operation: four times what the largest trial needs without faults.
const MAX_STEPS_PER_OPERATION: u32 = 8_000;
/// A trial run also stops at this many messages in flight, which is enough for an estimate.
const MAX_IN_FLIGHT: usize = 100_000;

/// The number of events after which the pilot run stops. See [`by_pilot`].
const PILOT_EVENTS: u64 = 250_000;
/// [`beyond`] reports an estimate only if it exceeds the limit by this factor.
const MARGIN: u64 = 2;

/// A quantity that only grows during a run, such as its number of events.
pub type Measure = fn(&dyn World) -> u64;

/// The average cost of one operation.
#[derive(Clone, Copy, Debug, Default)]
struct OperationCost {
    events: i128,
    in_flight: i128,
    /// The time between the starts of consecutive operations. Like `latency`, it is in
    /// microseconds.
    period: i128,
    latency: i128,
    /// Whether the cost is only a guess, because the trial runs completed too few operations.
    guessed: bool,
}

/// Estimates the size of a run.
#[must_use]
pub fn forecast(scenario: &Scenario) -> Forecast {
    if scenario.spec.is_programmable() {
        // A trial run of a user's program can be slow, so assume one round trip to each server. A
        // round trip is four events: two sends and two deliveries.
        let servers = u64::from(scenario.servers());
        return Forecast {
            events: requests(scenario) * servers * 4,
            in_flight: u64::from(scenario.clients()) * servers,
        };
    }
    total(scenario, cost(scenario, World::events))
}

/// Estimates `measure` at the end of the run, and returns the estimate if it is well above `limit`.
///
/// This function errs towards `None`. Only the time before the first script action counts, since a
/// fault may end all activity. Trial runs have a single client, so they miss the effects of
/// batching, overload and warm caches. A pilot run of the real scenario shows those effects, and
/// the lower of the two estimates is used.
#[must_use]
pub fn beyond(scenario: &Scenario, measure: Measure, limit: u64) -> Option<u64> {
    let action_times = scenario.script.iter().map(|action| action.at);
    let fault_free = Scenario {
        until: action_times.fold(scenario.until, Time::min),
        script: Vec::new(),
        ..scenario.clone()
    };
    if requests(&fault_free) == 0
        || fault_free.until == Time::ZERO
        || scenario.spec.is_programmable()
    {
        return None;
    }
    let exceeds_limit = |estimate: &u64| *estimate > limit.saturating_mul(MARGIN);
    // Give up if the cost is only a guess, or if either estimate is within the margin of the limit.
    let cost = Some(cost(&fault_free, measure)).filter(|cost| !cost.guessed)?;
    let by_trials = Some(total(&fault_free, cost).events).filter(exceeds_limit)?;
    Some(by_trials.min(by_pilot(&fault_free, measure))).filter(exceeds_limit)
}

/// Returns the number of requests in a scenario's workload, summed over all clients.
#[must_use]
pub fn requests(scenario: &Scenario) -> u64 {
    let per_client = scenario.workload.number(REQUESTS.name).unwrap_or(0);
    per_client.unsigned_abs() * u64::from(scenario.clients())
}

/// Runs the beginning of the scenario as a pilot, and extrapolates `measure` to the time limit or
/// to the last request, whichever gives less.
fn by_pilot(scenario: &Scenario, measure: Measure) -> u64 {
    let mut world = open(scenario);
    while world.stats().events() < PILOT_EVENTS {
        // A run that ends within the pilot needs no extrapolation.
        if world.run_until(Time::NEVER, 64) {
            return measure(world.as_ref());
        }
    }
    let so_far = u128::from(measure(world.as_ref()));
    let scaled = |part: u64, whole: u64| so_far * u128::from(whole) / u128::from(part.max(1));
    let ended_requests = issued_requests(world.as_ref()).filter_map(ended).count() as u64;
    let by_time = scaled(world.now().0, scenario.until.0);
    let estimate = match ended_requests {
        0 => by_time,
        _ => by_time.min(scaled(ended_requests, requests(scenario))),
    };
    u64::try_from(estimate).unwrap_or(u64::MAX)
}

/// Returns the size of a run in which each operation has the given cost.
fn total(scenario: &Scenario, cost: OperationCost) -> Forecast {
    let duration = i128::from(scenario.until.0);
    let number = |name| scenario.workload.number(name).unwrap_or(0);
    let clients = i128::from(scenario.clients()) * i128::from(scenario.concurrency());
    let requested = i128::from(requests(scenario));
    // A closed-loop client waits for each response, so the period of an operation limits its
    // throughput. Otherwise the arrival rate decides how many operations there are.
    let (operations, concurrent) = match scenario.workload.name(ARRIVALS.name) {
        None | Some("closed") => (clients * (duration / cost.period.max(1) + 1), clients),
        _ => {
            let rate = i128::from(number(RATE.name));
            // The rate is per second, and spans are in microseconds.
            let within = |span: i128| rate * span / 1_000_000 + 1;
            (within(duration), within(cost.latency))
        }
    };
    let sized = |count: i128| u64::try_from(count).unwrap_or(0);
    Forecast {
        events: sized(operations.min(requested) * cost.events),
        in_flight: sized(concurrent.min(requested) * cost.in_flight),
    }
}

/// Measures the cost of an operation in this scenario. If the largest server role is too large for
/// a trial run, the cost is extrapolated from smaller clusters.
fn cost(scenario: &Scenario, measure: Measure) -> OperationCost {
    let membership = scenario.membership;
    let largest_role = (0..membership.roles().len())
        .filter(|role| membership.roles()[*role].serves)
        .max_by_key(|role| membership.count(*role));
    let node_count = largest_role.map_or(0, |role| membership.count(role));
    // A cluster that is no larger than the largest trial is measured directly.
    let Some(role) = largest_role.filter(|_| node_count > TRIAL_SIZES[2]) else {
        return run_trial(scenario, membership, measure);
    };
    let trial_costs =
        TRIAL_SIZES.map(|count| run_trial(scenario, membership.with(role, count), measure));
    let grown = |part: fn(&OperationCost) -> i128| {
        extrapolate(trial_costs.each_ref().map(part), node_count.into())
    };
    OperationCost {
        events: grown(|cost| cost.events),
        in_flight: grown(|cost| cost.in_flight),
        period: trial_costs[2].period,
        latency: trial_costs[2].latency,
        guessed: trial_costs.iter().any(|cost| cost.guessed),
    }
}

/// Extrapolates the values `found` at the [`TRIAL_SIZES`] to the node count `at`, using the
/// quadratic Lagrange polynomial.
fn extrapolate(found: [i128; 3], at: i128) -> i128 {
    let [a, b, c] = TRIAL_SIZES.map(i128::from);
    let [x, y, z] = found;
    // A common denominator limits rounding to one division at the end.
    let ab = b - a;
    let ac = c - a;
    let bc = c - b;
    let denominator = ab * ac * bc;
    let numerator =
        x * (at - b) * (at - c) * bc - y * (at - a) * (at - c) * ac + z * (at - a) * (at - b) * ab;
    (numerator / denominator).max(0)
}

/// Runs a few operations of one client against the given servers, and returns their average cost.
fn run_trial(scenario: &Scenario, membership: Membership, measure: Measure) -> OperationCost {
    // Clients are numbered after the servers, so the server count is the ID of the only client.
    let client = usize::from(membership.servers());
    let mut world = open(&single_client(scenario, membership));
    let mut peak_in_flight = 0;
    let mut first_operation_cost = 0;
    let mut previously_done = 0;
    let mut steps_waited = 0;
    while steps_waited < MAX_STEPS_PER_OPERATION && peak_in_flight < MAX_IN_FLIGHT {
        peak_in_flight = peak_in_flight.max(world.in_flight_count());
        let done = requests_of(world.as_ref(), client)
            .iter()
            .filter(|request| ended(request).is_some())
            .count();
        // Keep the measure up to the end of the first operation, which the average leaves out.
        if done == 0 {
            first_operation_cost = measure(world.as_ref());
        }
        if done > OPERATIONS || !world.step() {
            break;
        }
        steps_waited = if done > previously_done {
            0
        } else {
            steps_waited + 1
        };
        previously_done = done;
    }
    let request = requests_of(world.as_ref(), client);
    let done: Vec<(Time, Time)> = request
        .iter()
        .filter_map(|request| Some((request.at, ended(request)?)))
        .collect();
    let (Some((first_issued, _)), Some((last_issued, answered))) = (done.first(), done.last())
    else {
        // No operation completed: charge all events to the first, and assume that their rate
        // continues.
        let so_far = i128::from(measure(world.as_ref()));
        let elapsed = i128::from(world.now().0.max(1));
        let events = if world.ended() {
            so_far
        } else {
            so_far * i128::from(scenario.until.0).max(elapsed) / elapsed
        };
        return OperationCost {
            events,
            in_flight: peak_in_flight as i128,
            period: i128::MAX,
            latency: 0,
            guessed: true,
        };
    };
    let measured_operations = (done.len() as i128 - 1).max(1);
    OperationCost {
        events: i128::from(measure(world.as_ref()).saturating_sub(first_operation_cost))
            / measured_operations,
        in_flight: peak_in_flight as i128,
        period: i128::from(last_issued.since(*first_issued).0) / measured_operations,
        latency: answered.since(*last_issued).0.into(),
        guessed: done.len() <= OPERATIONS,
    }
}

/// Returns the requests that a client has issued.
fn requests_of(world: &dyn World, client: usize) -> &[RequestRecord] {
    world
        .event_log()
        .requests
        .get(client)
        .map_or(&[], Vec::as_slice)
}

/// Returns when a request was answered or failed, or `None` if it is still open.
fn ended(request: &RequestRecord) -> Option<Time> {
    let answered = request.response.map(|(at, _)| at);
    let failed = request.failed.map(|(at, _)| at);
    answered.or(failed)
}

/// Returns a copy of the scenario with the given servers, one closed-loop client and no faults.
fn single_client(scenario: &Scenario, mut membership: Membership) -> Scenario {
    for (index, role) in membership.roles().iter().enumerate() {
        if !role.serves {
            membership = membership.with(index, 1);
        }
    }
    let spec = scenario.spec;
    let request_count = Some(Value::Number(OPERATIONS as i64 + 1));
    let workload = parameter::with(
        spec.workload,
        &scenario.workload,
        REQUESTS.name,
        request_count,
    );
    let workload = parameter::with(spec.workload, &workload, CONCURRENCY.name, None);
    Scenario {
        membership,
        workload: parameter::with(spec.workload, &workload, ARRIVALS.name, None),
        settings: spec.with(&scenario.settings, "quorum", None),
        script: Vec::new(),
        until: Time::ZERO + Span(u64::MAX / 4),
        ..scenario.clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quadratic_is_extrapolated_exactly() {
        let square = |n: i128| 2 * n * n - 3 * n + 5;
        assert_eq!(
            extrapolate(TRIAL_SIZES.map(|n| square(n.into())), 1000),
            square(1000)
        );
    }
}
