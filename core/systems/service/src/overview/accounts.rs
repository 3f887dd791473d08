//! The accounts of the service's smallest runs. The accounts of the demos are in `demos`.
//!
//! An account explains a run in a few captioned steps. The functions here write each account's
//! final step, and `steps` has the steps that lead to it. Users can edit a scenario, so each
//! function checks that its sentence is true of the run, and returns `None` otherwise.

mod lost_reply;
mod steps;

use crate::balancer::Policy;
use crate::spec::settings;
use crate::{BALANCERS, PROVIDERS, SERVERS};
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::account::{AccountStep, WrittenAccount};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::t;
use quorumscope_engine::text::language::decimal;
use quorumscope_engine::world::{World, issued_requests};

pub(crate) const ACCOUNTS: &[WrittenAccount] = &[
    WrittenAccount::new(&["one-image"], &[image])
        .given(is_faultless)
        .after(steps::IMAGE),
    WrittenAccount::new(&["one-request"], &[round_trip])
        .given(is_faultless)
        .after(steps::ROUND_TRIP)
        .concluding(),
    WrittenAccount::new(&["pick-a-machine"], &[one_user])
        .given(is_faultless)
        .after(steps::ONE_USER),
    WrittenAccount::new(&["network-outage"], &[outage])
        .given(is_plain)
        .after(steps::OUTAGE),
    WrittenAccount::new(&["often-or-seldom"], &[two_servers])
        .after(steps::TWO_SERVERS)
        .given(is_plain)
        .concluding(),
    lost_reply::ONE_CALL,
];

/// Returns whether the servers answer by themselves, without a remote procedure or a provider.
fn is_plain(world: &dyn World) -> bool {
    let scenario = world.scenario();
    scenario.settings.name(settings::PROCEDURE.name) == Some("none")
        && scenario.membership.count(PROVIDERS) == 0
}

fn is_faultless(world: &dyn World) -> bool {
    is_plain(world) && world.scenario().script.is_empty()
}

/// Returns the approximate time at which the last request reaches a server.
pub(super) fn last_arrival(world: &dyn World) -> Option<Time> {
    let scenario = world.scenario();
    // A request takes one hop to a named server, and two through a load balancer.
    let hops = 1 + u64::from(!settings(&scenario.settings, &scenario.membership).by_name);
    let issued = issued_requests(world).map(|request| request.at).max()?;
    Some(issued + scenario.latency.sampled_mean().times(hops))
}

/// Splits the wait for a single request, sent directly to its server, into network delay and work.
fn round_trip(world: &dyn World) -> Option<AccountStep> {
    let scenario = world.scenario();
    let Latency::Constant(latency) = scenario.latency else {
        return None;
    };
    let requests = Requests::of(world);
    let (wait, issued, _) = requests.slowest?;
    let sentence = t!(
        "The client waits {wait}: {latency} for each of two messages, and {work} for the server.",
        wait = duration(wait),
        latency = duration(latency),
        work = duration(Span(wait.0.checked_sub(2 * latency.0)?))
    );
    let is_direct =
        requests.asked == 1 && world.stats().total_sent() == 2 && !scenario.has_message_costs();
    is_direct.then_some(AccountStep::new(issued + wait, sentence))
}

/// Says whether the user of a single request sees several machines or one system.
fn image(world: &dyn World) -> Option<AccountStep> {
    let scenario = world.scenario();
    let requests = Requests::of(world);
    let machines = scenario.membership.count(SERVERS) + scenario.membership.count(BALANCERS);
    let sentence = if settings(&scenario.settings, &scenario.membership).by_name {
        t!(
            "Under a network operating system, users see {machines} machines, and each runs its own system.",
            machines
        )
    } else {
        t!(
            "Under a distributed operating system, users see a single system image: one system spans all {machines} machines.",
            machines
        )
    };
    let fits_run =
        (requests.asked, requests.answered) == (1, 1) && scenario.membership.count(SERVERS) > 2;
    fits_run.then_some(AccountStep::new(requests.last_response?, sentence))
}

