//! The state machine of a node, and the parts that all six algorithms share.
//!
//! A node cycles through three states: it requests the critical section, enters once it has
//! permission, and exits after a hold time. It also keeps a Lamport clock, which stamps every
//! message.
//!
//! The algorithms differ only in how permission is obtained and returned. `request`, `receive` and
//! `exit` therefore dispatch to a submodule for the configured algorithm. All algorithms use the
//! same `Node` struct, and each leaves some of its fields unused.
//!
//! Numbers in brackets refer to the rules in `docs/systems/mutex.md`.

mod lamport;
mod maekawa;
mod ricart_agrawala;
mod server;
mod storage;
mod token_ring;

use crate::message::{Body, Msg, Request, label};
use crate::spec::settings::{self, Algorithm, Role, Settings};
use crate::spec::stages::index::{ENTERED, EXITED, FORGOT, REQUESTED};
use crate::{SPEC, rules, stage};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::drawing::stage::{Observer, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    DiskState, Input, Moment, NodeContext, NodeDetails, NodeId, NodeSummary, Out, Protocol, counted,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::shared::stages::reached;
use quorumscope_engine::text;
use std::collections::VecDeque;
use std::rc::Rc;

/// The timers of a node.
#[non_exhaustive]
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Timer {
    /// Makes the next automatic request.
    Request,
    /// Ends a stay in the critical section.
    Exit,
    /// Ends the lease that the server has granted.
    Lease,
}

/// Whether a node is outside the critical section, waiting for it, or inside it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Status {
    Released,
    Wanted,
    Held,
}

impl Status {
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Released => text!("released"),
            Self::Wanted => text!("wanted"),
            Self::Held => text!("held"),
        }
    }
}

/// Returns the node's bit in a bit set of at most 64 nodes.
const fn bit(node: NodeId) -> u64 {
    1 << node.0
}

/// A node that runs any of the six algorithms, as a requester, the lock server or the storage.
#[derive(Clone, Debug)]
pub struct Node {
    pub(crate) context: NodeContext<Rc<Settings>>,
    pub(crate) clock: u32,
    pub(crate) status: Status,
    /// The timestamp of this node's latest request.
    pub(crate) timestamp: u32,
    /// How long the node stays in the critical section once its latest request succeeds.
    stay: Span,
    /// A bit set of the nodes that have answered the latest request with a reply, a vote or a later
    /// message.
    pub(crate) permissions: u64,
    /// The pending requests that this node knows of: those waiting at a server or voter, Lamport's
    /// queue [4], or Ricart-Agrawala's deferred requests [5].
    pub(crate) queue: VecDeque<Request>,
    /// The request that holds this server's lock or this voter's vote.
    pub(crate) granted: Option<Request>,
    /// The latest fencing token that this node has issued (server), been granted (requester) or
    /// accepted (storage).
    pub(crate) fencing_token: Option<u32>,
    /// The token of the lease that the server has granted to itself.
    own_token: Option<u32>,
    /// The time at which the current lease expires, on the server's monotonic clock.
    expiry: i64,
    pub(crate) ring: token_ring::Ring,
    voting: maekawa::Voting,
    pub(crate) writes: storage::Writes,
    /// The number of automatic requests still to be made.
    automatic_requests: u32,
    entries: u64,
    /// What the disk kept in a restart. Set only between the restart and the node's next step.
    recovered: Option<DiskState>,
}

