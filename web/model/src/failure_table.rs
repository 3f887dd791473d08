//! Builds the table of failure models. In each row the same node fails at the same instant, but in
//! a different way.
//!
//! The table shows how the system copes with each kind of failure. It also shows what the
//! "witness", the correct node that hears most from the failed node, receives in each case. Several
//! failures look like a crash to the witness.
//!
//! Every cell is a real run. `plan` chooses the node, the instant and the length of a long wait
//! from trial runs. `class` turns each failure model into script actions, `verdict` describes the
//! run's result, and `hearing` compares what the witness received. The page and the command line
//! show the same [`FailureTable`].

mod class;
mod files;
mod hearing;
mod picture;
mod plan;
mod steps;
mod verdict;
mod words;

pub use class::{Class, Group};
pub use hearing::Heard;
pub use verdict::Cell;

use crate::edit::variation::{Variation, apply_variation};
use hearing::FinishedRun;
use plan::Plan;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::text::template::capital;
use quorumscope_explain::outcome::Baseline;
use std::ops::Range;
use std::rc::Rc;

/// The inputs that determine a table. The run of any row gives the same question, so the table
/// stays on the screen while its rows are played.
#[derive(Clone, Debug, PartialEq)]
pub struct Question {
    base: Scenario,
    node: Option<NodeId>,
    /// How the run of each further column differs from that of the first.
    beside: Vec<Variation>,
}

impl Question {
    /// Creates the question for a scenario, whose own faults are ignored. Without a `node`, the
    /// node that the scenario's demo is about fails, or else the leader.
    #[must_use]
    pub fn new(scenario: &Scenario, node: Option<NodeId>, beside: Option<&Variation>) -> Self {
        // A run without one of its faults would repeat the first row, so such a variation gets no
        // column.
        let differs = |variation: &&Variation| {
            !matches!(
                variation,
                Variation::Without(_) | Variation::WithoutCauses(_)
            )
        };
        let runs = beside.filter(differs).map(Variation::runs);
        Self {
            base: plan::base(scenario),
            node: node.filter(|node| node.0 < scenario.servers()),
            beside: runs.map_or(Vec::new(), |(second, third)| {
                [second].into_iter().chain(third).collect()
            }),
        }
    }

    /// Builds the table by making all of its runs, in [slices](quorumscope_engine::replay::slices).
    ///
    /// # Errors
    /// Fails with a sentence if the runs are too long, or a further column cannot be run.
    pub async fn answer(&self) -> Result<FailureTable, String> {
        let mut bases = vec![self.base.clone()];
        for variation in &self.beside {
            let varied =
                apply_variation(&self.base, variation).map_err(|problem| problem.to_string())?;
            bases.push(varied.scenario);
        }
        let plan = Plan::new(self, &bases).await.ok_or_else(words::too_long)?;
        let mut baselines = Vec::new();
        for base in &bases {
            let run = FinishedRun::of(base, None)
                .await
                .ok_or_else(words::too_long)?;
            baselines.push(Baseline::new(run.world).await);
        }
        let mut rows = Vec::new();
        for class in Class::ALL {
            rows.push(self.row(class, &plan, &baselines).await);
        }
        Ok(FailureTable {
            columns: words::columns(&bases, &self.beside),
            same: hearing::mark_same(&mut rows, &plan),
            base: self.base.clone(),
            node: plan.node,
            leader: plan.leader,
            witness: plan.witness,
            at: plan.at,
            window: plan.window(),
            rows,
        })
    }

    /// Runs one failure model in every column. `baselines` holds each column's run without a
    /// failure.
    async fn row(&self, class: Class, plan: &Plan, baselines: &[Baseline]) -> Row {
        let mut row = Row {
            class,
            fault: String::new(),
            scenario: None,
            heard: Vec::new(),
            is_like_crash: false,
            cells: Vec::new(),
        };
        let (fault, run) = match class.run(&self.base, plan).await {
            Ok(found) => found,
            Err(reason_cell) => {
                // The further columns get their faults from this run, so they cannot run either.
                row.cells
                    .resize(baselines.len(), Cell::absent(t!("not run")));
                row.cells[0] = reason_cell;
                return row;
            }
        };
        let scenario = Rc::new(run.world.scenario().clone());
        row.cells
            .push(verdict::judge_cell(class, &*run.world, &baselines[0]).await);
        for (variation, base) in self.beside.iter().zip(&baselines[1..]) {
            let cell = beside(class, &scenario, variation, base).await;
            row.cells.push(cell);
        }
        (row.fault, row.scenario, row.heard) = (fault, Some(scenario), run.heard);
        row
    }
}

