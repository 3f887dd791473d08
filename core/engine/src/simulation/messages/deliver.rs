//! Delivers messages, timer expirations and client requests to nodes.
//!
//! A message takes one of two paths. The fast path serves the common case of a correct recipient
//! that has been running since the message was sent. Every other message goes through
//! [`Run::receive`], which handles crashes, pauses, receive buffers and Byzantine recipients.

use super::envelopes::Envelope;
use crate::audit::Instant;
use crate::base::time::{Span, Time};
use crate::check::property::ByzantineEvent;
use crate::model::protocol::{NodeId, Op};
use crate::model::workload::Arrivals;
use crate::network::{Arrival, Packet};
use crate::simulation::counters::{Tag, words};
use crate::simulation::item::{Item, Multicast};
use crate::simulation::nodes::state::twin_receives;
use crate::simulation::nodes::{Bodies, Nodes, StepInput};
use crate::simulation::run::{EQUIVOCATOR, NO_GROUP, Run, State};
use crate::trace::event_log::{RequestRecord, set_or_push};
use crate::trace::{DropReason, EventId, EventKind, NO_CAUSE, Transit};

/// The attributes of a request that a script action fixes. The workload chooses the others.
#[derive(Clone, Copy, Default)]
pub(crate) struct RequestOverrides {
    pub(crate) read: Option<bool>,
    pub(crate) key: Option<u32>,
    pub(crate) work: Option<Span>,
}

impl Run {
    /// Delivers one message, and then any that directly follow it and are due by `limit`. Returns
    /// the number delivered, which is at most `max`.
    #[inline(always)]
    pub(crate) fn arrive(
        &mut self,
        nodes: &mut dyn Nodes,
        body: u32,
        to: NodeId,
        limit: Time,
        max: u64,
    ) -> u64 {
        // With receive buffers, each message takes the general path on its own.
        if self.state.network.buffers() {
            self.state.live -= 1;
            self.receive(nodes, body, to, false);
            return 1;
        }
        let arrived = nodes.deliver(self, body, to, limit.min(self.state.queue.page_end()), max);
        self.state.live -= arrived as usize;
        arrived
    }

    /// Takes the next queue entry and advances the clock to it, if that entry is a single arrival
    /// that is ready and due by `limit`. Returns the body and the recipient of the arrival.
    #[inline(always)]
    pub(crate) fn next_arrival(&mut self, limit: Time) -> Option<(u32, NodeId)> {
        let (at, word) = self.state.queue.peek_ready(limit)?;
        let Item::Arrive { envelope, to } = Item::of(word) else {
            return None;
        };
        debug_assert!(at >= self.state.now, "time never goes back");
        self.state.queue.take(1, at);
        self.state.now = at;
        Some((envelope, to))
    }

    /// Returns whether a delivery can take the fast path. The recipient must be correct and not
    /// paused, and must have been up since the message was sent.
    #[inline(always)]
    pub(crate) fn takes_fast_path(&self, envelope: &Envelope, to: NodeId) -> bool {
        envelope.cause >= self.state.hot[to.index()].fast_path_from
    }

    /// Delivers a queued multicast to at most `max` recipients in order, and returns how many it
    /// reached. Any remaining deliveries run before the next event.
    #[inline(always)]
    pub(crate) fn arrive_multicast(
        &mut self,
        nodes: &mut dyn Nodes,
        multicast: Multicast,
        max: u64,
    ) -> u64 {
        if max < multicast.copies.into() || self.state.network.buffers() {
            return self.arrive_multicast_slow(nodes, multicast, max);
        }
        self.state.live -= usize::from(multicast.copies);
        nodes.deliver_multicast(self, multicast);
        multicast.copies.into()
    }

    /// The slow path of [`Self::arrive_multicast`], for when `max` is below the number of
    /// recipients or there are receive buffers.
    #[inline(never)]
    fn arrive_multicast_slow(
        &mut self,
        nodes: &mut dyn Nodes,
        multicast: Multicast,
        max: u64,
    ) -> u64 {
        let copies = max.min(multicast.copies.into()) as u8;
        let from = self.state.envelopes.at(multicast.envelope).from;
        self.state.rest = (copies < multicast.copies).then(|| multicast.after(copies, from));
        self.state.live -= usize::from(copies);
        let multicast = Multicast {
            copies,
            ..multicast
        };
        if self.state.network.buffers() {
            multicast
                .recipients(from)
                .for_each(|to| self.receive(nodes, multicast.envelope, to, false));
        } else {
            nodes.deliver_multicast(self, multicast);
        }
        copies.into()
    }

