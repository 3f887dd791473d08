//! Runs the numbered jobs of a task on Web Workers, and delivers their results in order.
//!
//! A task is described by a JSON document, which every worker reads. The caller awaits
//! [`Pool::results`] in a loop. Each call hands out job numbers, collects the finished results, and
//! takes back the jobs of workers that have failed.
//!
//! While no worker is ready, or where none can start, the main thread does the jobs in slices. The
//! results are the same, because both read the task from the same document. A run of the user's
//! code may take seconds, so the main thread takes such a job only if all workers fail.

mod worker;

use super::tasks::pause;
use super::{language, window};
use gloo_timers::callback::Timeout;
use js_sys::{Function, Promise};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::scenario::Scenario;
use quorumscope_exploration::task::{self, Job, Task};
use serde_json::Value;
use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use worker::{Program, Worker};

/// The maximum distance between the first undelivered job and any job that is started.
const LOOK_AHEAD: u64 = 256;
/// The maximum number of jobs queued per worker, so that it stays busy while the main thread draws.
const MAX_QUEUED: usize = 6;
/// How many milliseconds the main thread works at a time.
const SLICE_MS: f64 = 16.0;
/// The longest wait for a message from a worker, in milliseconds.
const MAX_WAIT_MS: u32 = 100;

/// Returns the most instances of the JavaScript engine that one run of a task needs. A run of the
/// user's code needs one for each server, and any other run needs none.
fn engine_instances(document: &Value) -> usize {
    /// The largest number of servers that a sweep may try.
    const MAX_SERVERS: usize = 25;
    let scenario = Scenario::from_value(&document["scenario"]).ok();
    // A sweep may vary the number of servers, so the worst case is assumed.
    match scenario.filter(|scenario| scenario.spec.is_programmable()) {
        Some(_) if document["vary"].is_array() => MAX_SERVERS,
        Some(scenario) => scenario.membership.servers().into(),
        None => 0,
    }
}

/// What a task needs of its workers.
#[derive(Clone, Copy)]
pub struct Staffing {
    /// The most instances of the JavaScript engine that a job needs; 0 if it runs no user's code.
    pub instances: usize,
    /// The maximum number of workers. A task whose jobs continue each other needs exactly one.
    pub max_workers: usize,
    /// The maximum number of jobs that a worker is given at a time.
    pub max_queued: usize,
    /// The suffixes of the translation catalogues that the workers need to write their results.
    pub catalogues: &'static [&'static str],
}

impl Staffing {
    /// Returns the staffing for short, independent jobs on the `scenario` of a document, whose
    /// results hold no text.
    #[must_use]
    pub fn of(document: &Value) -> Self {
        Self {
            instances: engine_instances(document),
            max_workers: usize::MAX,
            max_queued: MAX_QUEUED,
            catalogues: &[],
        }
    }
}

/// A task in progress. Dropping the pool cancels the task and ends its workers.
pub struct Pool {
    task: Task,
    /// Whether the jobs run the user's code.
    runs_code: bool,
    max_queued: usize,
    /// Whether the workers' program is still loading.
    is_loading: bool,
    /// The jobs whose results have not been delivered.
    undelivered: Range<u64>,
    /// The first job that has never been started.
    next_job: u64,
    /// The jobs that were taken back from failed workers, and must be started again.
    requeued: BTreeSet<u64>,
    /// The results that have not been delivered yet, by job number.
    finished: BTreeMap<u64, Value>,
    /// The job that the main thread is running.
    local_job: Option<(u64, Job)>,
    workers: Vec<Worker>,
    /// Newly started workers, handed over by the task that loads their program.
    started: Rc<Cell<Option<Vec<Worker>>>>,
    /// Resolves the promise that `results` is awaiting.
    resolver: Rc<Cell<Option<Function>>>,
}

impl Pool {
    /// Starts these jobs of a task.
    ///
    /// # Errors
    /// Rejects an invalid task.
    pub fn start(kind: &'static str, document: &Value, jobs: Range<u64>) -> Result<Self, Problem> {
        Ok(Self::with_task(
            task::read(kind, document)?,
            kind,
            document,
            jobs,
        ))
    }

    /// Starts these jobs of a task that the caller has already read. Unlike [`Self::start`], this
    /// does not link the code of every kind of task.
    pub fn with_task(task: Task, kind: &'static str, document: &Value, jobs: Range<u64>) -> Self {
        Self::with_staffing(task, kind, document, jobs, Staffing::of(document))
    }

