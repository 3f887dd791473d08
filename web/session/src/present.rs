//! Describes the state of a run at one instant, and provides a read-only handle to the run.
//!
//! A [`Present`] is a plain copy of everything that pictures need: the nodes, the messages in
//! flight, the faults and the properties. The session builds it, and the drawing code reads it
//! without touching the simulation. Code that needs more, such as the event log, uses a
//! [`RunReader`], which cannot move the run.

use crate::board::Board;
use crate::marks::stride;
use quorumscope_engine::base::rng::mix;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::check::property::PropertyStatus;
use quorumscope_engine::model::protocol::{Kind, NodeDetails, NodeId, NodeSummary, Votes};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::network::Impairment;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::t;
use quorumscope_engine::trace::event_log::{EventLog, NoEffectActions};
use quorumscope_engine::trace::stats::Stats;
use quorumscope_engine::trace::{DropReason, Transit};
use quorumscope_engine::world::{Awaited, InFlight, NodeStatus, World};
use quorumscope_explain::phases::Position;
use std::cell::RefCell;
use std::fmt;
use std::rc::Rc;

/// Above this number, messages in flight are not sorted.
pub(crate) const DENSE_THRESHOLD: usize = 260;
/// Above this number of nodes, the threshold for dense traffic is lower.
const LARGE_CLUSTER: usize = 24;

/// Above this count, in-flight messages are sampled.
const MAX_FLIGHTS: usize = 12_000;

/// The approximate maximum number of messages in flight that the stage draws.
pub const MAX_DRAWN: usize = 400;

/// Returns whether a message belongs to a sample of one message in `stride`, which must be a power
/// of two. The choice is a hash of the message's identity, so it does not change during the flight.
pub fn is_drawn(transit: &Transit, stride: usize) -> bool {
    mix(transit.message.0 << 16 | u64::from(transit.to.0)) & (stride as u64 - 1) == 0
}

/// Returns the base-2 logarithm of the sampling stride for `count` messages.
#[must_use]
pub(crate) fn sampling_shift(count: usize) -> u32 {
    stride(count, MAX_FLIGHTS).trailing_zeros()
}

/// The current state of a node.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Actor {
    /// The node's id.
    pub id: NodeId,
    /// The letter of the node's role.
    pub letter: char,
    /// Whether the node is a client.
    pub client: bool,
    /// A summary of the node's protocol state.
    pub summary: NodeSummary,
    /// The faults that affect the node.
    pub status: NodeStatus,
    /// Whether the node is up, but takes no steps.
    pub is_paused: bool,
    /// How many requests the node has issued.
    pub requests: usize,
    /// The number of messages queued at the node's processor and at its uplink. A device that has
    /// no cost is `None`.
    pub queues: [Option<u32>; 2],
    /// Whether the node lost state in a restart, and has since executed all of it again.
    pub has_caught_up: bool,
}

impl Actor {
    /// Returns whether the node lost state in a restart, and is not known to have recovered it.
    #[must_use]
    pub const fn is_stale(&self) -> bool {
        self.status.stale && !self.has_caught_up
    }
}

impl Actor {
    /// Returns the name, the length and the capacity of the node's receive buffer and of its
    /// router's queue, where these are bounded.
    pub fn buffers(&self) -> impl Iterator<Item = (&'static str, (u64, u64))> + use<> {
        let buffer = self.status.arriving.map(|queue| (t!("buffer"), queue));
        buffer
            .into_iter()
            .chain(self.status.leaving.map(|queue| (t!("router"), queue)))
    }

    /// Returns how full the meter of an unbounded queue of this length is drawn, from 0 to just
    /// below 1.
    pub(crate) fn queue_level(length: u32) -> f32 {
        /// The length at which the meter is half full.
        const HALF: f32 = 8.0;
        length as f32 / (length as f32 + HALF)
    }

    /// Returns the node's role letter followed by its id, such as `R2`. Pictures use
    /// [`Present::short`] instead.
    #[must_use]
    pub fn short(&self) -> String {
        format!("{}{}", self.letter, self.id)
    }
}

