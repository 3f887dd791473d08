//! Finds the lies that are neither a proposal nor a vote, such as a false reply.
//!
//! A false proposal or vote states a value that conflicts with another, so the conflict already
//! knows who was told what. Any other lie would be visible only while its message is in flight.

use super::{Look, SentValue};
use crate::present::Present;
use quorumscope_engine::drawing::stage::Text;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::trace::{EventKind, Transit, event_index};
use quorumscope_engine::world::World;

/// The number of events that are searched for the start of the latest request. The number is
/// bounded because the events are read in every frame.
const WINDOW: usize = 4_000;

/// Finds the false messages of an instant.
pub(crate) type FalseMessageFinder = fn(&dyn World, &Present) -> Vec<(NodeId, SentValue)>;

/// Returns each Byzantine node's false messages to correct nodes since the latest request began,
/// by their kind. An exercise has removed the faults from `present`, so it gets none.
pub(crate) fn find(world: &dyn World, present: &Present) -> Vec<(NodeId, SentValue)> {
    let mut lies: Vec<(NodeId, SentValue)> = Vec::new();
    if present.byzantine_count() == 0 {
        return lies;
    }
    let values = present.spec.values;
    let log = world.event_log();
    let past = log.events[..event_index(&log.events, present.events)].iter();
    let delivered = past
        .rev()
        .take(WINDOW)
        .take_while(|event| !matches!(event.kind, EventKind::Requested { .. }))
        .filter_map(|event| match &event.kind {
            EventKind::Delivered(transit) => Some(transit),
            _ => None,
        });
    let is_honest = |node: NodeId| present.actors[node.index()].status.honest;
    let is_lie = |transit: &&Transit| {
        transit.forged
            && !is_honest(transit.from)
            && is_honest(transit.to)
            && values.is_none_or(|declared| {
                (declared.stated)(log, transit.kind, transit.label).is_none()
            })
    };
    let in_flight = present.flights.iter().map(|flight| &flight.transit);
    for transit in delivered.chain(in_flight).filter(is_lie) {
        // The list has one entry for each sender and kind, sorted by both.
        let key = (transit.from, u64::from(transit.kind));
        let index = lies.partition_point(|(from, lie)| (*from, lie.value) < key);
        if lies
            .get(index)
            .is_none_or(|(from, lie)| (*from, lie.value) != key)
        {
            let kind = present.kinds[usize::from(transit.kind)].title;
            let lie = SentValue {
                look: Look::Other,
                name: Text::from(t!("false {kind}", kind)).or(t!("lie")),
                to: Vec::new(),
                value: key.1,
            };
            lies.insert(index, (transit.from, lie));
        }
        let recipients = &mut lies[index].1.to;
        if let Err(index) = recipients.binary_search(&transit.to) {
            recipients.insert(index, transit.to);
        }
    }
    lies
}
