//! Holds the results of the map "Which n and f work?", and presents them in words, as a picture and
//! as files.
//!
//! A [`BoundMap`] is a grid with one cell for each cluster size n and number of traitors f. Each
//! cell has a run for each attack, and shows the worst of these runs. A [`Survey`] pairs such a map
//! with the results that have arrived so far.
//!
//! The page makes the runs on its workers, while a figure or the command line makes them in slices.
//! All of these callers cache their latest results here, so that changing n or f repeats no run.

mod files;
mod mark;
mod picture;
mod steps;
mod words;

pub use mark::Mark;
pub(crate) use picture::Contents;
pub use words::short_number;

use quorumscope_engine::base::rng::mix;
use quorumscope_engine::declarations::metric::Metric;
use quorumscope_engine::declarations::overview::byzantine_count;
use quorumscope_engine::replay::slices::pause;
use quorumscope_engine::scenario::Scenario;
use quorumscope_systems::attack::with_servers;
use quorumscope_systems::bound_map::{Attempt, BoundMap, Cell, Cost, Measurement, worst};
use serde_json::Value;
use std::rc::Rc;

/// How many maps are kept, so that switching a setting back shows its map at once.
const MAX_KEPT: usize = 8;
/// The largest n and f on a figure's small map. This map shows the bound for three values of f, and
/// omits the large runs, which take most of the time.
const FIGURE_CORNER: Cell = Cell { n: 10, f: 3 };

thread_local! {
    /// The latest maps with their results, the oldest first.
    static KEPT: std::cell::Cell<Vec<Survey>> = const { std::cell::Cell::new(Vec::new()) };
}

/// Returns the cell for a scenario's n and f. The cell may lie outside the map.
#[must_use]
pub fn cell_of(scenario: &Scenario) -> Cell {
    Cell {
        n: scenario.servers(),
        f: byzantine_count(scenario) as u16,
    }
}

/// Returns the map that a figure shows: a small map, unless the scenario lies outside it.
#[must_use]
pub fn for_figure(scenario: &Scenario) -> BoundMap {
    let cell = cell_of(scenario);
    if cell.n <= FIGURE_CORNER.n && cell.f <= FIGURE_CORNER.f {
        BoundMap::up_to(scenario, FIGURE_CORNER)
    } else {
        BoundMap::new(scenario)
    }
}

/// A finished run of a map, with its result.
#[derive(Clone, Copy, Debug)]
pub struct MapRun<'a> {
    /// The cell and the attack of the run.
    pub attempt: Attempt,
    /// The outcome of the run.
    pub measurement: Measurement,
    result: &'a Value,
}

impl MapRun<'_> {
    /// Returns the mark that stands for the run's outcome.
    #[must_use]
    pub const fn mark(&self) -> Mark {
        Mark::of(self.measurement)
    }

    /// Returns a cost of the run, if the run tolerated the attack. A run that fails stops early or
    /// retries, so its cost cannot be compared with the others.
    #[must_use]
    pub fn cost(&self, cost: Cost) -> Option<f64> {
        let value = cost.in_result(self.result);
        value.filter(|_| self.mark() == Mark::Tolerated)
    }
}

/// A map with its results so far.
#[derive(Clone)]
pub struct Survey {
    /// The runs to make.
    pub map: Rc<BoundMap>,
    /// The most traitors that theory tolerates, by n.
    tolerated: Rc<[u16]>,
    /// The results of the jobs, in the order of the runs, and the outcome that each of them states.
    results: Rc<Vec<Value>>,
    measurements: Rc<Vec<Measurement>>,
}

impl PartialEq for Survey {
    fn eq(&self, other: &Self) -> bool {
        // Results are only ever appended, so their number identifies the state of a survey.
        Rc::ptr_eq(&self.map, &other.map) && self.done() == other.done()
    }
}

impl Survey {
    /// Creates a survey of `map`, starting from the cached results if there are any.
    #[must_use]
    pub fn of(map: BoundMap) -> Self {
        let kept = KEPT.take();
        let found = kept.iter().find(|survey| survey.map.has_same_runs(&map));
        let survey = found.cloned().unwrap_or_else(|| Self::empty(map));
        KEPT.set(kept);
        survey
    }

    fn empty(map: BoundMap) -> Self {
        let sizes = map.sizes();
        // The table is indexed by n from 0. Sizes below the map's smallest repeat the value for the
        // smallest.
        let tolerated = |n| map.tolerated_in_theory(u16::max(n, *sizes.start()));
        Self {
            tolerated: (0..=*sizes.end()).map(tolerated).collect(),
            map: Rc::new(map),
            results: Rc::default(),
            measurements: Rc::default(),
        }
    }