/// Returns the cell of a further column. Its run is exactly the comparison run that the page shows
/// beside the row's run.
async fn beside(
    class: Class,
    first: &Scenario,
    variation: &Variation,
    baseline: &Baseline,
) -> Cell {
    let base = baseline.world().scenario();
    let varied = match apply_variation(first, variation) {
        Ok(varied) => varied,
        Err(problem) => return Cell::impossible(format!("{}.", capital(&problem.to_string()))),
    };
    if class == Class::Byzantine && class::lies(base).is_empty() {
        return class::without_lies(base);
    }
    // The comparison is pointless if the failure itself could not be carried over.
    let is_own = |omission: &&(usize, String)| first.script[omission.0].is_failure();
    if let Some((_, reason)) = varied.omitted.iter().find(is_own) {
        return Cell::impossible(format!("{}.", capital(reason)));
    }
    match FinishedRun::of(&varied.scenario, None).await {
        Some(run) => verdict::judge_cell(class, &*run.world, baseline).await,
        None => Cell::too_long(),
    }
}

/// The table of one [`Question`].
#[derive(Clone, Debug, PartialEq)]
pub struct FailureTable {
    /// The scenario of the first row, in which nothing fails.
    pub base: Scenario,
    /// The node that fails.
    pub node: NodeId,
    /// The node that leads at the instant of the fault, if any.
    pub leader: Option<NodeId>,
    /// The correct node that receives most from the failed node, if any node hears from it.
    pub witness: Option<NodeId>,
    /// The instant of the fault.
    pub at: Time,
    /// The time that each row's picture covers.
    pub window: Range<Time>,
    /// The period in which the witness receives the same messages in all rows that look like a
    /// crash.
    pub same: Option<Range<Time>>,
    /// The title of each column of results.
    pub columns: Vec<String>,
    /// The rows, one for each of [`Class::ALL`].
    pub rows: Vec<Row>,
}

/// A line of the table as it is shown.
#[derive(Clone, Copy, Debug)]
pub enum TableLine<'a> {
    /// The heading of the rows below it.
    Heading(Group),
    /// A row.
    Row(&'a Row),
}

/// A row of the table, which shows one way for the node to fail.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The row's failure model.
    pub class: Class,
    /// The strength of the fault in a few words. Empty if the failure model needs no further
    /// detail.
    pub fault: String,
    /// The row's scenario, or `None` if the system cannot fail this way.
    pub scenario: Option<Rc<Scenario>>,
    /// What the witness receives from the failed node within the window.
    pub heard: Vec<Heard>,
    /// Whether the witness receives the same as after a crash, throughout [`FailureTable::same`].
    pub is_like_crash: bool,
    /// The row's result in each column.
    pub cells: Vec<Cell>,
}

impl FailureTable {
    /// Returns the lines to show: the rows in their groups, each group below its heading.
    #[must_use]
    pub fn lines(&self) -> Vec<TableLine<'_>> {
        let mut lines = Vec::new();
        for group in [None, Some(Group::Node), Some(Group::Network)] {
            lines.extend(group.map(TableLine::Heading));
            lines.extend(
                self.rows
                    .iter()
                    .filter(|row| row.class.group() == group)
                    .map(TableLine::Row),
            );
        }
        lines
    }

    /// Returns the index of the row that has this scenario.
    #[must_use]
    pub fn row_of(&self, scenario: &Scenario) -> Option<usize> {
        let mut rows = self.rows.iter();
        rows.position(|row| row.scenario.as_deref() == Some(scenario))
    }

    /// Returns where an instant lies in the window, from 0 to 1.
    #[must_use]
    pub fn place(&self, at: Time) -> f32 {
        let Range { start, end } = self.window;
        (at.min(end).since(start).0 as f64 / end.since(start).0.max(1) as f64) as f32
    }
}
