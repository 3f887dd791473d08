//! Generates and checks the scenarios of `soak given --light-load`.
//!
//! The load needs less than a third of a server's uplink, and one server has a fault that the
//! system tolerates. Every request must still be served. The time is compared with a run that has
//! unlimited bandwidth, and the bytes with a run without the fault, and each may be only a bounded
//! multiple.

use super::{Failure, first_failure, unanswered};
use crate::{SeededRng, pick};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::sizes::SIGNED;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::open;
use rand::{RngExt, SeedableRng};
use serde_json::{Value, json};

/// The factor by which a run's bytes may exceed those of the fault-free run, and by which that
/// run's bytes may exceed the ideal.
const MAX_BYTES: u64 = 6;
/// The factor by which a run may exceed its duration with unlimited bandwidth plus the time for
/// sending.
const MAX_SLOWDOWN: u64 = 3;

/// Checks `count` scenarios of these systems, starting at seed `from`, and returns the first
/// failure, shrunk.
pub(crate) fn search(
    specs: &[&'static Spec],
    from: u64,
    count: u64,
    threads: u64,
) -> Option<Failure> {
    let generate = |seed| scenario(specs[(seed % specs.len() as u64) as usize], seed);
    // Shrinking can make the load heavy, and such a scenario does not count as a failure.
    let check = |scenario: &Scenario| is_light(scenario).then(|| check(scenario))?;
    first_failure(generate, check, from, count, threads)
}

/// Generates the scenario for a seed, for a system whose messages have sizes.
///
/// # Panics
/// If the parser rejects the generated scenario, as it does for any other system.
#[must_use]
pub fn scenario(spec: &'static Spec, seed: u64) -> Scenario {
    let mut rng = SeededRng::seed_from_u64(seed);
    // Large requests need longer timeouts. The intervals of retransmissions keep their defaults.
    let scale = pick(&mut rng, &[1, 1, 1, 20]);
    let defaults = Scenario::of(spec);
    let settings: Value = timeouts(&defaults)
        .map(|(name, timeout)| (name, timeout.times(scale).ms()))
        .collect();
    // Repair traffic grows with the size of a request, so half of the scenarios have large ones.
    let shortest_timeout = timeouts(&defaults)
        .map(|timeout| timeout.1)
        .min()
        .unwrap_or_default();
    // A `Span` counts microseconds, so this is half of the shortest timeout in milliseconds.
    let max_sending_ms = (shortest_timeout.0 / 2000).clamp(10, 200);
    let min_sending_ms = pick(&mut rng, &[5, max_sending_ms * 3 / 4]);
    loop {
        let nodes = pick(&mut rng, &[4, 5, 7, 10, 16]);
        let mbit = pick(&mut rng, &[2, 10, 100]);
        let sending_ms = scale * rng.random_range(min_sending_ms..=max_sending_ms);
        let mut workload = if rng.random_ratio(1, 3) {
            json!({ "arrivals": "even", "rate_per_s": rng.random_range(1..=20) })
        } else {
            json!({ "gap_ms": scale * rng.random_range(50..=700) })
        };
        workload["requests"] = rng.random_range(40..=100).into();
        workload["concurrency"] = pick(&mut rng, &[1, 1, 2, 4]).into();
        // Choose the size that takes `sending_ms` to send to all nodes. 1 Mbit/s carries 125 bytes
        // per millisecond.
        workload["request_bytes"] = (sending_ms * mbit * 125 / nodes).max(2000).into();
        let (min, max) = pick(&mut rng, &[(5, 5), (2, 8), (20, 40)]);
        let document = json!({
            "protocol": spec.name, "nodes": nodes, "seed": seed % (1 << 53),
            "latency": { "model": "uniform", "min_ms": min, "max_ms": max },
            "bandwidth_mbit": mbit, "until_ms": scale * 1_000_000,
            "settings": settings, "workload": workload, "script": script(&mut rng, nodes, scale),
        });
        let candidate = super::generator::parsed(&document);
        if is_light(&candidate) {
            return candidate;
        }
    }
}

/// Generates a script in which one server crashes, is isolated or falls silent, temporarily or
/// permanently.
fn script(rng: &mut SeededRng, nodes: u64, scale: u64) -> Value {
    let at = scale * rng.random_range(1000..6000);
    let mut fault =
        json!({ "do": pick(rng, &["crash", "crash", "isolate", "silence"]), "at_ms": at });
    fault["node"] = if rng.random_ratio(1, 2) {
        "leader".into()
    } else {
        rng.random_range(0..nodes).into()
    };
    if rng.random_ratio(1, 2) {
        let end = at + scale * rng.random_range(500..10_000);
        if fault["do"] == "crash" {
            return json!([fault, { "do": "restart", "node": "crashed", "at_ms": end }]);
        }
        fault["until_ms"] = end.into();
    }
    json!([fault])
}

/// Returns the name and duration of each timeout after which a node gives up on another.
fn timeouts(scenario: &Scenario) -> impl Iterator<Item = (&'static str, Span)> {
    let names = scenario
        .spec
        .parameters
        .iter()
        .map(|parameter| parameter.name);
    names
        .filter(|name| name.ends_with("timeout_ms") || name.starts_with("election_"))
        .filter_map(|name| Some((name, scenario.settings.span(name)?)))
}

fn workload(scenario: &Scenario, name: &str) -> u64 {
    scenario.workload.number(name).map_or(0, i64::unsigned_abs)
}

/// Returns the time that one uplink takes to send a request and a few votes to every server.
fn sending_time(scenario: &Scenario) -> Span {
    let bytes = (workload(scenario, "request_bytes") + 4 * SIGNED) * u64::from(scenario.servers());
    // The bandwidth in kbit/s equals bits per millisecond, and a `Span` counts microseconds.
    Span(bytes * 8000 / scenario.bandwidth_kbit().map_or(u64::MAX, u64::from))
}

/// Returns whether a scenario's load is light. The requests may need at most a third of one uplink,
/// and those in flight must leave it well within any timeout. The requests must also be numerous
/// and large enough to outweigh the fixed cost of a failover.
fn is_light(scenario: &Scenario) -> bool {
    let per_request = sending_time(scenario);
    let in_flight = per_request.times(scenario.concurrency().into());
    let has_spare_capacity = match scenario.workload.name("arrivals") {
        Some("closed") => scenario.workload.span("gap_ms") >= Some(in_flight.times(3)),
        _ => per_request.times(3 * workload(scenario, "rate_per_s")) <= Span::from_ms(1000),
    };
    has_spare_capacity
        && timeouts(scenario).all(|(_, timeout)| in_flight.times(2) <= timeout)
        && workload(scenario, "requests") >= 40
        && workload(scenario, "request_bytes") >= 2000
}

/// Runs until every request has a response, and returns the time and the bytes that this took.
/// Fails if a property is violated, or a request is still open at `limit`.
fn serve(scenario: &Scenario, limit: Time) -> Result<(Span, u64), String> {
    let mut world = open(scenario);
    while let Some(waiting) = unanswered(&*world) {
        if world.ended() || world.now() >= limit {
            return Err(waiting);
        }
        world.run_until(world.now() + Span::from_ms(1000), u64::MAX);
        if let Some(violated) = world.properties().iter().find(|status| !status.holds()) {
            return Err(format!(
                "{}: {}",
                violated.promise.name, violated.witnesses[0].says
            ));
        }
    }
    Ok((
        world.now().since(Time::ZERO),
        world.bytes_sent().unwrap_or(0),
    ))
}

/// Describes how a run with a light load and tolerated faults fails, if it does.
#[must_use]
pub fn check(scenario: &Scenario) -> Option<String> {
    compare(scenario).err()
}

/// Compares a run with its variants that have unlimited bandwidth and no fault, and fails if it is
/// too slow or sends too much.
fn compare(scenario: &Scenario) -> Result<(), String> {
    let mut unlimited = scenario.clone();
    let mut fault_free = scenario.clone();
    unlimited.set_bandwidth_kbit(None);
    fault_free.script.clear();
    let (unlimited_time, _) = serve(&unlimited, scenario.until)
        .map_err(|failure| format!("with unlimited bandwidth, {failure}"))?;
    let sending = sending_time(scenario).times(workload(scenario, "requests"));
    // The fault may hit a leader in only one of the runs, and a client may try each server in turn.
    let longest_timeout = timeouts(scenario)
        .map(|timeout| timeout.1)
        .max()
        .unwrap_or_default();
    let failover = longest_timeout.times(scenario.servers().into());
    let limit = Time::ZERO + (unlimited_time + sending).times(MAX_SLOWDOWN) + failover;
    let (_, fault_free_bytes) =
        serve(&fault_free, limit).map_err(|failure| format!("without the fault, {failure}"))?;
    // Each server gets each request once, and a few votes from every server.
    let servers = u64::from(scenario.servers());
    let bytes_per_request = servers * (workload(scenario, "request_bytes") + 4 * servers * SIGNED);
    let ideal = bytes_per_request * workload(scenario, "requests");
    if fault_free_bytes > MAX_BYTES * ideal {
        return Err(format!(
            "without the fault, {fault_free_bytes} bytes were sent where {ideal} suffice"
        ));
    }
    let (_, sent_bytes) = serve(scenario, limit)?;
    if sent_bytes > MAX_BYTES * fault_free_bytes {
        Err(format!(
            "{sent_bytes} bytes were sent, but {fault_free_bytes} without the fault"
        ))
    } else {
        Ok(())
    }
}
