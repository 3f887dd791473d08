//! The built-in client, which sends requests to one server and records each request and reply in
//! its history.
//!
//! A client first sends the requests of the workload. It then sends a probe every second: an extra
//! request, usually a read, that shows the checkers how the system settles. A script can also make
//! a client send any request with `call`.
//!
//! Under the workload `mutex`, one request of the workload is a whole critical section: an
//! `acquire` and then a `release`, each repeated until it succeeds.

use crate::history::{Event, Operation, Outcome};
use crate::message::{Msg, address, parsed};
use crate::node::{self, Context, Node};
use crate::spec::scripted;
use crate::spec::stages::index::COMPLETED;
use crate::spec::workload::{Choices, Workload};
use quorumscope_engine::base::persistent_list::PersistentList;
use quorumscope_engine::base::rng::below;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::protocol::{
    Claim, Input, Label, Moment, NodeId, NodeSummary, Op, Out,
};
use quorumscope_engine::text;
use serde_json::{Value, json};
use std::collections::VecDeque;
use std::rc::Rc;

const PROBE_INTERVAL: Span = Span::from_ms(1000);
/// The time from a reading probe to the updating probe that follows it.
const UPDATE_OFFSET: Span = Span::from_ms(500);
/// How long a client holds the lock, and waits before it repeats an `acquire` or a `release`.
const LOCK_PAUSE: Span = Span::from_ms(100);

/// A client's timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ClientTimer {
    /// The timeout of the operation with this index.
    Timeout(usize),
    Probe,
    /// A probe that updates this key is due.
    Update(u32),
    /// The next `acquire` or `release` is due.
    Lock,
}

impl ClientTimer {
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Timeout(_) => text!("request"),
            Self::Probe | Self::Update(_) => text!("probe"),
            Self::Lock => text!("lock"),
        }
    }

    fn set(self, span: Span, out: &mut Out<Node>) {
        out.set_timer(node::Timer::Client(self), span);
    }
}

/// Why a client sends a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Origin {
    Workload(Op),
    Probe,
    Call,
}

/// The state of a client.
#[derive(Clone, Debug)]
pub(crate) struct Client {
    workload: Workload,
    history: PersistentList<Operation>,
    /// The operations that await a reply, by index.
    pending: Vec<(usize, Origin)>,
    /// The operation that ended in this step.
    just_ended: Option<usize>,
    /// How many requests of the workload were answered.
    answered: u64,
    /// How many requests were answered, including probes and calls.
    all_answered: usize,
    is_probing: bool,
    /// How many updating probes the client has sent.
    updates: u32,
    /// The index of the last successful read.
    last_read: Option<usize>,
    /// The critical sections to perform. The first is in progress.
    sections: VecDeque<Origin>,
    holds_lock: bool,
}

impl Client {
    pub(crate) fn new(context: &Context) -> Self {
        Self {
            workload: Workload::named(context.settings.workload),
            history: PersistentList::default(),
            pending: Vec::new(),
            just_ended: None,
            answered: 0,
            all_answered: 0,
            is_probing: context.settings.requests == 0,
            updates: 0,
            last_read: None,
            sections: VecDeque::new(),
            holds_lock: false,
        }
    }

    pub(crate) fn step(
        &mut self,
        context: &Context,
        input: Input<'_, Node>,
        moment: &Moment,
        out: &mut Out<Node>,
    ) {
        match input {
            Input::Start => self.start_timers(context, out),
            Input::Request(op) => {
                let choices = Choices {
                    read: op.read,
                    key: op.key,
                    bits: op.random_bits,
                };
                self.issue(context, choices, Origin::Workload(op), out);
            }
            Input::Message { from, msg } => {
                // A request's `msg_id` is its index in the history plus 1.
                let reply = parsed(&msg.body);
                let mut pending = self.pending.iter().map(|(index, _)| *index);
                if let Some(index) = pending.find(|index| reply["in_reply_to"] == index + 1) {
                    out.cancel_timer(node::Timer::Client(ClientTimer::Timeout(index)));
                    self.end(context, index, Some((from.sender(), reply)), out);
                }
            }
            Input::Timer(node::Timer::Client(timer)) => match timer {
                ClientTimer::Timeout(index) => self.end(context, index, None, out),
                ClientTimer::Probe => self.probe(context, moment, out),
                ClientTimer::Update(key) => self.probe_with_update(context, key, moment, out),
                ClientTimer::Lock => self.send_lock_request(context, out),
            },
            _ => {}
        }
    }

