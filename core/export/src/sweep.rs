//! Exports a sweep as a link, a CSV table or an SVG chart.
//!
//! A sweep runs a scenario for many values of some fields. Each combination of values is a cell,
//! and is run with several seeds. The table has a row for each run, and the chart has a point for
//! each cell.

mod heat_map;
mod lines;
mod scale;
mod svg;

pub use lines::MAX_LINES;
pub use svg::{Drawing, Figure, shown};

use crate::formats::csv::text_cell;
use crate::link::{ENGINE, LinkExtras, fragment};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::declarations::metric::Metric;
use quorumscope_engine::registry;
use quorumscope_exploration::sweep::{Row, Sweep, VIOLATIONS, written};
use serde_json::json;

/// Returns the metric that a chart shows by default, which depends on the first varied field.
#[must_use]
pub fn usual_metric(sweep: &Sweep) -> &'static Metric {
    let path = sweep.varied()[0].field.standard_path();
    let system = sweep.scenario().spec.name;
    let mut failover = registry::system(system).names_meaning(Meaning::FailoverTimeout);
    let is_fault = path.starts_with("script") || failover.any(|name| path.contains(name));
    let preferred: &[&str] = match path {
        "nodes" => &["messages_per_answer", "messages"],
        "f" | "behaviour" => return &VIOLATIONS,
        _ if is_fault && sweep.scenario().spec.decision.is_some() => &["availability"],
        _ => &[],
    };
    let main_metric = registry::system(system)
        .names_meaning(Meaning::MainMetric)
        .next();
    let named = |name: &&str| sweep.metrics().iter().find(|metric| metric.name == *name);
    let found = preferred
        .iter()
        .chain(&main_metric)
        .chain(&["latency_mean_ms"])
        .find_map(named);
    found
        .or(sweep.metrics().first())
        .map_or(&VIOLATIONS, |metric| metric)
}

/// Returns the URL fragment that opens a sweep in the page, with a chart of `metric`.
///
/// # Errors
/// Fails if the link would be too long.
pub fn link(sweep: &Sweep, metric: &Metric, heat_map: bool) -> Result<String, Problem> {
    let mut view = json!({ "vary": sweep.to_value()["vary"], "seeds": sweep.seeds(),
        "metrics": [metric.name] });
    if heat_map {
        view["heat_map"] = true.into();
    }
    if let Some(title) = sweep.title() {
        view["title"] = title.into();
    }
    let extras = LinkExtras {
        engine: Some(ENGINE.into()),
        view: Some(json!({ "sweep": view })),
        ..LinkExtras::default()
    };
    fragment(sweep.scenario(), &extras)
}

/// Returns the first line of the CSV table.
#[must_use]
pub fn csv_header(sweep: &Sweep) -> String {
    let mut names: Vec<&str> = sweep
        .varied()
        .iter()
        .map(|varied| &*varied.field.path)
        .collect();
    names.push("seed");
    names.extend(sweep.metrics().iter().map(|metric| metric.name));
    names.extend(["violated", "status"]);
    names.join(",") + "\n"
}

/// Returns the CSV line of one run.
#[must_use]
pub fn csv_line(sweep: &Sweep, row: &Row) -> String {
    let values = sweep.values(row.run / sweep.seeds());
    let mut cells: Vec<String> = values
        .into_iter()
        .map(|value| text_cell(&written(value)))
        .collect();
    cells.push(sweep.seed(row.run).to_string());
    let number = |value: &Option<f64>| value.map(|value| value.to_string()).unwrap_or_default();
    cells.extend(row.values.iter().map(number));
    cells.extend([row.violated.join(" "), row.status.name().into()]);
    cells.join(",") + "\n"
}