/// A recent event that is briefly highlighted.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Flash {
    /// The time of the event.
    pub at: Time,
    /// What happened.
    pub kind: FlashKind,
}

/// The kinds of event that are briefly highlighted.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum FlashKind {
    /// A message was lost.
    Lost(Transit, DropReason),
    /// A property was violated at this node.
    Violation(NodeId),
}

/// The run at one instant.
#[derive(Clone, Debug)]
pub struct Present {
    /// The simulated time of this state.
    pub now: Time,
    /// The number of events so far.
    pub events: u64,
    /// The trace hash of those events.
    pub hash: u64,
    /// Whether the run has ended.
    pub ended: bool,
    /// The system that runs.
    pub spec: &'static Spec,
    /// The nodes and their roles.
    pub membership: Membership,
    /// All nodes, clients last.
    pub actors: Vec<Actor>,
    /// The in-flight messages, or a sample of them.
    pub flights: Vec<InFlight>,
    /// How many messages each sampled one represents.
    pub sample_stride: usize,
    /// The number of messages in flight, by kind index.
    pub in_flight_by_kind: Vec<usize>,
    /// The messages that are in flight only in the "ghost" run: the overlaid run that differs from
    /// this one by the user's last edit.
    pub ghosts: Vec<InFlight>,
    /// The recent events to highlight.
    pub flashes: Vec<Flash>,
    /// Byzantine messages held until the user chooses their contents.
    pub awaited: Vec<Awaited>,
    /// The run's statistics so far.
    pub stats: Stats,
    /// The status of each property.
    pub properties: Rc<[PropertyStatus]>,
    /// The property that the scenario gives up for the sake of its subject.
    pub trade_off: Option<&'static str>,
    /// The protocol's kinds of message.
    pub kinds: &'static [Kind],
    /// The active link faults.
    pub impairments: Vec<Impairment>,
    /// Links that a partition blocks in one direction only; empty for large partitions.
    pub one_way: Vec<(NodeId, NodeId)>,
    /// Script actions that had no effect, by index.
    pub no_effect_actions: NoEffectActions,
    /// What the stage shows: cards, labels and figures.
    pub board: Board,
}

impl Present {
    /// Returns how far the run has come.
    #[must_use]
    pub const fn position(&self) -> Position {
        Position {
            spec: self.spec,
            now: self.now,
            events: self.events,
            ended: self.ended,
        }
    }

    /// Returns whether a node is drawn as the leader.
    ///
    /// Where quorums choose the leader, a Byzantine node's own claim is not enough. A correct
    /// server must follow the node, if any correct server is running.
    #[must_use]
    pub fn is_crowned(&self, actor: &Actor) -> bool {
        if !actor.summary.leads || actor.status.honest || self.spec.quorums.is_none() {
            return actor.summary.leads;
        }
        let is_correct =
            |other: &&Actor| !other.client && NodeCondition::runs_program(&other.status);
        let mut correct = self.actors.iter().filter(is_correct).peekable();
        correct.peek().is_none() || correct.any(|other| other.summary.leader == Some(actor.id))
    }

    /// Returns a node's display name in pictures, such as `R2` or `LB`.
    #[must_use]
    pub fn short(&self, actor: &Actor) -> String {
        // The legend draws nodes in roles that they do not have in the run.
        if self.membership.role(actor.id).letter == actor.letter {
            self.names().short(actor.id)
        } else {
            actor.short()
        }
    }

    /// Returns how many of [`Self::flights`] each message on the observer's stage stands for.
    #[must_use]
    pub fn drawing_stride(&self) -> usize {
        stride(self.flights.len(), MAX_DRAWN)
    }

    /// Returns whether too many messages are in flight to follow what happens to each.
    #[must_use]
    pub fn is_dense(&self) -> bool {
        let nodes = self.actors.len();
        let flights = self.flights.len();
        flights > DENSE_THRESHOLD || nodes > LARGE_CLUSTER && flights > 2 * nodes
    }

