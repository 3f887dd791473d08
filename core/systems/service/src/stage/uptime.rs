//! The uptime history in the schematic: the outages of servers that crash at random, and the
//! periods in which requests failed.

use super::{Run, settings};
use crate::spec::metrics::SERVICE_AVAILABILITY;
use crate::{BALANCERS, PROVIDERS, SERVERS};
use quorumscope_engine::base::sorted::few_ascending;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::schematic::Uptime;
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::workload::REQUESTS;
use quorumscope_engine::trace::annotation::Annotation;
use quorumscope_engine::world::World;
use quorumscope_engine::world::issued_requests;

const MAX_SERVERS: u16 = 8;
/// The most requests in a run that shows its uptime. Every frame reads all requests and crashes, so
/// a longer run keeps the picture of its queues.
const MAX_REQUESTS: u64 = 4000;
const MAX_CRASHES: u64 = 2000;

/// Returns the uptime history, or `None` if the run is not about availability.
pub(super) fn uptime_history(run: &Run<'_>) -> Option<Uptime> {
    if !is_about_availability(run) {
        return None;
    }
    let mut uptime = Uptime::default();
    uptime.until = run.world.scenario().until;
    uptime.availability = (SERVICE_AVAILABILITY.measure)(run.world);
    for server in run.membership().nodes_of(SERVERS).map(NodeId) {
        uptime.servers.push((server, outages(run.world, server)));
    }
    uptime.are_separate = settings(run).by_name && uptime.servers.len() > 1;
    add_requests(run, &mut uptime);
    Some(uptime)
}

/// Returns whether the run is small enough, its random crashes last for about the whole run, and
/// all requests take the same path to the servers.
fn is_about_availability(run: &Run<'_>) -> bool {
    let scenario = run.world.scenario();
    let membership = &scenario.membership;
    // The random crashes must begin in the first twentieth of the run, and never stop.
    let is_lasting_wear = |action: &FaultInjection| {
        let crashes = |mttf: u64| scenario.until.0 / mttf.max(1);
        let mttf = action.args.span("mttf_ms");
        mttf.is_some_and(|mttf| crashes(mttf.0) <= MAX_CRASHES)
            && action.until.is_none()
            && action.at.0 <= scenario.until.0 / 20
    };
    let requests_per_client = scenario.workload.number(REQUESTS.name).unwrap_or(0);
    scenario.script.iter().any(is_lasting_wear)
        && membership.count(SERVERS) <= MAX_SERVERS
        && membership.count(BALANCERS) == u16::from(!settings(run).by_name)
        && membership.count(PROVIDERS) == 0
        && requests_per_client.unsigned_abs() * u64::from(membership.clients()) <= MAX_REQUESTS
}

/// Returns the start and the end of each of a server's outages. An ongoing outage ends at the
/// present.
pub(crate) fn outages(world: &dyn World, server: NodeId) -> Vec<(Time, Time)> {
    let mut outages: Vec<(Time, Time)> = Vec::new();
    let mut is_down = false;
    let history = world.history().iter();
    for change in history.filter(|change| change.node == server) {
        match (change.annotation, outages.last_mut()) {
            (Annotation::Down, _) if !is_down => {
                outages.push((change.at, world.now()));
                is_down = true;
            }
            (Annotation::Up, Some((_, end))) if is_down => {
                *end = change.at;
                is_down = false;
            }
            _ => {}
        }
    }
    outages
}

/// Records the periods in which requests failed. Each request stands for the time until the next
/// was issued, and the record stops at the first request that is still open.
fn add_requests(run: &Run<'_>, uptime: &mut Uptime) {
    const SERVED: u64 = 0;
    const FAILED: u64 = 1;
    const OPEN: u64 = 2;
    let now = run.now();
    // The state is packed into the two bits below the time, so that sorting integers orders the
    // requests.
    let requests = few_ascending(issued_requests(run.world).map(|request| {
        let state = match request.failed {
            // The log may contain events after the present instant.
            _ if request.end().is_none_or(|end| end > now) => OPEN,
            Some((_, false)) => FAILED,
            _ => SERVED,
        };
        request.at.0 << 2 | state
    }));
    let issued = |index: usize| requests.get(index).map(|packed| Time(packed >> 2));
    let Some(first_issued) = issued(0) else {
        return;
    };
    uptime.observed = (first_issued, first_issued);
    let ended = requests.iter().take_while(|packed| *packed & 3 != OPEN);
    for (index, packed) in ended.enumerate() {
        let start = uptime.observed.1;
        let end = issued(index + 1).unwrap_or(start);
        uptime.observed.1 = end;
        // Consecutive failures merge into one period.
        match uptime.failures.last_mut() {
            _ if packed & 3 == SERVED => {}
            Some((_, failure_end)) if *failure_end == start => *failure_end = end,
            _ => uptime.failures.push((start, end)),
        }
    }
}