    /// Delivers a message on the general path, which handles crashes, pauses, receive buffers and
    /// Byzantine recipients.
    ///
    /// `waited` says that the message has already passed through the receive buffer.
    #[inline(never)]
    pub(crate) fn receive(&mut self, nodes: &mut dyn Nodes, body: u32, to: NodeId, waited: bool) {
        let envelope = self.state.envelopes.at(body);
        let node = &self.state.nodes[to.index()];
        let is_up = node.up;
        let twins = node.twins;
        let ignored_client = node.byzantine.as_ref().and_then(|plan| plan.ignores);
        // The message is lost if the recipient is down, or has crashed since the message was sent.
        if !is_up || envelope.cause < node.crashed {
            self.lose(nodes, body, to, DropReason::Crashed as u8);
            return;
        }
        let envelope = *envelope;
        let item = if waited {
            Item::LeaveBuffer { envelope: body, to }
        } else {
            Item::Arrive { envelope: body, to }
        };
        // A paused recipient gets the message later.
        if self.defers(to, item) {
            return;
        }
        if self.state.network.buffers() && !self.admitted(nodes, body, to, waited) {
            return;
        }
        let event = self.record_delivery(body, &envelope, to);
        let from = envelope.from;
        if ignored_client.is_some() && ignored_client == nodes.client_of(body) {
            // The Byzantine node ignores the message.
            self.state.deviations.record(to);
        } else if twins == 1 {
            nodes.step(self, (to, 0), StepInput::Message(from, body), event);
        } else {
            self.deliver_to_twins(nodes, body, to, twins, event);
        }
        self.release_copies(nodes.bodies(), body, 1);
    }

    /// Counts and records the delivery of a message to one recipient.
    #[inline(always)]
    pub(crate) fn record_delivery(
        &mut self,
        body: u32,
        envelope: &Envelope,
        to: NodeId,
    ) -> EventId {
        let event = self.state.counters.delivered(self.state.now, envelope, to);
        if self.is_observed {
            self.write_delivered(event, body, to);
        }
        event
    }

    /// Records a delivery in the event log and in the audit.
    #[inline(never)]
    fn write_delivered(&mut self, id: EventId, body: u32, to: NodeId) {
        let envelope = self.state.envelopes.at(body);
        let at = self.state.now;
        if self.recording && self.event_log.lacks(id) {
            self.event_log.append(envelope.delivery(id, at, to));
        }
        if let Some(audit) = &mut self.state.audit {
            envelope.audit_delivery(&mut **audit, body, to, Instant { at, event: id });
        }
    }

    /// Marks `copies` deliveries of a message as finished, and frees its body after the last one.
    #[inline(always)]
    pub(crate) fn release_copies(&mut self, bodies: &mut dyn Bodies, body: u32, copies: u32) {
        if self.state.envelopes.release_copies(body, copies) {
            bodies.discard(body);
        }
    }

    /// Passes a message through the recipient's receive buffer and processor, and returns whether
    /// it can be delivered now. Otherwise the message has been rescheduled or dropped.
    #[inline(never)]
    fn admitted(&mut self, nodes: &mut dyn Nodes, body: u32, to: NodeId, waited: bool) -> bool {
        let envelope = *self.state.envelopes.at(body);
        let from = envelope.from;
        let packet = Packet {
            from,
            to,
            kind: envelope.kind,
            count: self.state.links.sent(from, to),
        };
        let now = self.state.now;
        let mut arrival = self.state.network.arrive(now, &packet, waited);
        // On FIFO channels, a message must not overtake those that are already in the buffer.
        if let Some(channels) = self.state.channels.as_mut()
            && !waited
        {
            self.state.network.keep_buffers();
            arrival = channels.behind_buffered(to, now, arrival);
        }
        if !waited {
            arrival = self.pass_processor(nodes, envelope.cause, to, arrival);
        }
        match arrival {
            Arrival::Delivered => true,
            Arrival::Waits(until) => {
                self.schedule(until, Item::LeaveBuffer { envelope: body, to });
                false
            }
            Arrival::Lost(reason) => {
                self.lose(nodes, body, to, reason as u8);
                false
            }
        }
    }