    /// Adds the results of the next runs, and keeps them for [`Self::of`].
    pub fn add(&mut self, results: &[Value]) {
        let mut kept = KEPT.take();
        // Removing the kept copy first spares copying the results that it shares.
        kept.retain(|survey| !Rc::ptr_eq(&survey.map, &self.map));
        let measurements = results.iter().map(|result| self.map.measurement(result));
        Rc::make_mut(&mut self.measurements).extend(measurements);
        Rc::make_mut(&mut self.results).extend_from_slice(results);
        if kept.len() >= MAX_KEPT {
            kept.remove(0);
        }
        kept.push(self.clone());
        KEPT.set(kept);
    }

    /// Makes the remaining runs, in [slices](quorumscope_engine::replay::slices).
    pub async fn completed(mut self) -> Self {
        let task = BoundMap::clone(&self.map).into_task();
        while !self.is_complete() {
            let mut job = task(self.done() as u64);
            // Each call runs one slice of the job, and the last call returns the result.
            let result = loop {
                pause().await;
                if let Some(result) = job() {
                    break result;
                }
            };
            self.add(&[result]);
        }
        self
    }

    /// Returns the key and the value of this survey's entry in the file that the build stores for
    /// figures.
    #[must_use]
    pub fn stored(&self) -> (String, Value) {
        (self.key(), self.results.to_vec().into())
    }

    /// Takes the remaining results from a file of [`Self::stored`] entries, if the file has this
    /// map.
    pub(crate) fn restore(&mut self, file: &Value) {
        let stored = file[self.key()].as_array();
        if let Some(results) = stored.filter(|all| all.len() == self.map.attempts().len()) {
            self.add(&results[self.done()..]);
        }
    }

    /// Returns a key that all maps with the same runs share.
    fn key(&self) -> String {
        let scenario = |n| with_servers(self.map.scenario(), n).canonical();
        let text = Value::from_iter(self.map.sizes().map(scenario)).to_string();
        let digest = text
            .bytes()
            .fold(0, |digest, byte| mix(digest ^ u64::from(byte)));
        format!("bound-{digest:x}")
    }

    /// Returns how many runs have a result.
    #[must_use]
    pub fn done(&self) -> usize {
        self.results.len()
    }

    /// Returns whether every run has a result.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        self.done() >= self.map.attempts().len()
    }

    /// Whether the map has runs for a cell.
    #[must_use]
    pub fn has(&self, cell: Cell) -> bool {
        !self.map.runs_of(cell).is_empty()
    }

    /// The cells that have runs, by f and then by n.
    fn cells(&self) -> impl Iterator<Item = Cell> {
        let cells = self.map.attempts().chunk_by(|a, b| a.cell == b.cell);
        cells.map(|attempts| attempts[0].cell)
    }

    /// Whether theory says that a cell's traitors can be tolerated.
    #[must_use]
    pub fn is_within_bound(&self, cell: Cell) -> bool {
        let tolerated = self.tolerated.get(usize::from(cell.n));
        tolerated.is_some_and(|max_traitors| cell.f <= *max_traitors)
    }

    /// Returns whether the line of the bound runs between `cell`, inside the bound, and
    /// `neighbour`.
    #[must_use]
    pub fn is_at_bound(&self, cell: Cell, neighbour: Cell) -> bool {
        self.is_within_bound(cell) && !self.is_within_bound(neighbour)
    }

    /// The run with this number, once it has a result.
    #[must_use]
    pub fn run(&self, number: usize) -> Option<MapRun<'_>> {
        Some(MapRun {
            attempt: *self.map.attempts().get(number)?,
            measurement: *self.measurements.get(number)?,
            result: self.results.get(number)?,
        })
    }

    /// Returns the worst run of a cell, once all of the cell's runs are done. The cell shows and
    /// plays this run.
    #[must_use]
    pub fn worst(&self, cell: Cell) -> Option<MapRun<'_>> {
        let runs = self.map.runs_of(cell);
        self.run(runs.start + worst(self.measurements.get(runs)?)?)
    }

    /// Returns the worst run of each finished cell.
    fn shown_runs(&self) -> impl Iterator<Item = MapRun<'_>> {
        self.cells().filter_map(|cell| self.worst(cell))
    }

    /// Returns the marks that appear on the map, in the order of the legend.
    #[must_use]
    pub fn marks(&self) -> Vec<Mark> {
        let used = Vec::from_iter(self.shown_runs().map(|run| run.mark()));
        Vec::from_iter(Mark::ALL.into_iter().filter(|mark| used.contains(mark)))
    }

    /// The metric of a cost, if the system measures it.
    #[must_use]
    pub fn metric(&self, cost: Cost) -> Option<&'static Metric> {
        cost.metric(self.map.scenario().spec.name)
    }
}
