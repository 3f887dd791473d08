//! `quorumscope compare`: measures what one decision and a failed leader cost in each consensus
//! system.
//!
//! The table has one row for each system and cluster size. The cost of a decision is the difference
//! between a run with the decision and a run without it, and is printed beside the message count
//! that the system's formula predicts. The options in `costs` add columns for throughput and bytes.

mod costs;

use super::limits::{Exceeded, Limits};
use super::runner::Runner;
use super::{Outcome, print};
use costs::Costs;
use quorumscope_engine::declarations::failover::FailoverCost;
use quorumscope_engine::model::decision::{DELAY, DecisionCost};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_systems::{self as systems, FrontEndFields};
use std::io::{self, Write};
use std::process::ExitCode;

#[derive(clap::Args)]
pub(crate) struct Args {
    /// Cluster sizes, separated by commas
    #[arg(long, value_delimiter = ',', default_values_t = [4, 7, 10, 13, 31])]
    nodes: Vec<u16>,
    /// The systems to compare, separated by commas. The default is all consensus systems
    #[arg(long, value_delimiter = ',', value_name = "NAMES")]
    systems: Vec<String>,
    /// Print CSV
    #[arg(long)]
    csv: bool,
    #[command(flatten)]
    costs: Costs,
    #[command(flatten)]
    limits: Limits,
}

/// The fields of one system at one cluster size, in the order of `HEAD`.
type Row = [String; 11];

const HEAD: [&str; 11] = [
    "system",
    "n",
    "messages",
    "by formula",
    "delays",
    "failover ms",
    "failover messages",
    "timeouts",
    "responses/s",
    "bytes",
    "failover bytes",
];

/// The number of leading columns of `HEAD` that every comparison prints.
const BASIC: usize = 8;

impl Args {
    pub(super) fn perform(self, allocated: fn() -> usize) -> Outcome {
        if self.nodes.iter().any(|nodes| !(3..=100).contains(nodes)) {
            return Err("--nodes takes numbers from 3 to 100".into());
        }
        let runner = Runner::new(self.limits, allocated);
        let mut rows = vec![HEAD.map(String::from)];
        for spec in self.chosen_systems()? {
            for nodes in &self.nodes {
                match row(spec, *nodes, self.costs, runner) {
                    Ok(row) => rows.extend(row),
                    Err(exceeded) => return Ok(exceeded.exit()),
                }
            }
        }
        // Any cost option adds the throughput column, and a bandwidth also adds the columns of
        // bytes.
        let column_count = if self.costs.counts_bytes() {
            HEAD.len()
        } else {
            BASIC + usize::from(self.costs.is_given())
        };
        print(|out| {
            if self.csv {
                (rows.iter()).try_for_each(|row| writeln!(out, "{}", row[..column_count].join(",")))
            } else {
                write_table(out, &rows, column_count, self.costs)
            }
        })?;
        Ok(ExitCode::SUCCESS)
    }

    /// Returns the systems of `--systems` in the given order. The default is every system that
    /// defines a decision and accepts the cost options.
    fn chosen_systems(&self) -> Result<Vec<&'static Spec>, String> {
        let mut candidates = systems::known();
        candidates.retain(|spec| spec.decision.is_some());
        if self.systems.is_empty() {
            // An option that is out of range must be an error, instead of ruling out every system
            // below.
            self.costs.check(systems::first())?;
            candidates.retain(|spec| self.costs.check(spec).is_ok());
            return Ok(candidates);
        }
        let find = |name: &String| {
            let found = candidates.iter().find(|spec| spec.name == name.trim());
            let spec = found.copied().ok_or_else(|| {
                let names = Vec::from_iter(candidates.iter().map(|spec| spec.name)).join(", ");
                format!("--systems: {name:?} is not one of {names}")
            })?;
            self.costs.check(spec).map(|()| spec)
        };
        self.systems.iter().map(find).collect()
    }
}