/// Says how one client's work is spread over several servers, depending on whether the client names
/// a server or leaves the choice to the system.
fn one_user(world: &dyn World) -> Option<AccountStep> {
    let scenario = world.scenario();
    let config = settings(&scenario.settings, &scenario.membership);
    let servers = scenario.membership.count(SERVERS);
    let is_about_placement = scenario.membership.clients() == 1
        && servers > 1
        && config.queue.is_some()
        && (config.by_name || config.policy == Policy::RoundRobin);
    if !is_about_placement {
        return None;
    }
    let at = last_arrival(world)?;
    let failed = failed_by(world, at);
    let Requests {
        asked, answered, ..
    } = Requests::of(world);
    let is_shared = answered == asked && asked >= servers.into() && config.scale_every.is_none();
    let sentence = if config.by_name {
        t!(
            "As in a network operating system, the client names its server. {idle:One other stays|# others stay} idle, and {failed:one request has|# requests have} failed.",
            idle = servers - 1,
            failed
        )
    } else if is_shared {
        t!(
            "As in a distributed operating system, the system picks the servers. All {servers} share the work, and no request fails.",
            servers
        )
    } else {
        return None;
    };
    Some(AccountStep::new(at, sentence))
}

/// Reports the failed requests at the last moment of a partition that lets no request through.
fn outage(world: &dyn World) -> Option<AccountStep> {
    let (from, to) = match &world.scenario().script[..] {
        [action] if action.fault.name == names::PARTITION => (action.at, action.until?),
        _ => return None,
    };
    let at = Time(to.0.saturating_sub(1));
    let failed = failed_by(world, at);
    let sentence = t!(
        "The network has been down for {time}. No machine has crashed, yet {failed:one request has|# requests have} failed.",
        time = duration(to.since(from)),
        failed
    );
    let mut later_requests = issued_requests(world).filter(|request| request.at >= from);
    let is_total = !later_requests.any(|request| request.response.is_some_and(|(end, _)| end < to));
    let is_cause = is_total && failed > 0 && failed_by(world, from) == 0 && to <= world.now();
    is_cause.then_some(AccountStep::new(at, sentence))
}

/// Compares the availability and the reliability of two crashing servers, each of which has its own
/// clients.
fn two_servers(world: &dyn World) -> Option<AccountStep> {
    let membership = &world.scenario().membership;
    let has_other_faults = (world.scenario().script.iter()).any(|action| {
        !matches!(
            action.fault.name,
            names::WEAR | names::CRASH | names::RESTART
        )
    });
    let is_worn = world.scenario().script.first()?.fault.name == names::WEAR;
    if !is_worn
        || membership.count(BALANCERS) > 0
        || membership.count(SERVERS) != 2
        || has_other_faults
    {
        return None;
    }
    let at = world.now();
    let records = Vec::from_iter(
        membership
            .nodes_of(SERVERS)
            .map(|server| Record::of(world, server)),
    );
    let sentence = contrast(&records[0], &records[1]).unwrap_or_else(|| {
        let sentences = records.iter().map(|record| {
            t!(
                "Server {number} is up {percent} % of the time, and {crashes:crashes once|crashes # times}.",
                number = record.server,
                percent = decimal(record.percent_up, 1),
                crashes = record.crashes
            )
        });
        Vec::from_iter(sentences).join(" ")
    });
    Some(AccountStep::new(at, sentence))
}

/// A server's uptime and number of crashes so far.
struct Record {
    server: u16,
    percent_up: f64,
    crashes: u64,
}

impl Record {
    fn of(world: &dyn World, server: u16) -> Self {
        let status = world.node_status(NodeId(server));
        let down = status.down.0;
        let percent = 100.0 - 100.0 * down as f64 / world.now().0.max(1) as f64;
        Self {
            server,
            // A server that has been down must not be rounded up to 100 %.
            percent_up: if down > 0 { percent.min(99.9) } else { percent },
            crashes: status.crashes.into(),
        }
    }
}

/// Returns a sentence that contrasts two servers, if their availabilities are within a percentage
/// point and one crashes less than half as often.
fn contrast(first: &Record, second: &Record) -> Option<String> {
    let (steady, shaky) = if first.crashes < second.crashes {
        (first, second)
    } else {
        (second, first)
    };
    let are_equally_available = (first.percent_up - second.percent_up).abs() < 1.0;
    (are_equally_available && 2 * steady.crashes < shaky.crashes).then(|| {
        t!(
            "The servers are about equally available: up {first} % and {second} % of the time. But server {number} is more reliable: {fewer:one crash|# crashes} instead of {more}.",
            first = decimal(first.percent_up, 1),
            second = decimal(second.percent_up, 1),
            number = steady.server,
            fewer = steady.crashes,
            more = shaky.crashes
        )
    })
}

/// Counts the requests that have failed by `instant`.
fn failed_by(world: &dyn World, instant: Time) -> usize {
    let failures = issued_requests(world).filter_map(|request| request.failed);
    failures.filter(|(at, _)| *at <= instant).count()
}
