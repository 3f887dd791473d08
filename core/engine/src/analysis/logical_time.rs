//! Computes Lamport timestamps and vector clocks from the trace of any run.
//!
//! Sends, receives and local events, such as timer expiries, get a timestamp. An event's timestamp
//! is one more than its node's previous timestamp or, for a receive, than the timestamp of the send
//! if that is greater (Lamport, Time, clocks, and the ordering of events in a distributed system,
//! CACM 1978).
//!
//! The timestamps are an observer's annotation, and the nodes themselves never see them.

pub mod timeline;

use crate::analysis::causality::Cone;
use crate::base::time::Time;
use crate::model::protocol::{NodeId, ScriptedEvent};
use crate::scenario::Scenario;
use crate::trace::event_log::EventLog;
use crate::trace::{Event, EventId, EventKind, event_index};

/// Timestamping stops after this many events.
const MAX_EVENTS: usize = 1_000_000;

/// The largest number of nodes for which vector clocks are stored.
const VECTOR_NODES: usize = 6;
/// Vector clocks are stored only for this many events from the start of the run.
const MAX_VECTORS: usize = 50_000;

/// An event of a node with its Lamport timestamp.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LamportTimestamp {
    /// The ID of the event.
    pub event: EventId,
    /// The simulated time of the event.
    pub at: Time,
    /// The Lamport timestamp of the event.
    pub number: u32,
    /// Whether the event is a local event that has sent no message so far.
    is_local: bool,
}

/// The logical timestamps of a run, computed incrementally.
#[derive(Clone, Debug, Default)]
pub struct LogicalTime {
    by_node: Vec<Vec<LamportTimestamp>>,
    /// For each node, the vector clocks of its first events.
    vectors: Vec<Vec<[u32; VECTOR_NODES]>>,
    /// The next event to process.
    next: EventId,
    count: usize,
    /// Whether events were missed, which would make later timestamps wrong.
    has_gap: bool,
    /// The latest event that the script placed at a node. The messages that it sends get no
    /// timestamps of their own.
    scripted: Option<EventId>,
}

impl LogicalTime {
    /// Processes the events that are new since the last call, for a run of `nodes` nodes.
    pub fn update(&mut self, events: &[Event], nodes: usize) {
        self.by_node.resize(nodes, Vec::new());
        self.vectors.resize(nodes, Vec::new());
        self.has_gap |= events.first().is_some_and(|first| first.id > self.next);
        if self.has_gap || self.count > MAX_EVENTS {
            return;
        }
        for event in &events[event_index(events, self.next)..] {
            self.add(event);
            self.next = event.id + 1;
        }
    }

    /// Gives `event` the next timestamp of its node, if it is a send, a receive or a local event.
    fn add(&mut self, event: &Event) {
        let previous = self.by_node[event.node.index()].last().copied();
        let previous_number = previous.map_or(0, |stamp| stamp.number);
        let (number, is_local) = match &event.kind {
            EventKind::Delivered(transit) => {
                let send_number = self.number(transit.from, event.cause);
                (previous_number.max(send_number.unwrap_or(0)) + 1, false)
            }
            EventKind::Sent { .. } => {
                // A send may be caused by the node's latest event, if that event is still local.
                let local_cause =
                    previous.filter(|stamp| stamp.is_local && stamp.event == event.cause);
                if local_cause.is_none() && self.scripted == Some(event.cause) {
                    return;
                }
                if local_cause.is_some() {
                    // A local event and the send that it causes count as one event.
                    self.by_node[event.node.index()].pop();
                    self.count -= 1;
                }
                (previous_number + u32::from(local_cause.is_none()), false)
            }
            EventKind::Scripted => {
                self.scripted = Some(event.id);
                (previous_number + 1, true)
            }
            EventKind::TimerFired { .. } | EventKind::WorkDone { .. } => {
                (previous_number + 1, true)
            }
            _ => return,
        };
        self.count += 1;
        self.by_node[event.node.index()].push(LamportTimestamp {
            event: event.id,
            at: event.at,
            number,
            is_local,
        });
        if self.by_node.len() <= VECTOR_NODES && self.count <= MAX_VECTORS {
            self.add_vector(event);
        }
    }