impl Protocol for Node {
    type Msg = Msg;
    type Timer = Timer;
    type Settings = Rc<Settings>;
    const SPEC: &'static Spec = SPEC;
    const STAGING: Staging<Self> = stage::STAGING;
    const CONCLUSION: fn(&Observer<'_, Self>) -> Option<String> = stage::conclusion::conclusion;

    fn settings(args: &Args, membership: &Membership) -> Rc<Settings> {
        settings::read(args, membership).into()
    }

    fn new(context: NodeContext<Rc<Settings>>) -> Self {
        let is_ring = context.settings.algorithm == Algorithm::TokenRing;
        Self {
            clock: 0,
            status: Status::Released,
            timestamp: 0,
            stay: Span::ZERO,
            permissions: 0,
            queue: VecDeque::new(),
            granted: None,
            fencing_token: None,
            own_token: None,
            expiry: 0,
            ring: token_ring::Ring::new(is_ring && context.id() == NodeId(0)),
            voting: maekawa::Voting::default(),
            writes: storage::Writes::default(),
            automatic_requests: context.settings.entries,
            entries: 0,
            recovered: None,
            context,
        }
    }

    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        match input {
            Input::Message { from, msg } => self.receive(from.sender(), *msg, moment, out),
            Input::Start => self.start(moment, out),
            Input::Timer(Timer::Request) => {
                self.automatic_requests -= 1;
                self.request(self.context.settings.hold, 0, moment, out);
            }
            Input::Timer(Timer::Exit) => self.exit(moment, out),
            Input::Timer(Timer::Lease) => self.expire_lease(moment, out),
            _ => {}
        }
    }

    fn perform(&mut self, _: &str, args: &Args, moment: &Moment, out: &mut Out<Self>) {
        if self.status != Status::Released {
            out.record_rule(rules::BUSY, label(self.timestamp));
        } else if self.role() != Role::Storage {
            out.cancel_timer(Timer::Request);
            let stay = args.span("hold_ms").unwrap_or(self.context.settings.hold);
            let timestamp = args.number("timestamp").unwrap_or(0) as u32;
            self.request(stay, timestamp, moment, out);
        }
    }

    /// All state is one record on disk, so a disk that loses any write loses all of it.
    fn rebooted(&self, kept: DiskState) -> Self {
        match kept {
            DiskState::Everything | DiskState::AllBut(0) => Self {
                recovered: self.recovered.or(Some(DiskState::Everything)),
                ..self.clone()
            },
            _ => Self {
                recovered: Some(DiskState::Nothing),
                ring: token_ring::Ring::new(false),
                automatic_requests: self.automatic_requests,
                ..Self::new(self.context.clone())
            },
        }
    }

    fn sketch(&self) -> NodeSummary {
        NodeSummary {
            phase: self.status.name(),
            done: self.entries,
            waiting: (self.status == Status::Wanted).into(),
            ..NodeSummary::default()
        }
    }

    fn details(&self) -> NodeDetails {
        NodeDetails {
            summary: self.sketch(),
            facts: vec![
                counted(text!("Lamport clock"), self.clock.into()),
                counted(text!("queued requests"), self.queue.len() as u64),
            ],
            ..NodeDetails::default()
        }
    }

    fn is_deadline(&self, timer: Timer) -> bool {
        timer == Timer::Lease
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Request => text!("next request"),
            Timer::Exit => text!("exit"),
            Timer::Lease => text!("lease"),
        }
    }
}

impl Node {
    pub(crate) fn algorithm(&self) -> Algorithm {
        self.context.settings.algorithm
    }

    pub(crate) fn role(&self) -> Role {
        self.algorithm()
            .role(self.context.id(), self.context.membership.total())
    }

    /// Returns this node's latest request.
    pub(crate) const fn own(&self) -> Request {
        Request {
            timestamp: self.timestamp,
            node: self.context.id(),
        }
    }

    /// Returns how many permissions the node needs before it may enter [4, 5, 6].
    pub(crate) fn permissions_needed(&self) -> u32 {
        match self.algorithm() {
            Algorithm::Maekawa => self.other_voters().len() as u32 + 1,
            _ => u32::from(self.context.membership.total()) - 1,
        }
    }

    fn has_all_permissions(&self) -> bool {
        self.permissions.count_ones() == self.permissions_needed()
    }

    /// Wraps `body` in a message that carries the current Lamport clock.
    const fn stamp(&self, body: Body) -> Msg {
        Msg {
            clock: self.clock,
            body,
        }
    }

    /// Inserts a request into the queue in order of precedence, and returns its position. Returns
    /// `None` for a duplicate.
    fn enqueue(&mut self, request: Request) -> Option<usize> {
        let position = self.queue.binary_search(&request).err()?;
        self.queue.insert(position, request);
        Some(position)
    }

