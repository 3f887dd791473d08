//! Soak testing: generates random scenarios and checks the guaranteed properties in each.
//!
//! Within one version, a plan and a seed determine the scenario, so failures are reproducible. A
//! failing scenario is shrunk before it is reported.

mod any_system;
pub mod audited;
pub(crate) mod fault_free;
mod faults;
mod generator;
pub mod light_load;
mod shrink;

use quorumscope_engine::base::time::Span;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::Property;
use quorumscope_engine::declarations::comparable::family;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_systems as systems;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::thread::ScopedJoinHandle;

pub use shrink::shrink;

/// Which kind of scenario is generated, and which properties must hold in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum Plan {
    /// Inject any faults into Byzantine consensus, but let at most f nodes be Byzantine or lose their state. No property may be violated.
    Safety,
    /// Like `safety`, but the faults end, and at most f nodes stay faulty. Every request must get a response.
    Liveness,
    /// Inject any faults into any system. No guaranteed property may be violated.
    Given,
    /// Make enough nodes equivocate to fill the intersection of two quorums. Agreement should be violated.
    Beyond,
}

impl Plan {
    /// Returns whether the plan can generate scenarios for a system.
    pub(crate) fn supports(self, spec: &Spec) -> bool {
        let default = systems::first().name;
        match self {
            Self::Given => true,
            Self::Safety | Self::Liveness => family(default).contains(&spec.name),
            Self::Beyond => spec.name == default,
        }
    }
}

/// Generates the scenario for a plan and seed. The listed systems that the plan supports take
/// turns; without any, the system is the default one.
///
/// # Panics
/// If the parser rejects the generated scenario, which is a bug in one of the two.
#[must_use]
pub fn scenario(plan: Plan, specs: &[&'static Spec], seed: u64) -> Scenario {
    let supported: Vec<_> = specs.iter().filter(|spec| plan.supports(spec)).collect();
    // The remainder is `None` if no listed system is supported.
    let turn = seed.checked_rem(supported.len() as u64);
    let spec = turn.map_or_else(systems::first, |index| supported[index as usize]);
    match plan {
        Plan::Given => any_system::with_lasting_faults(spec, seed),
        _ => generator::scenario(plan, spec, seed),
    }
}

/// A failing scenario.
#[derive(Clone, Debug)]
pub struct Failure {
    /// The seed that generated the scenario.
    pub seed: u64,
    /// A one-line description of the failure.
    pub description: String,
    /// The shrunk scenario document.
    pub document: String,
}

/// Runs a scenario and describes its first violation, if any.
///
/// Under [`Plan::Beyond`], a violation is the expected result.
#[must_use]
pub fn flaw(plan: Plan, scenario: &Scenario) -> Option<String> {
    let mut world = open(scenario);
    loop {
        // Run one simulated second at a time, so that the run can stop as soon as its result is
        // known.
        let slice_end = world.now() + Span::from_ms(1000);
        let ended = world.run_until(slice_end, u64::MAX) && world.ended();
        let assumptions = (plan == Plan::Given).then(|| FaultAssumptions::of(world.as_ref()));
        let is_checked = |property: &Property| match plan {
            Plan::Beyond => property.name == "agreement",
            _ => assumptions
                .as_ref()
                .is_none_or(|assumptions| assumptions.guarantee(property).is_guaranteed()),
        };
        let mut properties = world.properties().iter();
        let violated = properties.find(|status| !status.holds() && is_checked(status.promise));
        if let Some(property) = violated {
            return Some(format!(
                "{}: {}",
                property.promise.name, property.witnesses[0].says
            ));
        }
        let unanswered_request = unanswered(world.as_ref());
        if plan == Plan::Liveness && unanswered_request.is_none() {
            return None;
        }
        if ended || world.now() >= scenario.until {
            return unanswered_request.filter(|_| plan == Plan::Liveness);
        }
    }
}

/// Describes a request that an honest client still waits for or has yet to send, if there is one.
fn unanswered(world: &dyn World) -> Option<String> {
    let scenario = world.scenario();
    let mut clients = scenario.servers()..scenario.total_nodes();
    clients.find_map(|id| {
        if !world.node_status(NodeId(id)).honest {
            return None;
        }
        let requests = &world.event_log().requests[usize::from(id)];
        let requests = &requests[..world.request_count(NodeId(id))];
        let pending = requests.iter().find(|request| request.response.is_none());
        if let Some(request) = pending {
            return Some(format!("no response: {} at {}", request.op, world.now()));
        }
        let has_sent_too_few =
            (requests.len() as i64) < scenario.workload.number("requests").unwrap_or(0);
        has_sent_too_few.then(|| format!("client {id} sent only {} requests", requests.len()))
    })
}

/// Checks `count` scenarios in parallel, starting at seed `from`.
///
/// Returns the first failure found, shrunk.
#[must_use]
pub fn search(
    plan: Plan,
    specs: &[&'static Spec],
    from: u64,
    count: u64,
    threads: u64,
) -> Option<Failure> {
    let generate = |seed| scenario(plan, specs, seed);
    first_failure(
        generate,
        |candidate| flaw(plan, candidate),
        from,
        count,
        threads,
    )
}

/// Generates a scenario for each seed with `draw`, and tests it with `check`, on several threads.
/// All threads stop once one finds a failure, and the failure with the lowest seed is returned.
fn first_failure(
    draw: impl Fn(u64) -> Scenario + Sync,
    check: impl Fn(&Scenario) -> Option<String> + Sync,
    from: u64,
    count: u64,
    threads: u64,
) -> Option<Failure> {
    let next = AtomicU64::new(from);
    let has_failed = AtomicBool::new(false);
    let end = from.saturating_add(count);
    let work = || {
        while !has_failed.load(Ordering::Relaxed) {
            let seed = next.fetch_add(1, Ordering::Relaxed);
            if seed >= end {
                return None;
            }
            let scenario = draw(seed);
            if check(&scenario).is_some() {
                has_failed.store(true, Ordering::Relaxed);
                return Some(failure(&check, seed, &scenario));
            }
        }
        None
    };
    std::thread::scope(|scope| {
        let workers: Vec<_> = (0..threads.max(1)).map(|_| scope.spawn(work)).collect();
        let results = workers.into_iter().map(ScopedJoinHandle::join);
        let failures = results
            .filter_map(|result| result.unwrap_or_else(|panic| std::panic::resume_unwind(panic)));
        failures.min_by_key(|failure| failure.seed)
    })
}

/// Shrinks a failing scenario, and describes the failure of the result.
fn failure(check: impl Fn(&Scenario) -> Option<String>, seed: u64, scenario: &Scenario) -> Failure {
    let shrunk = shrink(scenario, |candidate| check(candidate).is_some());
    Failure {
        seed,
        description: check(&shrunk).unwrap_or_default(),
        document: shrunk.canonical().to_string(),
    }
}