    /// Returns the message kind and the count of the votes that a node is collecting, or `None` if
    /// it awaits no votes.
    #[must_use]
    pub fn votes(&self, summary: &NodeSummary) -> Option<(u8, Votes)> {
        let votes = summary.votes.filter(|votes| votes.needed > 0)?;
        let kind = self.kinds.iter().position(|kind| kind.name == votes.kind)?;
        (summary.phase != "idle").then_some((kind as u8, votes))
    }

    /// Returns a node's vote count as text, such as `PREPARE 1 of 2`.
    #[must_use]
    pub fn votes_text(&self, summary: &NodeSummary) -> Option<String> {
        let (kind, Votes { held, needed, .. }) = self.votes(summary)?;
        let title = self.kinds[usize::from(kind)].title;
        Some(t!("{title} {held} of {needed}", title, held, needed))
    }

    /// Returns the number of servers. In `actors`, the servers come before the clients.
    #[must_use]
    pub fn servers(&self) -> usize {
        self.membership.servers().into()
    }

    /// Returns how many log slots each server lags behind the most advanced server. The result is
    /// empty if the system has no replicated log.
    #[must_use]
    pub fn lags(&self) -> Vec<u64> {
        let servers = &self.actors[..self.servers()];
        let done = || servers.iter().map(|actor| actor.summary.done);
        let max = done().max().filter(|_| self.spec.quorums.is_some());
        max.map_or_else(Vec::new, |max| done().map(|done| max - done).collect())
    }

    /// Returns the servers that lag by at least two log slots, with their lags.
    ///
    /// A lag of one slot counts too if at most a tenth of the servers lag. If many servers lag by
    /// one slot, they are merely about to execute it.
    #[must_use]
    pub fn stragglers(&self) -> Vec<(NodeId, u64)> {
        let lags = self.lags();
        let lagging_count = lags.iter().filter(|lag| **lag > 0).count();
        let min_lag = if lagging_count * 10 <= lags.len() {
            1
        } else {
            2
        };
        let lag_by_node = (0u16..).map(NodeId).zip(lags);
        lag_by_node.filter(|(_, lag)| *lag >= min_lag).collect()
    }

    /// Returns whether a partition is in effect.
    #[must_use]
    pub fn is_partitioned(&self) -> bool {
        self.actors.iter().any(|actor| actor.status.side.is_some())
    }

    /// Returns the number of nodes that are currently Byzantine.
    #[must_use]
    pub fn byzantine_count(&self) -> usize {
        let actors = self.actors.iter();
        actors.filter(|actor| !actor.status.honest).count()
    }

    /// Returns the number of requests issued and the number of responses accepted.
    #[must_use]
    pub fn request_and_response_counts(&self) -> (u64, u64) {
        let clients = self.actors.iter().filter(|actor| actor.client);
        let clients = clients.take(self.membership.clients().into());
        clients.fold((0, 0), |(requests, responses), actor| {
            (
                requests + actor.requests as u64,
                responses + actor.summary.done,
            )
        })
    }
}

/// A read-only handle to a run.
#[derive(Clone)]
pub struct RunReader(Rc<RefCell<Box<dyn World>>>);

impl RunReader {
    pub(crate) fn new(world: &Rc<RefCell<Box<dyn World>>>) -> Self {
        Self(Rc::clone(world))
    }

    /// Returns whether both handles refer to the same run.
    #[must_use]
    pub fn ptr_eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }

    /// Reads the event log, which includes events simulated ahead.
    pub fn event_log<R>(&self, read: impl FnOnce(&EventLog) -> R) -> R {
        read(self.0.borrow().event_log())
    }

    /// Reads the world in its current state.
    pub fn with_world<R>(&self, with_world: impl FnOnce(&dyn World) -> R) -> R {
        with_world(self.0.borrow().as_ref())
    }

    /// Returns the detailed current state of a node.
    #[must_use]
    pub fn node_details(&self, node: NodeId) -> NodeDetails {
        self.0.borrow().details(node)
    }
}

impl fmt::Debug for RunReader {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("RunReader")
    }
}
