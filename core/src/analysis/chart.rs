//! Charts of a run, as data: a system brings its own, and pages and files draw them all alike.
//!
//! A [`Chart`] names the question that it answers and makes a [`Plot`] of the run so far: curves
//! over time or over a quantity, bars, a matrix, or lanes. Nothing in one is drawn that was not
//! computed, and each has a [`Table`] that says the same in words and numbers.

mod dial;
mod logs;
mod map;
mod reading;
pub mod sweep;
mod table;
mod tree;

use crate::analysis::chart::sweep::Sweep;
use crate::analysis::metric::Unit;
use crate::engine::base::time::Time;
use crate::engine::model::protocol::NodeId;
use crate::engine::world::World;
use std::fmt::{self, Debug};

pub use dial::{Dial, scale};
pub use logs::{Log, Logs, Record};
pub use map::{Line, Map, Spot, places, round};
pub use table::Table;
pub use tree::{Branch, Pick, Tree};

/// A chart that a system brings.
#[derive(Clone, Copy)]
pub struct Chart {
    /// Its name in links and files.
    pub name: &'static str,
    /// Its name on screen.
    pub title: &'static str,
    /// The question that it answers.
    pub asks: &'static str,
    /// What it is made of.
    pub plot: Source,
}

/// What a chart is made of.
#[derive(Clone, Copy)]
pub enum Source {
    /// The run so far.
    Run(fn(&dyn World) -> Plot),
    /// The run so far, as one node sees it, or with what no node can know.
    Picked(fn(&dyn World, Pick) -> Plot),
    /// Many runs beside it.
    Sweep(Sweep),
}

impl Debug for Chart {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Chart({})", self.name)
    }
}

/// How something looks, by what it means.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    /// What the chart is about.
    Main,
    /// A second thing beside it.
    Second,
    /// What went well.
    Good,
    /// What went wrong.
    Bad,
    /// What to look out for.
    Warn,
    /// What matters less.
    Faint,
}

/// What something is called, and how it looks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Key {
    /// Its name in the legend.
    pub name: &'static str,
    /// Its look.
    pub look: Look,
}

/// A chart of a run so far.
#[derive(Clone, Debug, PartialEq)]
pub struct Plot {
    /// What it shows now, in a sentence or two.
    pub says: String,
    /// What is drawn.
    pub shape: Shape,
}

/// The forms that charts have.
#[derive(Clone, Debug, PartialEq)]
pub enum Shape {
    /// Lines over an axis.
    Curves(Curves),
    /// A bar for each of some things, side by side or in pieces.
    Bars(Bars),
    /// Rows by columns, each place in a state.
    Matrix(Matrix),
    /// A lane for each of some things, with what lasted there.
    Lanes(Lanes),
    /// Things in their places, and lines between them.
    Map(Map),
    /// What one node was told by way of others.
    Tree(Tree),
    /// Hands that should point up.
    Dials(Vec<Dial>),
    /// Logs side by side.
    Logs(Logs),
}

/// What an axis measures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Axis {
    /// What it says.
    pub title: &'static str,
    /// In what it is measured.
    pub unit: Unit,
}

/// How a line is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stroke {
    /// Each value lasts until the next: what was counted.
    Steps,
    /// From value to value: what was measured at these places.
    Joined,
    /// From value to value, dashed: what theory says.
    Theory,
}

/// A line of a chart.
#[derive(Clone, Debug, PartialEq)]
pub struct Curve {
    /// What it is, and its look.
    pub key: Key,
    /// How it is drawn.
    pub stroke: Stroke,
    /// Where it goes, from left to right, in the units of the axes.
    pub points: Vec<(f64, f64)>,
}

/// Lines over an axis.
#[derive(Clone, Debug, PartialEq)]
pub struct Curves {
    /// Across.
    pub x: Axis,
    /// Up.
    pub y: Axis,
    /// Whether each step up is ten times as much as the one before.
    pub tenfold: bool,
    /// The lines.
    pub curves: Vec<Curve>,
    /// Places on the axis across that have a name.
    pub marks: Vec<(f64, String)>,
}

