//! Events as lines of JSON, as `quorumscope run --trace` prints them.

use super::{Format, Way};
use crate::spec::Spec;
use crate::trace::Event;
use crate::trace_json;

pub(super) const EVENTS_JSONL: Format = Format {
    name: "events-jsonl",
    title: "Events (JSON lines)",
    says: "Every event, for programs.",
    mime: "application/jsonl",
    extension: "jsonl",
    write: Way::Lines(|_| String::new(), line),
};

pub(super) fn line(event: &Event, spec: &Spec) -> String {
    format!("{}\n", trace_json::event(event, spec))
}
