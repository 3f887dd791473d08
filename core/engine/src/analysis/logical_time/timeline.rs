//! Reconstructs the local, send and receive events of a logical clock system from its trace.
//!
//! What a textbook calls one event takes several records in the trace, such as a script action
//! followed by a send. A [`LogicalTimeline`] merges those records into one [`NodeEvent`], and gives
//! it a name and timestamps. All exports take their names and timestamps from here, so that they
//! agree with each other and with the nodes.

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

/// An event at a node, with its logical timestamps.
#[derive(Clone, Debug)]
pub struct NodeEvent {
    /// The trace record that starts the event: a script action, a timer or a delivery.
    pub trigger: EventId,
    /// The simulated time of the event.
    pub at: Time,
    /// The node at which the event happens.
    pub node: NodeId,
    /// What the node does.
    pub action: Action,
    /// The name that the script gave the event, if any.
    pub name: Option<&'static str>,
    /// The name of the message that the event sends or receives. Each message has a unique name.
    pub message: String,
    /// The Lamport timestamp of the event.
    pub lamport: u32,
    /// The vector clock of the event.
    pub vector: Vec<usize>,
    scripted: Option<ScriptedEvent>,
}

impl NodeEvent {
    /// Returns the recipients of a send event, or the sender of a receive event.
    pub fn peers(&self) -> &[NodeId] {
        match &self.action {
            Action::Local => &[],
            Action::Send(to) => to,
            Action::Receive(from) => std::slice::from_ref(from),
        }
    }
}

/// The events of a run, as far as its trace has been read.
#[derive(Clone, Debug, Default)]
pub struct LogicalTimeline {
    /// The events, in the order of the trace.
    pub events: Vec<NodeEvent>,
    /// For each node, the index in `events` of its latest event.
    latest: Vec<Option<usize>>,
    /// For each message, the index in `events` of its send event.
    sends: BTreeMap<MessageId, usize>,
    /// The index in the script of the latest action.
    action: usize,
    /// The names that the script uses, which generated names must avoid.
    reserved: BTreeSet<&'static str>,
    /// How often each message name was requested; `None` counts the generated names.
    requests: BTreeMap<Option<&'static str>, u32>,
}

impl LogicalTimeline {
    /// Creates an empty timeline, or returns `None` if the system does not support scripted events.
    pub fn new(scenario: &Scenario) -> Option<Self> {
        let actions = scenario.script.iter();
        let names = actions.flat_map(|action| {
            let event = ScriptedEvent::of(&action.args);
            let sender_names = event.name.into_iter().chain(event.message_name);
            sender_names.chain(event.received_as)
        });
        scenario.spec.uses.events.then(|| Self {
            latest: vec![None; scenario.total_nodes().into()],
            reserved: names.collect(),
            ..Self::default()
        })
    }

    /// Builds the timeline of a recorded run, or returns `None` if the system does not support
    /// scripted events. Fails if the start of the trace is no longer in memory.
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
                        let role_nodes = scenario.membership.nodes_of((*role).into()).map(NodeId);
                        role_nodes.filter(|node| *node != record.node).collect()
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

    /// Returns the events sorted by node, each with its name. Unnamed events are called `e1`, `e2`
    /// and so on.
    pub fn by_node(&self) -> Vec<(String, &NodeEvent)> {
        let mut events = Vec::from_iter(&self.events);
        events.sort_by_key(|event| event.node);
        let generated = (1_u64..).map(|number| format!("e{number}"));
        let mut unused_names = generated.filter(|name| !self.reserved.contains(name.as_str()));
        let named_events = events.into_iter().map(|event| {
            let name = event.name.map(String::from).or_else(|| unused_names.next());
            (name.unwrap_or_default(), event)
        });
        named_events.collect()
    }

    /// Returns the latest event of a node.
    pub fn latest(&self, node: NodeId) -> Option<&NodeEvent> {
        Some(&self.events[self.latest[node.index()]?])
    }

    /// Returns the event that sent a message.
    pub fn send_of(&self, message: MessageId) -> Option<&NodeEvent> {
        Some(&self.events[*self.sends.get(&message)?])
    }

    /// Returns the event that the given trace record starts, if any.
    pub fn started_by(&self, record: EventId) -> Option<&NodeEvent> {
        let found = (self.events).binary_search_by_key(&record, |event| event.trigger);
        Some(&self.events[found.ok()?])
    }

    /// Appends the event that `record` starts, and computes its timestamps. Unless it is a
    /// delivery, the event counts as local until [`Self::send`] finds that it sends a message.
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
        // Take the maximum of the clocks of the node's previous event and of the send, and then
        // tick.
        for predecessor in self.latest(record.node).into_iter().chain(send) {
            event.lamport = event.lamport.max(predecessor.lamport);
            for (entry, predecessor_entry) in event.vector.iter_mut().zip(&predecessor.vector) {
                *entry = (*entry).max(*predecessor_entry);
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
        // The first message turns a local event into a send. Later messages only add recipients.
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

    /// Returns a unique message name. A `wanted` name gets a number from its second use onwards,
    /// and messages without a wanted name are called `m1`, `m2` and so on.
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

/// Returns the error for a run whose first records were evicted, so that timestamps cannot be
/// computed.
pub fn evicted_error() -> Problem {
    let message = "logical clocks count from the start of the run, which is no longer in memory";
    Problem::new("span", message)
}
