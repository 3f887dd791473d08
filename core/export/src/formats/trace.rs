//! Recorded trace export: the scenario and trace hash on the first line, then every event.
//!
//! [`recorded`](crate::recorded) reads it back and compares it with a replay.

use super::events_jsonl;
use crate::link::ENGINE;
use crate::report::trace_hash;
use crate::{Format, Way};
use quorumscope_engine::world::World;
use serde_json::json;

pub(crate) const TRACE: Format = Format {
    name: "trace",
    title: "Recorded trace (JSON lines)",
    description: "The scenario and every event; when opened, it is compared with a replay.",
    mime: "application/jsonl",
    extension: "jsonl",
    write: Way::Lines(head, events_jsonl::line),
};

fn head(world: &dyn World) -> String {
    let head = json!({ "engine": ENGINE, "scenario": world.scenario().to_value(),
        "events": world.stats().events(), "lines": world.events(), "trace_hash": trace_hash(world) });
    format!("{head}\n")
}
