//! Finds the cuts that a system records in a run, and the messages that cross them.
//!
//! A cut, such as a distributed snapshot, divides each node's events into those before and those
//! after the point where the node recorded its state. A cut is consistent unless some message is
//! sent after the cut and received before it.

use crate::base::time::Time;
use crate::model::protocol::{Claim, NodeId};
use crate::scenario::Scenario;
use crate::trace::{Event, EventId, EventKind, MessageId};
use litemap::LiteMap;

/// A cut: for each node, the event at which it recorded its state.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Cut {
    /// The number that identifies the cut, such as the ID of a snapshot.
    pub number: u64,
    /// For each node, the ID and time of the event at which it recorded its state, or `None` if
    /// that event is not among those examined.
    pub points: Vec<Option<(EventId, Time)>>,
}

/// How a message crosses a cut.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Crossing {
    /// The message is sent before the cut and received after it, so it is part of a channel's
    /// state.
    Forward,
    /// The message is sent after the cut and received before it, so the cut is inconsistent.
    Backward,
}

/// The cuts found in a sequence of consecutive events.
#[derive(Clone, Debug, Default)]
pub struct Cuts {
    /// The first few cuts, in the order in which they begin.
    pub all: Vec<Cut>,
    /// The delivered messages that cross a cut, with the direction.
    crossings: LiteMap<MessageId, Crossing>,
}

/// The maximum number of cuts to keep. A reader could not tell more apart in one picture.
const MAX_CUTS: usize = 6;

impl Cuts {
    /// Finds the cuts in `events`. The result is empty if the system does not record cuts.
    #[must_use]
    pub fn of(events: &[Event], scenario: &Scenario) -> Self {
        let mut cuts = Self::default();
        let Some(declared) = scenario.spec.cuts else {
            return cuts;
        };
        // Find the point at which each node recorded its state. The label's view is the number of
        // the cut.
        for event in events {
            if let EventKind::Claimed(Claim::Reached { stage, label, .. }) = &event.kind
                && *stage == declared.stage
            {
                cuts.add(label.view.into(), event, scenario.total_nodes().into());
            }
        }
        // Find the messages that cross those cuts.
        let is_from_start = events.first().is_some_and(|first| first.id == 0);
        for event in events {
            if let EventKind::Delivered(transit) = &event.kind
                && transit.kind == declared.kind
            {
                let crosses = |cut: &Cut| cut.crossing(transit.from, event.cause, event);
                // If `events` starts mid-run, a recipient without a cut point may have recorded
                // earlier.
                let is_known =
                    |cut: &&Cut| is_from_start || cut.points[event.node.index()].is_some();
                let crossings = cuts.all.iter().filter(is_known).filter_map(crosses);
                // A message can cross several cuts. Prefer a backward crossing, which shows an
                // inconsistency.
                let crossing = crossings.max_by_key(|direction| *direction == Crossing::Backward);
                (cuts.crossings).extend(crossing.map(|direction| (transit.message, direction)));
            }
        }
        cuts
    }

    /// Returns the direction in which a delivered message crosses a cut, if it crosses any.
    #[must_use]
    pub fn crossing(&self, message: MessageId) -> Option<Crossing> {
        self.crossings.get(&message).copied()
    }

    /// Returns whether any message crosses a cut in the given direction.
    #[must_use]
    pub fn has(&self, crossing: Crossing) -> bool {
        self.crossings
            .values()
            .any(|direction| *direction == crossing)
    }

    /// Records `event` as its node's point in the cut `number`, and starts that cut if there is
    /// room.
    fn add(&mut self, number: u64, event: &Event, nodes: usize) {
        if self.all.len() < MAX_CUTS && self.all.iter().all(|cut| cut.number != number) {
            let points = vec![None; nodes];
            self.all.push(Cut { number, points });
        }
        if let Some(cut) = self.all.iter_mut().find(|cut| cut.number == number) {
            cut.points[event.node.index()] = Some((event.id, event.at));
        }
    }
}

impl Cut {
    /// Returns each node that has recorded its state, with the time at which it did so.
    pub fn corners(&self) -> impl Iterator<Item = (NodeId, Time)> {
        let node_points = (0..).map(NodeId).zip(&self.points);
        node_points.filter_map(|(node, point)| Some((node, point.as_ref()?.1)))
    }

    /// Returns how a message crosses this cut, given its sender and its send and receive events.
    fn crossing(&self, from: NodeId, sent: EventId, received: &Event) -> Option<Crossing> {
        let (sender_point, _) = self.points[from.index()]?;
        let recipient_point = self.points[received.node.index()];
        // A recipient that has not recorded its state yet is still before the cut.
        let is_received_before = recipient_point.is_none_or(|(point, _)| received.id < point);
        match (sent < sender_point, is_received_before) {
            (true, false) => Some(Crossing::Forward),
            (false, true) => Some(Crossing::Backward),
            _ => None,
        }
    }
}
