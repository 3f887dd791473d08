//! `quorumscope sweep`: runs a scenario for many values of some fields, and prints a table or a
//! chart.
//!
//! Each combination of values is a cell, and is run with several seeds. Threads execute the runs,
//! and the rows are printed in order as they arrive. Problems with individual cells are collected,
//! and are reported as warnings at the end.

use super::export::sizes;
use super::input::Input;
use super::link::Page;
use super::progress::{Progress, speed};
use super::workers::Workers;
use super::{Outcome, interrupt, output, print, style};
use crate::parallel::in_order;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::declarations::metric::Metric;
use quorumscope_engine::registry;
use quorumscope_engine::replay::ignored;
use quorumscope_engine::scenario::Scenario;
use quorumscope_exploration::sweep::{
    DEFAULT_SEEDS, Execution, MAX_EVENTS, Results, Row, Status, Sweep, written,
};
use quorumscope_export::Size;
use quorumscope_export::sweep::{Figure, csv_header, csv_line, link, usual_metric};
use quorumscope_systems::FrontEndFields;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::ops::ControlFlow;
use std::process::ExitCode;
use std::time::{Duration, Instant};

/// How long rows may stay in the output buffer while more arrive.
const FLUSH_EVERY: Duration = Duration::from_millis(200);

#[derive(clap::Args)]
pub(crate) struct Args {
    #[command(flatten)]
    input: Input,
    /// A field and its values, as in `n=3,5,7` or `loss=0..30:5`. Repeat the option for up to four fields
    ///
    /// A field is a link parameter, or a path in the scenario such as `latency.max_ms`.
    /// A range includes its end, and its step is 1 unless given. A list may hold numbers, ranges,
    /// names, `true` and `false`. If you give no values, the sweep uses a range around the field's current value.
    #[arg(long, value_name = "FIELD=VALUES", required = true)]
    vary: Vec<String>,
    /// The number of runs for each combination of values. The runs use consecutive seeds, starting with the scenario's seed
    #[arg(long, value_name = "N", default_value_t = DEFAULT_SEEDS)]
    seeds: u64,
    /// A metric of the system, or `violations`. The default is all metrics. A chart shows only the first metric
    #[arg(long, value_name = "NAME", value_delimiter = ',')]
    metric: Vec<String>,
    /// Print a chart as SVG in place of the table
    #[arg(long, group = "chart", conflicts_with = "shard")]
    svg: bool,
    /// Print a link that opens the sweep in the page, and run nothing
    #[arg(long, group = "chart", conflicts_with = "shard")]
    link: bool,
    /// Draw two fields as a heat map, even if the second field has few values
    #[arg(long, requires = "chart")]
    heat_map: bool,
    /// The title of the chart; by default, the name of the system
    #[arg(long, value_name = "TEXT", requires = "chart")]
    title: Option<String>,
    /// Fit the SVG to a slide or to an A4 column, with a white background
    #[arg(long, value_parser = sizes(), requires = "svg", conflicts_with = "link")]
    size: Option<Size>,
    #[command(flatten)]
    workers: Workers,
    #[command(flatten)]
    page: Page,
}

impl Args {
    pub(super) fn perform(self) -> Outcome {
        let sweep = Sweep::from_value(&self.document()?).map_err(|problem| refusal(&problem))?;
        interrupt::watch();
        if self.svg || self.link {
            self.chart(&sweep)?;
        } else {
            self.table(&sweep)?;
        }
        Ok(if interrupt::requested() {
            ExitCode::from(interrupt::EXIT)
        } else {
            ExitCode::SUCCESS
        })
    }

    /// Builds the JSON description of the sweep from the arguments.
    fn document(&self) -> Result<Value, String> {
        let entry = |text: &String| match text.split_once('=') {
            Some((field, values)) => json!({ "field": field.trim(), "values": values }),
            None => json!({ "field": text.trim() }),
        };
        let vary: Value = self.vary.iter().map(entry).collect();
        let scenario = self.input.read()?.canonical();
        let mut document = json!({ "scenario": scenario, "vary": vary, "seeds": self.seeds });
        if !self.metric.is_empty() {
            document["metrics"] = json!(self.metric);
        }
        if let Some(title) = &self.title {
            document["title"] = json!(title);
        }
        Ok(document)
    }

    fn table(&self, sweep: &Sweep) -> Result<(), String> {
        print(|out| {
            // Only the first shard prints the header, so that the shards' outputs can be
            // concatenated.
            if self.workers.shard.is_none_or(|shard| shard.number == 1) {
                out.write_all(csv_header(sweep).as_bytes())?;
            }
            let mut flushed = Instant::now();
            // Rows of a user's program are flushed at once, because the next row may take a long
            // time.
            let is_program = sweep.scenario().spec.is_programmable();
            // On a terminal the rows themselves show the progress.
            self.execute(sweep, !output::is_terminal(), |row| {
                out.write_all(csv_line(sweep, &row).as_bytes())?;
                if is_program || flushed.elapsed() >= FLUSH_EVERY {
                    flushed = Instant::now();
                    out.flush()?;
                }
                Ok(())
            })
        })
    }

