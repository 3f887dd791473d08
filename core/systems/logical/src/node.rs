//! The state machine of a node that keeps a Lamport clock and a vector clock.
//!
//! Nodes have no task beyond producing events, either at random or as the script tells them. Each
//! local, send or receive event increments the Lamport clock and the node's own entry of the
//! vector. A message carries both timestamps, and the receiver merges them into its clocks before
//! it counts the receipt.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/logical.md`.

use crate::labels::{StampedEvent, hash_vector};
use crate::message::{Msg, Vector, format_vector};
use crate::spec::stages::index::{OWN_EVENT, RECEIVED, SENT};
use crate::spec::{SPEC, Settings};
use crate::{flaw, spec, stage};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::drawing::stage::{MainValue, Observer, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    DiskState, Input, LogSlot, Moment, NodeDetails, NodeId, NodeSummary, Out, Protocol,
    ScriptedEvent, To, counted,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::skips;
use quorumscope_engine::{t, text};
use std::rc::Rc;

type NodeContext = quorumscope_engine::model::protocol::NodeContext<Rc<Settings>>;

/// The kind of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum EventType {
    Local,
    Sent,
    Received,
}

impl EventType {
    /// Returns the stage with which a node reports an event of this kind.
    const fn stage(self) -> u8 {
        match self {
            Self::Local => OWN_EVENT,
            Self::Sent => SENT,
            Self::Received => RECEIVED,
        }
    }
}

/// A node with a Lamport clock and a vector clock.
#[derive(Clone, Debug)]
pub struct Process {
    pub(crate) context: NodeContext,
    pub(crate) lamport: u32,
    pub(crate) vector: Vector,
    /// This node's events so far, with their timestamps.
    pub(crate) events: Rc<Vec<Event>>,
    /// The number of causally ordered pairs whose later event is at this node. Used only for
    /// display.
    pub(crate) ordered_pairs: u64,
    /// How many random events remain to be generated.
    events_left: u32,
}

/// A past event of this node, with the timestamps that it was given.
#[derive(Clone, Debug)]
pub(crate) struct Event {
    pub(crate) kind: EventType,
    pub(crate) lamport: u32,
    pub(crate) vector: Vector,
    pub(crate) origin: Origin,
}

/// What caused an event. Used only to look up its display name, never by the algorithm.
#[derive(Clone, Debug)]
pub(crate) enum Origin {
    /// The node generated the event itself.
    Node,
    Script(Rc<ScriptedEvent>),
    /// The receipt of a message: its sender, and the 1-based number of its send event.
    Message(NodeId, u32),
}

impl Protocol for Process {
    type Msg = Msg;
    type Timer = ();
    type Settings = Rc<Settings>;
    const SPEC: &'static Spec = SPEC;
    const MAIN_VALUE: fn(&Observer<'_, Self>, NodeId) -> Option<MainValue> =
        |run, node| Some(stage::main_value(run, node));
    const STAGING: Staging<Self> = stage::STAGING;
    const CONCLUSION: fn(&Observer<'_, Self>) -> Option<String> = stage::conclusion::conclusion;

    fn settings(args: &Args, _: &Membership) -> Rc<Settings> {
        spec::settings(args).into()
    }

    fn new(context: NodeContext) -> Self {
        Self {
            lamport: 0,
            vector: vec![0; context.membership.total().into()].into(),
            events: Rc::default(),
            ordered_pairs: 0,
            events_left: context.settings.events,
            context,
        }
    }

    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        match input {
            Input::Start => self.schedule_event(moment, out),
            Input::Timer(()) => {
                self.events_left = self.events_left.saturating_sub(1);
                let nodes = self.context.membership.total();
                // About half of the events are sends.
                let to = NodeId((moment.bits(1) % u64::from(nodes.max(1))) as u16);
                let sends = moment.bits(2) & 1 == 1 && to != self.context.id();
                self.local_or_send_event(sends.then_some(to).as_slice(), Origin::Node, out);
                self.schedule_event(moment, out);
            }
            Input::Event { to } => self.local_or_send_event(to.as_slice(), Origin::Node, out),
            Input::Message { from, msg } => self.receive(from.sender(), msg, out),
            _ => {}
        }
    }

    fn step_scripted(&mut self, event: &ScriptedEvent, _: &Moment, out: &mut Out<Self>) {
        self.local_or_send_event(&event.recipients, Origin::Script(event.clone().into()), out);
    }

    /// All state is persistent, because a node that lost its clocks would reuse timestamps.
    fn rebooted(&self, _: DiskState) -> Self {
        self.clone()
    }

    fn sketch(&self) -> NodeSummary {
        NodeSummary {
            phase: text!("idle"),
            round: self.lamport,
            done: self.events.len() as u64,
            ..NodeSummary::default()
        }
    }

    fn details(&self) -> NodeDetails {
        let cell = |(slot, event): (u64, &Event)| LogSlot {
            slot,
            name: Some(t!("event {slot}", slot)),
            round: event.lamport,
            stage: Some(event.kind.stage()),
            value: Some(format_vector(&event.vector)),
            votes: vec![(
                text!("vector clock"),
                (0..)
                    .map(NodeId)
                    .zip(event.vector.iter().map(|count| u64::from(*count)))
                    .collect(),
            )],
            ..LogSlot::default()
        };
        NodeDetails {
            summary: self.sketch(),
            log: (1..).zip(self.events.iter()).map(cell).collect(),
            waiting: Vec::new(),
            facts: vec![counted(text!("events"), self.events.len() as u64)],
            ..NodeDetails::default()
        }
    }

    fn timer_name(_timer: ()) -> &'static str {
        text!("next")
    }
}

