//! Defines the state of a pBFT replica, and dispatches its inputs to the parts of the protocol.
//!
//! The replicas move through numbered *views*. In each view, one replica is the *primary*, which
//! gives each request a sequence number, and the others are *backups*. All replicas vote on each
//! proposal in two rounds, PREPARE and COMMIT, and then execute the requests in order. If the
//! primary fails, the backups replace it in a *view change*.
//!
//! A replica is a state machine without I/O. [`Replica::step`] takes one message or timer, and
//! writes the resulting messages and timers to `out`. Each submodule adds the methods for one part
//! of the protocol. Read `request`, `normal` and `execution` first, and then `view_change` and
//! `new_view`. `lib.rs` maps the paper's steps to these methods.

pub(super) mod catch_up;
pub(super) mod checkpoint;
pub(super) mod disk;
mod execution;
pub(super) mod fetch;
pub(super) mod lies;
pub(super) mod log;
pub(super) mod new_view;
pub(super) mod normal;
pub(super) mod pending_reads;
mod request;
pub(super) mod status;
pub(super) mod view_change;
mod view_timer;

use super::message::{Msg, NewView, ViewChange};
use super::{NodeContext, Pbft, Timer, flaw};
use checkpoint::{Checkpoints, Snapshot};
use disk::Write;
use litemap::LiteMap;
use log::Log;
use pending_reads::PendingRead;
use quorumscope_bft::service::{LastReply, Service};
use quorumscope_engine::model::protocol::{
    AuthenticatedSender, Claim, Input, Label, NodeId, Op, Out, Signed, Voters,
};
use quorumscope_engine::skips;
use request::Route;
use std::rc::Rc;

/// Returns the primary of a view, which is replica v mod n (section 4).
#[inline(always)]
#[must_use]
pub(super) const fn primary(view: u32, n: u32) -> NodeId {
    // This function runs for every PREPARE. Most runs end within n views, and so can skip the
    // division.
    let index = if view < n { view } else { view % n };
    NodeId(index as u16)
}

/// The state of one replica.
///
/// In the paper, the state consists of the service, the message log and the view (section 4.2). The
/// other fields are grouped by the part of the protocol that uses them.
#[derive(Clone, Debug)]
pub struct Replica {
    pub(super) context: NodeContext,

    // The normal case (section 4.2).
    /// The view v that the replica is in, or is changing to.
    pub(super) view: u32,
    /// Whether the replica has entered `view`. False during the view change.
    pub(super) active: bool,
    pub(super) log: Log,
    /// The last sequence number executed.
    pub(super) last_executed: u64,
    pub(super) service: Service,
    /// Received requests that are not executed yet, oldest first.
    pub(super) pending: Vec<Op>,
    /// The last request that each client sent directly while this replica could not order it. Such
    /// a client is sending to all replicas, so a new primary has the request too.
    pub(super) from_clients: Vec<Op>,
    /// The next sequence number that this replica will assign as primary.
    pub(super) next_sequence: u64,
    /// The highest request timestamp of each client that has been proposed in this view. The
    /// primary uses it to propose each request only once.
    pub(super) proposed: Vec<u32>,

    // Garbage collection (section 4.3).
    pub(super) checkpoints: Checkpoints,

    // View changes (section 4.4).
    /// The VIEW-CHANGE of the highest view from each replica.
    pub(super) view_changes: LiteMap<NodeId, Signed<ViewChange>>,
    /// The NEW-VIEW that opened the current view.
    pub(super) new_view: Option<Signed<NewView>>,
    /// The last NEW-VIEW that this replica rejected. Only observers read this field.
    pub(super) rejected_view: Option<Signed<NewView>>,
    /// The last view for which this replica had a quorum of VIEW-CHANGEs. Only observers read this
    /// field.
    pub(super) view_with_quorum: Option<u32>,
    /// The sender and view of each replica's last VIEW-CHANGE that arrived after its view had
    /// begun.
    pub(super) late_view_changes: Vec<(NodeId, u32)>,
    /// The counter for backing off retransmissions. During a view change, it counts expiries of the
    /// retransmission timer. Afterwards, at the new primary, it counts the repeated VIEW-CHANGEs
    /// that were left unanswered.
    pub(super) backoff_count: u32,

