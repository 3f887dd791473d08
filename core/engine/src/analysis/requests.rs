//! The count of requests: how many were asked for, and how they have ended.

use crate::base::time::{Span, Time};
use crate::check::condition::NodeCondition;
use crate::fault::{ActionKind, FaultInjection, names};
use crate::model::protocol::NodeId;
use crate::model::workload::REQUESTS;
use crate::primitives::membership::NodeFilter;
use crate::trace::event_log::RequestRecord;
use crate::world::{World, issued_requests};

/// With this many requests for each client, a workload is a steady load, and need not finish.
const STEADY_LOAD: usize = 100;

/// Under a steady load, a request counts as waiting after this long.
const OVERDUE: Span = Span::from_ms(2_000);

/// The requests of a run so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Requests {
    /// Those issued, and those that are [`unissued`].
    pub asked: usize,
    /// Those that are [`unissued`].
    pub unsent: usize,
    /// Those with a response.
    pub answered: usize,
    /// Those without an answer, with or without a fallback response.
    pub failed: usize,
    /// Those of the failed ones that got a fallback response.
    pub degraded: usize,
    /// When the first one failed.
    pub first_failure: Option<Time>,
    /// When the last response arrived.
    pub last_response: Option<Time>,
    /// The latency of the slowest answered one, when it was issued, and its client.
    pub slowest: Option<(Span, Time, NodeId)>,
}

impl Requests {
    /// Those that were issued, and so could fail.
    #[must_use]
    pub const fn sent(&self) -> usize {
        self.asked - self.unsent
    }

    /// Those that were issued, and have not ended.
    #[must_use]
    pub const fn open(&self) -> usize {
        self.sent() - self.answered - self.failed
    }

    /// Reads it from a run's present state.
    #[must_use]
    pub fn of(world: &dyn World) -> Self {
        let mut all = Self::default();
        let now = world.now();
        all.unsent = unissued(world);
        all.asked = all.unsent;
        for request in issued_requests(world) {
            all.asked += 1;
            if let Some((at, _)) = request.response.filter(|response| response.0 <= now) {
                all.answered += 1;
                all.last_response = all.last_response.max(Some(at));
                let latency = (at.since(request.at), request.at, request.op.client);
                all.slowest = all.slowest.max(Some(latency));
            } else if let Some((at, is_fallback)) = request.failed.filter(|it| it.0 <= now) {
                all.failed += 1;
                all.degraded += usize::from(is_fallback);
                all.first_failure = Some(at.min(all.first_failure.unwrap_or(at)));
            }
        }
        all
    }
}

fn per_client(world: &dyn World) -> usize {
    world.scenario().workload.number(REQUESTS.name).unwrap_or(0) as usize
}

/// How many requests a client is to make in all, as far as the workload tells at present.
#[must_use]
pub fn planned(world: &dyn World, client: NodeId) -> usize {
    let mut script = world.scenario().script.iter();
    if script.any(FaultInjection::prolongs_workload) {
        world.request_count(client) + world.requests_left(client)
    } else {
        per_client(world)
    }
}

/// The same for all clients together.
#[must_use]
pub(crate) fn all_planned(world: &dyn World) -> usize {
    let clients = world.scenario().membership.matching(NodeFilter::Requesting);
    clients.fold(0, |sum, client| sum.saturating_add(planned(world, client)))
}

/// Whether the workload is a steady load.
#[must_use]
pub fn is_steady(world: &dyn World) -> bool {
    per_client(world) >= STEADY_LOAD
}

/// The open requests for which a client waits. The time limit cuts a steady load off in the middle
/// of some requests, so there only those count that are overdue.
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

/// The clients with a request that is [`waiting`].
pub(crate) fn waiting_clients(world: &dyn World) -> Vec<NodeId> {
    let mut clients = Vec::from_iter(waiting(world).map(|request| request.op.client));
    clients.dedup();
    clients
}

/// Whether an honest client is down with a request open. Like the [`unissued`] ones, such a request
/// does not count under a steady load, unless no client is left to keep the load up.
pub(crate) fn are_abandoned(world: &dyn World) -> bool {
    let mut clients = world.scenario().membership.matching(NodeFilter::Requesting);
    if is_steady(world) && clients.any(|client| world.node_status(client).up) {
        return false;
    }
    let open = issued_requests(world).filter(|request| request.is_open_at(world.now()));
    open.map(|request| world.node_status(request.op.client))
        .any(|client| client.honest && !client.up)
}

/// Whether the workload or the script has work that is still to come.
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

/// Whether the clients pause, and the script never lets them return.
fn is_paused_for_good(world: &dyn World) -> bool {
    let script = &world.scenario().script;
    script.iter().enumerate().any(|(index, pause)| {
        let mut all = script.iter().enumerate();
        pause.fault.name == names::SURGE
            && pause.args.number("per_mille") == Some(0)
            && pause.at <= world.now()
            && pause.until.is_none()
            && !all.any(|(other, action)| {
                action.fault.name == names::HEAL && (action.at, other) > (pause.at, index)
            })
    })
}

/// How many requests correct clients have yet to issue; none under a steady load.
#[must_use]
pub fn unissued(world: &dyn World) -> usize {
    if is_paused_for_good(world) {
        return 0;
    }
    let each = per_client(world);
    let clients = world.scenario().membership.matching(NodeFilter::Requesting);
    let clients = clients.filter(|client| each < STEADY_LOAD && world.node_status(*client).honest);
    let left = |client| planned(world, client).saturating_sub(world.request_count(client));
    clients.map(left).sum()
}
