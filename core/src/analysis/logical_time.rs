//! Logical time of any run: a number for everything that nodes do, and vector clocks.
//!
//! What counts is what a node sends, what it receives, and what it does of itself, such as when a
//! timer runs out. A number is one more than that of what came before it at the node, and than that
//! of the sending of what is received (Lamport, Time, clocks, and the ordering of events in a
//! distributed system, CACM 1978). Nodes know nothing of these numbers.

pub(crate) mod timeline;

use crate::analysis::causality::Cone;
use crate::engine::base::time::Time;
use crate::engine::model::protocol::{NodeId, ScriptedEvent};
use crate::engine::scenario::Scenario;
use crate::engine::trace::event_log::EventLog;
use crate::engine::trace::{Event, EventId, EventKind, place};

/// No more than this is numbered.
const MOST: usize = 1_000_000;

/// Among no more nodes than this, vector clocks are kept as well.
const VECTOR_NODES: usize = 6;
/// Of so many stamps, from the start of the run.
const MOST_VECTORS: usize = 50_000;

/// Something that a node did, and its number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LamportTimestamp {
    /// Which event.
    pub event: EventId,
    /// When.
    pub at: Time,
    /// Its number.
    pub number: u32,
    /// Whether the node did it of itself, and has sent nothing with it so far.
    alone: bool,
}

/// The numbers of a run, as far as it was looked through.
#[derive(Clone, Debug, Default)]
pub struct LogicalTime {
    by: Vec<Vec<LamportTimestamp>>,
    /// The vector clocks of the first of them.
    vectors: Vec<Vec<[u32; VECTOR_NODES]>>,
    /// The event that is looked at next.
    next: EventId,
    count: usize,
    /// Whether something was missed: numbers after that would be wrong.
    torn: bool,
    /// The latest event that the script placed at a node. All that it sends is part of it.
    scripted: Option<EventId>,
}

impl LogicalTime {
    /// Goes on through the events of a run with so many nodes, from where it stopped.
    pub fn look(&mut self, events: &[Event], nodes: usize) {
        self.by.resize(nodes, Vec::new());
        self.vectors.resize(nodes, Vec::new());
        self.torn |= events.first().is_some_and(|first| first.id > self.next);
        if self.torn || self.count > MOST {
            return;
        }
        for event in &events[place(events, self.next)..] {
            self.add(event);
            self.next = event.id + 1;
        }
    }

    fn add(&mut self, event: &Event) {
        let own = self.by[event.node.index()].last().copied();
        let last = own.map_or(0, |stamp| stamp.number);
        let (number, alone) = match &event.what {
            EventKind::Delivered(transit) => {
                let sent = self.number(transit.from, event.cause);
                (last.max(sent.unwrap_or(0)) + 1, false)
            }
            EventKind::Sent { .. } => {
                let with = own.filter(|stamp| stamp.alone && stamp.event == event.cause);
                if with.is_none() && self.scripted == Some(event.cause) {
                    return;
                }
                if with.is_some() {
                    // It sends this as what it does: that is one thing.
                    self.by[event.node.index()].pop();
                    self.count -= 1;
                }
                (last + u32::from(with.is_none()), false)
            }
            EventKind::Happened => {
                self.scripted = Some(event.id);
                (last + 1, true)
            }
            EventKind::TimerFired { .. } | EventKind::WorkDone { .. } => (last + 1, true),
            _ => return,
        };
        self.count += 1;
        self.by[event.node.index()].push(LamportTimestamp {
            event: event.id,
            at: event.at,
            number,
            alone,
        });
        if self.by.len() <= VECTOR_NODES && self.count <= MOST_VECTORS {
            self.add_vector(event);
        }
    }

    /// Gives the last stamp of the event's node its vector clock.
    fn add_vector(&mut self, event: &Event) {
        let node = event.node.index();
        let count = self.by[node].len();
        self.vectors[node].truncate(count - 1);
        let mut vector = self.vectors[node].last().copied().unwrap_or_default();
        if let EventKind::Delivered(transit) = &event.what {
            let sent = self.kept_vector(transit.from, event.cause);
            for (own, sent) in vector.iter_mut().zip(sent.unwrap_or_default()) {
                *own = (*own).max(*sent);
            }
        }
        vector[node] = count as u32;
        self.vectors[node].push(vector);
    }

    /// The vector clock of an event, or of what its node did last by then, without a search through
    /// its past; `None` among many nodes, and late in a long run.
    #[must_use]
    pub fn kept_vector(&self, node: NodeId, event: EventId) -> Option<&[u32]> {
        let last = self.known(node, event).checked_sub(1)?;
        let vector = self.vectors.get(node.index())?.get(last)?;
        vector.get(..self.by.len())
    }

