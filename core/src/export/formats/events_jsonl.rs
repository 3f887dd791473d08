//! JSON Lines export of events, as `quorumscope run --trace` prints them.

use crate::engine::model::spec::Spec;
use crate::engine::trace::Event;
use crate::export::trace_json;
use crate::export::{Format, Way};

pub(crate) const EVENTS_JSONL: Format = Format {
    name: "events-jsonl",
    title: "Events (JSON lines)",
    says: "Every event, for programs.",
    mime: "application/jsonl",
    extension: "jsonl",
    write: Way::Lines(|_| String::new(), line),
};

pub(crate) fn line(event: &Event, spec: &Spec) -> String {
    format!("{}\n", trace_json::event(event, spec))
}
