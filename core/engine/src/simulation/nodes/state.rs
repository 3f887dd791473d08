//! Protocol-independent node state: crashes, Byzantine plans and workload progress.

use crate::base::time::{Span, Time};
use crate::model::protocol::NodeId;
use crate::network::ByzantinePlan;
use crate::trace::EventId;
use std::rc::Rc;

/// The per-node fields that every delivery reads, stored separately for cache locality.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct HotState {
    /// [`NodeState::fast_path_from`], as of the last change to the node.
    pub(crate) fast_path_from: EventId,
    /// How many steps the node has taken, which keys its random draws.
    pub(crate) steps: u64,
}

/// The fault and workload state of one node.
#[derive(Clone, Debug)]
pub(crate) struct NodeState {
    pub(crate) up: bool,
    /// Whether it has lost persistent state in a restart.
    pub(crate) stale: bool,
    /// Its number of twins: 1, or one for each group if it equivocates.
    pub(crate) twins: u8,
    /// The time of its last crash, and the number of crashes.
    pub(crate) down_since: Time,
    pub(crate) crashes: u32,
    /// The time of its last restart.
    pub(crate) up_since: Time,
    /// Its total downtime up to its last restart.
    pub(crate) past_downtime: Span,
    /// Messages sent to it before this event are lost. While it is down, this is its last crash.
    pub(crate) crashed: EventId,
    /// The node's first step in which an outgoing message was lost at send time, ignoring steps
    /// directly before a crash.
    pub(crate) lossy_step: Option<u64>,
    /// The value of `crashed` after its last restart.
    connected: EventId,
    /// Its plan, if it is Byzantine.
    pub(crate) byzantine: Option<Rc<ByzantinePlan>>,
    /// For a client: how many workload requests remain to be issued.
    pub(crate) requests_left: u32,
    /// For a client: whether a closed-loop request fell due while it was down.
    pub(crate) missed: bool,
    /// For a client: the request whose response lets the workload continue.
    pub(crate) awaited: u32,
}

impl NodeState {
    pub(crate) const fn new(requests_left: u32) -> Self {
        Self {
            up: true,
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
            missed: false,
            awaited: 0,
        }
    }

    /// The first send event whose message can take the fast delivery path to this node.
    pub(crate) fn fast_path_from(&self) -> EventId {
        match self.up && self.byzantine.is_none() {
            true => self.crashed,
            false => EventId::MAX,
        }
    }

    /// Records a crash; for a node that is already down, only the event is updated.
    pub(crate) fn on_crash(&mut self, now: Time, event: EventId) {
        if self.up {
            self.down_since = now;
            self.crashes += 1;
        }
        self.up = false;
        self.crashed = event;
    }

    /// Decides in a restart whether the messages in flight to it are lost.
    pub(crate) const fn reconnects(&mut self, old_messages: bool) {
        match old_messages {
            true => self.crashed = self.connected,
            false => self.connected = self.crashed,
        }
    }

    /// Records a restart.
    pub(crate) fn on_restart(&mut self, now: Time) {
        self.past_downtime = self.downtime(now);
        (self.up, self.up_since) = (true, now);
    }

    /// Its total downtime so far.
    pub(crate) fn downtime(&self, now: Time) -> Span {
        match self.up {
            true => self.past_downtime,
            false => self.past_downtime + now.since(self.down_since),
        }
    }
}

/// Whether a twin of an equivocating node receives messages from a sender.
pub(crate) fn twin_receives(groups: Option<&[u8]>, from: NodeId, twin: u8, no_group: u8) -> bool {
    match groups.map(|groups| groups[from.index()]) {
        None => true,
        Some(group) => group == no_group || group == twin,
    }
}