    /// Delivers a message to those twins of an equivocating node that should receive it.
    #[inline(never)]
    fn deliver_to_twins(
        &mut self,
        nodes: &mut dyn Nodes,
        body: u32,
        to: NodeId,
        twins: u8,
        event: EventId,
    ) {
        let Envelope { from, twin, .. } = *self.state.envelopes.at(body);
        let groups = self.state.groups.clone();
        let paired = paired_twin(twin, groups.as_deref(), from);
        for twin in 0..twins {
            let receives = match paired {
                Some(paired) => paired == twin,
                None => twin_receives(groups.as_deref(), from, twin, NO_GROUP),
            };
            if receives {
                nodes.step(self, (to, twin), StepInput::Message(from, body), event);
            }
        }
    }

    /// Gives the same input to a node and, if it equivocates, to each of its twins (see `TwinId`).
    pub(crate) fn step_all(
        &mut self,
        nodes: &mut dyn Nodes,
        node: NodeId,
        input: &StepInput,
        cause: EventId,
    ) {
        for twin in 0..self.state.nodes[node.index()].twins {
            nodes.step(self, (node, twin), input.clone(), cause);
        }
    }

    /// Drops a message on its way to one recipient.
    #[inline(never)]
    pub(crate) fn lose(&mut self, nodes: &mut dyn Nodes, body: u32, to: NodeId, why: u8) {
        let envelope = *self.state.envelopes.at(body);
        self.release_copies(nodes.bodies(), body, 1);
        let why = DropReason::ALL[usize::from(why)];
        self.record_drop(envelope.transit(to), envelope.cause, why, to);
    }

    /// Records the loss of a message as an event at `node`.
    pub(crate) fn record_drop(
        &mut self,
        transit: Transit,
        cause: EventId,
        why: DropReason,
        node: NodeId,
    ) {
        let State { counters, now, .. } = &mut self.state;
        counters.stats.dropped[why as usize] += 1;
        // Mix the reason and the recipient into the trace hash, along with the label.
        let (a, b) = words(transit.label);
        let a = a ^ (why as u64) << 56 ^ u64::from(transit.to.0) << 40;
        let event = counters.count(Tag::Dropped, *now, node, a, b ^ transit.message.0);
        if self.recording {
            self.log_event(event, node, cause, EventKind::Dropped(transit, why));
        }
    }

    /// Fires a timer that has not been stopped. The timer is put off if its node is paused, or if
    /// it is a deadline and a message is still due in this instant.
    pub(crate) fn expire(&mut self, nodes: &mut dyn Nodes, number: u32) {
        if self.defers(self.state.timers.get(number).node, Item::Expire(number)) {
            return;
        }
        let timer = self.state.timers.take(number);
        if nodes.extend_deadline(self, (timer.node, timer.twin), number, timer.cause) {
            return;
        }
        let event = self.timer_fired(timer.node, timer.name, timer.cause);
        nodes.step(
            self,
            (timer.node, timer.twin),
            StepInput::Timer(number),
            event,
        );
    }

    /// Returns whether a message is still to reach a node in the current instant.
    pub(crate) fn is_message_due(&self, node: NodeId) -> bool {
        let state = &self.state;
        state.queue.any_at(state.now, |word| match Item::of(word) {
            Item::Arrive { to, .. } | Item::LeaveBuffer { to, .. } => to == node,
            Item::ArriveAll(multicast) => {
                let from = state.envelopes.at(multicast.envelope).from;
                multicast.recipients(from).any(|to| to == node)
            }
            _ => false,
        })
    }

    /// Counts and records the firing of a timer, and returns the ID of that event.
    pub(crate) fn timer_fired(
        &mut self,
        node: NodeId,
        timer: &'static str,
        cause: EventId,
    ) -> EventId {
        let State { counters, now, .. } = &mut self.state;
        counters.stats.other += 1;
        let event = counters.count(Tag::TimerFired, *now, node, timer.len() as u64, 0);
        if self.recording {
            self.log_event(event, node, cause, EventKind::TimerFired { timer });
        }
        event
    }

    /// Starts a node, if it is up.
    pub(crate) fn start(&mut self, nodes: &mut dyn Nodes, node: NodeId) {
        self.start_by(nodes, node, NO_CAUSE);
    }

    /// Like [`Self::start`], but names the event that caused the start.
    pub(crate) fn start_by(&mut self, nodes: &mut dyn Nodes, node: NodeId, cause: EventId) {
        if self.state.nodes[node.index()].up && !self.defers(node, Item::Start(node)) {
            self.step_all(nodes, node, &StepInput::Start, cause);
        }
    }

