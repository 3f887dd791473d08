//! Charts as data: systems define them, and the page and the exports render them.
//!
//! A [`Chart`] names the question that it answers and computes a [`Plot`] of the run so far: curves
//! over time or over a quantity, bars, a matrix, or lanes. A plot shows only computed values, and
//! its [`ChartTable`] gives the same data as text.

mod dial;
mod logs;
mod map;
mod readout;
pub mod sweep;
mod table;
mod tree;

use crate::base::setters::setters;
use crate::base::time::Time;
use crate::declarations::chart::sweep::Sweep;
use crate::declarations::metric::Unit;
use crate::model::protocol::NodeId;
use crate::world::World;
use std::fmt::{self, Debug};

pub use dial::{OffsetDial, scale};
pub use logs::Logs;
pub use map::{Line, Map, Spot, places, round};
pub use table::ChartTable;
pub use tree::{Pick, Tree, Vertex};

/// A chart that a system defines.
#[derive(Clone, Copy)]
pub struct Chart {
    /// The identifier of the chart in links and files.
    pub name: &'static str,
    /// The display name of the chart.
    pub title: &'static str,
    /// The question that the chart answers.
    pub question: &'static str,
    /// The source of the chart's data.
    pub plot: ChartSource,
}

impl Chart {
    /// Creates a chart whose title is its name. Use the builder methods to set the other fields.
    #[must_use]
    pub const fn new(name: &'static str, plot: ChartSource) -> Self {
        Self {
            name,
            title: name,
            question: "",
            plot,
        }
    }

    setters! {
        title: &'static str,
        question: &'static str,
        plot: ChartSource,
    }
}

/// The data source of a chart.
#[derive(Clone, Copy)]
pub enum ChartSource {
    /// A function that plots the current state of the run.
    Run(fn(&dyn World) -> Plot),
    /// A function that plots the run so far, from one node's point of view or with global
    /// knowledge.
    Picked(fn(&dyn World, Pick) -> Plot),
    /// A parameter sweep, which needs many additional runs.
    Sweep(Sweep),
}

impl Debug for Chart {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Chart({})", self.name)
    }
}

/// The semantic style of a chart element.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    /// The primary series.
    Main,
    /// A secondary series.
    Second,
    /// Success.
    Good,
    /// Failure.
    Bad,
    /// A warning.
    Warn,
    /// Background information.
    Faint,
}

/// A legend entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Key {
    /// The name shown in the legend.
    pub name: &'static str,
    /// The style of the elements that the entry stands for.
    pub style: Look,
}

/// A chart of a run so far.
#[derive(Clone, Debug, PartialEq)]
pub struct Plot {
    /// A caption of one or two sentences.
    pub caption: String,
    /// The data to draw.
    pub shape: ChartShape,
}

/// The chart types.
#[derive(Clone, Debug, PartialEq)]
pub enum ChartShape {
    /// Lines over an axis.
    Curves(Curves),
    /// A bar chart, grouped or stacked.
    Bars(Bars),
    /// A grid of cells, each in a state.
    Matrix(Matrix),
    /// Timelines of intervals, one lane per item.
    Lanes(Lanes),
    /// Positioned items and the lines between them.
    Map(Map),
    /// The tree of relayed messages that one node received.
    Tree(Tree),
    /// Dials that show deviations from zero.
    Dials(Vec<OffsetDial>),
    /// Logs side by side.
    Logs(Logs),
}

/// An axis of a chart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Axis {
    /// The label of the axis.
    pub title: &'static str,
    /// The unit of the values on the axis.
    pub unit: Unit,
}

/// How a line is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stroke {
    /// A step function, for counts: each value holds until the next.
    Steps,
    /// A polyline, for samples.
    Joined,
    /// A dashed polyline, for theoretical predictions.
    Theory,
}

/// A line of a chart.
#[derive(Clone, Debug, PartialEq)]
pub struct Curve {
    /// The curve's entry in the legend.
    pub key: Key,
    /// How the curve is drawn.
    pub stroke: Stroke,
    /// The points from left to right, in the units of the axes.
    pub points: Vec<(f64, f64)>,
}

/// Lines over an axis.
#[derive(Clone, Debug, PartialEq)]
pub struct Curves {
    /// The horizontal axis.
    pub x: Axis,
    /// The vertical axis.
    pub y: Axis,
    /// Whether the vertical axis is logarithmic (base 10).
    pub logarithmic: bool,
    /// The lines.
    pub curves: Vec<Curve>,
    /// Labelled positions on the horizontal axis.
    pub marks: Vec<(f64, String)>,
}

