//! Runs a sweep on the pool of workers, keeps its results, and shows its progress.
//!
//! The results outlive the workers. A sweep that was cancelled, or whose dialog was closed, can
//! therefore continue from where it stopped.

use crate::browser::pool::Pool;
use crate::browser::window::deadline;
use quorumscope_engine::t;
use quorumscope_exploration::sweep::{Results, Row};
use serde_json::Value;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The least time between two redraws while results arrive, in milliseconds.
const REDRAW: f64 = 150.0;

/// A sweep's results so far.
struct SweepProgress {
    document: Rc<Value>,
    results: Results,
    /// The time that the sweep's runs have taken so far, in milliseconds.
    elapsed: f64,
    is_cancelled: bool,
}

/// A handle to the progress of the latest valid sweep.
#[derive(Clone)]
pub(super) struct SweepJob {
    state: Rc<RefCell<Option<SweepProgress>>>,
    redraw: UseForceUpdateHandle,
}

/// Runs a sweep while the dialog is open. `empty` is its initial result set; existing results are
/// kept unless the sweep changes.
#[hook]
pub(super) fn use_job(empty: Option<&Results>, is_open: bool) -> SweepJob {
    let job = SweepJob {
        state: use_mut_ref(|| None),
        redraw: use_force_update(),
    };
    if let Some(empty) = empty
        && is_open
    {
        let document = Rc::new(empty.sweep().to_value());
        if job.key().as_ref() != Some(&document) {
            let results = empty.clone();
            job.state.replace(Some(SweepProgress {
                document,
                results,
                elapsed: 0.0,
                is_cancelled: false,
            }));
        }
    }
    let is_wanted = is_open && empty.is_some() && job.is_running();
    use_effect_with(job.key().filter(|_| is_wanted), {
        let job = job.clone();
        move |document: &Option<Rc<Value>>| {
            let is_over = Rc::new(Cell::new(false));
            if let Some(document) = document {
                spawn_local(job.run(Rc::clone(document), Rc::clone(&is_over)));
            }
            move || is_over.set(true)
        }
    });
    job
}

impl SweepJob {
    /// Returns the sweep's document, which identifies the sweep.
    pub(super) fn key(&self) -> Option<Rc<Value>> {
        self.state
            .borrow()
            .as_ref()
            .map(|state| Rc::clone(&state.document))
    }

    pub(super) fn read<T>(&self, read: impl FnOnce(&Results) -> T) -> Option<T> {
        self.state
            .borrow()
            .as_ref()
            .map(|state| read(&state.results))
    }

    fn update(&self, change: impl FnOnce(&mut SweepProgress)) {
        if let Some(mut state) = self.state.take() {
            change(&mut state);
            self.state.replace(Some(state));
        }
    }

    pub(super) fn is_running(&self) -> bool {
        let state = self.state.borrow();
        let is_due = |state: &SweepProgress| state.results.done() < state.results.sweep().runs();
        state
            .as_ref()
            .is_some_and(|state| !state.is_cancelled && is_due(state))
    }

    /// Simulates the remaining runs. Results arrive in the order of their jobs, so the number of
    /// results is also the index of the next job.
    async fn run(self, document: Rc<Value>, is_over: Rc<Cell<bool>>) {
        let jobs = self
            .read(|results| results.done()..results.sweep().runs())
            .unwrap_or_default();
        let Ok(mut pool) = Pool::start("sweep", &document, jobs) else {
            return;
        };
        let mut last_results_at = js_sys::Date::now();
        let mut next_redraw = deadline(0.0);
        while let Some(rows) = pool.results().await {
            // The effect that sets `is_over` may run some time after the click on Cancel.
            if is_over.get() || !self.is_running() || self.key().as_ref() != Some(&document) {
                return;
            }
            let now = js_sys::Date::now();
            let elapsed_ms = now - std::mem::replace(&mut last_results_at, now);
            self.update(|state| {
                state.elapsed += elapsed_ms;
                for row in &rows {
                    if let Some(row) = Row::from_value(state.results.sweep(), row) {
                        state.results.add(row);
                    }
                }
            });
            if next_redraw.passed() {
                self.redraw.force_update();
                next_redraw = deadline(REDRAW);
            }
        }
        self.redraw.force_update();
    }

    /// Renders the sweep's progress and speed, with the button that cancels or continues it.
    pub(super) fn progress(&self) -> Html {
        let state = self.state.borrow();
        let Some(state) = state.as_ref() else {
            return Html::default();
        };
        let done = state.results.done();
        let all = state.results.sweep().runs();
        let rate = (done as f64 * 1000.0 / state.elapsed.max(1.0)).round();
        let job = self.clone();
        let onclick = Callback::from(move |_| {
            job.update(|state| state.is_cancelled = !state.is_cancelled);
            job.redraw.force_update();
        });
        let (state_name, status) = match (done == all, state.is_cancelled) {
            (true, _) => ("done", t!("The sweep is complete.")),
            (false, true) => ("cancelled", t!("The sweep is cancelled.")),
            (false, false) => ("running", ""),
        };
        html! {
            <div class="sweep-progress" data-state={state_name}>
                if done < all {
                    <button type="button" class="button" {onclick}>{ if state.is_cancelled { t!("Continue") } else { t!("Cancel") } }</button>
                    <progress max={all.to_string()} value={done.to_string()} aria-label={t!("Progress of the sweep")} />
                }
                <span>{ t!("{done} of {all} runs, {rate} per second", done, all, rate) }</span>
                <span class="visually-hidden" role="status">{ status }</span>
            </div>
        }
    }
}
