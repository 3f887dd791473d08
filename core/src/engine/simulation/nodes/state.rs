//! A node as the engine knows it, whatever it runs.

use crate::engine::base::time::{Span, Time};
use crate::engine::model::protocol::NodeId;
use crate::engine::network::ByzantinePlan;
use crate::engine::trace::EventId;
use std::rc::Rc;

/// What each message asks of its recipient, apart from the rest so that that of many nodes lies close.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Gate {
    /// [`NodeState::plain_from`], as of the last change to the node.
    pub(crate) plain_from: EventId,
    /// How many steps it has taken: the name of what it draws.
    pub(crate) steps: u64,
}

/// What the world has done to one node.
#[derive(Clone, Debug)]
pub(crate) struct NodeState {
    pub(crate) up: bool,
    /// Whether it was restarted with less than it had.
    pub(crate) stale: bool,
    /// How many copies of it there are: 1, or one for each camp that a traitor deceives.
    pub(crate) faces: u8,
    /// When it went down last, and how often it did.
    pub(crate) down_since: Time,
    pub(crate) crashes: u32,
    /// How long it was down before it came up last.
    pub(crate) was_down: Span,
    /// The event of its last crash: what was sent before is lost on the way.
    pub(crate) crashed: EventId,
    /// What it does as a traitor, if it is one.
    pub(crate) byzantine: Option<Rc<ByzantinePlan>>,
    /// For a client: requests of the workload still to be made.
    pub(crate) to_ask: u32,
    /// For a client: whether a request of a closed workload was due while it was down.
    pub(crate) missed: bool,
    /// For a client: the request whose answer lets the workload go on.
    pub(crate) awaited: u32,
}

impl NodeState {
    pub(crate) const fn new(to_ask: u32) -> Self {
        Self {
            up: true,
            stale: false,
            faces: 1,
            down_since: Time::ZERO,
            crashes: 0,
            was_down: Span::ZERO,
            crashed: 0,
            byzantine: None,
            to_ask,
            missed: false,
            awaited: 0,
        }
    }

    /// From which event on it is simply handed what is sent to it.
    pub(crate) fn plain_from(&self) -> EventId {
        match self.up && self.byzantine.is_none() {
            true => self.crashed,
            false => EventId::MAX,
        }
    }

    /// It goes down with this event; one that is down already does with a later one.
    pub(crate) fn goes_down(&mut self, now: Time, event: EventId) {
        if self.up {
            self.down_since = now;
            self.crashes += 1;
        }
        self.up = false;
        self.crashed = event;
    }

    /// It runs again.
    pub(crate) fn comes_up(&mut self, now: Time) {
        self.was_down = self.down(now);
        self.up = true;
    }

    /// How long it has been down so far in all.
    pub(crate) fn down(&self, now: Time) -> Span {
        match self.up {
            true => self.was_down,
            false => self.was_down + now.since(self.down_since),
        }
    }
}

/// Which faces of a traitor hear a sender.
pub(crate) fn hears(camps: Option<&[u8]>, from: NodeId, face: u8, no_camp: u8) -> bool {
    match camps.map(|camps| camps[from.index()]) {
        None => true,
        Some(camp) => camp == no_camp || camp == face,
    }
}