    // The view-change timer (sections 4.4, 4.5.2).
    /// The request that the timer is running for.
    pub(super) timed_request: Option<Op>,
    /// Whether the timer is running for a NEW-VIEW.
    pub(super) awaiting_new_view: bool,
    /// The number of view changes since the last execution. Each further view change doubles the
    /// timeout.
    pub(super) view_change_attempts: u32,
    /// Unexecuted requests that were pending here before the primary proposed them.
    pub(super) queued_before_proposal: Vec<Op>,
    /// Whether a request in `queued_before_proposal` executed while the timer ran for another
    /// request. See `may_extend_timer`.
    pub(super) queue_advanced: bool,
    /// How often the timer was extended for `timed_request`.
    pub(super) timer_extensions: u16,

    // The optimisations (section 5.1).
    pub(super) pending_reads: Vec<PendingRead>,
    /// The last proposal executed tentatively.
    pub(super) tentative: Option<Label>,

    // Catching up, which the paper only outlines.
    /// The newest stable checkpoint in any NEW-VIEW. The replica lags while `last_executed` is
    /// below it.
    pub(super) required_checkpoint: u64,
    /// Messages for future views, or above the high watermark.
    pub(super) buffered: Vec<(AuthenticatedSender, Msg)>,
    /// Whether the watermarks advanced, so that buffered messages must be retried.
    pub(super) window_advanced: bool,
    pub(super) catch_up_timer_set: bool,
    /// The senders of STATE-REPLYs while recovering from a restart, or `None` when not recovering.
    /// Recovery needs f + 1 senders, so that at least one is honest.
    pub(super) recovery_replies: Option<Voters>,
    /// `last_executed` as of the last STATUS message.
    pub(super) last_status: u64,
    /// The number of STATE-REQUESTs sent since the replica fell behind, which selects the next peer
    /// to ask.
    pub(super) state_requests: u32,

    // The simulation of faults, which is no part of the protocol.
    /// An undo log of disk writes since the last stable checkpoint, to simulate a restart that
    /// loses the latest ones.
    pub(super) journal: Vec<Write>,
    /// The new `last_executed` after a restart that lost executed requests, until it is reported to
    /// the checkers.
    pub(super) rolled_back_to: Option<u64>,
    /// The last view in which this replica equivocated as a *twin*. A twin is the second copy of a
    /// replica that the Byzantine behaviour `two-faced` runs.
    pub(super) equivocated_view: Option<u32>,
    /// Whether the two copies of a two-faced replica serve different clients. Their proposals then
    /// conflict without an extra null request.
    pub(super) splits_clients: bool,
}

impl Replica {
    pub(super) fn new(context: NodeContext) -> Self {
        let service = Service::new(&context);
        let clients = service.last_replies.len();
        Self {
            view: 0,
            active: true,
            log: Log::new(context.settings.window),
            last_executed: 0,
            service,
            pending: Vec::new(),
            from_clients: Vec::new(),
            next_sequence: 1,
            proposed: vec![0; clients],
            checkpoints: Checkpoints::new(Rc::new(Snapshot::initial(clients))),
            view_changes: LiteMap::new(),
            new_view: None,
            rejected_view: None,
            view_with_quorum: None,
            late_view_changes: Vec::new(),
            backoff_count: 0,
            timed_request: None,
            awaiting_new_view: false,
            view_change_attempts: 0,
            queued_before_proposal: Vec::new(),
            queue_advanced: false,
            timer_extensions: 0,
            pending_reads: Vec::new(),
            tentative: None,
            required_checkpoint: 0,
            buffered: Vec::new(),
            window_advanced: false,
            catch_up_timer_set: false,
            recovery_replies: None,
            last_status: 0,
            state_requests: 0,
            journal: Vec::new(),
            rolled_back_to: None,
            equivocated_view: None,
            splits_clients: false,
            context,
        }
    }

    /// Handles one input, and writes the resulting messages and timers to `out`.
    #[inline(always)]
    pub(super) fn step(&mut self, input: Input<'_, Pbft>, out: &mut Out<Pbft>) {
        match input {
            Input::Message { from, msg } => self.receive(from, msg, out),
            Input::Timer(timer) => self.on_timer(timer, out),
            Input::Start => self.on_start(out),
            Input::Request(_) | Input::Done(_) | Input::Event { .. } | Input::Command(_) => {}
        }
        // The watermarks can move in the middle of an execution, so buffered messages are retried
        // only here, at the end of the step.
        if self.window_advanced {
            self.on_window_advanced(out);
        }
    }

    /// Handles a message. A request costs about 2n² PREPAREs and COMMITs, so these two kinds are
    /// checked first.
    #[inline(always)]
    pub(super) fn receive(&mut self, from: AuthenticatedSender, msg: &Msg, out: &mut Out<Pbft>) {
        match msg {
            Msg::Prepare(label) if self.is_current(label) => self.on_prepare(from, *label, out),
            Msg::Commit(label) if self.is_current(label) => self.on_commit(from, *label, out),
            _ => self.receive_other(from, msg, out),
        }
    }