    /// Fires a Byzantine node's disruptive timer early, and schedules the next firing.
    pub(crate) fn fire_early(&mut self, nodes: &mut dyn Nodes, node: NodeId) {
        let state = &self.state.nodes[node.index()];
        let is_up = state.up;
        let twins = state.twins;
        let period = state
            .byzantine
            .as_ref()
            .and_then(|rules| rules.disruption_period);
        let (Some(period), Some(timer)) = (period, nodes.early_timer()) else {
            return;
        };
        if self.defers(node, Item::FireEarly(node)) {
            return;
        }
        self.schedule(self.state.now + period, Item::FireEarly(node));
        let messages_before = self.state.counters.messages;
        for twin in (0..twins).filter(|_| is_up) {
            let event = self.timer_fired(node, timer, NO_CAUSE);
            self.state
                .monitor
                .overhear(node, ByzantineEvent::EarlyTimer);
            nodes.step(self, (node, twin), StepInput::EarlyTimer, event);
        }
        // The early timer counts as a deviation only if it made the node send something.
        if self.state.counters.messages != messages_before {
            self.state.deviations.record(node);
        }
    }

    /// Issues the workload's next request at a client.
    pub(crate) fn issue_next_request(&mut self, nodes: &mut dyn Nodes, client: NodeId) {
        let state = &self.state.nodes[client.index()];
        let requests_left = state.requests_left;
        let is_up = state.up;
        if requests_left == 0 || self.defers(client, Item::Request(client)) {
            return;
        }
        let is_closed_loop = matches!(self.workload.arrivals, Arrivals::Closed(_));
        if is_up {
            self.state.nodes[client.index()].requests_left -= 1;
            let number =
                self.issue_request(nodes, client, RequestOverrides::default(), None, NO_CAUSE);
            if is_closed_loop {
                self.state.nodes[client.index()].await_response(number);
            }
        } else if is_closed_loop {
            // In a closed loop, a crashed client keeps the request, which is counted as missed.
            self.state.nodes[client.index()].missed += 1;
        } else {
            // In an open loop, a crashed client skips this request, and the next request still
            // arrives.
            self.state.nodes[client.index()].requests_left -= 1;
        }
        self.schedule_next_request(client);
    }

    /// In an open-loop workload, schedules the next request without waiting for a response.
    fn schedule_next_request(&mut self, client: NodeId) {
        let next = self.state.counters.requests[client.index()] + 1;
        if self.state.nodes[client.index()].requests_left > 0
            && let Some(gap) = self.workload.inter_arrival_time(client, next)
        {
            self.schedule_request(client, gap);
        }
    }

    /// Gives a client its next request, and returns the number of that request. The overrides
    /// replace what the workload would choose.
    pub(crate) fn issue_request(
        &mut self,
        nodes: &mut dyn Nodes,
        client: NodeId,
        RequestOverrides { read, key, work }: RequestOverrides,
        argument: Option<u32>,
        cause: EventId,
    ) -> u32 {
        let index = client.index();
        let number = self.state.counters.requests[index] + 1;
        self.state.counters.requests[index] = number;
        let mut generated = self.workload.op(client, number, read);
        if self.concurrency > 1 {
            generated.identity = self.state.nodes[index].assign_identity(self.concurrency) as u16;
        }
        if let Some(servers) = &mut self.state.servers {
            servers.begin_request(self.state.now);
        }
        let op = Op {
            key: key.unwrap_or(generated.key),
            work: work.unwrap_or(generated.work),
            ..argument.map_or(generated, |argument| generated.with_argument(argument))
        };
        let at = self.state.now;
        // After a rewind, the log may already hold this request. If so, keep its known outcome.
        let logged = self.event_log.requests[index].get(number as usize - 1);
        let matching = logged.filter(|logged| (logged.op, logged.at) == (op, at));
        let record = RequestRecord {
            op,
            at,
            response: matching.and_then(|logged| logged.response),
            failed: matching.and_then(|logged| logged.failed),
        };
        set_or_push(
            &mut self.event_log.requests[index],
            number as usize - 1,
            record,
        );
        let State { counters, now, .. } = &mut self.state;
        let event = counters.count(Tag::Requested, *now, client, number.into(), 0);
        if self.recording {
            self.log_event(event, client, cause, EventKind::Requested { number });
        }
        self.state.monitor.on_request(op, at);
        nodes.step(self, (client, 0), StepInput::Request(op), event);
        number
    }
}

/// Returns the only twin of the recipient that the sending `twin` talks to, if the sender
/// equivocates too.
fn paired_twin(twin: u8, groups: Option<&[u8]>, from: NodeId) -> Option<u8> {
    let equivocates = groups.is_some_and(|groups| groups[from.index()] == EQUIVOCATOR);
    equivocates.then_some(twin)
}
