//! Writes a node's clocks and events as JSON for reports, and looks up the names that the script
//! gives to events.

use super::{Event, EventType, Origin, Process};
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::drawing::stage::Observer;
use quorumscope_engine::model::protocol::{NodeId, ScriptedEvent};
use serde_json::Value;

type Run<'a> = Observer<'a, Process>;

/// Only this many of a node's latest events are listed.
const MAX_EVENTS: usize = 200;

/// Returns a node's clocks and its latest events as JSON.
pub(super) fn state(run: &Run<'_>, node: NodeId) -> Value {
    let process = run.node(node);
    let event = |(index, stamp): (usize, &Event)| {
        let kind = match stamp.kind {
            EventType::Local => "local",
            EventType::Sent => "send",
            EventType::Received => "receive",
        };
        object!({
            "number": index + 1,
            "name": name(run, node, stamp),
            "kind": kind,
            "lamport": stamp.lamport,
            "vector": &stamp.vector[..],
        })
    };
    let count = process.events.len();
    let latest = process.events.iter().enumerate();
    let events: Vec<Value> = (latest.skip(count.saturating_sub(MAX_EVENTS)).map(event)).collect();
    object!({
        "lamport": process.lamport,
        "vector": &process.vector[..],
        "event_count": count,
        "events": events,
    })
}

/// Returns the name that the script gives to an event of `node`. A receive event is named by the
/// action that sent its message.
pub(super) fn name(run: &Run<'_>, node: NodeId, stamp: &Event) -> Option<&'static str> {
    match &stamp.origin {
        Origin::Node => None,
        Origin::Script(event) => event.name,
        Origin::Message(from, count) => scripted(run, *from, *count)?.receive_name(node),
    }
}

/// Returns the script action, if any, that caused the node's event with this 1-based `number`.
pub(super) fn scripted<'a>(run: &Run<'a>, node: NodeId, number: u32) -> Option<&'a ScriptedEvent> {
    let stamp = run.node(node).events.get(number.checked_sub(1)? as usize)?;
    match &stamp.origin {
        Origin::Script(event) => Some(event),
        _ => None,
    }
}