    /// Sends the request of a `call` action.
    pub(crate) fn call(&mut self, context: &Context, body: Value, out: &mut Out<Node>) {
        if body.is_object() {
            self.send(context, body, Origin::Call, out);
        }
    }

    /// Records the true time of the step that has just ended.
    pub(crate) fn end_step(&mut self, now: Time) {
        if let Some(operation) = self
            .just_ended
            .take()
            .and_then(|index| self.history.get_mut(index))
        {
            operation.ended = now;
        }
        // A request that was sent in this step still has the time `Time::NEVER`, which the minimum
        // replaces.
        let last = self.history.len().saturating_sub(1);
        if let Some(operation) = self.history.get_mut(last) {
            operation.at = operation.at.min(now);
        }
    }

    pub(crate) fn history(&self) -> impl Iterator<Item = &Operation> {
        self.history.iter()
    }

    /// Returns how many requests were answered and how many were sent, including probes and calls.
    pub(crate) fn progress(&self) -> (usize, usize) {
        (self.all_answered, self.history.len())
    }

    /// Returns the request that the client sent last.
    pub(crate) fn latest(&self) -> Option<&Operation> {
        self.history.last()
    }

    pub(crate) fn history_json(&self) -> Value {
        self.history().map(Operation::to_json).collect()
    }

    pub(crate) fn sketch(&self) -> NodeSummary {
        NodeSummary {
            phase: if self.pending.is_empty() {
                text!("idle")
            } else {
                text!("waiting")
            },
            done: self.answered,
            waiting: self.pending.len() as u32,
            ..NodeSummary::default()
        }
    }

    /// Sets the timers that the client's state needs, at the start or after a restart. A client
    /// keeps its state in a crash, and loses only its timers.
    fn start_timers(&self, context: &Context, out: &mut Out<Node>) {
        for (index, _) in &self.pending {
            ClientTimer::Timeout(*index).set(context.settings.timeout, out);
        }
        if !self.sections.is_empty()
            && self
                .pending
                .iter()
                .all(|(_, origin)| *origin == Origin::Call)
        {
            ClientTimer::Lock.set(LOCK_PAUSE, out);
        }
        if self.is_probing {
            ClientTimer::Probe.set(PROBE_INTERVAL, out);
        }
    }

    /// Schedules the next probe, and sends one for a random key unless a critical section is in
    /// progress.
    fn probe(&mut self, context: &Context, moment: &Moment, out: &mut Out<Node>) {
        ClientTimer::Probe.set(PROBE_INTERVAL, out);
        if self.sections.is_empty() {
            let key = below(moment.bits(0), context.settings.keys.into()) as u32;
            self.issue(
                context,
                Choices {
                    read: true,
                    key,
                    bits: moment.bits(1),
                },
                Origin::Probe,
                out,
            );
            if context.settings.probes_update && self.workload.has_reads() {
                ClientTimer::Update(key).set(UPDATE_OFFSET, out);
            }
        }
    }

    /// Sends a probe that updates `key`. In `lin-kv`, every second update is a compare-and-set of
    /// the value that was read last.
    fn probe_with_update(
        &mut self,
        context: &Context,
        key: u32,
        moment: &Moment,
        out: &mut Out<Node>,
    ) {
        self.updates += 1;
        let read = self.last_read.and_then(|index| self.history.get(index));
        let expected = read
            .filter(|read| self.updates.is_multiple_of(2) && read.request["key"] == key)
            .and_then(|read| read.result(self.workload))
            .filter(|value| !value.is_null());
        let choices = Choices {
            read: false,
            key,
            bits: moment.bits(0),
        };
        let unique = self.unique_number(context);
        let body = self.workload.probing_update(choices, unique, expected);
        self.send(context, body, Origin::Probe, out);
    }

    /// Returns a number that is unique to the next request of this client.
    fn unique_number(&self, context: &Context) -> u64 {
        // Interleave the clients' numbers, so that no two clients ever use the same one.
        let earlier = self.history.len() as u64 * u64::from(context.membership.clients());
        earlier + u64::from(client_index(context)) + 1
    }

