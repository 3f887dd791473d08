//! The local, send and receive events of a logical clock system, reconstructed from its trace.
//!
//! The trace has several records for each such event. Exports take names and timestamps from here,
//! so that they agree with each other and with the nodes.

use crate::base::problem::Problem;
use crate::base::time::Time;
use crate::model::protocol::{NodeId, ScriptedEvent};
use crate::scenario::Scenario;
use crate::trace::{Event, EventId, EventKind, MessageId, Recipients};
use crate::world::World;
use std::collections::{BTreeMap, BTreeSet};

/// What an event does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// An event without a message.
    Local,
    /// Sends one message to these nodes.
    Send(Vec<NodeId>),
    /// Receives a message from this node.
    Receive(NodeId),
}

/// One event with its timestamps.
#[derive(Clone, Debug)]
pub struct NodeEvent {
    /// The record of the trace that starts it: an action, a timer or a delivery.
    pub trigger: EventId,
    /// When it happens.
    pub at: Time,
    /// Where it happens.
    pub node: NodeId,
    /// What the node does.
    pub action: Action,
    /// The name that the script gave it.
    pub name: Option<&'static str>,
    /// The name of the message that it sends or receives; no two messages share one.
    pub message: String,
    /// Its Lamport timestamp.
    pub lamport: u32,
    /// Its vector clock.
    pub vector: Vec<usize>,
    scripted: Option<ScriptedEvent>,
}

impl NodeEvent {
    /// The recipients of the message that it sends, or the sender of the one that it receives.
    pub fn peers(&self) -> &[NodeId] {
        match &self.action {
            Action::Local => &[],
            Action::Send(to) => to,
            Action::Receive(from) => std::slice::from_ref(from),
        }
    }
}

/// The events of a run, as far as its trace was read.
#[derive(Clone, Debug, Default)]
pub struct LogicalTimeline {
    /// In the order of the trace.
    pub events: Vec<NodeEvent>,
    /// By node, the index of its latest event.
    latest: Vec<Option<usize>>,
    /// By message, the index of its send event.
    sends: BTreeMap<MessageId, usize>,
    /// The index in the script of the latest action.
    action: usize,
    /// The names in the script, which generated names avoid.
    reserved: BTreeSet<&'static str>,
    /// How often each message name was requested; `None` counts the generated names.
    requests: BTreeMap<Option<&'static str>, u32>,
}

impl LogicalTimeline {
    /// An empty timeline, if the system supports scripted events.
    pub fn new(scenario: &Scenario) -> Option<Self> {
        let scripted = scenario.script.iter();
        let names = scripted.flat_map(|action| {
            let event = ScriptedEvent::of(&action.args);
            let own = event.name.into_iter().chain(event.message_name);
            own.chain(event.received_as)
        });
        scenario.spec.uses.events.then(|| Self {
            latest: vec![None; scenario.total_nodes().into()],
            reserved: names.collect(),
            ..Self::default()
        })
    }

    /// The timeline of a recorded run, if the system supports scripted events.
    pub fn of(world: &dyn World) -> Result<Option<Self>, Problem> {
        let Some(mut timeline) = Self::new(world.scenario()) else {
            return Ok(None);
        };
        let events = &world.event_log().events;
        if events.first().is_some_and(|first| first.id > 0) {
            return Err(evicted_error());
        }
        for event in events {
            timeline.read(event, world.scenario());
        }
        Ok(Some(timeline))
    }

    /// Processes the next record of the trace.
    pub fn read(&mut self, record: &Event, scenario: &Scenario) {
        match &record.kind {
            EventKind::ActionStarted(index) => self.action = *index as usize,
            EventKind::Scripted => {
                let action = scenario.script.get(self.action);
                self.add(record, action.map(|action| ScriptedEvent::of(&action.args)));
            }
            EventKind::TimerFired { .. } | EventKind::WorkDone { .. } | EventKind::Delivered(_) => {
                self.add(record, None);
            }
            EventKind::Sent { message, to, .. } => {
                let to = match to {
                    Recipients::One(node) => vec![*node],
                    Recipients::These(nodes) => nodes.to_vec(),
                    Recipients::Role { role, .. } => {
                        let all = scenario.membership.nodes_of((*role).into()).map(NodeId);
                        all.filter(|node| *node != record.node).collect()
                    }
                };
                self.send(record, *message, &to);
            }
            // A message that its sender's fault suppresses has no record of being sent.
            EventKind::Dropped(transit, _) if !self.sends.contains_key(&transit.message) => {
                self.send(record, transit.message, &[transit.to]);
            }
            _ => {}
        }
    }

