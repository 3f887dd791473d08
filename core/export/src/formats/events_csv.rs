//! CSV export of events: one column for each field of the JSON Lines export.
//!
//! Systems with scripted events also fill the columns for logical time. A scenario that names its
//! nodes has one more column, `node_name`.

use super::csv::{cell, text_cell};
use crate::trace_json;
use crate::{Format, Way};
use quorumscope_engine::analysis::logical_time::format_vector;
use quorumscope_engine::analysis::logical_time::timeline::LogicalTimeline;
use quorumscope_engine::model::protocol::Claim;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;
use serde_json::Value;

pub(crate) const EVENTS_CSV: Format = Format {
    name: "events-csv",
    title: "Events (CSV)",
    description: "Every event, for spreadsheets and notebooks.",
    mime: "text/csv",
    extension: "csv",
    write: Way::Lines(head, line),
};

pub(crate) const EXERCISE: Format = Format {
    name: "events-csv-exercise",
    ..EVENTS_CSV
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

fn head(world: &dyn World) -> String {
    let mut head = COLUMNS.join(",") + "\r\n";
    if has_names(world.scenario()) {
        add_name(&mut head, Some("node_name"));
    }
    head
}

/// Whether the table has the column `node_name`.
pub(crate) fn has_names(scenario: &Scenario) -> bool {
    scenario.membership.given_names().next().is_some()
}

/// Appends the `node_name` cell to the last row.
pub(crate) fn add_name(rows: &mut String, name: Option<&str>) {
    let cell = format!(",{}", text_cell(name.unwrap_or_default()));
    rows.insert_str(rows.len() - "\r\n".len(), &cell);
}

fn line(event: &Event, spec: &Spec) -> String {
    row(&trace_json::event(event, spec))
}

/// Returns a CSV row that includes the columns for logical time. A logical event spans several
/// trace events, and its timestamps go in the row of its `Claim::Reached`.
pub(crate) fn stamped_line(event: &Event, spec: &Spec, timeline: &LogicalTimeline) -> String {
    let mut fields = trace_json::event(event, spec);
    let send_event = match &event.kind {
        EventKind::Claimed(Claim::Reached { .. }) => {
            if let Some(latest) = timeline.latest(event.node) {
                fields["lamport"] = latest.lamport.into();
                fields["vector"] = format_vector(&latest.vector).into();
                fields["name"] = latest.name.into();
            }
            None
        }
        EventKind::Sent { message, .. } => timeline.send_of(*message),
        EventKind::Delivered(transit) | EventKind::Dropped(transit, _) => {
            timeline.send_of(transit.message)
        }
        _ => None,
    };
    fields["message_name"] = send_event.map(|send| send.message.as_str()).into();
    row(&fields)
}

fn row(fields: &Value) -> String {
    let mut row = String::new();
    for column in COLUMNS {
        if let Some(value) = fields.get(column) {
            row += &cell(value);
        }
        row.push(',');
    }
    row.pop();
    row + "\r\n"
}
