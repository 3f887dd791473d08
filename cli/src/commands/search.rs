//! `quorumscope search`: looks for a run that violates a property, and shrinks it to a small
//! counterexample.
//!
//! The search is divided into numbered trials, each of which makes a batch of runs with faults from
//! the fault model. Threads execute the trials, but their results are consumed in order, so a
//! search with `--runs` gives the same result on any number of threads. A counterexample is printed
//! as a scenario on standard output, and explained on standard error.

use super::input::{Input, MainFile};
use super::link::Page;
use super::progress::{Progress, speed};
use super::run::warnings::warn_of_ignored;
use super::workers::Workers;
use super::{Outcome, interrupt, limits, output, print, style};
use crate::parallel::in_order;
use crate::reference;
use quorumscope_engine::registry;
use quorumscope_exploration::search::{
    Counterexample, Coverage, Finding, RUNS_PER_TRIAL, Search, Shrinking, Trial,
};
use quorumscope_export::link::{ENGINE, LinkExtras, fragment};
use serde_json::Value;
use std::ops::ControlFlow;
use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::Poll;
use std::time::{Duration, Instant};

/// The default time limit, which applies if neither `--seconds` nor `--runs` is given.
const USUAL_TIME: Duration = Duration::from_secs(10);
const MAX_SECONDS: f64 = 10_000_000.0;
const MAX_RUNS: u64 = 1_000_000_000_000;

#[derive(clap::Args)]
pub(crate) struct Args {
    #[command(flatten)]
    input: Input,
    /// The property to violate, whether or not it is guaranteed. By default, the search tries every property that the system claims
    #[arg(long, value_name = "NAME")]
    property: Option<String>,
    /// Ignore the violations that theory allows under a run's settings and faults
    #[arg(long)]
    guaranteed_only: bool,
    /// Stop searching after this many seconds. Simplifying a counterexample may take as long again. Without `--seconds` and `--runs`, the search lasts 10 seconds
    #[arg(long, value_name = "N", value_parser = seconds, conflicts_with = "shard")]
    seconds: Option<Duration>,
    /// Stop after this many runs. The result then does not depend on the number of threads
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..=MAX_RUNS))]
    runs: Option<u64>,
    /// Change which faults the search may inject, as in `byzantine=2,partitions=no`
    ///
    /// `crashes`, `byzantine` and `state-loss` take a number of nodes. `loss`, `delays`,
    /// `duplication`, `partitions`, `clocks`, `membership` and `pauses` take `yes` or `no`.
    #[arg(long, value_name = "CLASS=LIMIT", value_delimiter = ',', value_parser = limit)]
    faults: Vec<(String, Value)>,
    /// Continue after a counterexample, and print one line for each counterexample
    #[arg(long)]
    all: bool,
    #[command(flatten)]
    workers: Workers,
    #[command(flatten)]
    page: Page,
}

fn seconds(text: &str) -> Result<Duration, String> {
    let seconds = text.parse::<f64>().ok();
    let seconds = seconds.filter(|second| *second > 0.0 && *second <= MAX_SECONDS);
    let refusal = || format!("must be a number above 0, and at most {MAX_SECONDS}");
    seconds.map(Duration::from_secs_f64).ok_or_else(refusal)
}

fn limit(text: &str) -> Result<(String, Value), String> {
    let refusal = "must be CLASS=LIMIT with a number, yes or no, such as crashes=1";
    let text = text.to_lowercase();
    let (class, limit) = text.split_once('=').ok_or(refusal)?;
    let limit = match limit.trim() {
        "yes" | "true" => true.into(),
        "no" | "false" => false.into(),
        number => number.parse::<i64>().map_err(|_| refusal)?.into(),
    };
    Ok((class.trim().into(), limit))
}