/// The header of a bar, a row or a lane.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Head {
    /// The label to display.
    pub name: String,
    /// The node that the header represents, if any.
    pub node: Option<NodeId>,
    /// The group of the header. Headers of one group are drawn together, apart from the others.
    pub group: u32,
    /// An additional note; may be empty.
    pub note: String,
    /// Whether the item is lost, like a block that has no replica left.
    pub is_lost: bool,
}

/// A bar chart.
#[derive(Clone, Debug, PartialEq)]
pub struct Bars {
    /// The value axis.
    pub axis: Axis,
    /// The legend entry of each segment of a bar.
    pub keys: Vec<Key>,
    /// Whether segments are stacked, rather than side by side.
    pub stacked: bool,
    /// The bars, with a value for each key.
    pub rows: Vec<(Head, Vec<f64>)>,
}

/// A grid of cells, each in a state.
#[derive(Clone, Debug, PartialEq)]
pub struct Matrix {
    /// The singular nouns for a row and for a column.
    pub of: (&'static str, &'static str),
    /// The states that a cell can be in.
    pub states: &'static [Key],
    /// The rows, each with one optional index into `states` per column.
    pub rows: Vec<(Head, Vec<Option<u8>>)>,
    /// The columns.
    pub columns: Vec<Head>,
}

/// An interval in a lane.
#[derive(Clone, Debug, PartialEq)]
pub struct Piece {
    /// The start of the interval.
    pub from: Time,
    /// The end of the interval, or the current time if it is still open.
    pub to: Time,
    /// An index into [`Lanes::states`].
    pub state: u8,
    /// The label of the interval.
    pub name: String,
    /// Notable instants within the interval, such as the arrival of responses.
    pub ticks: Vec<Time>,
}

/// A timeline with one row (lane) per series.
#[derive(Clone, Debug, PartialEq)]
pub struct Lanes {
    /// The end of the axis.
    pub until: Time,
    /// The states that an interval can have.
    pub states: &'static [Key],
    /// The lanes, each with its intervals in order.
    pub rows: Vec<(Head, Vec<Piece>)>,
}

/// Bins instants by time and returns the rate per second as a step curve.
///
/// `instants` must be sorted. There are at most `max_steps` bins, of a round width.
#[must_use]
pub fn rate(instants: impl Iterator<Item = Time>, now: Time, max_steps: u64) -> Vec<(f64, f64)> {
    let step = step(now.0.max(1), max_steps);
    let mut counts = vec![0u32; (now.0 / step + 1) as usize];
    for at in instants.filter(|at| *at <= now) {
        counts[(at.0 / step) as usize] += 1;
    }
    // The last bin is incomplete and would undercount.
    if counts.len() > 1 {
        counts.pop();
    }
    let bin_seconds = step as f64 / 1e6;
    let bins = (0u64..).zip(&counts);
    let mut points: Vec<(f64, f64)> = bins
        .map(|(bin, count)| (Time(bin * step).ms(), f64::from(*count) / bin_seconds))
        .collect();
    // Extend the last step to the end of its bin.
    if let Some(last) = points.last().copied() {
        points.push((last.0 + Time(step).ms(), last.1));
    }
    points
}

/// Returns the smallest round step (1, 2 or 5 times a power of ten) that covers `length` in
/// `max_steps` steps.
#[must_use]
pub fn step(length: u64, max_steps: u64) -> u64 {
    let min_step = length.div_ceil(max_steps.max(1)).max(1);
    // The exponents stop at 18, so that every candidate fits in 64 bits.
    let round_steps =
        (0..19).flat_map(|exponent| [1, 2, 5].map(|digit| digit * 10u64.pow(exponent)));
    round_steps
        .into_iter()
        .find(|round_step| *round_step >= min_step)
        .unwrap_or(min_step)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn steps_are_round_and_not_too_many() {
        for (length, max_steps, is) in [
            (1, 10, 1),
            (100, 10, 10),
            (101, 10, 20),
            (999_999, 40, 50_000),
        ] {
            assert_eq!(step(length, max_steps), is);
        }
    }

    #[test]
    fn rate_omits_the_incomplete_last_bin() {
        let every = (0..1000).map(|k| Time(k * 10_000));
        let rate = rate(every, Time(9_995_000), 10);
        assert!(rate.iter().all(|(_, rate)| *rate == 100.0), "{rate:?}");
        assert_eq!(rate.last().map(|last| last.0), Some(9_000.0));
    }
}
