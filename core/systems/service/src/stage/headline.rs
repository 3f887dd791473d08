//! The service's headline: key figures, and an alert that gives the cause of a stall.
//!
//! A stall is either an outage, in which no request has a working path, or an overload, in which
//! requests fail while queues hold work.

mod figures;

use super::super::balancer::Policy;
use super::super::{BALANCERS, PROVIDERS, SERVERS, Service};
use super::balancer::policy;
use super::clients::Traffic;
use super::{Run, per_second, rpc, settings};
use quorumscope_engine::analysis::requests;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::common_charts::LoadPeriod;
use quorumscope_engine::drawing::stage::{Headline, Text, Tone};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::shared::stage::Connectivity;
use quorumscope_engine::t;
use quorumscope_engine::world::World;

/// No rate is shown before this time, when the first counting interval ends.
const FIRST_RATE: Span = Span::from_ms(100);

pub(super) fn headline(run: &Run<'_>) -> Headline {
    if settings(run).procedure.is_none() {
        return load_headline(run);
    }
    let membership = run.membership();
    let clients = Vec::from_iter((membership.servers()..membership.total()).map(NodeId));
    let traffic = Traffic::of(run, &clients);
    Headline {
        title: rpc::title(run),
        figures: rpc::figures(run, &clients, &traffic),
        alert: alert(run, &clients, &traffic),
    }
}

fn load_headline(run: &Run<'_>) -> Headline {
    let membership = run.membership();
    let clients = Vec::from_iter((membership.servers()..membership.total()).map(NodeId));
    let title = if settings(run).by_name {
        Text::from(t!("Service without load balancing")).or(t!("No load balancing"))
    } else {
        let title = t!("Load balancing: {policy}", policy = policy(run).full);
        Text::from(title).or(t!("Load balancing"))
    };
    Headline {
        title,
        figures: figures::headline_metrics(run, &clients),
        alert: alert(run, &clients, &Traffic::of(run, &clients)),
    }
}

/// Returns a sentence with the same rates as the headline and the clients' card, or `None` once the
/// run is over.
pub(crate) fn recent_rates(world: &dyn World) -> Option<String> {
    let nodes = world
        .node_states::<Service>()
        .filter(|_| !LoadPeriod::is_over(world))?;
    if world.now().0 < FIRST_RATE.0 {
        return Some(t!("No rates yet.").into());
    }
    let run = Run { world, nodes };
    let membership = &world.scenario().membership;
    let clients = Vec::from_iter((membership.servers()..membership.total()).map(NodeId));
    let traffic = Traffic::of(&run, &clients);
    let rates = [
        Some((t!("offered"), traffic.first)),
        (traffic.retries > 0.0).then(|| (t!("with retries"), traffic.first + traffic.retries)),
        Some((t!("goodput"), traffic.goodput)),
        (traffic.failures > 0.0).then(|| (t!("failures"), traffic.failures)),
    ];
    let rates = rates.into_iter().flatten();
    let values = Vec::from_iter(rates.map(|(name, rate)| format!("{name} {}", per_second(rate))));
    Some(t!(
        "In the last second: {values}.",
        values = values.join(", ")
    ))
}

/// Returns the alert for an outage or an overload, unless every planned request has been served.
fn alert(run: &Run<'_>, clients: &[NodeId], traffic: &Traffic) -> Option<Text> {
    let planned_by_client = clients
        .iter()
        .map(|client| requests::planned(run.world, *client));
    let planned = planned_by_client.sum::<usize>() as u64;
    let served = traffic.total.answered + traffic.total.degraded;
    if served >= planned && traffic.outstanding == 0 && traffic.total.failed == 0 {
        return None;
    }
    let (full, short) = outage(run, clients).or_else(|| overload(run, traffic))?;
    Some(Text::from(full).or(short).toned(Tone::Bad))
}

/// Returns the reason why no request can get through, in a full and a short form, or `None` if some
/// request can.
fn outage(run: &Run<'_>, clients: &[NodeId]) -> Option<(String, &'static str)> {
    let membership = run.membership();
    let settings = settings(run);
    let network = Connectivity::of(run.world);
    // A node that is connected to itself counts as working.
    let working = |role| {
        let mut nodes: Vec<NodeId> = membership.nodes_of(role).map(NodeId).collect();
        nodes.retain(|node| network.connected(*node, *node));
        nodes
    };
    let mut balancers = working(BALANCERS);
    let mut servers = working(SERVERS);
    let providers = working(PROVIDERS);
    let needs_provider = membership.count(PROVIDERS) > 0 && !settings.fallback;
    if !settings.by_name && balancers.is_empty() {
        let full = t!("No load balancer is responding");
        return Some((full.into(), t!("Stalled: no load balancer")));
    }
    if servers.is_empty() {
        let full = t!("No server is responding");
        return Some((full.into(), t!("Stalled: no server")));
    }
    if needs_provider && providers.is_empty() {
        let full = t!("No external provider is responding");
        return Some((full.into(), t!("Stalled: no provider")));
    }
    // Every role has a working node, so look for a complete path through the network.
    let reaches =
        |node, others: &[NodeId]| others.iter().any(|other| network.connected(node, *other));
    balancers.retain(|balancer| reaches(*balancer, clients));
    servers.retain(|server| {
        let reachable = if settings.by_name {
            let index = usize::from(server.0 - membership.nodes_of(SERVERS).start);
            let mut assigned = clients
                .iter()
                .skip(index)
                .step_by(membership.count(SERVERS).into());
            assigned.any(|client| reaches(*server, &[*client]))
        } else {
            reaches(*server, &balancers)
        };
        reachable && (!needs_provider || reaches(*server, &providers))
    });
    // By default, a fan-out waits for every server in rotation. Without health checks or
    // autoscaling, no server ever leaves the rotation.
    let needed = match settings.policy {
        Policy::FanOut if !settings.by_name => {
            let uses_every_server = settings.probe.is_none() && settings.scale_every.is_none();
            let default_needed = if uses_every_server {
                membership.count(SERVERS)
            } else {
                1
            };
            usize::from(settings.wait_for.unwrap_or(default_needed))
        }
        _ => 1,
    };
    let full = match servers.len() {
        0 => t!("No request can get through to a server and back").into(),
        count if count < needed && settings.hedge.is_none() => t!(
            "The fan-out needs {needed} servers, but reaches only {count}",
            needed,
            count
        ),
        _ => return None,
    };
    Some((full, t!("Stalled: servers unreachable")))
}

/// Returns an overload alert, in a full and a short form, if requests have failed and none has
/// succeeded for a second while work waits in queues.
fn overload(run: &Run<'_>, traffic: &Traffic) -> Option<(String, &'static str)> {
    let has_backlog = |(node, state): (u16, &Service)| {
        let queued = match state {
            Service::Server(server) => !server.cores.waiting.is_empty(),
            Service::Balancer(balancer) => !balancer.queue.is_empty(),
            _ => false,
        };
        queued && run.world.node_status(NodeId(node)).up
    };
    if traffic.goodput > 0.0 || traffic.failures == 0.0 || !(0..).zip(run.nodes).any(has_backlog) {
        return None;
    }
    let (full, short) = if traffic.retries > traffic.first {
        (
            t!("A retry storm overloads the servers"),
            t!("Stalled: retry storm"),
        )
    } else {
        (t!("The servers are overloaded"), t!("Stalled: overload"))
    };
    Some((full.into(), short))
}
