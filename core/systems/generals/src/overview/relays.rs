//! Tells a general's own order from an order that he only relays.
//!
//! The message kinds use these tests to choose a caption. A lieutenant may relay what he heard, or
//! the default in place of an order that never arrived.

use crate::path::Path;
use quorumscope_engine::trace::event_log::EventLog;
use quorumscope_engine::trace::{Event, EventKind, event_index};

/// Returns the kind and the path of the order that an event relays, or `None` if the event is no
/// relay.
fn relayed(event: &Event) -> Option<(u8, Path)> {
    let EventKind::Sent { kind, label, .. } = event.kind else {
        return None;
    };
    let path = Path::from_number(label.sequence);
    (path.len() > 1).then_some((kind, path))
}

/// Returns whether all of the `sent` events relay an order.
pub(crate) fn are_relayed(_: &EventLog, sent: &[&Event]) -> bool {
    sent.iter().all(|event| relayed(event).is_some())
}

/// Returns whether each sender had really received the first order that he relays in `sent`.
pub(crate) fn were_heard(log: &EventLog, sent: &[&Event]) -> bool {
    let was_heard = |relay: &Event| {
        let Some((kind, path)) = relayed(relay) else {
            return false;
        };
        let earlier = &log.events[..event_index(&log.events, relay.id)];
        earlier.iter().rev().any(|event| match event.kind {
            EventKind::Delivered(order) if (order.to, order.kind) == (relay.node, kind) => {
                Path::from_number(order.label.sequence).then(relay.node) == path
            }
            _ => false,
        })
    };
    let mut by_sender = sent.chunk_by(|one, next| one.node == next.node);
    by_sender.all(|events_of_sender| was_heard(events_of_sender[0]))
}
