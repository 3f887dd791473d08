//! JSON Lines export of events, as `quorumscope run --trace` prints them.

use crate::trace_json;
use crate::{Format, Way};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::trace::Event;

pub(crate) const EVENTS_JSONL: Format = Format {
    name: "events-jsonl",
    title: "Events (JSON lines)",
    description: "Every event, for programs.",
    mime: "application/jsonl",
    extension: "jsonl",
    write: Way::Lines(|_| String::new(), line),
};

pub(crate) const EXERCISE: Format = Format {
    name: "events-jsonl-exercise",
    ..EVENTS_JSONL
};

pub(crate) fn line(event: &Event, spec: &Spec) -> String {
    format!("{}\n", trace_json::event(event, spec))
}
