//! CSV export of metrics, in long format (three columns) for pivot tables.

use super::csv::{cell, text_cell};
use crate::writing::metrics;
use crate::{Format, Stretch, Way};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::world::World;

pub(crate) const METRICS_CSV: Format = Format {
    name: "metrics-csv",
    title: "Metrics (CSV)",
    description: "Message counts and response latencies, for spreadsheets.",
    mime: "text/csv",
    extension: "csv",
    write: Way::Whole(write),
};

fn write(world: &dyn World, stretch: Stretch) -> Result<String, Problem> {
    let mut text = String::from("metric,of,value\r\n");
    for (metric, subject, value) in metrics::rows(world, stretch) {
        let value = cell(&value);
        text.push_str(&format!("{metric},{},{value}\r\n", text_cell(&subject)));
    }
    Ok(text)
}
