//! How messages leave a node: straight, through faults, or by way of what a traitor does with them.

use super::counters::{Tag, words};
use super::envelopes::Envelope;
use super::item::{Fan, Item};
use super::nodes::{Body, Nodes, Speaker};
use super::run::{Held, NO_CAMP, Run, State};
use crate::conditions::{ByzantineAct, ByzantineRule, Packet, Verdict};
use crate::protocol::{NodeId, To};
use crate::rng::{Rng, Stream, happens, mix};
use crate::time::{Span, Time};
use crate::trace::{DropReason, Event, EventId, Recipients, Transit, What};
use std::ops::Range;

impl Run {
    /// Sends to one node. The body is the engine's from here on.
    pub(super) fn send(
        &mut self,
        nodes: &mut dyn Nodes,
        who: Speaker,
        to: NodeId,
        body: &Body,
        cause: EventId,
    ) {
        if who.0 == to || to.index() >= self.state.nodes.len() {
            nodes.discard(body.number);
        } else if let Some(traitor) = &self.state.nodes[who.0.index()].byzantine {
            let recipients = match traitor.spreads {
                true => 0..self.scenario.servers(),
                false => to.0..to.0 + 1,
            };
            let recipients = recipients.map(NodeId).filter(|to| *to != who.0);
            recipients.for_each(|to| self.send_as_byzantine(nodes, (who, to), body, cause));
            nodes.discard(body.number);
        } else if self.state.conditions.is_fault_free() {
            let envelope = self.wrap(nodes, who, body, (&Recipients::One(to), 1), cause);
            let count = self.state.links.count(who.0, to);
            let lands = self.state.now + self.latency(who.0, to, count);
            self.schedule(lands, Item::Arrive { envelope, to });
        } else {
            self.post(nodes, (who, to), *body, Span::ZERO, cause);
        }
    }

    /// Sends to several nodes, but never to the sender. The body is the engine's from here on.
    pub(super) fn multicast(
        &mut self,
        nodes: &mut dyn Nodes,
        who: Speaker,
        to: &To,
        body: &Body,
        cause: EventId,
    ) {
        let honest = self.state.nodes[who.0.index()].byzantine.is_none();
        match *to {
            To::Role(role) if honest && !self.state.conditions.silent(who.0) => {
                let range = self.scenario.cast.nodes_of(role.into());
                let copies = others(who.0, &range);
                let whom = Recipients::Role { role, copies };
                let envelope = self.wrap(nodes, who, body, (&whom, 0), cause);
                let sent = self.fan_out(nodes, who.0, body, range);
                self.copied(nodes, envelope, sent);
            }
            _ => self.send_each(nodes, who, to, body, cause),
        }
    }

    /// The same copy by copy: to nodes that are listed, or from one that lies or is silenced.
    #[inline(never)]
    fn send_each(
        &mut self,
        nodes: &mut dyn Nodes,
        who: Speaker,
        to: &To,
        body: &Body,
        cause: EventId,
    ) {
        let (range, listed) = match to {
            To::One(to) => return self.send(nodes, who, *to, body, cause),
            To::Role(role) => (self.scenario.cast.nodes_of((*role).into()), None),
            To::These(these) => (0..0, Some(these)),
        };
        let total = self.state.nodes.len();
        let listed = listed.iter().flat_map(|these| these.iter().copied());
        let recipients = range.map(NodeId).chain(listed);
        let recipients = recipients.filter(|to| *to != who.0 && to.index() < total);
        if self.state.nodes[who.0.index()].byzantine.is_some() {
            recipients.for_each(|to| self.send_as_byzantine(nodes, (who, to), body, cause));
            nodes.discard(body.number);
            return;
        }
        if self.state.conditions.silent(who.0) {
            recipients.for_each(|to| self.suppress(who, to, body, cause, DropReason::Silent));
            nodes.discard(body.number);
            return;
        }
        let whom = Recipients::These(recipients.clone().collect());
        let envelope = self.wrap(nodes, who, body, (&whom, 0), cause);
        let sent = recipients
            .map(|to| self.dispatch(nodes, envelope, to, Span::ZERO))
            .sum();
        self.copied(nodes, envelope, sent);
    }

