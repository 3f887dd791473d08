//! Builds the headline's alert that explains why operations are stalled.
//!
//! For each client with work to do, the module compares the replicas that it can reach with those
//! that its operations need: a quorum, or the primary.

use super::super::Store;
use super::super::client::Client;
use super::{Run, is_up, replicas, settings};
use quorumscope_engine::analysis::requests;
use quorumscope_engine::drawing::stage::Text;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::workload;
use quorumscope_engine::t;
use quorumscope_engine::text::template::{Fields, say};

/// The maximum number of clients examined, and of operations per client.
const MAX_EXAMINED: usize = 16;

/// Returns the alert for the first stalled client, or `None` if no client is stalled.
pub(super) fn alert(run: &Run<'_>) -> Option<Text> {
    let membership = run.membership();
    let clients = (membership.servers()..membership.total()).map(NodeId);
    let active = clients.filter_map(|node| match run.node(node) {
        Store::Client(client) if is_up(run, node) => Some((node, demand(run, node, client)?)),
        _ => None,
    });
    let mut alert = None;
    let mut all_stalled = true;
    for (node, demand) in active.take(MAX_EXAMINED) {
        let cause = if settings(run).primary {
            primary_stall(run, node, demand)
        } else {
            quorum_stall(run, node, demand)
        };
        all_stalled &= cause.is_some();
        alert = alert.or(cause.map(|cause| (node, cause)));
    }
    let (node, cause) = alert?;
    let mut fields = Fields::new(membership)
        .number("count", cause.reachable)
        .number("all", settings(run).replicas)
        .number("needed", cause.needed);
    // The client is named only if other clients are served.
    if !all_stalled {
        fields = fields.text("client", membership.short(node));
    }
    Some(Text::from(say(cause.template, &fields).text).or(cause.short))
}

/// Which kinds of operation a client has in progress or still to issue.
#[derive(Clone, Copy)]
struct Demand {
    reads: bool,
    writes: bool,
}

/// Why a client's operations are stalled.
struct Cause {
    template: &'static str,
    short: &'static str,
    /// How many replicas can be reached, and how many an operation needs, if too few can.
    reachable: u16,
    needed: u16,
}

/// Which operations lack their quorum.
#[derive(Clone, Copy)]
enum Stalled {
    Reads,
    Writes,
    Both,
}

/// Returns which kinds of operation a client has in progress or still to issue, or `None` if it has
/// finished.
fn demand(run: &Run<'_>, node: NodeId, client: &Client) -> Option<Demand> {
    let number = |name| run.world.scenario().workload.number(name).unwrap_or(0);
    let has_more = run.world.request_count(node) < requests::planned(run.world, node);
    // The share of reads is in thousandths.
    let read_share = number(workload::READS.name);
    let pending = |read| {
        client
            .pending
            .values()
            .take(MAX_EXAMINED)
            .any(|pending| pending.op.read == read)
    };
    let reads = pending(true) || (has_more && read_share > 0);
    let writes = pending(false) || (has_more && read_share < 1000);
    (reads || writes).then_some(Demand { reads, writes })
}

/// Returns whether a request from one node would get a response from another.
fn reaches(run: &Run<'_>, from: NodeId, to: NodeId) -> bool {
    let world = run.world;
    let status = run.world.node_status(to);
    let is_cut = world.is_link_down(from, to) || world.is_link_down(to, from);
    status.up && !world.is_paused(to) && (from == to || !(status.silent || is_cut))
}

/// Returns how many of the replicas that store keys a node can reach.
fn reachable_replicas(run: &Run<'_>, from: NodeId) -> u16 {
    let replicas = (0..settings(run).replicas).map(NodeId);
    replicas.filter(|to| reaches(run, from, *to)).count() as u16
}

fn no_quorum(stalled: Stalled, reachable: u16, needed: u16) -> Cause {
    let (template, short) = match stalled {
        Stalled::Reads => (
            "Reads[ of {client}] need {needed} of {all} replicas, but can reach only {count}",
            t!("Reads stalled: no quorum"),
        ),
        Stalled::Writes => (
            "Writes[ of {client}] need {needed} of {all} replicas, but can reach only {count}",
            t!("Writes stalled: no quorum"),
        ),
        Stalled::Both => (
            "Requests[ of {client}] need {needed} of {all} replicas, but can reach only {count}",
            t!("Stalled: no quorum"),
        ),
    };
    Cause {
        template,
        short,
        reachable,
        needed,
    }
}

/// Returns the cause if the client reaches too few replicas for its reads or its writes.
fn quorum_stall(run: &Run<'_>, client: NodeId, demand: Demand) -> Option<Cause> {
    let settings = settings(run);
    let reachable = reachable_replicas(run, client);
    let mut fallbacks = (settings.replicas..run.membership().servers()).map(NodeId);
    // A reachable fallback can stand in for every replica of the write quorum.
    let to_store = if fallbacks.any(|node| reaches(run, client, node)) {
        0
    } else {
        settings.w
    };
    let to_read = settings
        .r
        .max(if settings.write_back { to_store } else { 0 });
    let to_write = to_store.max(settings.quorums(false).0);
    let reads_stall = demand.reads && reachable < to_read;
    let writes_stall = demand.writes && reachable < to_write;
    let (stalled, needed) = match (reads_stall, writes_stall) {
        (true, true) => (Stalled::Both, to_read.min(to_write)),
        (true, false) => (Stalled::Reads, to_read),
        (false, true) => (Stalled::Writes, to_write),
        (false, false) => return None,
    };
    Some(no_quorum(stalled, reachable, needed))
}

/// Returns the cause if the client reaches no primary, or the primary reaches too few backups for a
/// write.
fn primary_stall(run: &Run<'_>, client: NodeId, demand: Demand) -> Option<Cause> {
    let primaries = || replicas(run).filter(|(_, replica)| replica.is_primary());
    let reachable = primaries().filter(|(node, _)| reaches(run, client, *node));
    let Some(count) = reachable
        .map(|(node, _)| reachable_replicas(run, node))
        .max()
    else {
        let template = match primaries().map(|(node, _)| is_up(run, node)).max() {
            Some(true) => "The primary is unreachable[ for {client}]",
            Some(false) => "The primary is down",
            None => "There is no primary",
        };
        return Some(Cause {
            template,
            short: t!("Stalled: no primary"),
            reachable: 0,
            needed: 0,
        });
    };
    let needed = settings(run).required_replicas();
    (demand.writes && count < needed).then(|| no_quorum(Stalled::Writes, count, needed))
}
