//! The demo of scaling, which compares the load with the capacity that more servers or more cores
//! provide.

use super::{
    CRASH_BALANCER, FAILED, ONE_TO_EIGHT, after_fault, failed_under_earlier_fault, first_request,
};
use crate::spec::settings;
use crate::{BALANCERS, SERVERS};
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::check::condition::FailedNodes;
use quorumscope_engine::declarations::account::{
    StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::declarations::demo::{self, Demo, Slider};
use quorumscope_engine::declarations::experiment::{Experiment, is_under_way, on_spare};
use quorumscope_engine::declarations::metric::{LATENCY_MEAN, Metric, Unit};
use quorumscope_engine::declarations::overview::Bound;
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};
use serde_json::Value;

pub(super) const DEMO: Demo = Demo {
    name: "scaling",
    sliders: &[
        Slider::new("servers", ONE_TO_EIGHT, [&FAILED, &CORES]),
        Slider::new(settings::CORES.name, ONE_TO_EIGHT, [&FAILED, &CORES]),
        Slider::new("rate_per_s", &[8, 10, 14, 20, 25, 30, 40], [&FAILED, &LATENCY_MEAN]),
        Slider::latency([&LATENCY_MEAN, &FAILED]),
    ],
    is_premise: |_, _| false,
    experiments: &[
        Experiment::inject(text!("Crash one of four servers"), crash_server)
            .after_editing(|scenario| cluster(scenario, 4, 1))
            .when(is_under_way)
            .promises("lost(kind = dispatch, to = target) and (all_answered or down > 1)"),
        Experiment::inject(text!("Crash a server with four cores"), crash_server)
            .after_editing(|scenario| cluster(scenario, 1, 4))
            .when(is_under_way)
            .promises("failed > 0 and not failure(time_ms < at_ms) and not response(time_ms > at_ms + 100)"),
        CRASH_BALANCER,
    ],
    account: WrittenAccount::new(&["scaling"], &[|world| super::point(world, conclusion)]).after(&[
        first_request(100),
        WrittenStep::at(Trigger::EndOfRequest, load_and_capacity).passage(550),
    ]).concluding(),
};

const CORES: Metric = Metric::new("cores", Unit::Count, |world| {
    let scenario = world.scenario();
    Some(
        scenario.settings.number(settings::CORES.name)? as f64
            * f64::from(scenario.membership.count(SERVERS)),
    )
})
.title("Cores to pay for")
.description("");

/// Returns the caption that compares the arrival rate with the capacity of the healthy servers.
fn load_and_capacity(StepContext { world, at, .. }: StepContext<'_>) -> Option<String> {
    let scenario = world.scenario();
    let mut faults = scenario.script.iter().filter(|action| action.is_failure());
    let healthy = if !faults.any(|fault| fault.at <= at) {
        scenario.membership.count(SERVERS)
    } else if at == world.now() {
        // The run can tell which servers are healthy only at its present instant.
        FailedNodes::of(world).healthy(SERVERS)
    } else {
        return None;
    };
    let Some(load) = Rates::of(scenario, healthy) else {
        return Some(t!("Each request goes to a server.").into());
    };
    Some(t!(
        "Each second, {rate:# request arrives|# requests arrive}, and {n:# server|# servers} can handle {capacity}.",
        rate = load.rate,
        n = healthy,
        capacity = load.capacity
    ))
}

/// Returns the scenario with the given servers and cores, or `None` if it has them already. The
/// faults and the requests that came with them are removed, so that the two clusters can be
/// compared.
fn cluster(scenario: &Scenario, servers: u16, cores: u16) -> Option<Scenario> {
    let resized = DEMO.sliders[0].with(scenario, servers);
    let changed = DEMO.sliders[1].with(&resized, cores);
    let mut without_faults = changed.baseline();
    (without_faults.script).retain(|action| action.fault.name != names::REQUEST);
    (changed != *scenario).then_some(without_faults)
}

fn crash_server(scenario: &Scenario) -> Option<Value> {
    on_spare(scenario, "crash", SERVERS)
}

/// The arrival rate and the capacity of some servers, in requests per second.
struct Rates {
    rate: u64,
    capacity: u64,
    /// The fewest servers that keep up.
    needed: u64,
}

impl Rates {
    /// Computes the rates for `servers` servers. Returns `None` unless the arrival rate is set, and
    /// equal servers take the same mean time for each request.
    fn of(scenario: &Scenario, servers: u16) -> Option<Self> {
        let workload = &scenario.workload;
        let settings = &scenario.settings;
        let is_plain = workload.name("arrivals") != Some("closed")
            && workload.name("work") != Some("two-point")
            && settings
                .numbers(settings::SPEEDS_PER_MILLE.name)
                .iter()
                .all(|speed| *speed == 1000)
            && settings.name(settings::SHARE.name) == Some("none")
            && settings.name(settings::POLICY.name) != Some("fan-out");
        let work = workload
            .span("work_ms")
            .filter(|work| is_plain && work.0 > 0)?
            .0;
        let rate = workload.number("rate_per_s")?.unsigned_abs();
        // The core time that one server provides in each second, in microseconds.
        let core_micros_per_second =
            settings.number(settings::CORES.name)?.unsigned_abs() * Span::from_ms(1000).0;
        Some(Self {
            rate,
            capacity: core_micros_per_second * u64::from(servers) / work,
            needed: rate.saturating_mul(work).div_ceil(core_micros_per_second),
        })
    }
}

