//! JSON export of metrics, keyed by metric and then by subject.

use crate::writing::metrics;
use crate::{Format, Stretch, Way};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::world::World;
use serde_json::{Map, Value, json};

pub(crate) const METRICS_JSON: Format = Format {
    name: "metrics-json",
    title: "Metrics (JSON)",
    description: "Message counts and response latencies, for programs.",
    mime: "application/json",
    extension: "json",
    write: Way::Whole(write),
};

fn write(world: &dyn World, stretch: Stretch) -> Result<String, Problem> {
    Ok(format!("{:#}\n", value(world, stretch)))
}

/// Returns the metrics of a time range as JSON.
pub(crate) fn value(world: &dyn World, stretch: Stretch) -> Value {
    let mut metrics = Map::new();
    for (metric, subject, value) in metrics::rows(world, stretch) {
        metrics.entry(metric).or_insert_with(|| json!({}))[subject] = value;
    }
    Value::Object(metrics)
}
