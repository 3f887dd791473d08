//! Events as a table: the fields of the JSON lines, a column each.

use super::{Format, Way};
use crate::spec::Spec;
use crate::trace::Event;
use crate::trace_json;
use serde_json::Value;

pub(super) const EVENTS_CSV: Format = Format {
    name: "events-csv",
    title: "Events (CSV)",
    says: "Every event, for spreadsheets and notebooks.",
    mime: "text/csv",
    extension: "csv",
    write: Way::Lines(|_| COLUMNS.join(",") + "\r\n", line),
};

/// The columns; new ones are added at the end.
pub(super) const COLUMNS: [&str; 33] = [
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
];

fn line(event: &Event, spec: &Spec) -> String {
    let fields = trace_json::event(event, spec);
    let cells = COLUMNS.map(|column| cell(&fields[column]));
    cells.join(",") + "\r\n"
}

/// A value as a cell of a table; nothing for what is absent.
pub(super) fn cell(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::String(text) if text.contains([',', '"', '\n', '\r']) => {
            format!("\"{}\"", text.replace('"', "\"\""))
        }
        Value::String(text) => text.clone(),
        other => other.to_string(),
    }
}