/// Returns the condition that the servers keep up with the load, if the scenario belongs to this
/// demo.
pub(crate) fn capacity_bound(scenario: &Scenario) -> Option<Bound> {
    let is_demo = scenario.settings.name(demo::SETTING) == Some(DEMO.name);
    let Rates {
        rate,
        capacity,
        needed,
    } = Rates::of(scenario, scenario.membership.count(SERVERS)).filter(|_| is_demo)?;
    Some(Bound {
        setting: "servers",
        threshold: u32::try_from(needed - 1).ok(),
        holds: capacity >= rate,
        description: t!("Capacity {capacity} /s, load {rate} /s.", capacity, rate),
    })
}

/// Returns the demo's closing caption, which says whether the servers kept up, or `None` if no
/// sentence fits the run.
fn conclusion(world: &dyn World) -> Option<String> {
    let scenario = world.scenario();
    let faulty = FailedNodes::of(world);
    let Requests {
        asked,
        failed,
        answered,
        ..
    } = Requests::of(world);
    let healthy = faulty.healthy(SERVERS);
    let load = Rates::of(scenario, healthy)?;
    let is_overloaded = load.capacity < load.rate;
    if faulty.has_client() || failed_under_earlier_fault(world, &faulty) {
        None
    } else if faulty.has(BALANCERS) {
        after_fault(world, &faulty)
    } else if !faulty.has(SERVERS) && answered == asked {
        if is_overloaded {
            only_queues(scenario, &load)
        } else {
            Some(keeps_up(scenario, healthy))
        }
    } else if !faulty.has(SERVERS) {
        // A fault that is over may have caused the failures.
        let is_calm = !scenario.script.iter().any(FaultInjection::is_failure);
        (is_calm && is_overloaded && failed > 0).then(|| falls_behind(world, healthy))
    } else if healthy > 0 && scenario.script.iter().any(is_partial) {
        None
    } else {
        with_fewer_servers(world, healthy, is_overloaded).or_else(|| after_fault(world, &faulty))
    }
}

/// Returns the caption for an overload that ends before any request fails, unless the run has
/// faults.
fn only_queues(scenario: &Scenario, load: &Rates) -> Option<String> {
    let is_calm = !scenario.script.iter().any(FaultInjection::is_failure);
    is_calm.then(|| {
        t!(
            "The load of {rate} /s is above the capacity of {capacity} /s, but ends before a request fails",
            rate = load.rate,
            capacity = load.capacity
        )
    })
}

fn falls_behind(world: &dyn World, n: u16) -> String {
    let Requests { asked, failed, .. } = Requests::of(world);
    match (n, world.scenario().settings.number(settings::CORES.name)) {
        (1, Some(cores @ 2..)) => t!(
            "Even with {cores} cores, one server cannot keep up: {failed} of {asked} requests {failed:fails|fail}. And it stays one machine, whose crash would stop everything",
            cores = cores.unsigned_abs(),
            failed,
            asked
        ),
        _ => t!(
            "{n:One server|# servers} cannot keep up: {failed} of {asked} requests {failed:fails|fail}",
            n,
            failed,
            asked
        ),
    }
}

/// Returns the caption for `n` servers that keep up. A single server's success is credited to its
/// cores.
fn keeps_up(scenario: &Scenario, n: u16) -> String {
    match (n, scenario.settings.number(settings::CORES.name)) {
        (1, Some(cores @ 2..)) => t!(
            "With {cores} cores, one server keeps up: no request fails. But it stays one machine, whose crash would stop everything",
            cores = cores.unsigned_abs()
        ),
        _ => t!(
            "{n:One server keeps|# servers keep} up: no request fails",
            n
        ),
    }
}

/// Returns whether a fault leaves its server part of its capacity.
fn is_partial(action: &FaultInjection) -> bool {
    matches!(action.fault.name, names::OMIT | names::WEAKEN)
}

/// Returns a caption about the capacity of the `n` servers that are left after a fault.
fn with_fewer_servers(world: &dyn World, n: u16, is_overloaded: bool) -> Option<String> {
    let scenario = world.scenario();
    let Requests { asked, failed, .. } = Requests::of(world);
    let cores = scenario
        .settings
        .number(settings::CORES.name)?
        .unsigned_abs();
    match (n, failed) {
        (0, 1..) if cores > 1 && scenario.membership.count(SERVERS) == 1 => Some(t!(
            "All {cores} cores were in one server: {failed} of {asked} requests {failed:fails|fail}",
            cores,
            failed,
            asked
        )),
        (1.., 1..) if is_overloaded => Some(t!(
            "{n:The last healthy server|The # healthy servers} cannot keep up: {failed} of {asked} requests {failed:fails|fail}",
            n,
            failed,
            asked
        )),
        (1.., 0) if is_overloaded => Some(t!(
            "{n:One server finishes|# servers finish} the last requests, but could not keep up for long",
            n
        )),
        _ => None,
    }
}