    /// Counts the copies of an envelope that are under way.
    pub(super) fn copied(&mut self, nodes: &mut dyn Nodes, envelope: u32, copies: u32) {
        if self.state.envelopes.copied(envelope, copies) {
            nodes.discard(envelope);
        }
    }

    /// Puts a copy on its way to each of these nodes but the sender: how many are under way now.
    ///
    /// Those that no fault touches go in stretches, and only the others get a verdict.
    fn fan_out(
        &mut self,
        nodes: &mut dyn Nodes,
        from: NodeId,
        body: &Body,
        mut to: Range<u16>,
    ) -> u32 {
        let mut sent = 0;
        loop {
            let end = self.first_touched(from, body.kind, to.clone());
            sent += u32::from(others(from, &(to.start..end)));
            match self.scenario.latency.constant() {
                Some(latency) => self.share(from, body.number, to.start..end, latency),
                None => self.scatter(from, body.number, to.start..end),
            }
            if end == to.end {
                return sent;
            }
            sent += self.dispatch(nodes, body.number, NodeId(end), Span::ZERO);
            to.start = end + 1;
        }
    }

    /// The first of these nodes whose next packet from a sender some fault touches, or their end.
    fn first_touched(&self, from: NodeId, kind: u8, to: Range<u16>) -> u16 {
        let State {
            conditions, links, ..
        } = &self.state;
        match conditions.is_fault_free() {
            true => to.end,
            false => conditions.first_touched(from, kind, to, |to| links.sent(from, to)),
        }
    }

    /// Copies take a time of their own each.
    #[inline(never)]
    fn scatter(&mut self, from: NodeId, envelope: u32, to: Range<u16>) {
        let (latency, rng, now) = (&self.scenario.latency, self.latency_rng, self.state.now);
        self.state.live += usize::from(others(from, &to));
        self.state.links.count_all(from, to, |to, count| {
            let bits = rng.draw(from.0.into(), to.0.into(), count.into());
            let lands = now + latency.draw(from, to, bits);
            self.state
                .queue
                .push(lands, Item::Arrive { envelope, to }.packed());
        });
    }

    /// Copies that arrive at one instant share entries of the queue.
    fn share(&mut self, from: NodeId, envelope: u32, to: Range<u16>, latency: Span) {
        self.state.links.count_all(from, to.clone(), |_, _| {});
        let (lands, mut left) = (self.state.now + latency, others(from, &to));
        let mut to = NodeId(to.start + u16::from(to.start == from.0));
        while left > 0 {
            let copies = left.min(Fan::MOST.into()) as u8;
            let fan = Fan {
                envelope,
                to,
                copies,
            };
            self.state
                .push(lands, Item::ArriveAll(fan).packed(), copies);
            to = fan.after(copies, from).to;
            left -= u16::from(copies);
        }
    }

    /// Sends one message as it is.
    #[inline(never)]
    pub(super) fn post(
        &mut self,
        nodes: &mut dyn Nodes,
        (who, to): (Speaker, NodeId),
        body: Body,
        extra: Span,
        cause: EventId,
    ) {
        if self.state.conditions.silent(who.0) {
            self.suppress(who, to, &body, cause, DropReason::Silent);
            nodes.discard(body.number);
            return;
        }
        let envelope = self.wrap(nodes, who, &body, (&Recipients::One(to), 0), cause);
        let copies = self.dispatch(nodes, envelope, to, extra);
        self.copied(nodes, envelope, copies);
    }

    /// Records a send, and what its digest stands for, for those who tell of the run.
    #[inline(never)]
    fn write_sent(&mut self, nodes: &dyn Nodes, body: u32, to: &Recipients, cause: EventId) {
        let Some(&envelope) = self.state.envelopes.get(body) else {
            return;
        };
        if let Some(ops) = nodes.value(body) {
            self.chronicle.values.get_or(envelope.label.digest, || ops);
        }
        let what = What::Sent {
            message: envelope.id,
            kind: envelope.kind,
            label: envelope.label,
            to: to.clone(),
        };
        self.write(envelope.cause, envelope.from, cause, what);
    }

