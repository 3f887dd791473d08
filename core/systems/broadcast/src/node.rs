//! The state machine of a node, which broadcasts, receives, holds back and delivers messages.
//!
//! Receiving a message is separate from delivering it to the application. A node discards
//! duplicates, relays the message if the settings ask for that, and keeps it in the hold-back queue
//! until the algorithm allows its delivery. Each delivery may unblock other held messages.
//!
//! All algorithms share this one state machine, and differ mainly in the metadata that `broadcast`
//! attaches and in the condition for delivery that `awaited` checks. Numbers in brackets refer to
//! the rules in `docs/systems/broadcast.md`.

use super::hold_back::HoldBack;
use super::message::{Id, word_label};
use super::spec::settings::{self, Algorithm};
use super::{Broadcast, Msg, SPEC, Settings, flaw, rules, stage};
use crate::spec::stages::index::{BROADCAST, DELIVERED, HELD};
use quorumscope_engine::base::persistent_list::PersistentList;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::drawing::stage::{MainValue, Observer, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    DiskState, Input, Moment, NodeContext, NodeDetails, NodeId, NodeSummary, Out, Protocol, counted,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::shared::numbers::SequenceSet;
use quorumscope_engine::shared::stages::reached;
use quorumscope_engine::{skipped, skips, text};
use std::collections::BTreeMap;
use std::rc::Rc;

pub(super) const SEQUENCER: NodeId = NodeId(0);

/// What a message in the hold-back queue waits for.
#[derive(Clone, Copy, Debug)]
pub(super) enum Awaited {
    /// The broadcast of this origin and number.
    Message(NodeId, u32),
    /// The message with this number from the sequencer.
    Number(u32),
    /// A timestamp from this node that is at least the message's own.
    Timestamp(NodeId),
    /// Receipt of the same message from this many more nodes, to reach a majority.
    Copies(u32),
}

/// A node of a broadcast algorithm.
#[derive(Clone, Debug)]
pub struct Node {
    pub(super) context: NodeContext<Settings>,
    /// For each origin, the zero-based sequence numbers that this node has received.
    seen: Vec<SequenceSet>,
    pub(super) held: HoldBack,
    /// For each held message, a bit for each node that is known to have sent it [9].
    senders: BTreeMap<u64, u32>,
    pub(super) delivered: PersistentList<Id>,
    /// For each origin, how many of its messages have left the hold-back queue.
    pub(super) vector: Vec<u32>,
    /// The sequencer's number of the last message that left the hold-back queue [6].
    pub(super) last_number: u32,
    /// The node's Lamport clock. `latest` holds the highest timestamp received from each node [7].
    pub(super) clock: u32,
    latest: Vec<u32>,
    /// For each of this node's broadcasts, how many messages the node had delivered before sending
    /// it.
    pub(super) sent_after: PersistentList<u32>,
    /// How many automatic broadcasts are still to come.
    left: u32,
}

impl Protocol for Node {
    type Msg = Msg;
    type Timer = ();
    type Settings = Settings;
    const SPEC: &'static Spec = SPEC;
    const MAIN_VALUE: fn(&Observer<'_, Self>, NodeId) -> Option<MainValue> =
        |run, node| Some(stage::main_value(run, node));
    const STAGING: Staging<Self> = stage::STAGING;
    const CONCLUSION: fn(&Observer<'_, Self>) -> Option<String> = stage::conclusion::conclusion;

    fn settings(args: &Args, _: &Membership) -> Settings {
        settings::read(args)
    }

    fn new(context: NodeContext<Settings>) -> Self {
        let nodes = context.membership.total().into();
        Self {
            seen: vec![SequenceSet::default(); nodes],
            held: HoldBack::new(nodes),
            senders: BTreeMap::new(),
            delivered: PersistentList::default(),
            vector: vec![0; nodes],
            last_number: 0,
            clock: 0,
            latest: vec![0; nodes],
            sent_after: PersistentList::default(),
            left: context.settings.messages,
            context,
        }
    }

    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        match input {
            Input::Start => self.schedule(moment, out),
            Input::Timer(()) => {
                self.left -= 1;
                self.broadcast(None, out);
                self.schedule(moment, out);
            }
            Input::Message { from, msg } => match msg {
                Msg::Ack(timestamp) => {
                    self.witness(from.sender(), *timestamp);
                    self.drain(out);
                }
                Msg::Data(broadcast)
                | Msg::Relay(broadcast)
                | Msg::Submit(broadcast)
                | Msg::Ordered(broadcast) => {
                    self.receive(from.sender(), Rc::clone(broadcast), out);
                }
            },
            _ => {}
        }
    }

    fn perform(&mut self, _: &str, args: &Args, _: &Moment, out: &mut Out<Self>) {
        let word = args.name("content").and_then(word_label);
        self.broadcast(args.number("label").map(i64::unsigned_abs).or(word), out);
    }

    /// Returns the node after a restart. All state is persistent. A stale disk loses the last
    /// deliveries, but broadcast IDs are never reused.
    fn rebooted(&self, kept: DiskState) -> Self {
        let kept = match kept {
            DiskState::Everything => return self.clone(),
            DiskState::AllBut(lost) => self.delivered.len().saturating_sub(lost as usize),
            DiskState::Image(_) | DiskState::Nothing => 0,
        };
        let mut node = Self {
            sent_after: self.sent_after.clone(),
            left: self.left,
            clock: self.clock,
            ..Self::new(self.context.clone())
        };
        // Rebuild the ordering state from the deliveries that the disk kept.
        for id in self.delivered.iter().take(kept) {
            node.seen[id.origin().index()].insert(id.number() - 1);
            node.vector[id.origin().index()] += 1;
            node.last_number += 1;
            node.delivered.push(*id);
        }
        node
    }

    fn sketch(&self) -> NodeSummary {
        NodeSummary {
            phase: if self.held.len() > 0 {
                text!("holding back")
            } else {
                text!("idle")
            },
            done: self.delivered.len() as u64,
            waiting: self.held.len() as u32,
            ..NodeSummary::default()
        }
    }

    fn details(&self) -> NodeDetails {
        NodeDetails {
            summary: self.sketch(),
            facts: vec![
                counted(text!("broadcasts"), self.sent_after.len() as u64),
                counted(text!("held back"), self.held.len() as u64),
            ],
            ..NodeDetails::default()
        }
    }

    fn timer_name(_timer: ()) -> &'static str {
        text!("next broadcast")
    }
}

impl Node {
    pub(super) fn is_sequencer(&self) -> bool {
        self.context.settings.algorithm == Algorithm::Sequencer && self.context.id() == SEQUENCER
    }

    /// Sets the timer for the next automatic broadcast, if any remain. The delay is random, and at
    /// most twice the configured gap.
    fn schedule(&self, moment: &Moment, out: &mut Out<Self>) {
        if self.left > 0 {
            let longest = self.context.settings.gap.times(2);
            out.set_timer((), moment.between(Span::ZERO, longest, 0));
        }
    }

    /// Broadcasts a new message with the ordering metadata that the algorithm needs [1, 5, 6, 7].
    fn broadcast(&mut self, label: Option<u64>, out: &mut Out<Self>) {
        let algorithm = self.context.settings.algorithm;
        self.sent_after.push(self.delivered.len() as u32);
        let id = Id::new(self.context.id(), self.sent_after.len() as u32, label);
        self.clock += u32::from(algorithm == Algorithm::Lamport);
        let message = Rc::new(Broadcast {
            id,
            vector: match algorithm {
                Algorithm::Causal => self.vector[..].into(),
                _ => Box::default(),
            },
            order: self.clock,
        });
        out.claim(reached(BROADCAST, id.label(0)));
        if self.delivers_own_at_once() {
            skipped!(
                self.context,
                flaw::OWN_AT_ONCE,
                !self.is_sequencer(),
                [some = &*id.name(), position = self.delivered.len() + 1]
            );
            self.deliver(id, out);
        }
        // With a sequencer, any other node only submits the message, and receives it back with a
        // number.
        if algorithm != Algorithm::Sequencer {
            out.multicast(Msg::Data(Rc::clone(&message)));
        } else if !self.is_sequencer() {
            return out.send(SEQUENCER, Msg::Submit(message));
        }
        self.receive(self.context.id(), message, out);
    }

    fn delivers_own_at_once(&self) -> bool {
        self.context.flawed(flaw::OWN_AT_ONCE)
    }

    /// Returns whether the deliberate bug `no-hold-back` delivers this message out of turn.
    fn skips_queue(&self, id: Id) -> bool {
        let origin = id.origin();
        let number = id.number();
        skips!(
            self.context,
            flaw::NO_HOLD_BACK,
            [
                some = &*id.name(),
                origin,
                number,
                count = self.vector[origin.index()]
            ]
        )
    }

    /// Handles a broadcast received from another node or from this node itself [1, 2, 8, 9].
    fn receive(&mut self, from: NodeId, message: Rc<Broadcast>, out: &mut Out<Self>) {
        let id = message.id;
        let Settings {
            algorithm, relays, ..
        } = self.context.settings;
        // In uniform broadcast, a copy from a new sender counts towards the majority that a held
        // message needs.
        if let Some(senders) = self
            .senders
            .get_mut(&id.0)
            .filter(|senders| **senders >> from.0 & 1 == 0)
        {
            debug_assert!(
                algorithm == Algorithm::Uniform,
                "only uniform broadcast counts copies"
            );
            *senders |= 1 << from.0;
            if self.awaited(&message).is_none() {
                self.held.remove(id);
                self.release(id, out);
            }
            return;
        }
        let is_new = self.seen[id.origin().index()].insert(id.number() - 1);
        if !is_new {
            return if skips!(self.context, flaw::NO_DEDUP, [some = &*id.name()]) {
                self.deliver(id, out);
            } else {
                out.record_rule(rules::DUPLICATE, id.label(0));
            };
        }
        // Both the sender and this node now hold a copy.
        if algorithm == Algorithm::Uniform {
            self.senders
                .insert(id.0, 1 << from.0 | 1 << self.context.id().0);
        }
        let is_own = id.origin() == self.context.id();
        if relays && !is_own {
            out.record_rule(rules::RELAY, id.label(0));
            out.multicast(Msg::Relay(Rc::clone(&message)));
        }
        if algorithm == Algorithm::Lamport && !is_own {
            self.witness(id.origin(), message.order);
            let stays_silent = skips!(
                self.context,
                flaw::NO_ACKS,
                [some = &*id.name(), clock = self.clock]
            );
            if !stays_silent {
                out.multicast(Msg::Ack(self.clock));
            }
        }
        // With other messages in the queue, Lamport's algorithm has to compare timestamps.
        let is_alone = algorithm != Algorithm::Lamport || self.held.len() == 0;
        if is_alone && self.awaited(&message).is_none() || self.skips_queue(id) {
            self.release(id, out);
            return self.drain(out);
        }
        // The message counts as held back only if draining releases nothing from its origin.
        self.held.insert(message);
        let released_before = self.vector[id.origin().index()];
        if !is_alone {
            self.drain(out);
        }
        if self.vector[id.origin().index()] == released_before {
            out.claim(reached(HELD, id.label(0)));
        }
    }

    /// Advances the Lamport clock past a received timestamp, and records the timestamp for its
    /// sender [7].
    fn witness(&mut self, from: NodeId, timestamp: u32) {
        debug_assert!(
            self.latest[from.index()] <= self.clock,
            "the Lamport clock is behind no received timestamp"
        );
        self.clock = self.clock.max(timestamp) + 1;
        self.latest[from.index()] = self.latest[from.index()].max(timestamp);
    }

    /// Returns what a message still needs before delivery, or `None` if it needs nothing [4 to 7,
    /// 9]. For Lamport's algorithm, this does not check that the message is first in timestamp
    /// order.
    pub(super) fn awaited(&self, message: &Broadcast) -> Option<Awaited> {
        let nodes = (0..self.context.membership.total()).map(NodeId);
        // This closure names the message that is awaited if fewer than `count` messages of `origin`
        // have been released.
        let lacks = |(origin, count): (NodeId, u32)| {
            (self.vector[origin.index()] < count).then_some(Awaited::Message(origin, count))
        };
        let predecessor = (message.id.origin(), message.id.number() - 1);
        match self.context.settings.algorithm {
            Algorithm::BestEffort | Algorithm::Reliable => None,
            Algorithm::Uniform => {
                let majority = u32::from(self.context.membership.total()) / 2 + 1;
                let copies = self.senders.get(&message.id.0)?.count_ones();
                (copies < majority).then(|| Awaited::Copies(majority - copies))
            }
            Algorithm::Fifo => lacks(predecessor),
            Algorithm::Causal => nodes.zip(message.vector.iter().copied()).find_map(lacks),
            Algorithm::Sequencer if self.is_sequencer() => lacks(predecessor),
            Algorithm::Sequencer => {
                (message.order > self.last_number + 1).then(|| Awaited::Number(message.order - 1))
            }
            Algorithm::Lamport => {
                let mut others = nodes.filter(|node| *node != self.context.id());
                let behind = others.find(|node| self.latest[node.index()] < message.order);
                behind.map(Awaited::Timestamp)
            }
        }
    }

    /// Returns the held message with the lowest timestamp, breaking ties by origin [7].
    pub(super) fn least(&self) -> Option<&Broadcast> {
        let heads = self.held.heads().map(|(_, message)| message);
        heads.min_by_key(|head| (head.order, head.id.origin()))
    }

    /// Delivers from the hold-back queue until nothing is deliverable; the first received goes first [3].
    fn drain(&mut self, out: &mut Out<Self>) {
        while self.held.len() > 0 {
            let next = match self.context.settings.algorithm {
                Algorithm::Lamport => self.least().filter(|head| self.awaited(head).is_none()),
                _ => {
                    let ready = self
                        .held
                        .heads()
                        .filter(|(_, head)| self.awaited(head).is_none());
                    ready.min_by_key(|(place, _)| *place).map(|(_, head)| head)
                }
            };
            let Some(id) = next.map(|message| message.id) else {
                return;
            };
            self.held.remove(id);
            self.release(id, out);
        }
    }

    /// Releases a message for delivery. The sequencer also numbers it for the other nodes [6].
    fn release(&mut self, id: Id, out: &mut Out<Self>) {
        debug_assert!(
            self.senders.get(&id.0).is_none_or(
                |senders| 2 * senders.count_ones() > self.context.membership.total().into()
            ) || self.context.flawed(flaw::NO_HOLD_BACK),
            "uniform delivery needs copies from a majority"
        );
        self.vector[id.origin().index()] += 1;
        self.last_number += 1;
        debug_assert!(
            self.vector.iter().sum::<u32>() == self.last_number,
            "the vector counts every released message"
        );
        self.senders.remove(&id.0);
        if self.is_sequencer() {
            let vector = Box::default();
            let order = self.last_number;
            out.record_rule(rules::SEQUENCE, id.label(order));
            out.multicast(Msg::Ordered(Rc::new(Broadcast { id, vector, order })));
        }
        if id.origin() != self.context.id() || !self.delivers_own_at_once() {
            self.deliver(id, out);
        }
    }

    fn deliver(&mut self, id: Id, out: &mut Out<Self>) {
        self.delivered.push(id);
        out.claim(reached(DELIVERED, id.label(0)));
    }
}
