//! Searches for a counterexample, shrinks it, and reports the progress.
//!
//! The search tries numbered runs on the worker pool until one violates a property or the time
//! limit is reached. Shrinking then simplifies that run for as long as it still fails, also on the
//! pool. Finally the main thread replays the smallest run to describe its steps. The user can stop
//! at any point, and a search without a finding can be continued.

use super::form::SearchForm;
use super::story::{FOUND, described};
use crate::browser::pool::{Pool, Staffing};
use crate::browser::tasks::pause;
use crate::browser::window::deadline;
use js_sys::Date;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::registry;
use quorumscope_exploration::search::{
    Counterexample, Coverage, Explaining, Finding, SHRINK_KIND, Search, Shrunk, shrink_document,
    shrink_task,
};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::UseStateSetter;

/// A number of jobs that no search or shrinking ever reaches.
const MAX_JOBS: u64 = 1 << 40;
/// The interval between two progress reports, in milliseconds. `SLICE` is how long a replay runs at
/// a time.
const REPORT_EVERY: f64 = 100.0;
const SLICE: f64 = 16.0;

/// The phase of a search.
#[derive(Clone)]
pub(crate) enum SearchPhase {
    /// Searching, with the elapsed fraction of the time limit.
    Searching(f64),
    /// Shrinking a finding, with the number of simplifications tried so far.
    Shrinking(u64),
    Found(Rc<Counterexample>),
    NotFound {
        is_cancelled: bool,
    },
    Failed(Problem),
}

/// A search with its progress or result.
#[derive(Clone)]
pub(crate) struct SearchReport {
    pub(crate) search: Rc<Search>,
    pub(crate) stage: SearchPhase,
    pub(crate) coverage: Coverage,
    /// A note shown if the violation is expected, because theory does not guarantee the property in
    /// this run.
    pub(crate) allowance: Option<String>,
    /// The seconds spent on searching, not counting the shrinking.
    pub(crate) seconds: f64,
    /// The number of Web Workers; 0 if the main thread does the runs.
    pub(crate) workers: usize,
    /// The number of finished trials, which is where the search continues.
    trials: u64,
}

impl SearchReport {
    pub(crate) const fn is_busy(&self) -> bool {
        matches!(
            self.stage,
            SearchPhase::Searching(_) | SearchPhase::Shrinking(_)
        )
    }

    pub(crate) const fn example(&self) -> Option<&Rc<Counterexample>> {
        match &self.stage {
            SearchPhase::Found(example) => Some(example),
            _ => None,
        }
    }
}

/// The cancellation signal of a running search.
#[derive(Clone, Copy, PartialEq, Eq)]
enum CancelSignal {
    Continue,
    /// End, and report what is known.
    Stop,
    /// End without a report.
    Discard,
}

/// Runs one search at a time.
#[derive(Clone)]
pub(crate) struct Searcher {
    set_report: UseStateSetter<Option<SearchReport>>,
    current: Rc<Cell<Option<Rc<Cell<CancelSignal>>>>>,
}

impl Searcher {
    pub(crate) fn new(set_report: UseStateSetter<Option<SearchReport>>) -> Self {
        let current = Rc::default();
        Self {
            set_report,
            current,
        }
    }

    /// Starts a search, or continues an earlier one, for the form's time limit.
    pub(crate) fn start(&self, form: &SearchForm, earlier: Option<SearchReport>) {
        self.control(CancelSignal::Discard);
        let report = earlier.unwrap_or_else(|| SearchReport {
            search: Rc::new(form.search.clone()),
            stage: SearchPhase::Searching(0.0),
            coverage: Coverage::default(),
            allowance: None,
            seconds: 0.0,
            workers: 0,
            trials: 0,
        });
        let control = Rc::new(Cell::new(CancelSignal::Continue));
        let set_report = self.set_report.clone();
        self.current.set(Some(control.clone()));
        let mut run = RunningSearch {
            report,
            control,
            set_report,
            last_report: 0.0,
        };
        let limit = f64::from(form.seconds);
        spawn_local(async move {
            run.report.stage = run.finish(limit).await.unwrap_or_else(SearchPhase::Failed);
            run.publish();
        });
    }

    /// Cancels the search, or ends the shrinking with the smallest run so far.
    pub(crate) fn stop(&self) {
        self.control(CancelSignal::Stop);
    }

    /// Ends the search, and removes its report.
    pub(crate) fn clear(&self) {
        self.control(CancelSignal::Discard);
        self.set_report.set(None);
    }