    /// Counts a send and puts its body into an envelope, of which so many copies are known to be
    /// under way: the envelope's number.
    #[inline(always)]
    fn wrap(
        &mut self,
        nodes: &dyn Nodes,
        who: Speaker,
        body: &Body,
        (to, copies): (&Recipients, u32),
        cause: EventId,
    ) -> u32 {
        let (kind, label, now) = (body.kind, body.label, self.state.now);
        let message = self.state.counters.next_message();
        self.state.counters.stats.sent[usize::from(kind)] += to.copies();
        let (a, b) = words(label);
        let whom = match to {
            Recipients::One(node) => u64::from(node.0),
            Recipients::Role { role, .. } => u64::from(u16::MAX - u16::from(*role)),
            Recipients::These(nodes) => {
                let mixed = |whom: u64, node: &NodeId| mix(whom ^ u64::from(node.0)) >> 48;
                nodes.iter().fold(0, mixed)
            }
        };
        let a = a ^ u64::from(kind) << 56 ^ whom << 24;
        let event = self.state.counters.count(Tag::Sent, now, who.0, a, b);
        let envelope = Envelope {
            from: who.0,
            face: who.1,
            kind,
            label,
            id: message,
            sent: now,
            lie: body.lie,
            cause: event,
            copies,
        };
        self.state.envelopes.add(body.number, envelope);
        if self.recording {
            self.write_sent(nodes, body.number, to, cause);
        }
        body.number
    }

    /// Puts one copy on its way: how many copies are under way now.
    pub(super) fn dispatch(
        &mut self,
        nodes: &mut dyn Nodes,
        envelope: u32,
        to: NodeId,
        extra: Span,
    ) -> u32 {
        let Some((from, kind)) = self.state.envelopes.get(envelope).map(|e| (e.from, e.kind))
        else {
            return 0;
        };
        let count = self.state.links.count(from, to);
        let latency = self.latency(from, to, count) + extra;
        if self.state.conditions.is_fault_free() {
            self.schedule(self.state.now + latency, Item::Arrive { envelope, to });
            return 1;
        }
        let packet = Packet {
            from,
            to,
            kind,
            count,
        };
        let verdict = self.state.conditions.judge(self.state.now, &packet);
        self.carry_out(nodes, (envelope, to), latency, verdict)
    }

    /// How long a packet takes that goes after so many others on its link.
    #[inline]
    fn latency(&self, from: NodeId, to: NodeId, count: u32) -> Span {
        let model = &self.scenario.latency;
        model.constant().unwrap_or_else(|| {
            let rng = self.latency_rng;
            model.draw(from, to, rng.draw(from.0.into(), to.0.into(), count.into()))
        })
    }

    /// Does to one copy what the verdict says.
    fn carry_out(
        &mut self,
        nodes: &mut dyn Nodes,
        (envelope, to): (u32, NodeId),
        latency: Span,
        verdict: Verdict,
    ) -> u32 {
        let lands = self.state.now + latency + verdict.extra;
        if let Some(reason) = verdict.lost {
            let why = reason as u8;
            self.schedule(lands, Item::Lose { envelope, to, why });
            return 1;
        }
        if let Some(order) = verdict.held_by {
            self.state.held.push(Held {
                order,
                envelope,
                to,
            });
            return 1;
        }
        if let Some(bits) = verdict.garble {
            return self.garble(nodes, (envelope, to), lands, bits);
        }
        self.schedule(lands, Item::Arrive { envelope, to });
        if let Some(later) = verdict.duplicate {
            self.schedule(lands + later, Item::Arrive { envelope, to });
            return 2;
        }
        1
    }

    /// Lets a damaged copy travel in place of the true one.
    fn garble(
        &mut self,
        nodes: &mut dyn Nodes,
        (envelope, to): (u32, NodeId),
        lands: Time,
        bits: u64,
    ) -> u32 {
        let Some(&genuine) = self.state.envelopes.get(envelope) else {
            return 0;
        };
        let Some(damaged) = nodes.garbled(envelope, bits) else {
            let why = DropReason::Corruption as u8;
            self.schedule(lands, Item::Lose { envelope, to, why });
            return 1;
        };
        let (envelope, label) = (damaged.number, damaged.label);
        let copies = 0;
        self.state.envelopes.add(
            envelope,
            Envelope {
                label,
                copies,
                ..genuine
            },
        );
        self.schedule(lands, Item::Arrive { envelope, to });
        self.copied(nodes, envelope, 1);
        0
    }