impl Args {
    pub(super) fn perform(self) -> Outcome {
        if self.workers.shard.is_some() && self.runs.is_none() {
            return Err("--shard needs --runs, the number of runs of all shards together".into());
        }
        let (scenario, main) = self.input.read_with_main()?;
        let mut search =
            Search::new(&scenario).against(registry::system(scenario.spec.name).removable());
        search.guaranteed_only = self.guaranteed_only;
        // The options go through the parser of searches, which validates them.
        let mut document = search.to_value();
        document["property"] = self.property.clone().into();
        for (class, limit) in &self.faults {
            document["faults"][class] = limit.clone();
        }
        let with_options =
            Search::from_value(&document).map_err(|problem| format!("--{problem}"))?;
        (search.faults, search.property) = (with_options.faults, with_options.property);
        interrupt::watch();
        // Say what is searched for, and warn of inputs without effect.
        eprintln!("Fault model: {}.", search.faults.describe());
        if let Some(rule) = reference::removable::removed(&scenario) {
            eprintln!("Removed rule: {}. {}", rule.term, rule.rule);
        }
        if let Some(setup) = search.describe_setup() {
            eprintln!("{setup}");
        }
        for warning in search.faults.warnings(&search.scenario) {
            style::warn(&warning);
        }
        warn_of_ignored(&search.scenario);
        if !search.keeps_script() {
            style::warn(
                "the scenario's faults exceed the fault model, and are left out: see --faults",
            );
        }
        let began = Instant::now();
        let mut coverage = Coverage::default();
        if self.explore(&search, &main, &mut coverage)? {
            return Ok(status(1));
        }
        let runs = coverage.runs;
        // A shard may have no runs to make.
        if runs == 0 && self.workers.shard.is_none() && !interrupt::requested() {
            eprintln!("No run finished in the time, so nothing was checked: see --seconds.");
            return Ok(limits::STATUS.into());
        }
        let mut lines = vec![format!("Counterexamples: none in {runs} runs.")];
        lines.extend(coverage.describe(&search));
        // The outputs of shards are concatenated, and an output file is later run as a scenario, so
        // both may hold only counterexamples.
        if self.workers.shard.is_some() || self.all || output::is_redirected() {
            eprintln!("{}", lines.join("\n"));
        } else {
            print(|out| writeln!(out, "{}", lines.join("\n")))?;
        }
        if runs > 0 {
            eprintln!("{}.", speed(runs, began.elapsed()));
        }
        Ok(status(0))
    }

    /// Runs the trials and prints their counterexamples; returns whether there were any.
    fn explore(
        &self,
        search: &Search,
        main: &MainFile,
        coverage: &mut Coverage,
    ) -> Result<bool, String> {
        let run_count = self.runs.unwrap_or(MAX_RUNS);
        // The default time limit applies only if neither `--seconds` nor `--runs` is given.
        let time_limit = self.seconds.or(self.runs.is_none().then_some(USUAL_TIME));
        let began = Instant::now();
        let document = search.to_value();
        let is_decided = AtomicBool::new(false);
        let is_late = || time_limit.is_some_and(|time_limit| began.elapsed() >= time_limit);
        let must_stop = || interrupt::requested() || is_decided.load(Ordering::Relaxed);
        // The first run of a built-in system is short, so it is made however little time there is.
        let always_makes_first_run = !search.scenario.spec.is_programmable();
        let worker = || {
            let search = Search::from_value(&document).ok();
            move |number: u64| {
                let goes_on = |done: u64| {
                    always_makes_first_run && number + done == 0 || !must_stop() && !is_late()
                };
                let trial = Trial::new(search.as_ref().filter(|_| goes_on(0))?, number);
                Some(make_runs(
                    trial,
                    run_count - number * RUNS_PER_TRIAL,
                    goes_on,
                ))
            }
        };
        let trials = self.workers.part(run_count.div_ceil(RUNS_PER_TRIAL));
        let shard_runs = (trials.end - trials.start) * RUNS_PER_TRIAL;
        let mut progress = Progress::new(!self.all);
        let mut outcome = Ok(false);
        let mut is_output_open = true;
        in_order(trials, self.workers.threads(), worker, |result| {
            // A trial without a result began after the time was up, and so did all later ones.
            let Some((covered, finding)) = result else {
                return ControlFlow::Break(());
            };
            coverage.add(&covered);
            progress.show(|| {
                let by_time = time_limit.map_or(0.0, |time_limit| {
                    began.elapsed().div_duration_f64(time_limit)
                });
                let run_count = coverage.runs;
                let speed = speed(coverage.runs, began.elapsed());
                let fraction_done = by_time.max(run_count as f64 / shard_runs as f64);
                (fraction_done, format!("{run_count} runs, {speed}"))
            });
            if let Some(finding) = finding {
                progress = Progress::new(false);
                is_decided.store(!self.all, Ordering::Relaxed);
                outcome = self
                    .report(search, main, &finding, &mut is_output_open)
                    .map(|()| true);
            }
            // Continue while nothing has been found. With `--all`, also continue after a finding,
            // unless the output is closed, an error occurred or the search must stop.
            if outcome == Ok(false)
                || self.all && is_output_open && outcome.is_ok() && !is_late() && !must_stop()
            {
                return ControlFlow::Continue(());
            }
            is_decided.store(true, Ordering::Relaxed);
            ControlFlow::Break(())
        });
        outcome
    }