    /// Prints the chart as SVG, or with `--link` only the link that opens it.
    fn chart(&self, sweep: &Sweep) -> Result<(), String> {
        let closed_forms = registry::system(sweep.scenario().spec.name).closed_forms();
        let mut results = Results::new(sweep, closed_forms).map_err(|problem| refusal(&problem))?;
        let metric: &Metric = match sweep.metrics().first() {
            Some(first) if !self.metric.is_empty() => first,
            _ => usual_metric(sweep),
        };
        if self.link {
            let fragment =
                link(sweep, metric, self.heat_map).map_err(|problem| refusal(&problem))?;
            return print(|out| writeln!(out, "{}{fragment}", self.page.address));
        }
        print(|out| {
            self.execute(sweep, true, |row| {
                results.add(row);
                Ok(())
            })?;
            let points = results.points(metric);
            let mut figure = Figure::new(sweep, metric, &points);
            figure.heat_map = self.heat_map;
            if let Some(size) = self.size {
                figure = figure.for_size(size);
            }
            out.write_all(figure.draw().svg.as_bytes())
        })
    }

    /// Executes this shard's runs, and passes their rows to `consume` in order. Stops when
    /// `consume` fails or Ctrl-C is pressed.
    fn execute(
        &self,
        sweep: &Sweep,
        shows_progress: bool,
        mut consume: impl FnMut(Row) -> io::Result<()>,
    ) -> io::Result<()> {
        let document = sweep.to_value();
        let runs = self.workers.part(sweep.runs());
        let worker = || {
            let sweep = Sweep::from_value(&document).ok();
            move |run| row_of(sweep.as_ref()?, run)
        };
        let began = Instant::now();
        let run_count = runs.end - runs.start;
        let mut progress = Progress::new(shows_progress);
        let mut remarks = Remarks::default();
        let mut done = 0u64;
        let mut outcome = Ok(());
        in_order(runs, self.workers.threads(), worker, |row| {
            let Some(row) = row else {
                return ControlFlow::Break(());
            };
            remarks.note(sweep, &row);
            outcome = consume(row);
            done += 1;
            progress.show(|| {
                let text = format!(
                    "{done} of {run_count} runs, {}",
                    speed(done, began.elapsed())
                );
                (done as f64 / run_count as f64, text)
            });
            match outcome {
                Ok(()) if !interrupt::requested() => ControlFlow::Continue(()),
                _ => ControlFlow::Break(()),
            }
        });
        drop(progress);
        remarks.warn();
        let caveat = sweep
            .metrics()
            .iter()
            .find_map(|metric| sweep.caveat(metric));
        if let Some(caveat) = caveat
            && !self.metric.is_empty()
        {
            style::warn(&format!("{caveat} Set processing_ms."));
        }
        if interrupt::requested() {
            style::warn(&format!("interrupted after {done} of {run_count} runs"));
        }
        outcome
    }
}

/// Executes one run; `None` if Ctrl-C comes first.
fn row_of(sweep: &Sweep, run: u64) -> Option<Row> {
    let Ok(scenario) = sweep.scenario_of(run) else {
        return Some(Row::rejected(sweep, run));
    };
    let mut execution = Execution::new(&scenario);
    while !execution.advance() {
        if interrupt::requested() {
            return None;
        }
    }
    Some(Row::measured(sweep, run, &execution))
}

/// Formats a sweep validation error, prefixed with the command-line flag that caused it.
fn refusal(problem: &Problem) -> String {
    let flag = problem.path.replace("metrics", "metric");
    style::plain(&format!("--{flag}: {}", problem.message))
}

/// Formats the values of a cell, such as `n=4, loss=2`.
fn combination(sweep: &Sweep, cell: u64) -> String {
    let values = sweep.varied().iter().zip(sweep.values(cell));
    let values = values.map(|(varied, value)| format!("{}={}", varied.field.path, written(value)));
    values.collect::<Vec<_>>().join(", ")
}

/// The problems with individual runs, collected for the warnings at the end.
#[derive(Default)]
struct Remarks {
    /// The causes of rejections without their digits, so that each is reported once.
    causes: BTreeSet<String>,
    warnings: Vec<String>,
    /// The first warning for each varied field that lacks its full effect in some cell.
    ignored: BTreeMap<String, String>,
    last_cell: Option<u64>,
    rejected: u64,
    cut_short: u64,
}

impl Remarks {
    /// Records the problems of one row. Each cell is examined only once, however many seeds it has.
    fn note(&mut self, sweep: &Sweep, row: &Row) {
        self.cut_short += u64::from(row.status == Status::CutShort);
        let cell = row.run / sweep.seeds();
        if self.last_cell.replace(cell) == Some(cell) {
            return;
        }
        let cause = match sweep.cell(cell) {
            Ok(scenario) => return self.note_ignored(sweep, cell, &scenario),
            Err(problem) => problem.to_string(),
        };
        self.rejected += 1;
        if self.causes.insert(cause.replace(
            |character: char| character.is_ascii_digit() || character == '.',
            "",
        )) {
            let values = combination(sweep, cell);
            self.warnings.push(format!("{values} is rejected: {cause}"));
        }
    }

    fn note_ignored(&mut self, sweep: &Sweep, cell: u64, scenario: &Scenario) {
        for input in ignored::inputs(scenario) {
            if sweep
                .varied()
                .iter()
                .any(|varied| varied.field.standard_path() == input.path)
            {
                let warning = format!(
                    "with {}, {}: {}",
                    combination(sweep, cell),
                    input.path,
                    input.reason
                );
                self.ignored.entry(input.path).or_insert(warning);
            }
        }
    }

    fn warn(&self) {
        for warning in self.ignored.values().chain(&self.warnings) {
            style::warn(&style::plain(warning));
        }
        if self.rejected > self.warnings.len() as u64 {
            style::warn(&format!(
                "{} combinations are rejected in all",
                self.rejected
            ));
        }
        if self.cut_short > 0 {
            style::warn(&format!(
                "runs cut short after {MAX_EVENTS} events: {}",
                self.cut_short
            ));
        }
    }
}