/// Measures one system at one cluster size. Returns `None` if the system does not support that
/// size.
fn row(spec: &Spec, nodes: u16, costs: Costs, runner: Runner) -> Result<Option<Row>, Exceeded> {
    let runs = spec
        .decision
        .and_then(|decision| Some((decision, decision.runs(nodes)?)));
    let Some((decision, [with_decision, without_decision])) = runs else {
        return Ok(None);
    };
    // The cost options have already been checked against this system, so applying them should not
    // fail.
    let run = |scenario: &Scenario| {
        runner.run(
            costs
                .applied(scenario.canonical())
                .as_ref()
                .unwrap_or(scenario),
        )
    };
    // Delays are counted by the clock, so nothing but the network may take time.
    let cost = DecisionCost::between(
        &*runner.run(&with_decision)?,
        &*runner.run(&without_decision)?,
    );
    let bytes = if costs.counts_bytes() {
        run(&with_decision)?
            .bytes_sent()
            .zip(run(&without_decision)?.bytes_sent())
    } else {
        None
    };
    let bytes = bytes
        .map(|(with_decision, without_decision)| with_decision.saturating_sub(without_decision));
    let throughput = if costs.is_given() {
        costs.throughput(spec, nodes, runner)?
    } else {
        None
    };
    let failover = match registry::system(spec.name).failover() {
        Some(failover) => failover.cost(spec, nodes, run)?,
        None => None,
    };
    let [time, messages, timeouts] = failover.as_ref().map(failover_fields).unwrap_or_default();
    Ok(Some([
        spec.name.into(),
        nodes.to_string(),
        cost.messages.to_string(),
        (decision.messages)(nodes).to_string(),
        ((cost.delays * 100.0).round() / 100.0).to_string(),
        time,
        messages,
        timeouts,
        throughput
            .map(|rate| format!("{rate:.1}"))
            .unwrap_or_default(),
        bytes
            .map(|byte_count| byte_count.to_string())
            .unwrap_or_default(),
        failover
            .and_then(|failover| Some(failover.bytes?.to_string()))
            .unwrap_or_default(),
    ]))
}

/// Formats the three failover columns of a row: the time, the messages and the timeouts.
fn failover_fields(cost: &FailoverCost) -> [String; 3] {
    let timeouts = (cost.timeouts.iter()).map(|(name, span)| format!("{name}={}", span.ms()));
    [
        cost.time.ms().to_string(),
        cost.messages.to_string(),
        Vec::from_iter(timeouts).join(" "),
    ]
}

/// Writes the rows as a table, and below it each system's timeouts.
fn write_table(out: &mut dyn Write, rows: &[Row], columns: usize, costs: Costs) -> io::Result<()> {
    let mut timeout_notes = Vec::new();
    for row @ [
        system,
        n,
        messages,
        formula,
        delays,
        failover_time,
        failover_messages,
        ..,
    ] in rows
    {
        let cost_columns = String::from_iter(
            (BASIC..columns)
                .map(|column| format!("{:>1$}", row[column], HEAD[column].len().max(10) + 2)),
        );
        let decision = format!("{system:12}{n:>5}{messages:>10}{formula:>12}{delays:>8}");
        writeln!(
            out,
            "{}",
            format!("{decision}{failover_time:>13}{failover_messages:>19}{cost_columns}")
                .trim_end()
        )?;
    }
    // The timeouts are listed below the table without repetition. Row 0 is the heading.
    for [system, .., timeouts, _, _, _] in &rows[1..] {
        let note = format!("{system:12}{timeouts}");
        if !timeouts.is_empty() && !timeout_notes.contains(&note) {
            timeout_notes.push(note);
        }
    }
    if costs.is_given() {
        writeln!(out, "\n{}", costs.method())?;
    }
    if !timeout_notes.is_empty() {
        writeln!(
            out,
            "\nFailover: what a dead first leader adds to a request. A message takes {DELAY}.\n\
             It depends on these timeouts:\n{}",
            timeout_notes.join("\n")
        )?;
    }
    Ok(())
}
