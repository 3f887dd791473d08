//! Sends messages, from a node's effect to an entry in the event queue.
//!
//! A send wraps the body in an envelope, samples a latency for each recipient, and schedules the
//! arrivals. If a network fault affects a copy, the network decides its [`PacketFate`] at this
//! point, and a lost copy is scheduled as a loss.
//!
//! Multicasts dominate the cost of a large run, so recipients that no fault affects are handled in
//! bulk. With a constant latency, many recipients even share one queue entry. FIFO channels and
//! uplinks need each copy to be sent singly.

use super::envelopes::Envelope;
use crate::audit::Instant;
use crate::base::rng::{Rng, mix};
use crate::base::time::{Span, Time};
use crate::model::protocol::{NodeId, To};
use crate::network::latency::{Latency, uniform};
use crate::network::{Packet, PacketFate};
use crate::simulation::counters::{Tag, words};
use crate::simulation::item::{Item, Multicast};
use crate::simulation::nodes::{Bodies, Body, TwinId};
use crate::simulation::run::{Held, Run, State};
use crate::trace::waits::LinkStay;
use crate::trace::{DropReason, Event, EventId, EventKind, Recipients, Transit};
use std::ops::Range;

impl Run {
    /// Sends to one node, taking ownership of the body.
    pub(crate) fn send(
        &mut self,
        bodies: &mut dyn Bodies,
        sender: TwinId,
        to: NodeId,
        body: &Body,
        cause: EventId,
    ) {
        // A message to the sender itself, or to a node that does not exist, is discarded.
        if sender.0 == to || to.index() >= self.state.nodes.len() {
            bodies.discard(body.number);
        } else if self.state.network.is_fault_free() && !self.sends_singly {
            let envelope = self.wrap(bodies, sender, body, &Recipients::One(to), 1, cause);
            let count = self.state.links.count(sender.0, to);
            let arrives_at = self.state.now + self.latency(sender.0, to, count);
            self.schedule(arrives_at, Item::Arrive { envelope, to });
        } else {
            self.send_delayed(bodies, sender, to, *body, Span::ZERO, cause);
        }
    }

    /// Sends to all nodes of a role except the sender.
    pub(crate) fn multicast(
        &mut self,
        bodies: &mut dyn Bodies,
        sender: TwinId,
        role: u8,
        body: &Body,
        cause: EventId,
    ) {
        let fault_free = self.state.network.is_fault_free();
        if !fault_free && self.state.network.silent(sender.0) {
            return self.send_each(bodies, sender, &To::Role(role), body, cause);
        }
        let range = self.scenario.membership.nodes_of(role.into());
        let copies = others(sender.0, &range);
        let recipients = Recipients::Role { role, copies };
        let envelope = self.wrap(bodies, sender, body, &recipients, 0, cause);
        let in_flight = if self.sends_singly {
            self.fan_out_singly(bodies, sender.0, body, range.clone())
        } else if fault_free {
            self.schedule_unaffected(sender.0, envelope, range.clone())
        } else {
            self.fan_out(bodies, sender.0, body, range.clone())
        };
        self.state.links.count_all(sender.0, range);
        self.add_copies(bodies, envelope, in_flight);
    }

    /// Sends to the nodes that `to` selects.
    pub(crate) fn send_to(
        &mut self,
        bodies: &mut dyn Bodies,
        sender: TwinId,
        to: &To,
        body: &Body,
        cause: EventId,
    ) {
        match *to {
            To::One(to) => self.send(bodies, sender, to, body, cause),
            To::Role(role) => self.multicast(bodies, sender, role, body, cause),
            To::These(_) => self.send_each(bodies, sender, to, body, cause),
        }
    }

    /// Returns the existing nodes that `to` selects, except the sender.
    pub(crate) fn recipients(&self, from: NodeId, to: &To) -> Vec<NodeId> {
        let mut nodes = match to {
            To::One(to) => vec![*to],
            To::Role(role) => self
                .scenario
                .membership
                .nodes_of((*role).into())
                .map(NodeId)
                .collect(),
            To::These(these) => these.to_vec(),
        };
        nodes.retain(|to| *to != from && to.index() < self.state.nodes.len());
        nodes
    }

    /// Sends to each recipient separately. This serves explicit lists of recipients, and silenced
    /// senders.
    #[inline(never)]
    fn send_each(
        &mut self,
        bodies: &mut dyn Bodies,
        sender: TwinId,
        to: &To,
        body: &Body,
        cause: EventId,
    ) {
        let nodes = self.recipients(sender.0, to);
        let recipients = nodes.iter().copied();
        if self.state.network.silent(sender.0) {
            recipients.for_each(|to| self.suppress(sender, to, body, cause, DropReason::Silent));
            bodies.discard(body.number);
            return;
        }
        let addressed = Recipients::These(nodes[..].into());
        let envelope = self.wrap(bodies, sender, body, &addressed, 0, cause);
        let in_flight = recipients
            .map(|to| self.dispatch(bodies, envelope, to, Span::ZERO))
            .sum();
        self.add_copies(bodies, envelope, in_flight);
    }