    /// Starts these jobs like [`Self::with_task`], but lets the caller say what the workers need.
    pub fn with_staffing(
        task: Task,
        kind: &'static str,
        document: &Value,
        jobs: Range<u64>,
        staffing: Staffing,
    ) -> Self {
        let pool = Self {
            task,
            runs_code: staffing.instances > 0,
            max_queued: staffing.max_queued,
            is_loading: true,
            next_job: jobs.start,
            undelivered: jobs,
            requeued: BTreeSet::new(),
            finished: BTreeMap::new(),
            local_job: None,
            workers: Vec::new(),
            started: Rc::default(),
            resolver: Rc::default(),
        };
        let workers = Rc::downgrade(&pool.started);
        let task_json = document.to_string();
        let wake: Rc<dyn Fn()> = Rc::new(pool.waker());
        // The workers start in the background, once their program and catalogues have loaded.
        spawn_local(async move {
            let program = Program::load().await.ok();
            let mut catalogues = Vec::new();
            for part in staffing.catalogues {
                catalogues.extend(language::catalogue(part).await);
            }
            // No worker is started if the pool has been dropped meanwhile.
            if let Some(workers) = workers.upgrade() {
                let start =
                    |_| Worker::start(program.as_ref()?, kind, &task_json, &catalogues, &wake).ok();
                let worker_count = worker::count(staffing.instances).min(staffing.max_workers);
                workers.set(Some((0..worker_count).map_while(start).collect()));
            }
        });
        pool
    }

    /// Returns the next results in order, or `None` after the last result.
    ///
    /// The call lets the browser draw, and returns within about a tenth of a second even without a
    /// result, so that the caller can show progress or cancel.
    pub async fn results(&mut self) -> Option<Vec<Value>> {
        if self.undelivered.is_empty() {
            return None;
        }
        self.assign();
        // The user's code waits for workers that are still starting. Other jobs do not wait.
        let has_workers = if self.runs_code {
            self.is_loading || !self.workers.is_empty()
        } else {
            self.workers() > 0
        };
        // While the workers' wasm compiles, wait between slices: in WebKit, back-to-back slices
        // starve the compiler.
        if !has_workers && !Program::is_compiling() {
            pause().await;
        } else {
            // Sleep until a worker answers or the timeout fires.
            let _timeout = Timeout::new(MAX_WAIT_MS, self.waker());
            let woken = Promise::new(&mut |resolve, _| self.resolver.set(Some(resolve)));
            drop(JsFuture::from(woken).await);
        }
        if !has_workers {
            self.run_local_slice();
        }
        self.collect();
        // Deliver the results in order, up to the first that is missing.
        let mut results = Vec::new();
        while let Some(result) = self.finished.remove(&self.undelivered.start) {
            self.undelivered.start += 1;
            results.push(result);
        }
        self.assign();
        Some(results)
    }

    /// Returns the number of ready workers, which is 0 while the main thread runs the jobs.
    #[must_use]
    pub fn workers(&self) -> usize {
        self.workers
            .iter()
            .filter(|worker| worker.is_ready())
            .count()
    }

    /// Returns a function that ends the current wait in [`Self::results`].
    fn waker(&self) -> impl Fn() + 'static {
        let resolver = self.resolver.clone();
        move || drop(resolver.take().map(|resolve| resolve.call0(&JsValue::NULL)))
    }

    /// Takes the lowest unassigned job within the look-ahead window.
    fn take_job(&mut self) -> Option<u64> {
        self.requeued.pop_first().or_else(|| {
            // No job waits to be started again, so try a new job.
            let job = self.next_job;
            let end = self.undelivered.start.saturating_add(LOOK_AHEAD);
            let in_window = job < end.min(self.undelivered.end);
            self.next_job += u64::from(in_window);
            in_window.then_some(job)
        })
    }

    /// Fills the queues of the ready workers evenly. A worker also takes over the job that the main
    /// thread is running.
    fn assign(&mut self) {
        // The workers are moved out, so that the loop can call `take_job`.
        let mut workers = std::mem::take(&mut self.workers);
        let max_queued = self.max_queued;
        while let Some(worker) = (workers.iter_mut())
            .filter(|worker| worker.is_ready() && worker.jobs.len() < max_queued)
            .min_by_key(|worker| worker.jobs.len())
        {
            let local_job = self.local_job.take().map(|(number, _)| number);
            match local_job.or_else(|| self.take_job()) {
                Some(job) => worker.submit(job),
                None => break,
            }
        }
        self.workers = workers;
    }

    /// Gathers the workers' results, and takes back the jobs of workers that have failed.
    fn collect(&mut self) {
        if let Some(started) = self.started.take() {
            (self.workers, self.is_loading) = (started, false);
        }
        self.workers.retain_mut(|worker| {
            // The user's code may run for long, so only other jobs can be overdue.
            let is_alive = worker.collect(|job, result| drop(self.finished.insert(job, result)))
                && (self.runs_code || !worker.is_overdue());
            if !is_alive {
                self.requeued.extend(&worker.jobs);
            }
            is_alive
        });
    }

    /// Does one slice of work on the main thread.
    fn run_local_slice(&mut self) {
        let deadline = window::deadline(SLICE_MS);
        while !deadline.passed() {
            // Continue the unfinished job, or else start the next.
            let local_job = self.local_job.take();
            let local_job =
                local_job.or_else(|| self.take_job().map(|number| (number, (self.task)(number))));
            let Some((number, mut job)) = local_job else {
                return;
            };
            match job() {
                Some(result) => drop(self.finished.insert(number, result)),
                None => self.local_job = Some((number, job)),
            }
        }
    }
}