    /// Sends a request of the workload's type. Under `mutex`, the request waits if a critical
    /// section is in progress.
    fn issue(&mut self, context: &Context, choices: Choices, origin: Origin, out: &mut Out<Node>) {
        if self.workload == Workload::Mutex {
            self.sections.push_back(origin);
            if self.sections.len() > 1 {
                return;
            }
        }
        let body = self.workload.request(choices, self.unique_number(context));
        self.send(context, body, origin, out);
    }

    fn send_lock_request(&mut self, context: &Context, out: &mut Out<Node>) {
        if let Some(&origin) = self.sections.front() {
            let request_type = if self.holds_lock {
                "release"
            } else {
                "acquire"
            };
            self.send(context, json!({ "type": request_type }), origin, out);
        }
    }

    /// Sends a request to the client's server, tells the checkers, and starts the request's
    /// timeout.
    fn send(&mut self, context: &Context, mut body: Value, origin: Origin, out: &mut Out<Node>) {
        if origin != Origin::Call {
            scripted::avoid(&context.settings.reserved, &mut body);
        }
        let index = self.history.len();
        body["msg_id"] = (index + 1).into();
        let operation = Operation {
            node: context.id(),
            client: address(&context.membership, context.id()),
            server: NodeId(client_index(context) % context.membership.servers()),
            index,
            is_probe: origin == Origin::Probe,
            by_traitor: false,
            at: Time::NEVER,
            ended: Time::NEVER,
            request: Rc::new(body),
            reply: None,
        };
        out.inform(&Event::Began(operation.clone()));
        out.send(operation.server, Msg::of(&operation.request));
        ClientTimer::Timeout(index).set(context.settings.timeout, out);
        self.history.push(operation);
        self.pending.push((index, origin));
    }

    /// Ends the operation at `index`. `reply` holds the reply and its sender, or is `None` after a
    /// timeout.
    fn end(
        &mut self,
        context: &Context,
        index: usize,
        reply: Option<(NodeId, Value)>,
        out: &mut Out<Node>,
    ) {
        let position = self
            .pending
            .iter()
            .position(|(pending, _)| *pending == index);
        let (Some(position), Some(operation)) = (position, self.history.get_mut(index)) else {
            return;
        };
        let (_, origin) = self.pending.remove(position);
        let (sender, reply) = reply.unzip();
        operation.reply = reply.map(Rc::new);
        self.just_ended = Some(index);
        out.inform(&Event::Ended(
            operation.clone(),
            sender.unwrap_or(operation.server),
        ));
        let outcome = operation.outcome();
        let is_answered = operation.is_answered();
        self.all_answered += usize::from(is_answered);
        if outcome == Outcome::Ok && operation.request_type() == "read" {
            self.last_read = Some(index);
        }
        // Under `mutex`, a request of the workload is complete only once its lock has been
        // released.
        let is_in_section = self.workload == Workload::Mutex && origin != Origin::Call;
        let is_complete = !is_in_section || self.advance_section(outcome, out);
        match origin {
            Origin::Workload(op) if is_complete => {
                self.answered += u64::from(is_answered);
                out.claim(if is_answered {
                    Claim::Answered {
                        op,
                        result: 0,
                        by: 1,
                        early: false,
                    }
                } else {
                    Claim::Failed {
                        op,
                        degraded: false,
                    }
                });
                // The probes begin after the workload's last request.
                if op.number >= context.settings.requests && !self.is_probing {
                    self.is_probing = true;
                    ClientTimer::Probe.set(PROBE_INTERVAL, out);
                }
            }
            _ => {
                let label = Label {
                    sequence: index as u64 + 1,
                    ..Label::default()
                };
                out.claim(Claim::Reached {
                    stage: COMPLETED,
                    label,
                    votes: 1,
                });
            }
        }
    }

    /// Handles the outcome of an `acquire` or a `release`; returns whether the section is complete.
    fn advance_section(&mut self, outcome: Outcome, out: &mut Out<Node>) -> bool {
        let is_complete = outcome == Outcome::Ok && self.holds_lock;
        if outcome == Outcome::Ok {
            self.holds_lock = !self.holds_lock;
        }
        if is_complete {
            self.sections.pop_front();
        }
        if !self.sections.is_empty() {
            ClientTimer::Lock.set(LOCK_PAUSE, out);
        }
        is_complete
    }
}

const fn client_index(context: &Context) -> u16 {
    context.id().0 - context.membership.servers()
}