    /// Registers a message's pending deliveries, and discards its body if there are none.
    pub(crate) fn add_copies(&mut self, bodies: &mut dyn Bodies, envelope: u32, copies: u32) {
        if self.state.envelopes.add_copies(envelope, copies) {
            bodies.discard(envelope);
        }
    }

    /// Sends a copy to each of these nodes except the sender, and returns how many copies are in
    /// flight.
    ///
    /// Ranges of recipients that no fault affects are sent in bulk. Only the other recipients get a
    /// [`PacketFate`].
    #[inline(never)]
    fn fan_out(
        &mut self,
        bodies: &mut dyn Bodies,
        from: NodeId,
        body: &Body,
        mut to: Range<u16>,
    ) -> u32 {
        let mut sent = 0;
        loop {
            let State { network, links, .. } = &self.state;
            let affected =
                network.first_affected(from, body.kind, to.clone(), |to| links.sent(from, to));
            sent += self.schedule_unaffected(from, body.number, to.start..affected);
            if affected == to.end {
                return sent;
            }
            let count = self.state.links.sent(from, NodeId(affected));
            sent += self.transmit(bodies, body.number, NodeId(affected), count, Span::ZERO);
            to.start = affected + 1;
        }
    }

    /// Like [`Self::fan_out`], for runs in which each copy waits for its predecessor on the channel
    /// or the uplink.
    #[inline(never)]
    fn fan_out_singly(
        &mut self,
        bodies: &mut dyn Bodies,
        from: NodeId,
        body: &Body,
        to: Range<u16>,
    ) -> u32 {
        let mut sent = 0;
        for to in to.map(NodeId).filter(|to| *to != from) {
            let count = self.state.links.sent(from, to);
            sent += self.transmit(bodies, body.number, to, count, Span::ZERO);
        }
        sent
    }

    /// Sends to a range of nodes that no fault affects, and returns the number of copies.
    #[inline(always)]
    fn schedule_unaffected(&mut self, from: NodeId, envelope: u32, to: Range<u16>) -> u32 {
        let copies = others(from, &to);
        match self.scenario.latency.constant() {
            Some(latency) => self.schedule_together(from, envelope, to, latency),
            None => self.schedule_each(from, envelope, to),
        }
        copies.into()
    }

    /// Schedules a message's arrival at each recipient, sampling a separate latency for each.
    #[inline(always)]
    fn schedule_each(&mut self, from: NodeId, envelope: u32, to: Range<u16>) {
        let state = &mut self.state;
        let rng = self.latency_rng;
        match self.scenario.latency {
            // The default model has a specialized loop, without a dispatch per recipient.
            Latency::Uniform { min, max } => {
                state.schedule_each(from, envelope, to, rng, |_, bits| uniform(min, max, bits));
            }
            ref model => state.schedule_each(from, envelope, to, rng, |to, bits| {
                model.draw(from, to, bits)
            }),
        }
    }

    /// Schedules a constant-latency multicast, batching many recipients into each queue entry.
    #[inline(always)]
    fn schedule_together(&mut self, from: NodeId, envelope: u32, to: Range<u16>, latency: Span) {
        let arrives_at = self.state.now + latency;
        let mut remaining = others(from, &to);
        // The first recipient is the start of the range, unless that node is the sender.
        let mut to = NodeId(to.start + u16::from(to.start == from.0));
        while remaining > 0 {
            let copies = remaining.min(Multicast::MAX_COPIES.into()) as u8;
            let multicast = Multicast {
                envelope,
                to,
                copies,
            };
            self.state
                .push(arrives_at, Item::ArriveAll(multicast).packed(), copies);
            to = multicast.after(copies, from).to;
            remaining -= u16::from(copies);
        }
    }

    /// Sends one message unchanged, with an extra delay.
    #[inline(never)]
    pub(crate) fn send_delayed(
        &mut self,
        bodies: &mut dyn Bodies,
        sender: TwinId,
        to: NodeId,
        body: Body,
        extra: Span,
        cause: EventId,
    ) {
        if self.state.network.silent(sender.0) {
            self.suppress(sender, to, &body, cause, DropReason::Silent);
            bodies.discard(body.number);
            return;
        }
        let envelope = self.wrap(bodies, sender, &body, &Recipients::One(to), 0, cause);
        let copies = self.dispatch(bodies, envelope, to, extra);
        self.add_copies(bodies, envelope, copies);
    }