    /// Stores the vector clock for the latest timestamp of the event's node.
    fn add_vector(&mut self, event: &Event) {
        let node = event.node.index();
        let event_count = self.by_node[node].len();
        // If a send has replaced a local event, drop the vector of that local event.
        self.vectors[node].truncate(event_count - 1);
        let mut vector = self.vectors[node].last().copied().unwrap_or_default();
        if let EventKind::Delivered(transit) = &event.kind {
            let sent = self.kept_vector(transit.from, event.cause);
            for (entry, sent) in vector.iter_mut().zip(sent.unwrap_or_default()) {
                *entry = (*entry).max(*sent);
            }
        }
        vector[node] = event_count as u32;
        self.vectors[node].push(vector);
    }

    /// Returns the stored vector clock of an event, or of its node's latest event before it.
    ///
    /// Unlike [`Self::vector`], this needs no search of the causal past. However, it returns `None`
    /// if the run has many nodes, or if the event comes late in a long run.
    #[must_use]
    pub fn kept_vector(&self, node: NodeId, event: EventId) -> Option<&[u32]> {
        let last = self.count_through(node, event).checked_sub(1)?;
        let vector = self.vectors.get(node.index())?.get(last)?;
        vector.get(..self.by_node.len())
    }

    /// Returns whether all timestamps since the start of the run are known.
    #[must_use]
    pub const fn is_complete(&self) -> bool {
        !self.has_gap && self.count <= MAX_EVENTS
    }

    /// Returns the timestamps of a node between two instants, inclusive.
    #[must_use]
    pub fn within(&self, node: NodeId, from: Time, to: Time) -> &[LamportTimestamp] {
        let stamps = self
            .by_node
            .get(node.index())
            .map_or(&[][..], Vec::as_slice);
        let start = stamps.partition_point(|stamp| stamp.at < from);
        let end = stamps.partition_point(|stamp| stamp.at <= to);
        &stamps[start..end.max(start)]
    }

    /// Returns the Lamport timestamp of an event, or of its node's latest event before it.
    #[must_use]
    pub fn number(&self, node: NodeId, event: EventId) -> Option<u32> {
        let stamp_count = self.count_through(node, event);
        let stamp = stamp_count
            .checked_sub(1)
            .map(|last| self.by_node[node.index()][last]);
        stamp.map(|stamp| stamp.number)
    }

    /// Computes the vector clock of an event from the event's causal cone.
    #[must_use]
    pub fn vector(&self, cone: &Cone) -> Vec<usize> {
        let past = (0..).map(NodeId).zip(&cone.past);
        let counts =
            past.map(|(node, last)| last.map_or(0, |(event, _)| self.count_through(node, event)));
        counts.collect()
    }

    /// Returns how many timestamped events a node has, up to and including `event`.
    fn count_through(&self, node: NodeId, event: EventId) -> usize {
        let stamps = self
            .by_node
            .get(node.index())
            .map_or(&[][..], Vec::as_slice);
        stamps.partition_point(|stamp| stamp.event <= event)
    }
}

/// Returns the name that the script gives to a timestamped event, if any.
#[must_use]
pub fn name_of(
    stamp: &LamportTimestamp,
    event_log: &EventLog,
    scenario: &Scenario,
) -> Option<&'static str> {
    let stamped = event_log.event(stamp.event)?;
    let is_receive = matches!(stamped.kind, EventKind::Delivered(_));
    let cause = |event: &Event| event_log.event(event.cause);
    // Follow the causes back: from a delivery to its send, and from a send to the scripted event.
    let mut event = if is_receive { cause(stamped)? } else { stamped };
    if matches!(event.kind, EventKind::Sent { .. }) {
        event = cause(event)?;
    }
    let (EventKind::Scripted, EventKind::ActionStarted(index)) = (&event.kind, &cause(event)?.kind)
    else {
        return None;
    };
    let scripted = ScriptedEvent::of(&scenario.script.get(*index as usize)?.args);
    if is_receive {
        scripted.receive_name(stamped.node)
    } else {
        scripted.name
    }
}

/// Formats a vector clock in the usual notation, such as `[2,0,1]`.
#[must_use]
pub fn format_vector(vector: &[usize]) -> String {
    let parts: Vec<String> = vector.iter().map(ToString::to_string).collect();
    format!("[{}]", parts.join(","))
}