impl Process {
    /// Schedules the next random event, if any remain.
    fn schedule_event(&self, moment: &Moment, out: &mut Out<Self>) {
        let gap = self.context.settings.gap;
        if self.events_left > 0 {
            // The delay is random, between half the gap and one and a half times the gap.
            out.set_timer(
                (),
                moment.between(Span(gap.0 / 2), gap + Span(gap.0 / 2), 0),
            );
        }
    }

    /// Records a local event if `to` is empty, and otherwise one send event, however many
    /// recipients it has [10]. A message addressed only to the node itself becomes a local event.
    fn local_or_send_event(&mut self, to: &[NodeId], origin: Origin, out: &mut Out<Self>) {
        let to = match to {
            [] => None,
            [one] => (*one != self.context.id()).then_some(To::One(*one)),
            several => Some(To::These(several.into())),
        };
        let kind = if to.is_some() {
            EventType::Sent
        } else {
            EventType::Local
        };
        self.record_event(kind, origin, out);
        if let Some(to) = to {
            out.send_to(
                to,
                Msg {
                    lamport: self.lamport,
                    vector: Rc::clone(&self.vector),
                    count: self.events.len() as u32,
                },
            );
        }
    }

    /// Merges the message's timestamps into both clocks, then records the receive event [10].
    fn receive(&mut self, from: NodeId, msg: &Msg, out: &mut Out<Self>) {
        let copies_timestamp = skips!(
            self.context,
            flaw::WITHOUT_ONE,
            msg.lamport > self.lamport,
            [from, own = self.lamport, sent = msg.lamport]
        );
        self.lamport = if copies_timestamp {
            // After the increment, the timestamp equals that of the send event.
            self.lamport.max(msg.lamport.saturating_sub(1))
        } else {
            self.lamport.max(msg.lamport)
        };
        let ignores_vector = skips!(
            self.context,
            flaw::OWN_ONLY,
            [
                from,
                own = &*format!("{:?}", self.vector),
                sent = &*format!("{:?}", msg.vector)
            ]
        );
        if !ignores_vector {
            let entries = self.vector.iter().zip(msg.vector.iter());
            self.vector = entries.map(|(one, other)| *one.max(other)).collect();
        }
        self.record_event(EventType::Received, Origin::Message(from, msg.count), out);
        debug_assert!(
            copies_timestamp || self.lamport > msg.lamport,
            "a receive event has a higher timestamp than its send event"
        );
        debug_assert!(
            ignores_vector || self.vector.iter().zip(&*msg.vector).all(|(a, b)| a >= b),
            "the vector clock dominates that of a received message"
        );
    }

    /// Advances both clocks for a new event, stores the event, and reports it to the trace and the
    /// checkers.
    fn record_event(&mut self, kind: EventType, origin: Origin, out: &mut Out<Self>) {
        let send = match origin {
            Origin::Message(from, count) => Some((from, count)),
            _ => None,
        };
        self.lamport += 1;
        let own_index = self.context.id().index();
        let incremented = |(node, count): (usize, &u32)| count + u32::from(node == own_index);
        self.vector = self.vector.iter().enumerate().map(incremented).collect();
        debug_assert!(
            self.events
                .last()
                .is_none_or(|last| last.lamport < self.lamport),
            "Lamport timestamps increase at each node"
        );
        debug_assert!(
            self.vector[own_index] as usize == self.events.len() + 1,
            "a node's own vector entry counts its events"
        );
        // The vector's entries count this event and every event that happened before it.
        self.ordered_pairs += u64::from(self.vector.iter().sum::<u32>() - 1);
        Rc::make_mut(&mut self.events).push(Event {
            kind,
            lamport: self.lamport,
            vector: Rc::clone(&self.vector),
            origin,
        });
        let event = StampedEvent {
            lamport: self.lamport,
            number: self.events.len() as u64,
            send,
            vector_hash: hash_vector(&self.vector),
        };
        out.claim(event.claim(kind.stage()));
    }
}