    /// Sends a signal to the current search. A discarded search is also forgotten.
    fn control(&self, control: CancelSignal) {
        let current = self.current.take();
        // Signal the search, and keep its handle only after a stop, so that it can still be
        // discarded.
        self.current.set(
            current
                .inspect(|signal| signal.set(control))
                .filter(|_| control == CancelSignal::Stop),
        );
    }
}

/// A search in progress.
struct RunningSearch {
    report: SearchReport,
    control: Rc<Cell<CancelSignal>>,
    set_report: UseStateSetter<Option<SearchReport>>,
    /// The wall time of the last progress report, in milliseconds.
    last_report: f64,
}

impl RunningSearch {
    /// Searches for up to `limit` seconds, then shrinks and explains any finding. Returns the final
    /// phase.
    async fn finish(&mut self, limit: f64) -> Result<SearchPhase, Problem> {
        let Some(finding) = self.search(limit).await? else {
            let is_cancelled = self.control.get() != CancelSignal::Continue;
            return Ok(SearchPhase::NotFound { is_cancelled });
        };
        let rules = registry::system(finding.scenario.spec.name).removable();
        let shrunk = self.shrink(finding).await?;
        self.report.allowance = shrunk.allowance;
        // Replay the smallest run in slices, to describe its steps.
        let mut replay = Explaining::new(shrunk.best);
        let mut slice_end = deadline(SLICE);
        while self.control.get() != CancelSignal::Discard {
            if replay.advance() {
                return Ok(SearchPhase::Found(described(
                    replay.counterexample(rules),
                    FOUND,
                )));
            }
            if slice_end.passed() {
                pause().await;
                slice_end = deadline(SLICE);
            }
        }
        Ok(SearchPhase::NotFound { is_cancelled: true })
    }

    /// Announces a finding, and shrinks it until nothing is left to try or the user stops.
    async fn shrink(&mut self, finding: Finding) -> Result<Shrunk, Problem> {
        let document = shrink_document(&self.report.search, &finding);
        let staffing = Staffing {
            max_workers: 1,
            ..Staffing::of(&document)
        };
        let task = shrink_task(&document)?;
        let mut pool = Pool::with_staffing(task, SHRINK_KIND, &document, 0..MAX_JOBS, staffing);
        let mut shrunk = Shrunk::new(finding);
        // Make the next report due at once, so that the new phase is shown.
        self.last_report = 0.0;
        while !shrunk.is_final && self.report_progress(SearchPhase::Shrinking(shrunk.tries)) {
            if let Some(result) = pool.results().await.unwrap_or_default().last() {
                shrunk = Shrunk::from_value(result)?;
            }
        }
        Ok(shrunk)
    }

    /// Searches for up to `limit` seconds, and returns the finding with the lowest run number, if
    /// there is one.
    async fn search(&mut self, limit: f64) -> Result<Option<Finding>, Problem> {
        let trials = self.report.trials..MAX_JOBS;
        let mut pool = Pool::start("search", &self.report.search.to_value(), trials)?;
        let start_ms = Date::now();
        let earlier_seconds = self.report.seconds;
        let mut spent_seconds = 0.0;
        while spent_seconds < limit
            && self.report_progress(SearchPhase::Searching(spent_seconds / limit))
        {
            let results = pool.results().await.unwrap_or_default();
            spent_seconds = (Date::now() - start_ms) / 1000.0;
            (self.report.seconds, self.report.workers) =
                (earlier_seconds + spent_seconds, pool.workers());
            for mut result in results {
                let coverage = serde_json::from_value(result["coverage"].take());
                self.report.coverage.add(&coverage.unwrap_or_default());
                self.report.trials += 1;
                if !result["finding"].is_null() {
                    return Finding::from_value(&result["finding"]).map(Some);
                }
            }
        }
        Ok(None)
    }

    /// Records the phase, and publishes a report if one is due. Returns false if the user has ended
    /// the search.
    fn report_progress(&mut self, stage: SearchPhase) -> bool {
        self.report.stage = stage;
        if (Date::now() - self.last_report).abs() >= REPORT_EVERY {
            self.last_report = Date::now();
            self.publish();
        }
        self.control.get() == CancelSignal::Continue
    }

    fn publish(&self) {
        if self.control.get() != CancelSignal::Discard {
            self.set_report.set(Some(self.report.clone()));
        }
    }
}
