//! Collects the nodes that a line of narration is about: those that act, and their recipients.

use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::{Event, EventKind, Recipients};

/// The acting nodes and their recipients.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Participants {
    /// The acting nodes, in order.
    pub(super) nodes: Vec<NodeId>,
    /// The recipients, in order; empty for a broadcast.
    pub(super) to: Vec<NodeId>,
}

impl Participants {
    /// Collects the participants of these events.
    pub(super) fn of(events: &[&Event]) -> Self {
        let mut participants = Self::default();
        for event in events {
            participants.nodes.push(event.node);
            match &event.kind {
                EventKind::Sent {
                    to: Recipients::One(to),
                    ..
                } => participants.to.push(*to),
                EventKind::Sent {
                    to: Recipients::These(recipients),
                    ..
                } => participants.to.extend(recipients.iter()),
                EventKind::Dropped(transit, _) => participants.to.push(transit.to),
                _ => {}
            }
        }
        for list in [&mut participants.nodes, &mut participants.to] {
            *list = distinct_in_order(list);
        }
        participants
    }
}

/// Returns the nodes sorted by ID, without duplicates.
fn distinct_in_order(nodes: &[NodeId]) -> Vec<NodeId> {
    let mut is_listed = vec![false; nodes.iter().max().map_or(0, |highest| highest.index() + 1)];
    for node in nodes {
        is_listed[node.index()] = true;
    }
    let listed = (0..is_listed.len()).filter(|index| is_listed[*index]);
    listed.map(|index| NodeId(index as u16)).collect()
}
