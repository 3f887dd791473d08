//! Counts the requests of a run: how many the workload asks for, and how they have ended.
//!
//! Workloads come in two kinds. A small workload is expected to finish, so a request that a client
//! never got to issue counts as unfinished work. A large workload is a *steady load*, which the
//! time limit is expected to cut off, so its remaining requests do not count.

use crate::base::time::{Span, Time};
use crate::check::condition::NodeCondition;
use crate::fault::{ActionKind, FaultInjection, names};
use crate::model::protocol::NodeId;
use crate::model::workload::REQUESTS;
use crate::primitives::membership::NodeFilter;
use crate::trace::event_log::RequestRecord;
use crate::world::{World, issued_requests};

/// The number of requests per client at which a workload counts as a steady load.
const STEADY_LOAD: usize = 100;

/// How long a request of a steady load must have been open to count as waiting at the end of the
/// run.
const OVERDUE: Span = Span::from_ms(2_000);

/// A summary of the requests of a run, up to the present.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Requests {
    /// The number of requests that have been issued, plus those that are still [`unissued`].
    pub asked: usize,
    /// The number of requests that are still [`unissued`].
    pub unsent: usize,
    /// The number of requests that have received a response.
    pub answered: usize,
    /// The number of requests that have failed, with or without a fallback response.
    pub failed: usize,
    /// The number of failed requests that received a fallback response.
    pub degraded: usize,
    /// When the first request failed.
    pub first_failure: Option<Time>,
    /// When the last response arrived.
    pub last_response: Option<Time>,
    /// The latency, issue time and client of the slowest answered request.
    pub slowest: Option<(Span, Time, NodeId)>,
}

impl Requests {
    /// Returns the number of requests that have been issued, and so could have failed.
    #[must_use]
    pub const fn sent(&self) -> usize {
        self.asked - self.unsent
    }

    /// Returns the number of requests that have been issued but have not ended.
    #[must_use]
    pub const fn open(&self) -> usize {
        self.sent() - self.answered - self.failed
    }

    /// Counts the requests of a run at its present instant.
    #[must_use]
    pub fn of(world: &dyn World) -> Self {
        let mut counts = Self::default();
        let now = world.now();
        counts.unsent = unissued(world);
        counts.asked = counts.unsent;
        for request in issued_requests(world) {
            counts.asked += 1;
            if let Some((at, _)) = request.response.filter(|response| response.0 <= now) {
                counts.answered += 1;
                counts.last_response = counts.last_response.max(Some(at));
                let latency = (at.since(request.at), request.at, request.op.client);
                counts.slowest = counts.slowest.max(Some(latency));
            } else if let Some((at, is_fallback)) =
                request.failed.filter(|failure| failure.0 <= now)
            {
                counts.failed += 1;
                counts.degraded += usize::from(is_fallback);
                counts.first_failure = Some(at.min(counts.first_failure.unwrap_or(at)));
            }
        }
        counts
    }
}

fn per_client(world: &dyn World) -> usize {
    world.scenario().workload.number(REQUESTS.name).unwrap_or(0) as usize
}

/// Returns how many requests a client will make in total, as far as is known at present.
#[must_use]
pub fn planned(world: &dyn World, client: NodeId) -> usize {
    let mut script = world.scenario().script.iter();
    if script.any(FaultInjection::prolongs_workload) {
        world.request_count(client) + world.requests_left(client)
    } else {
        per_client(world)
    }
}

/// Returns the sum of [`planned`] over all clients.
#[must_use]
pub(crate) fn all_planned(world: &dyn World) -> usize {
    let clients = world.scenario().membership.matching(NodeFilter::Requesting);
    clients.fold(0, |sum, client| sum.saturating_add(planned(world, client)))
}

/// Returns whether the workload is a steady load, which is not expected to finish.
#[must_use]
pub fn is_steady(world: &dyn World) -> bool {
    per_client(world) >= STEADY_LOAD
}

/// Returns the open requests for which a running client is waiting.
///
/// The time limit cuts a steady load off in the middle of some requests. At that point, only
/// overdue requests count.
pub(crate) fn waiting(world: &dyn World) -> impl Iterator<Item = &RequestRecord> {
    let now = world.now();
    let is_cut_off = is_steady(world) && now >= world.scenario().until;
    issued_requests(world).filter(move |request| {
        let is_due = !is_cut_off || now.since(request.at) > OVERDUE;
        // A node's status is costly, so it is read only for the few requests that are open.
        let client = || world.node_status(request.op.client);
        request.is_open_at(now) && is_due && NodeCondition::runs_program(&client())
    })
}

/// Returns the clients that have a [`waiting`] request.
pub(crate) fn waiting_clients(world: &dyn World) -> Vec<NodeId> {
    let mut clients = Vec::from_iter(waiting(world).map(|request| request.op.client));
    clients.dedup();
    clients
}

/// Returns whether an honest client is down while one of its requests is open.
///
/// Like [`unissued`] requests, such a request does not count under a steady load, unless no client
/// is left to keep the load up.
pub(crate) fn are_abandoned(world: &dyn World) -> bool {
    let mut clients = world.scenario().membership.matching(NodeFilter::Requesting);
    if is_steady(world) && clients.any(|client| world.node_status(client).up) {
        return false;
    }
    let open = issued_requests(world).filter(|request| request.is_open_at(world.now()));
    open.map(|request| world.node_status(request.op.client))
        .any(|client| client.honest && !client.up)
}

/// Returns whether the workload or the script has work that is still to come.
pub(super) fn are_more_planned(world: &dyn World) -> bool {
    let scenario = world.scenario();
    let mut clients = scenario.membership.matching(NodeFilter::Requesting);
    let mut later = scenario
        .script
        .iter()
        .filter(|action| action.at >= world.now());
    clients.any(|client| world.request_count(client) < planned(world, client))
        || later.any(|action| action.kind() == ActionKind::Input)
}

/// Returns whether the script has paused the clients and will never let them resume.
fn is_paused_for_good(world: &dyn World) -> bool {
    let script = &world.scenario().script;
    script.iter().enumerate().any(|(index, pause)| {
        let mut actions = script.iter().enumerate();
        // A pause is a surge to zero load. It is permanent if it has no end and no later action
        // heals it.
        pause.fault.name == names::SURGE
            && pause.args.number("per_mille") == Some(0)
            && pause.at <= world.now()
            && pause.until.is_none()
            && !actions.any(|(other, action)| {
                action.fault.name == names::HEAL && (action.at, other) > (pause.at, index)
            })
    })
}

/// Returns how many requests correct clients have yet to issue. The result is zero under a steady
/// load, or if the clients are paused for good.
#[must_use]
pub fn unissued(world: &dyn World) -> usize {
    if is_paused_for_good(world) {
        return 0;
    }
    let requests_per_client = per_client(world);
    let clients = world.scenario().membership.matching(NodeFilter::Requesting);
    let clients = clients
        .filter(|client| requests_per_client < STEADY_LOAD && world.node_status(*client).honest);
    let left = |client| planned(world, client).saturating_sub(world.request_count(client));
    clients.map(left).sum()
}