    /// Shrinks a finding until nothing is left to try, the time is up, or Ctrl-C is pressed. The
    /// returned flag is true if nothing was left to try.
    fn shrink(&self, search: &Search, finding: &Finding) -> (Shrinking, bool) {
        let mut shrinking = Shrinking::start(search, finding);
        if self.all {
            shrinking = shrinking.only_this_finding();
        } else {
            let name = finding.property.name;
            let run = finding.run + 1;
            eprintln!(
                "Found a violation of {name} in run {run}. Shrinking it; Ctrl-C prints the smallest so far."
            );
        }
        let began = Instant::now();
        while !interrupt::requested() && self.seconds.is_none_or(|time| began.elapsed() < time) {
            if shrinking.advance(&mut |_| ()) == Poll::Ready(false) {
                return (shrinking, true);
            }
        }
        (shrinking, false)
    }

    /// Shrinks a finding, prints its scenario, and explains it on standard error. Clears
    /// `is_output_open` if standard output has been closed.
    fn report(
        &self,
        search: &Search,
        main: &MainFile,
        finding: &Value,
        is_output_open: &mut bool,
    ) -> Result<(), String> {
        let finding = Finding::from_value(finding).map_err(|problem| problem.to_string())?;
        let (shrinking, is_minimal) = self.shrink(search, &finding);
        let rules = registry::system(search.scenario.spec.name).removable();
        // The explanation takes one more run, for which a user who has pressed Ctrl-C may not wait.
        let is_urgent = interrupt::requested() && search.scenario.spec.is_programmable();
        let example = (!is_urgent).then(|| shrinking.counterexample().explained(rules));
        let scenario = example
            .as_ref()
            .map_or_else(|| shrinking.best(), |example| &example.scenario);
        print(|out| {
            let written = writeln!(out, "{}", scenario.canonical());
            written
                .and_then(|()| out.flush())
                .inspect_err(|_| *is_output_open = false)
        })?;
        let name = shrinking.property().name;
        let run = shrinking.run() + 1;
        eprintln!("Run {run} violates {name}.");
        if !is_minimal {
            eprintln!("Shrinking was cut short, so a smaller counterexample may exist.");
        }
        if let Some(label) = shrinking.allowance() {
            eprintln!("{label}");
        }
        if let Some(example) = example
            && !self.all
        {
            self.explain(&example, main);
        }
        Ok(())
    }

    /// Prints a counterexample's steps, the reason for its violation and its link on standard
    /// error.
    fn explain(&self, example: &Counterexample, main: &MainFile) {
        eprintln!("Shrunk, it has these steps:");
        for step in &example.steps {
            eprintln!(
                "{:>14}  {}",
                step.at.to_string(),
                style::plain(&main.with_path(&step.text))
            );
        }
        let bug = if example.scenario.spec.is_programmable() {
            "The workload requires this property, so this is a bug in the program."
        } else {
            "Theory guarantees this property here, so this is a bug of Quorumscope. Please report it."
        };
        eprintln!("{}", example.reason.as_deref().unwrap_or(bug));
        let extras = LinkExtras {
            moment: Some(example.at),
            engine: Some(ENGINE.into()),
            ..LinkExtras::default()
        };
        if let Ok(fragment) = fragment(&example.scenario, &extras) {
            eprintln!("Link: {}{fragment}", self.page.address);
        }
    }
}

/// Returns the exit status `finished`, or the status for Ctrl-C if the search was interrupted.
fn status(finished: u8) -> ExitCode {
    if interrupt::requested() {
        eprintln!("Interrupted: this is the result so far.");
        return interrupt::EXIT.into();
    }
    finished.into()
}

/// Makes up to `runs` runs of a trial, as long as `goes_on` accepts the number made so far. Returns
/// what the runs covered, and the first finding.
fn make_runs(
    mut trial: Trial,
    runs: u64,
    goes_on: impl Fn(u64) -> bool,
) -> (Coverage, Option<Value>) {
    let mut covered = Coverage::default();
    while covered.runs < runs.min(RUNS_PER_TRIAL) && goes_on(covered.runs) {
        if let Poll::Ready(Some(finding)) = trial.advance(&mut covered) {
            return (covered, Some(finding.to_value()));
        }
    }
    (covered, None)
}