/// A thing that has a bar, a row or a lane.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Head {
    /// What it is called.
    pub name: String,
    /// The node that it is, if it is one.
    pub node: Option<NodeId>,
    /// Things of one group stand together, apart from others.
    pub group: u32,
    /// What else is to be said of it.
    pub note: String,
}

/// A bar for each of some things.
#[derive(Clone, Debug, PartialEq)]
pub struct Bars {
    /// What is measured.
    pub axis: Axis,
    /// What each piece of a bar is.
    pub keys: Vec<Key>,
    /// Whether pieces follow each other; else they stand side by side.
    pub stacked: bool,
    /// The bars, with a value for each key.
    pub rows: Vec<(Head, Vec<f64>)>,
}

/// Rows by columns.
#[derive(Clone, Debug, PartialEq)]
pub struct Matrix {
    /// What rows and columns are: one of each.
    pub of: (&'static str, &'static str),
    /// The states that a place can be in.
    pub states: &'static [Key],
    /// The rows, with the state of each place that has one, by column.
    pub rows: Vec<(Head, Vec<Option<u8>>)>,
    /// The columns.
    pub columns: Vec<Head>,
}

/// Something that lasted.
#[derive(Clone, Debug, PartialEq)]
pub struct Piece {
    /// Its beginning.
    pub from: Time,
    /// Its end, or the present.
    pub to: Time,
    /// What it was, an index into the states.
    pub state: u8,
    /// What it is called.
    pub name: String,
    /// Instants in it that matter, such as answers that it waited for.
    pub ticks: Vec<Time>,
}

/// Lanes over time.
#[derive(Clone, Debug, PartialEq)]
pub struct Lanes {
    /// The end of the axis.
    pub until: Time,
    /// What can last.
    pub states: &'static [Key],
    /// The lanes, with what lasted there in order.
    pub rows: Vec<(Head, Vec<Piece>)>,
}

/// How often something happened, in steps of time: a curve of so many a second.
///
/// `instants` are in order. There are at most `most` steps, each of a round length.
#[must_use]
pub fn rate(instants: impl Iterator<Item = Time>, now: Time, most: u64) -> Vec<(f64, f64)> {
    let step = step(now.0.max(1), most);
    let mut counts = vec![0u32; (now.0 / step + 1) as usize];
    for at in instants.filter(|at| *at <= now) {
        counts[(at.0 / step) as usize] += 1;
    }
    // The last step is not over: what it counts is too little.
    if counts.len() > 1 {
        counts.pop();
    }
    let seconds = step as f64 / 1e6;
    let places = (0u64..).zip(&counts);
    let mut points: Vec<(f64, f64)> = places
        .map(|(place, count)| (Time(place * step).ms(), f64::from(*count) / seconds))
        .collect();
    if let Some(last) = points.last().copied() {
        points.push((last.0 + Time(step).ms(), last.1));
    }
    points
}

/// The least round number by which a length makes at most so many steps: 1, 2 or 5 with noughts.
#[must_use]
pub fn step(length: u64, most: u64) -> u64 {
    let least = length.div_ceil(most.max(1)).max(1);
    let rounds = (0..19).flat_map(|noughts| [1, 2, 5].map(|digit| digit * 10u64.pow(noughts)));
    rounds
        .into_iter()
        .find(|round| *round >= least)
        .unwrap_or(least)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn steps_are_round_and_not_too_many() {
        for (length, most, is) in [
            (1, 10, 1),
            (100, 10, 10),
            (101, 10, 20),
            (999_999, 40, 50_000),
        ] {
            assert_eq!(step(length, most), is);
        }
    }

    #[test]
    fn a_rate_counts_all_but_the_step_that_is_not_over() {
        let every = (0..1000).map(|k| Time(k * 10_000));
        let rate = rate(every, Time(9_995_000), 10);
        assert!(rate.iter().all(|(_, rate)| *rate == 100.0), "{rate:?}");
        assert_eq!(rate.last().map(|last| last.0), Some(9_000.0));
    }
}
