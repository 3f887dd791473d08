//! The alert that explains why operations are stalled.

use super::super::Store;
use super::super::client::Client;
use super::{Run, is_up, replicas, settings};
use quorumscope_engine::analysis::requests;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::stage::Text;
use quorumscope_engine::model::workload;
use quorumscope_engine::t;

/// The maximum number of clients examined, and of operations per client.
const MAX_EXAMINED: usize = 16;

/// The cause of the first stalled client's stall, if there is one.
pub(super) fn alert(run: &Run<'_>) -> Option<Text> {
    let membership = run.membership();
    let clients = (membership.servers()..membership.total()).map(NodeId);
    let active = clients.filter_map(|node| match run.node(node) {
        Store::Client(client) if is_up(run, node) => Some((node, demand(run, node, client)?)),
        _ => None,
    });
    let (mut alert, mut all) = (None, true);
    for (node, demand) in active.take(MAX_EXAMINED) {
        let cause = match settings(run).primary {
            true => primary_stall(run, node, demand),
            false => quorum_stall(run, node, demand),
        };
        all &= cause.is_some();
        alert = alert.or(cause.map(|cause| (node, cause)));
    }
    let (node, Cause { what, why, short }) = alert?;
    let what = match all {
        true => what.to_owned(),
        false => t!("{what} for {client}", what, client = membership.short(node)),
    };
    Some(Text::from(format!("{what}: {why}")).or(format!("{what}: {short}")))
}

/// Which kinds of operation a client has in progress or still to issue.
#[derive(Clone, Copy)]
struct Demand {
    reads: bool,
    writes: bool,
}

/// What is stalled, and why.
struct Cause {
    what: &'static str,
    why: String,
    short: &'static str,
}

fn demand(run: &Run<'_>, node: NodeId, client: &Client) -> Option<Demand> {
    let number = |name| run.world.scenario().workload.number(name).unwrap_or(0);
    let more = run.world.request_count(node) < requests::planned(run.world, node);
    let share = number(workload::READS.name);
    let pending = |read| {
        client
            .pending
            .values()
            .take(MAX_EXAMINED)
            .any(|pending| pending.op.read == read)
    };
    let reads = pending(true) || (more && share > 0);
    let writes = pending(false) || (more && share < 1000);
    (reads || writes).then_some(Demand { reads, writes })
}

/// Whether a request from one node gets a response from another.
fn reaches(run: &Run<'_>, from: NodeId, to: NodeId) -> bool {
    let (world, status) = (run.world, run.world.node_status(to));
    let cut = world.is_link_down(from, to) || world.is_link_down(to, from);
    status.up && !world.is_paused(to) && (from == to || !(status.silent || cut))
}

/// How many of the replicas that store keys a node reaches.
fn reachable_replicas(run: &Run<'_>, from: NodeId) -> u16 {
    let replicas = (0..settings(run).replicas).map(NodeId);
    replicas.filter(|to| reaches(run, from, *to)).count() as u16
}

fn no_quorum(run: &Run<'_>, what: &'static str, count: u16, needed: u16) -> Cause {
    let all = settings(run).replicas;
    Cause {
        what,
        why: t!(
            "{count} of {all} replicas reachable, {needed} needed",
            count,
            all,
            needed
        ),
        short: t!("no quorum"),
    }
}

fn quorum_stall(run: &Run<'_>, client: NodeId, demand: Demand) -> Option<Cause> {
    let (settings, count) = (settings(run), reachable_replicas(run, client));
    let mut fallbacks = (settings.replicas..run.membership().servers()).map(NodeId);
    let to_store = match fallbacks.any(|node| reaches(run, client, node)) {
        true => 0,
        false => settings.w,
    };
    let to_read = settings
        .r
        .max(if settings.write_back { to_store } else { 0 });
    let to_write = to_store.max(settings.quorums(false).0);
    let (reads, writes) = (
        demand.reads && count < to_read,
        demand.writes && count < to_write,
    );
    let (what, needed) = match (reads, writes) {
        (true, true) => (t!("Stalled"), to_read.min(to_write)),
        (true, false) => (t!("Reads stalled"), to_read),
        (false, true) => (t!("Writes stalled"), to_write),
        (false, false) => return None,
    };
    Some(no_quorum(run, what, count, needed))
}

fn primary_stall(run: &Run<'_>, client: NodeId, demand: Demand) -> Option<Cause> {
    let primaries = || replicas(run).filter(|(_, replica)| replica.is_primary());
    let reachable = primaries().filter(|(node, _)| reaches(run, client, *node));
    let Some(count) = reachable
        .map(|(node, _)| reachable_replicas(run, node))
        .max()
    else {
        let why = match primaries().map(|(node, _)| is_up(run, node)).max() {
            Some(true) => t!("the primary is unreachable"),
            Some(false) => t!("the primary is down"),
            None => t!("no primary"),
        };
        return Some(Cause {
            what: t!("Stalled"),
            why: why.into(),
            short: t!("no primary"),
        });
    };
    let needed = settings(run).required_replicas();
    (demand.writes && count < needed).then(|| no_quorum(run, t!("Writes stalled"), count, needed))
}
