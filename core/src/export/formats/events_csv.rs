//! CSV export of events: one column for each field of the JSON Lines export.
//!
//! Systems with scripted events also fill the columns for logical time.

use crate::analysis::logical_time::timeline::Timeline;
use crate::analysis::logical_time::written;
use crate::engine::model::protocol::Claim;
use crate::engine::model::spec::Spec;
use crate::engine::trace::{Event, EventKind};
use crate::export::trace_json;
use crate::export::{Format, Way};
use serde_json::Value;

pub(crate) const EVENTS_CSV: Format = Format {
    name: "events-csv",
    title: "Events (CSV)",
    says: "Every event, for spreadsheets and notebooks.",
    mime: "text/csv",
    extension: "csv",
    write: Way::Lines(|_| COLUMNS.join(",") + "\r\n", line),
};

/// The columns; new ones are added at the end.
pub(crate) const COLUMNS: [&str; 37] = [
    "event",
    "at_ms",
    "node",
    "cause",
    "what",
    "message",
    "kind",
    "from",
    "to",
    "sent_at_ms",
    "reason",
    "view",
    "sequence",
    "digest",
    "value",
    "operation",
    "result",
    "number",
    "timer",
    "until_ms",
    "rule",
    "source",
    "script",
    "promise",
    "witness",
    "alone",
    "piece",
    "suspect",
    "on",
    "before_us",
    "after_us",
    "within_us",
    "candidate",
    "lamport",
    "vector",
    "name",
    "message_name",
];

fn line(event: &Event, spec: &Spec) -> String {
    row(&trace_json::event(event, spec))
}

/// A line with logical time. Of the records of one event, the node's claim carries the timestamps.
pub(crate) fn stamped_line(event: &Event, spec: &Spec, timeline: &Timeline) -> String {
    let mut fields = trace_json::event(event, spec);
    let about = match &event.what {
        EventKind::Claimed(Claim::Reached { .. }) => {
            if let Some(own) = timeline.latest(event.node) {
                fields["lamport"] = own.lamport.into();
                fields["vector"] = written(&own.vector).into();
                fields["name"] = own.name.map(inert).into();
            }
            None
        }
        EventKind::Sent { message, .. } => timeline.send_of(*message),
        EventKind::Delivered(transit) | EventKind::Dropped(transit, _) => {
            timeline.send_of(transit.message)
        }
        _ => None,
    };
    fields["message_name"] = about.map(|send| inert(&send.message)).into();
    row(&fields)
}

fn row(fields: &Value) -> String {
    COLUMNS.map(|column| cell(&fields[column])).join(",") + "\r\n"
}

/// Escapes user text so that a spreadsheet does not evaluate it as a formula.
fn inert(text: &str) -> String {
    match text.starts_with(['=', '+', '-', '@']) {
        true => format!("'{text}"),
        false => text.into(),
    }
}

/// A JSON value as a CSV cell; `null` becomes an empty cell.
pub(crate) fn cell(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::String(text) if text.contains([',', '"', '\n', '\r']) => {
            format!("\"{}\"", text.replace('"', "\"\""))
        }
        Value::String(text) => text.clone(),
        Value::Array(_) => cell(&value.to_string().into()),
        other => other.to_string(),
    }
}