    /// Starts the node, at the beginning of the run or after a restart. A node that crashed inside
    /// the critical section exits at once.
    fn start(&mut self, moment: &Moment, out: &mut Out<Self>) {
        match self.recovered.take() {
            Some(DiskState::Nothing) => out.claim(reached(FORGOT, label(0))),
            Some(_) => {
                self.resume_lease(moment, out);
                if self.status == Status::Held {
                    return self.exit(moment, out);
                }
            }
            None => {}
        }
        self.schedule_request(moment, out);
        self.use_token(out);
    }

    /// Sets the timer for the next automatic request, if this node is an idle requester with
    /// requests left.
    fn schedule_request(&self, moment: &Moment, out: &mut Out<Self>) {
        if self.automatic_requests > 0
            && self.status == Status::Released
            && self.role() == Role::Requester
        {
            // The random pause is uniform between zero and twice the gap, so its mean is the gap.
            let longest = self.context.settings.gap.times(2);
            out.set_timer(Timer::Request, moment.between(Span::ZERO, longest, 0));
        }
    }

    /// Requests the critical section for the duration `stay`. The request's timestamp is at least
    /// `least_timestamp`.
    fn request(&mut self, stay: Span, least_timestamp: u32, moment: &Moment, out: &mut Out<Self>) {
        debug_assert!(
            self.status == Status::Released,
            "a node has one request at a time"
        );
        self.clock = self.clock.saturating_add(1).max(least_timestamp);
        (self.status, self.timestamp, self.stay) = (Status::Wanted, self.clock, stay);
        out.claim(reached(REQUESTED, label(self.timestamp)));
        match self.algorithm() {
            Algorithm::Central | Algorithm::Lease => {
                self.tell_central(self.server(), Body::Request, moment, out);
            }
            // A node in the ring sends no request, but waits for the token.
            Algorithm::TokenRing => {}
            Algorithm::Lamport => self.request_lamport(out),
            Algorithm::RicartAgrawala => out.multicast(self.stamp(Body::Request)),
            Algorithm::Maekawa => self.tell_voters(Body::Request, out),
        }
    }

    /// Advances the Lamport clock, and passes the message to the algorithm.
    fn receive(&mut self, from: NodeId, msg: Msg, moment: &Moment, out: &mut Out<Self>) {
        self.clock = self.clock.max(msg.clock).saturating_add(1);
        let stamp = Request {
            timestamp: msg.clock,
            node: from,
        };
        match self.algorithm() {
            Algorithm::Central | Algorithm::Lease => {
                self.receive_central(stamp, msg.body, moment, out);
            }
            Algorithm::TokenRing => self.receive_token(msg.body, out),
            Algorithm::Lamport => self.receive_lamport(stamp, msg.body, out),
            Algorithm::RicartAgrawala => self.receive_ricart_agrawala(stamp, msg.body, out),
            Algorithm::Maekawa => self.receive_maekawa(stamp, msg.body, out),
        }
    }

    fn enter(&mut self, out: &mut Out<Self>) {
        debug_assert!(self.status == Status::Wanted, "only a waiting node enters");
        self.status = Status::Held;
        self.entries += 1;
        out.claim(reached(ENTERED, label(self.timestamp)));
        out.set_timer(Timer::Exit, self.stay);
    }

    /// Leaves the critical section, and lets the algorithm pass the permission on.
    fn exit(&mut self, moment: &Moment, out: &mut Out<Self>) {
        debug_assert!(self.status == Status::Held, "only a holder exits");
        (self.status, self.permissions) = (Status::Released, 0);
        out.claim(reached(EXITED, label(self.timestamp)));
        match self.algorithm() {
            Algorithm::Central | Algorithm::Lease => self.release_lock(moment, out),
            Algorithm::TokenRing => self.use_token(out),
            Algorithm::Lamport => self.release_lamport(out),
            Algorithm::RicartAgrawala => self.send_deferred_replies(out),
            Algorithm::Maekawa => self.tell_voters(Body::Release(None), out),
        }
        self.schedule_request(moment, out);
    }
}
