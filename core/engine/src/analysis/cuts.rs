//! The cuts that a system records in a run, and the messages that cross them.

use crate::base::time::Time;
use crate::model::protocol::{Claim, NodeId};
use crate::scenario::Scenario;
use crate::trace::{Event, EventId, EventKind, MessageId};
use litemap::LiteMap;

/// A cut: for each node, the event at which it recorded its state.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Cut {
    /// Its number, such as the identifier of a snapshot.
    pub number: u64,
    /// The event and its time, by node; `None` if the node has not recorded within these events.
    pub points: Vec<Option<(EventId, Time)>>,
}

/// How a message crosses a cut.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Crossing {
    /// It is sent before the cut and received after it, so it is part of a channel's state.
    Forward,
    /// It is sent after the cut and received before it, so the cut is inconsistent.
    Backward,
}

/// The cuts among some consecutive events.
#[derive(Clone, Debug, Default)]
pub struct Cuts {
    /// The first few cuts, in the order in which they begin.
    pub all: Vec<Cut>,
    /// The delivered messages that cross a cut, with the direction.
    crossings: LiteMap<MessageId, Crossing>,
}

/// More cuts than this could not be told apart in one picture.
const MAX_CUTS: usize = 6;

impl Cuts {
    /// Finds the cuts; there are none in a system that records none.
    #[must_use]
    pub fn of(events: &[Event], scenario: &Scenario) -> Self {
        let mut cuts = Self::default();
        let Some(wanted) = scenario.spec.cuts else {
            return cuts;
        };
        for event in events {
            if let EventKind::Claimed(Claim::Reached { stage, label, .. }) = &event.kind
                && *stage == wanted.stage
            {
                cuts.add(label.view.into(), event, scenario.total_nodes().into());
            }
        }
        let is_from_start = events.first().is_some_and(|first| first.id == 0);
        for event in events {
            if let EventKind::Delivered(transit) = &event.kind
                && transit.kind == wanted.kind
            {
                let crosses = |cut: &Cut| cut.crossing(transit.from, event.cause, event);
                // If `events` starts mid-run, a recipient without a cut point may have recorded
                // earlier.
                let is_known =
                    |cut: &&Cut| is_from_start || cut.points[event.node.index()].is_some();
                let all = cuts.all.iter().filter(is_known).filter_map(crosses);
                let crossing = all.max_by_key(|how| *how == Crossing::Backward);
                (cuts.crossings).extend(crossing.map(|how| (transit.message, how)));
            }
        }
        cuts
    }

    /// How a delivered message crosses a cut, if it does.
    #[must_use]
    pub fn crossing(&self, message: MessageId) -> Option<Crossing> {
        self.crossings.get(&message).copied()
    }

    /// Whether some message crosses a cut in this direction.
    #[must_use]
    pub fn has(&self, crossing: Crossing) -> bool {
        self.crossings.values().any(|it| *it == crossing)
    }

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
    /// The nodes that have recorded, with the times.
    pub fn corners(&self) -> impl Iterator<Item = (NodeId, Time)> {
        let all = (0..).map(NodeId).zip(&self.points);
        all.filter_map(|(node, point)| Some((node, point.as_ref()?.1)))
    }

    fn crossing(&self, from: NodeId, sent: EventId, received: &Event) -> Option<Crossing> {
        let (sender, _) = self.points[from.index()]?;
        let recipient = self.points[received.node.index()];
        let is_received_before = recipient.is_none_or(|(point, _)| received.id < point);
        match (sent < sender, is_received_before) {
            (true, false) => Some(Crossing::Forward),
            (false, true) => Some(Crossing::Backward),
            _ => None,
        }
    }
}