    /// Handles the less frequent messages, out of line to keep the hot path short.
    #[inline(never)]
    fn receive_other(&mut self, from: AuthenticatedSender, msg: &Msg, out: &mut Out<Pbft>) {
        match msg {
            Msg::PrePrepare(label, batch) if self.is_current(label) => {
                self.on_pre_prepare(from, *label, batch, out);
            }
            Msg::PrePrepare(label, _) | Msg::Prepare(label) | Msg::Commit(label) => {
                self.buffer_message(from, msg, label, out);
            }
            Msg::Request(op) => self.on_request(from, *op, Route::Direct, out),
            Msg::Relay(op) => self.on_request(from, *op, Route::Relayed, out),
            Msg::Read(op) => self.on_read(*op, out),
            Msg::Checkpoint { sequence, digest } => {
                self.on_checkpoint(from, *sequence, *digest, out);
            }
            Msg::ViewChange(change) => self.on_view_change(change, out),
            Msg::NewView(new_view) => self.on_new_view(new_view, out),
            Msg::StateRequest(progress) => self.on_state_request(from, progress, out),
            Msg::Status(progress) => self.on_status(from, progress, out),
            Msg::StateReply(reply) => self.on_state_reply(from, reply, out),
            Msg::Reply { .. } => {}
        }
    }

    /// Returns whether a PRE-PREPARE, PREPARE or COMMIT is for the active view, and not above the
    /// high watermark (section 4.2). `Log::slot` checks the low watermark.
    ///
    /// No message is current during a view change, so a replica stops voting once it has sent
    /// VIEW-CHANGE (section 4.4).
    #[inline(always)]
    fn is_current(&self, label: &Label) -> bool {
        if label.sequence > self.log.high_watermark() {
            return false;
        }
        if self.active {
            return label.view == self.view;
        }
        // Only the deliberate bug `VOTES_ON` lets a replica keep voting in the view that it has
        // left.
        let is_for_view_just_left = label.view + 1 == self.view;
        is_for_view_just_left
            && skips!(
                self.context,
                flaw::VOTES_ON,
                [slot = label.sequence, view = label.view]
            )
    }

    #[inline(never)]
    fn on_timer(&mut self, timer: Timer, out: &mut Out<Pbft>) {
        match timer {
            Timer::View => self.on_view_timeout(out),
            Timer::Retransmit => self.retransmit_view_change(out),
            Timer::CatchUp => self.on_catch_up_timeout(out),
            Timer::Status => self.send_status(out),
            // Only clients set this timer.
            Timer::Retry => {}
        }
    }

    /// Starts the replica. After a restart, it asks the others what it has missed.
    #[inline(never)]
    fn on_start(&mut self, out: &mut Out<Pbft>) {
        if let Some(to) = self.rolled_back_to.take() {
            out.claim(Claim::RolledBack { to });
        }
        if self.recovery_replies.is_some() {
            self.broadcast_state_request(out);
        }
        self.start_status_timer(out);
    }

    /// Returns the replica's approximate memory use in bytes.
    pub(super) fn bytes(&self) -> usize {
        size_of::<Self>()
            + self.log.bytes(self.context.quorums.n)
            + self.journal.capacity() * size_of::<Write>()
            + size_of_val(&*self.service.last_replies)
            + size_of_val(&*self.buffered)
    }

    pub(super) const fn id(&self) -> NodeId {
        self.context.id()
    }

    /// Returns the quorum size Q, which is the paper's 2f + 1.
    pub(super) const fn quorum(&self) -> u32 {
        self.context.quorums.quorum
    }

    /// Returns the primary of the current view.
    #[inline(always)]
    pub(super) const fn primary(&self) -> NodeId {
        primary(self.view, self.context.quorums.n)
    }

    pub(super) fn is_primary(&self) -> bool {
        self.primary() == self.id()
    }

    /// Returns whether a node is a replica rather than a client.
    pub(super) const fn is_replica(&self, node: NodeId) -> bool {
        (node.0 as u32) < self.context.quorums.n
    }

    /// Builds the paper's (v, n, d), with this replica's view as v.
    pub(super) const fn label(&self, sequence: u64, digest: u64) -> Label {
        Label {
            view: self.view,
            sequence,
            digest,
        }
    }
}

#[cfg(test)]
mod tests;
