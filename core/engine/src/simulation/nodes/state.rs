//! What the simulator knows about each node, apart from the protocol's own state.
//!
//! This covers whether the node is up, paused or Byzantine, and how far a client has got with the
//! workload. A protocol cannot see any of this state.

use crate::base::time::{Span, Time};
use crate::model::protocol::{NodeId, Op};
use crate::network::ByzantinePlan;
use crate::trace::EventId;
use std::rc::Rc;

/// The per-node fields that every delivery reads, stored separately for cache locality.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct HotState {
    /// [`NodeState::fast_path_from`], as of the last change to the node.
    pub(crate) fast_path_from: EventId,
    /// How many steps the node has taken, which keys its random numbers.
    pub(crate) steps: u64,
}

/// The fault and workload state of one node.
#[derive(Clone, Debug)]
pub(crate) struct NodeState {
    pub(crate) up: bool,
    /// Whether a pause is in effect. Like every lasting fault, a pause outlasts a crash.
    pub(crate) paused: bool,
    /// Whether the node has lost persistent state in a restart.
    pub(crate) stale: bool,
    /// The number of the node's twins, including the node itself. This is 1, or one for each group
    /// if the node equivocates.
    pub(crate) twins: u8,
    /// The time of the node's last crash.
    pub(crate) down_since: Time,
    /// How often the node has crashed.
    pub(crate) crashes: u32,
    /// The time of the node's last restart.
    pub(crate) up_since: Time,
    /// The node's total downtime up to its last restart.
    pub(crate) past_downtime: Span,
    /// Messages that were sent to the node before this event are lost. While the node is down, this
    /// is the event of its last crash.
    pub(crate) crashed: EventId,
    /// The node's first step in which an outgoing message was lost at send time, ignoring steps
    /// directly before a crash.
    pub(crate) lossy_step: Option<u64>,
    /// The value of `crashed` after the node's last restart.
    connected: EventId,
    /// How the node deviates, if it is Byzantine.
    pub(crate) byzantine: Option<Rc<ByzantinePlan>>,
    /// For a client: how many workload requests remain to be issued.
    pub(crate) requests_left: u32,
    /// For a client: how many closed-loop requests fell due while it was down.
    pub(crate) missed: u16,
    /// For a client: the request whose response lets the workload continue.
    pub(crate) awaited: u32,
    /// For a client with several identities: its open requests, which replace `awaited`.
    pub(crate) in_flight: Option<Rc<OpenRequests>>,
}

/// The open requests of a client with several identities.
#[derive(Clone, Debug, Default)]
pub(crate) struct OpenRequests {
    /// The number of open requests of each identity.
    open: Vec<u32>,
    /// The numbers of the requests whose responses let a closed loop continue.
    awaited: Vec<u32>,
}

impl NodeState {
    pub(crate) const fn new(requests_left: u32) -> Self {
        Self {
            up: true,
            paused: false,
            stale: false,
            twins: 1,
            down_since: Time::ZERO,
            crashes: 0,
            up_since: Time::ZERO,
            past_downtime: Span::ZERO,
            crashed: 0,
            lossy_step: None,
            connected: 0,
            byzantine: None,
            requests_left,
            missed: 0,
            awaited: 0,
            in_flight: None,
        }
    }

    /// Assigns a new request to whichever of `count` identities has the fewest open requests, and
    /// returns that identity.
    pub(crate) fn assign_identity(&mut self, count: u16) -> usize {
        let open = &mut Rc::make_mut(self.in_flight.get_or_insert_default()).open;
        open.resize(count.into(), 0);
        let identity = (0..open.len())
            .min_by_key(|identity| open[*identity])
            .unwrap_or(0);
        open[identity] += 1;
        identity
    }

    /// Makes a closed loop wait for the response to a request.
    pub(crate) fn await_response(&mut self, number: u32) {
        match &mut self.in_flight {
            Some(in_flight) => Rc::make_mut(in_flight).awaited.push(number),
            None => self.awaited = number,
        }
    }

    /// Ends a request, and returns whether a closed loop was waiting for it.
    pub(crate) fn complete(&mut self, op: Op) -> bool {
        let Some(OpenRequests { open, awaited }) = self.in_flight.as_mut().map(Rc::make_mut) else {
            return self.awaited == op.number;
        };
        if let Some(count) = open.get_mut(usize::from(op.identity)) {
            *count = count.saturating_sub(1);
        }
        let index = awaited.iter().position(|number| *number == op.number);
        index.map(|index| awaited.swap_remove(index)).is_some()
    }

    /// Returns whether the node is correct, up and not paused.
    pub(crate) const fn is_working(&self) -> bool {
        self.up && !self.paused && self.byzantine.is_none()
    }

    /// Returns the first send event whose message can take the fast delivery path to this node. No
    /// message can while the node is not working.
    pub(crate) fn fast_path_from(&self) -> EventId {
        if self.is_working() {
            self.crashed
        } else {
            EventId::MAX
        }
    }

    /// Records a crash. If the node is already down, only the event is updated.
    pub(crate) fn on_crash(&mut self, now: Time, event: EventId) {
        if self.up {
            self.down_since = now;
            self.crashes += 1;
        }
        self.up = false;
        self.crashed = event;
    }

    /// Decides the fate of the messages in flight to a restarting node. They are still delivered if
    /// `old_messages` is true, and lost otherwise.
    pub(crate) const fn reconnects(&mut self, old_messages: bool) {
        if old_messages {
            self.crashed = self.connected;
        } else {
            self.connected = self.crashed;
        }
    }

    /// Records a restart.
    pub(crate) fn on_restart(&mut self, now: Time) {
        self.past_downtime = self.downtime(now);
        (self.up, self.up_since) = (true, now);
    }

    /// Returns the node's total downtime so far.
    pub(crate) fn downtime(&self, now: Time) -> Span {
        if self.up {
            self.past_downtime
        } else {
            self.past_downtime + now.since(self.down_since)
        }
    }
}

/// Returns whether a twin of an equivocating node receives messages from a sender. A sender reaches
/// the twin of its own group, or every twin if it is in no group.
pub(crate) fn twin_receives(groups: Option<&[u8]>, from: NodeId, twin: u8, no_group: u8) -> bool {
    match groups.map(|groups| groups[from.index()]) {
        None => true,
        Some(group) => group == no_group || group == twin,
    }
}