    /// Records a send in the audit's transcripts and in the event log. The log also remembers the
    /// value behind the message's digest.
    #[inline(never)]
    fn write_sent(&mut self, bodies: &dyn Bodies, body: u32, to: &Recipients, cause: EventId) {
        let envelope = *self.state.envelopes.at(body);
        if let Some(audit) = &mut self.state.audit {
            let at = envelope.sent;
            let event = envelope.cause;
            let message = bodies.message(body);
            audit.sent(
                &self.scenario,
                body,
                envelope.from,
                message,
                Instant { at, event },
            );
        }
        if !self.recording {
            return;
        }
        if let Some(ops) = bodies.value(body) {
            self.event_log
                .values
                .get_or_insert_with(envelope.label.digest, || ops.clone());
        }
        let kind_of_event = EventKind::Sent {
            message: envelope.id,
            kind: envelope.kind,
            label: envelope.label,
            to: to.clone(),
        };
        self.log_event(envelope.cause, envelope.from, cause, kind_of_event);
    }

    /// Counts a send, and wraps its body in an envelope with `copies` pending deliveries. Returns
    /// the index of the envelope.
    #[inline(always)]
    fn wrap(
        &mut self,
        bodies: &dyn Bodies,
        sender: TwinId,
        body: &Body,
        to: &Recipients,
        copies: u32,
        cause: EventId,
    ) -> u32 {
        let kind = body.kind;
        let label = body.label;
        let now = self.state.now;
        let message = self.state.counters.next_message();
        self.state.counters.stats.sent[usize::from(kind)] += to.copies();
        let (a, b) = words(label);
        // Condense the recipients into 16 bits for the trace hash.
        let recipient_bits = match to {
            Recipients::One(node) => u64::from(node.0),
            Recipients::Role { role, .. } => u64::from(u16::MAX - u16::from(*role)),
            Recipients::These(nodes) => {
                let mixed = |recipient_bits: u64, node: &NodeId| {
                    mix(recipient_bits ^ u64::from(node.0)) >> 48
                };
                nodes.iter().fold(0, mixed)
            }
        };
        let a = a ^ u64::from(kind) << 56 ^ recipient_bits << 24;
        let event = self.state.counters.count(Tag::Sent, now, sender.0, a, b);
        let envelope = Envelope {
            from: sender.0,
            twin: sender.1,
            kind,
            label,
            id: message,
            sent: now,
            forged: body.forged,
            cause: event,
            copies,
        };
        self.state.envelopes.add(body.number, envelope);
        if self.is_observed {
            self.write_sent(bodies, body.number, to, cause);
        }
        body.number
    }

    /// Sends a message to one recipient, and returns how many pending deliveries the envelope
    /// gains.
    pub(crate) fn dispatch(
        &mut self,
        bodies: &mut dyn Bodies,
        envelope: u32,
        to: NodeId,
        extra: Span,
    ) -> u32 {
        let from = self.state.envelopes.at(envelope).from;
        let count = self.state.links.count(from, to);
        self.transmit(bodies, envelope, to, count, extra)
    }

    /// Like [`Self::dispatch`], but leaves the link's packet counter to the caller. `count` is the
    /// number of earlier packets on the link.
    fn transmit(
        &mut self,
        bodies: &mut dyn Bodies,
        envelope: u32,
        to: NodeId,
        count: u32,
        extra: Span,
    ) -> u32 {
        let Envelope {
            from, kind, cause, ..
        } = *self.state.envelopes.at(envelope);
        let uplink = match self.state.servers {
            Some(_) => self.pass_uplink(bodies, envelope, to),
            None => LinkStay::default(),
        };
        let latency = uplink.total() + self.latency(from, to, count) + extra;
        if self.state.network.is_fault_free() {
            self.arrive_in_order(envelope, to, self.state.now + latency);
            return 1;
        }
        let packet = Packet {
            from,
            to,
            kind,
            count,
        };
        // The network decides the packet's fate when the packet has left the uplink.
        let departure = self.state.now + uplink.total();
        let fate = self.state.network.decide_fate(departure, &packet);
        if self.recording && fate.extra > Span::ZERO {
            let queue = uplink.queue + self.state.network.router_wait(from, departure);
            self.event_log
                .note_departure(cause, to, LinkStay { queue, ..uplink });
        }
        self.apply_fate(bodies, envelope, to, latency, fate)
    }

    /// Returns the latency of the packet that follows `count` other packets on its link.
    #[inline]
    fn latency(&self, from: NodeId, to: NodeId, count: u32) -> Span {
        let model = &self.scenario.latency;
        model.constant().unwrap_or_else(|| {
            let rng = self.latency_rng;
            model.draw(from, to, rng.draw(from.0.into(), to.0.into(), count.into()))
        })
    }