    /// The events node by node, each with its name; unnamed ones are called `e1`, `e2` and so on.
    pub fn by_node(&self) -> Vec<(String, &NodeEvent)> {
        let mut events = Vec::from_iter(&self.events);
        events.sort_by_key(|event| event.node);
        let generated = (1_u64..).map(|number| format!("e{number}"));
        let mut free = generated.filter(|name| !self.reserved.contains(name.as_str()));
        let named = events.into_iter().map(|event| {
            let name = event.name.map(String::from).or_else(|| free.next());
            (name.unwrap_or_default(), event)
        });
        named.collect()
    }

    /// The latest event of a node.
    pub fn latest(&self, node: NodeId) -> Option<&NodeEvent> {
        Some(&self.events[self.latest[node.index()]?])
    }

    /// The event that sent a message.
    pub fn send_of(&self, message: MessageId) -> Option<&NodeEvent> {
        Some(&self.events[*self.sends.get(&message)?])
    }

    /// The event that a record of the trace starts.
    pub fn started_by(&self, record: EventId) -> Option<&NodeEvent> {
        let found = (self.events).binary_search_by_key(&record, |event| event.trigger);
        Some(&self.events[found.ok()?])
    }

    fn add(&mut self, record: &Event, scripted: Option<ScriptedEvent>) {
        let mut event = NodeEvent {
            trigger: record.id,
            at: record.at,
            node: record.node,
            action: Action::Local,
            name: scripted.as_ref().and_then(|scripted| scripted.name),
            message: String::new(),
            lamport: 0,
            vector: vec![0; self.latest.len()],
            scripted,
        };
        let send = match &record.kind {
            EventKind::Delivered(transit) => self.send_of(transit.message),
            _ => None,
        };
        if let Some(send) = send {
            event.action = Action::Receive(send.node);
            event.message.clone_from(&send.message);
            event.name = (send.scripted.as_ref()).and_then(|send| send.receive_name(record.node));
        }
        for before in self.latest(record.node).into_iter().chain(send) {
            event.lamport = event.lamport.max(before.lamport);
            for (own, known) in event.vector.iter_mut().zip(&before.vector) {
                *own = (*own).max(*known);
            }
        }
        event.lamport += 1;
        event.vector[record.node.index()] += 1;
        self.latest[record.node.index()] = Some(self.events.len());
        self.events.push(event);
    }

    /// Marks the latest event of the record's node as the sending of `message` to `to`.
    fn send(&mut self, record: &Event, message: MessageId, to: &[NodeId]) {
        let Some(index) = self.latest[record.node.index()] else {
            return;
        };
        self.sends.insert(message, index);
        if self.events[index].action == Action::Local {
            let scripted = self.events[index].scripted.as_ref();
            let name = self.unique(scripted.and_then(|scripted| scripted.message_name));
            self.events[index].message = name;
            self.events[index].action = Action::Send(Vec::new());
        }
        if let Action::Send(recipients) = &mut self.events[index].action {
            recipients.extend(to);
        }
    }

    /// A unique message name: `m1`, `m2`, or the wanted one, numbered from its second use.
    fn unique(&mut self, wanted: Option<&'static str>) -> String {
        let count = self.requests.entry(wanted).or_default();
        loop {
            *count += 1;
            let name = match wanted {
                Some(name) if *count == 1 => return name.into(),
                Some(name) => format!("{name} ({count})"),
                None => format!("m{count}"),
            };
            if !self.reserved.contains(name.as_str()) {
                return name;
            }
        }
    }
}

/// The error for a run whose first records were evicted, so that timestamps cannot be computed.
pub fn evicted_error() -> Problem {
    let message = "logical clocks count from the start of the run, which is no longer in memory";
    Problem::new("span", message)
}
