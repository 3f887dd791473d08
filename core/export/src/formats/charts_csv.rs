//! CSV export of a system's charts, one table after another.

use super::csv::text_cell;
use crate::{Format, Stretch, Way};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::declarations::chart::{ChartShape, ChartSource, Pick, Plot};
use quorumscope_engine::registry;
use quorumscope_engine::world::World;

pub(crate) const CHARTS_CSV: Format = Format {
    name: "charts-csv",
    title: "Charts (CSV)",
    description: "The system's chart data at the end of the time range, for spreadsheets.",
    mime: "text/csv",
    extension: "csv",
    write: Way::Whole(write),
};

/// Restores the old names of two load chart curves, because scripts select CSV columns by name.
fn keep_column_names(chart: &str, plot: &mut Plot) {
    let ("rates", ChartShape::Curves(curves)) = (chart, &mut plot.shape) else {
        return;
    };
    for curve in &mut curves.curves {
        curve.key.name = match curve.key.name {
            "offered" => "asked",
            "goodput" => "answered",
            other => other,
        };
    }
}

fn write(world: &dyn World, _: Stretch) -> Result<String, Problem> {
    let charts = registry::system(world.scenario().spec.name).charts();
    let mut text = String::new();
    for chart in charts {
        let mut plot = match chart.plot {
            ChartSource::Run(plot) => plot(world),
            ChartSource::Picked(plot) => plot(world, Pick::default()),
            ChartSource::Sweep(_) => continue,
        };
        keep_column_names(chart.name, &mut plot);
        let table = plot.table();
        for row in std::iter::once(&table.head).chain(&table.rows) {
            text.push_str(chart.name);
            for value in row {
                text.push(',');
                text.push_str(&text_cell(value));
            }
            text.push_str("\r\n");
        }
    }
    if text.is_empty() {
        // A system without a chart of its run has an empty table.
        text.push_str("chart\r\n");
    }
    Ok(text)
}