    /// A message that its own sender keeps back: it never counts as sent.
    pub(super) fn suppress(
        &mut self,
        who: Speaker,
        to: NodeId,
        body: &Body,
        cause: EventId,
        why: DropReason,
    ) {
        let transit = Transit {
            message: self.state.counters.next_message(),
            from: who.0,
            to,
            kind: body.kind,
            label: body.label,
            sent: self.state.now,
            lie: false,
        };
        self.drop_passage(transit, cause, why, who.0);
    }

    /// Sends as a traitor does, to one recipient: copies of the body, or lies.
    #[inline(never)]
    fn send_as_byzantine(
        &mut self,
        nodes: &mut dyn Nodes,
        (who, to): (Speaker, NodeId),
        body: &Body,
        cause: EventId,
    ) {
        let Some(byzantine) = self.state.nodes[who.0.index()].byzantine.clone() else {
            return;
        };
        if byzantine.camps.is_some() && !self.face_reaches(who.1, to) {
            return;
        }
        let mut rules = byzantine.rules.iter();
        let rule = rules.find(|rule| self.applies(rule, (who.0, to), body));
        let mut post = |run: &mut Self, extra| {
            let copy = nodes.copy(body);
            run.post(nodes, (who, to), copy, extra, cause);
        };
        match rule.map(|rule| rule.act) {
            None => post(self, Span::ZERO),
            Some(ByzantineAct::Withhold) => {
                self.suppress(who, to, body, cause, DropReason::Withheld);
            }
            Some(ByzantineAct::Await) => self.hold_back(nodes, who, to, body, cause),
            Some(ByzantineAct::Delay(span)) => post(self, span),
            Some(ByzantineAct::Replay(span)) => {
                post(self, Span::ZERO);
                post(self, span);
            }
            Some(act @ (ByzantineAct::Lie(name) | ByzantineAct::LieWith(name, _))) => {
                let bits = match act {
                    ByzantineAct::LieWith(_, number) => number,
                    _ => self.byzantine_bits(who.0, to),
                };
                let fellows = self.traitors();
                for lie in nodes.lies(who, (name, bits), body.number, to, &fellows) {
                    self.post(nodes, (who, to), lie, Span::ZERO, cause);
                }
            }
        }
    }

    fn applies(&self, rule: &ByzantineRule, (from, to): (NodeId, NodeId), body: &Body) -> bool {
        let number = body.label.sequence;
        rule.kinds >> body.kind & 1 == 1
            && (rule.to.is_empty() || rule.to.contains(&to))
            && rule.sequence.is_none_or(|wanted| wanted == number)
            && happens(self.byzantine_bits(from, to), rule.per_mille)
    }

    /// Those who are traitors at present: they help one another.
    pub(super) fn traitors(&self) -> Vec<NodeId> {
        let nodes = (0..).map(NodeId).zip(&self.state.nodes);
        let traitors = nodes.filter(|(_, node)| node.byzantine.is_some());
        traitors.map(|(id, _)| id).collect()
    }

    fn byzantine_bits(&self, from: NodeId, to: NodeId) -> u64 {
        let count = self.state.links.sent(from, to);
        Rng::new(self.scenario.seed, Stream::Byzantine).draw(
            from.0.into(),
            to.0.into(),
            count.into(),
        )
    }

    /// Whether a face speaks to a node: to its own camp, to fellow traitors, to those in no camp
    /// if it is the first.
    fn face_reaches(&self, face: u8, to: NodeId) -> bool {
        let camp = self
            .state
            .camps
            .as_deref()
            .map_or(NO_CAMP, |camps| camps[to.index()]);
        let fellow = self.state.nodes[to.index()].faces > 1;
        let client = to.0 >= self.scenario.servers();
        fellow || client || camp == face || (camp == NO_CAMP && face == 0)
    }

    /// Writes an event into the chronicle.
    #[inline(never)]
    pub(super) fn write(&mut self, id: EventId, node: NodeId, cause: EventId, what: What) {
        if self.chronicle.lacks(id) {
            let at = self.state.now;
            self.chronicle.events.push(Event {
                id,
                at,
                node,
                cause,
                what,
            });
        }
    }
}

/// How many of these nodes are not the sender.
const fn others(from: NodeId, nodes: &Range<u16>) -> u16 {
    nodes.end - nodes.start - (nodes.start <= from.0 && from.0 < nodes.end) as u16
}
