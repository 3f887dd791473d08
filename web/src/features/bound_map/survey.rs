//! Simulates the runs of a bound map on a pool of workers, and collects their results in a
//! `Survey`.
//!
//! The work starts once the settings have stopped changing, and is abandoned when the map is no
//! longer shown.

use crate::browser::pool::Pool;
use crate::browser::window::deadline;
use gloo_timers::callback::Timeout;
use quorumscope_engine::scenario::Scenario;
use quorumscope_model::bound_map::Survey;
use quorumscope_systems::bound_map::{BoundMap, KIND};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The least time between two redraws while results arrive, in milliseconds.
const REDRAW_MS: f64 = 100.0;
/// How long a setting must stay unchanged before its map is started, in milliseconds. Dragging a
/// slider would otherwise start new workers for each of its values.
const REST_MS: u32 = 150;

/// Returns the survey of a scenario's map, with the results so far. The calling component renders
/// again as more results arrive.
#[hook]
pub(super) fn use_survey(scenario: &Rc<Scenario>) -> Survey {
    // A scenario that differs only in n or f has the same survey, so the work on that survey
    // continues.
    let initial = use_memo(Rc::clone(scenario), |scenario| {
        Survey::of(BoundMap::new(scenario))
    });
    let latest = use_state(|| None::<Survey>);
    // A reported survey is used only if it belongs to this map and has more results.
    let is_newer =
        |latest: &&Survey| Rc::ptr_eq(&latest.map, &initial.map) && latest.done() > initial.done();
    let survey = latest.as_ref().filter(is_newer).unwrap_or(&initial).clone();
    let report = latest.setter();
    let unfinished = survey.clone();
    use_effect_with(Rc::as_ptr(&survey.map), move |_| {
        let is_over = Rc::new(Cell::new(false));
        let on_removal = Rc::clone(&is_over);
        let timer = (!unfinished.is_complete()).then(|| {
            Timeout::new(REST_MS, move || {
                spawn_local(measure(unfinished, report, is_over));
            })
        });
        move || {
            drop(timer);
            on_removal.set(true);
        }
    });
    survey
}

/// Simulates the remaining runs of a map and passes the progress to `report`, until the map is
/// complete or `is_over` is set.
async fn measure(
    mut survey: Survey,
    report: UseStateSetter<Option<Survey>>,
    is_over: Rc<Cell<bool>>,
) {
    let map = Rc::clone(&survey.map);
    let jobs = survey.done() as u64..map.attempts().len() as u64;
    let task = BoundMap::clone(&map).into_task();
    let mut pool = Pool::with_task(task, KIND, &map.to_value(), jobs);
    let mut next_redraw = deadline(0.0);
    while let Some(results) = pool.results().await {
        if is_over.get() {
            return;
        }
        survey.add(&results);
        if next_redraw.passed() || survey.is_complete() {
            report.set(Some(survey.clone()));
            next_redraw = deadline(REDRAW_MS);
        }
    }
}