    /// Whether every number is known, from the beginning of the run on.
    #[must_use]
    pub const fn whole(&self) -> bool {
        !self.torn && self.count <= MOST
    }

    /// What a node did between two instants, both included.
    #[must_use]
    pub fn within(&self, node: NodeId, from: Time, to: Time) -> &[LamportTimestamp] {
        let all = self.by.get(node.index()).map_or(&[][..], Vec::as_slice);
        let first = all.partition_point(|stamp| stamp.at < from);
        let after = all.partition_point(|stamp| stamp.at <= to);
        &all[first..after.max(first)]
    }

    /// The number of an event, or of what its node did last by then.
    #[must_use]
    pub fn number(&self, node: NodeId, event: EventId) -> Option<u32> {
        let known = self.known(node, event);
        let stamp = known.checked_sub(1).map(|last| self.by[node.index()][last]);
        stamp.map(|stamp| stamp.number)
    }

    /// The vector clock of the event whose past this is: how much is known of each node.
    #[must_use]
    pub fn vector(&self, cone: &Cone) -> Vec<usize> {
        let past = (0..).map(NodeId).zip(&cone.past);
        let known = past.map(|(node, last)| last.map_or(0, |(event, _)| self.known(node, event)));
        known.collect()
    }

    /// How much a node had done by an event.
    fn known(&self, node: NodeId, event: EventId) -> usize {
        let all = self.by.get(node.index()).map_or(&[][..], Vec::as_slice);
        all.partition_point(|stamp| stamp.event <= event)
    }
}

/// The name that the script gives the event of a stamp, if it gives one.
#[must_use]
pub fn name_of(
    stamp: &LamportTimestamp,
    event_log: &EventLog,
    scenario: &Scenario,
) -> Option<&'static str> {
    let own = event_log.event(stamp.event)?;
    let received = matches!(own.what, EventKind::Delivered(_));
    let cause = |event: &Event| event_log.event(event.cause);
    let mut event = if received { cause(own)? } else { own };
    if matches!(event.what, EventKind::Sent { .. }) {
        event = cause(event)?;
    }
    let (EventKind::Happened, EventKind::Ordered(index)) = (&event.what, &cause(event)?.what)
    else {
        return None;
    };
    let scripted = ScriptedEvent::of(&scenario.script.get(*index as usize)?.args);
    match received {
        true => scripted.receive_name(own.node),
        false => scripted.name,
    }
}

/// A vector as papers write it.
#[must_use]
pub fn written(vector: &[usize]) -> String {
    let parts: Vec<String> = vector.iter().map(ToString::to_string).collect();
    format!("[{}]", parts.join(","))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::causality::cone;
    use crate::engine::scenario::Scenario;
    use crate::engine::world::{World, open};
    use crate::systems;
    use crate::systems::presets::find;

    fn run(scenario: &Scenario) -> Box<dyn World> {
        let mut world = open(scenario);
        world.record(true);
        world.run_until(Time::NEVER, u64::MAX);
        world
    }

    #[test]
    fn numbers_are_those_that_nodes_would_give() {
        systems::add(systems::logical::SYSTEM);
        let world = run(&find("vector-tells").expect("a preset").scenario());
        let events = &world.event_log().events;
        let mut stamps = LogicalTime::default();
        // In pieces, as a run grows.
        stamps.look(&events[..20], world.nodes());
        stamps.look(events, world.nodes());
        for node in (0..world.nodes() as u16).map(NodeId) {
            let own = world.portrait(node).log;
            let found = stamps.within(node, Time::ZERO, Time::NEVER);
            assert_eq!(own.len(), found.len());
            for (cell, stamp) in own.iter().zip(found) {
                assert_eq!(cell.round, stamp.number);
                let cone = cone(events, stamp.event, world.nodes()).expect("a past");
                let vector = written(&stamps.vector(&cone));
                assert_eq!(cell.value.as_deref(), Some(vector.as_str()));
                let kept = stamps.kept_vector(node, stamp.event).expect("three nodes");
                let kept: Vec<usize> = kept.iter().map(|count| *count as usize).collect();
                assert_eq!(written(&kept), vector);
            }
        }
    }

    #[test]
    fn what_is_received_has_a_higher_number_than_its_sending() {
        let world = run(&Scenario::default());
        let events = &world.event_log().events;
        let mut stamps = LogicalTime::default();
        stamps.look(events, world.nodes());
        assert!(stamps.whole());
        for event in events {
            if let EventKind::Delivered(transit) = &event.what {
                let sent = stamps.number(transit.from, event.cause);
                assert!(sent < stamps.number(event.node, event.id));
            }
        }
        let mut late = LogicalTime::default();
        late.look(&events[5..], world.nodes());
        assert!(!late.whole());
    }
}