    /// Schedules one copy of a message according to its fate, such as loss or delay. Returns how
    /// many pending deliveries the envelope gains, where a scheduled loss counts as one.
    fn apply_fate(
        &mut self,
        bodies: &mut dyn Bodies,
        envelope: u32,
        to: NodeId,
        latency: Span,
        fate: PacketFate,
    ) -> u32 {
        let arrives_at = self.state.now + latency + fate.extra;
        if let Some(reason) = fate.lost {
            self.note_loss(self.state.envelopes.at(envelope).from);
            let why = reason as u8;
            self.schedule(arrives_at, Item::Lose { envelope, to, why });
            return 1;
        }
        if let Some(action) = fate.held_by {
            if let Some(channels) = &mut self.state.channels {
                channels.block(self.state.envelopes.at(envelope).from, to);
            }
            self.state.held.push(Held {
                action,
                envelope,
                to,
                extra: Span::ZERO,
            });
            return 1;
        }
        if let Some(bits) = fate.garble {
            return self.send_corrupted(bodies, envelope, to, arrives_at, bits);
        }
        self.arrive_in_order(envelope, to, arrives_at);
        if let Some(duplicate_delay) = fate.duplicate {
            self.arrive_in_order(envelope, to, arrives_at + duplicate_delay);
            return 2;
        }
        1
    }

    /// Records that a message of a node's current step is lost.
    fn note_loss(&mut self, from: NodeId) {
        let step = self.state.hot[from.index()].steps;
        // Only the first such step is kept.
        (self.state.nodes[from.index()].lossy_step).get_or_insert(step);
    }

    /// Sends a corrupted copy in place of the original, or schedules a loss if the message has no
    /// corrupted form.
    ///
    /// Returns how many pending deliveries the original envelope gains. A corrupted copy adds none,
    /// because it has its own envelope.
    fn send_corrupted(
        &mut self,
        bodies: &mut dyn Bodies,
        envelope: u32,
        to: NodeId,
        arrives_at: Time,
        bits: u64,
    ) -> u32 {
        let genuine = *self.state.envelopes.at(envelope);
        let Some(damaged) = bodies.garbled(envelope, bits) else {
            let why = DropReason::Corruption as u8;
            self.schedule(arrives_at, Item::Lose { envelope, to, why });
            return 1;
        };
        let envelope = damaged.number;
        let label = damaged.label;
        if let Some(audit) = &mut self.state.audit {
            audit.garbled(envelope);
        }
        let copies = 0;
        self.state.envelopes.add(
            envelope,
            Envelope {
                label,
                copies,
                ..genuine
            },
        );
        self.arrive_in_order(envelope, to, arrives_at);
        self.add_copies(bodies, envelope, 1);
        0
    }

    /// Records a message that its own sender withholds. Such a message never counts as sent.
    pub(crate) fn suppress(
        &mut self,
        sender: TwinId,
        to: NodeId,
        body: &Body,
        cause: EventId,
        why: DropReason,
    ) {
        if why == DropReason::Silent {
            self.state.network.silenced_message(sender.0);
            self.note_loss(sender.0);
        }
        let transit = Transit {
            message: self.state.counters.next_message(),
            from: sender.0,
            to,
            kind: body.kind,
            label: body.label,
            sent: self.state.now,
            forged: false,
        };
        self.record_drop(transit, cause, why, sender.0);
    }

    /// Appends an event to the event log, unless it is there already.
    #[inline(never)]
    pub(crate) fn log_event(&mut self, id: EventId, node: NodeId, cause: EventId, kind: EventKind) {
        debug_assert!(
            self.event_log
                .event(id)
                .is_none_or(|old| (old.at, old.node) == (self.state.now, node)),
            "a replay repeats the recorded events"
        );
        if self.event_log.lacks(id) {
            let at = self.state.now;
            self.event_log.append(Event {
                id,
                at,
                node,
                cause,
                kind,
            });
        }
    }
}

impl State {
    /// Enqueues an arrival for each node in `to` except the sender. `latency` maps random bits to a
    /// delay.
    #[inline(never)]
    fn schedule_each(
        &mut self,
        from: NodeId,
        envelope: u32,
        to: Range<u16>,
        rng: Rng,
        latency: impl Fn(NodeId, u64) -> Span,
    ) {
        self.live += usize::from(others(from, &to));
        self.links.each(from, to, |to, count| {
            let bits = rng.draw(from.0.into(), to.0.into(), count.into());
            self.queue.push(
                self.now + latency(to, bits),
                Item::Arrive { envelope, to }.packed(),
            );
        });
    }
}

/// Returns how many of these nodes are not the sender.
const fn others(from: NodeId, nodes: &Range<u16>) -> u16 {
    nodes.end - nodes.start - (nodes.start <= from.0 && from.0 < nodes.end) as u16
}
