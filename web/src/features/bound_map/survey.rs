//! Runs a map on the pool of workers, and keeps the results of the latest maps.

use crate::browser::pool::Pool;
use crate::browser::window::deadline;
use quorumscope_engine::scenario::Scenario;
use quorumscope_systems::bound_map::{Attempt, BoundMap, Cell, KIND, Measurement, worst};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The least time between two redraws while results arrive, in milliseconds.
const REDRAW_MS: f64 = 100.0;
/// How many maps are kept, so that switching a setting back shows its map at once.
const MAX_KEPT: usize = 8;

/// A map with its results so far.
#[derive(Clone)]
pub(super) struct Survey {
    pub(super) map: Rc<BoundMap>,
    /// The most traitors that theory tolerates, by n.
    tolerated: Rc<[u16]>,
    /// In the order of the runs.
    pub(super) results: Rc<Vec<Measurement>>,
}

impl PartialEq for Survey {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.map, &other.map) && self.results.len() == other.results.len()
    }
}

impl Survey {
    fn new(map: BoundMap) -> Self {
        let sizes = map.sizes();
        let tolerated = |n| map.tolerated_in_theory(u16::max(n, *sizes.start()));
        Self {
            tolerated: (0..=*sizes.end()).map(tolerated).collect(),
            map: Rc::new(map),
            results: Rc::default(),
        }
    }

    pub(super) fn is_complete(&self) -> bool {
        self.results.len() == self.map.attempts().len()
    }

    /// Whether the map has runs for a cell.
    pub(super) fn has(&self, cell: Cell) -> bool {
        !self.map.runs_of(cell).is_empty()
    }

    /// Whether theory says that a cell's traitors can be tolerated.
    pub(super) fn is_within_bound(&self, cell: Cell) -> bool {
        let tolerated = self.tolerated.get(usize::from(cell.n));
        tolerated.is_some_and(|most| cell.f <= *most)
    }

    /// The runs of a cell, each with its result once that has arrived.
    pub(super) fn runs(&self, cell: Cell) -> impl Iterator<Item = (Attempt, Option<Measurement>)> {
        let run = |run: usize| (self.map.attempts()[run], self.results.get(run).copied());
        self.map.runs_of(cell).map(run)
    }

    /// The worst run of a cell, once all of them are done.
    pub(super) fn worst(&self, cell: Cell) -> Option<(Attempt, Measurement)> {
        let runs = self.map.runs_of(cell);
        let run = runs.start + worst(self.results.get(runs)?)?;
        Some((self.map.attempts()[run], self.results[run]))
    }
}

/// The kept maps; the last is the one that is shown.
type Kept = Rc<RefCell<Vec<Survey>>>;

/// Measures the map of a scenario, and renders again as results arrive. `None` suspends the work.
#[hook]
pub(super) fn use_survey(scenario: Option<Rc<Scenario>>) -> Option<Survey> {
    let kept: Kept = use_mut_ref(Vec::new);
    let redraw = use_force_update();
    let map = use_memo(scenario, |scenario| {
        scenario
            .as_ref()
            .map(|scenario| select(&kept, BoundMap::new(scenario)))
    });
    use_effect_with(Option::clone(&map), {
        let kept = Rc::clone(&kept);
        move |map| {
            let is_over = Rc::new(std::cell::Cell::new(false));
            if map.is_some() {
                spawn_local(measure(kept, redraw, Rc::clone(&is_over)));
            }
            move || is_over.set(true)
        }
    });
    kept.borrow().last().filter(|_| map.is_some()).cloned()
}

/// Makes a map the last of those kept, with the results that it already has.
fn select(kept: &Kept, map: BoundMap) -> Rc<BoundMap> {
    let mut all = kept.take();
    let survey = match all.iter().position(|it| it.map.has_same_runs(&map)) {
        Some(index) => all.remove(index),
        None => Survey::new(map),
    };
    if all.len() >= MAX_KEPT {
        all.remove(0);
    }
    let map = Rc::clone(&survey.map);
    all.push(survey);
    kept.replace(all);
    map
}

/// Does the remaining runs of the last map, until it is complete or no longer shown.
async fn measure(kept: Kept, redraw: UseForceUpdateHandle, is_over: Rc<std::cell::Cell<bool>>) {
    let shown = || kept.borrow().last().cloned();
    let Some(mut survey) = shown().filter(|it| !it.is_complete()) else {
        return;
    };
    let map = Rc::clone(&survey.map);
    let jobs = survey.results.len() as u64..map.attempts().len() as u64;
    let task = BoundMap::clone(&map).into_task();
    let mut pool = Pool::with_task(task, KIND, &map.to_value(), jobs);
    let mut due = deadline(0.0);
    while let Some(results) = pool.results().await {
        // The effect that sets `is_over` may run some time after another map is selected.
        if is_over.get() || shown().as_ref() != Some(&survey) {
            return;
        }
        Rc::make_mut(&mut survey.results)
            .extend(results.iter().map(|result| map.measurement(result)));
        let mut all = kept.take();
        all.pop();
        all.push(survey.clone());
        kept.replace(all);
        if due.passed() || survey.is_complete() {
            redraw.force_update();
            due = deadline(REDRAW_MS);
        }
    }
}
