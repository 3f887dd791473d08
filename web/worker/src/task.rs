//! Runs jobs in a Web Worker, for a counterexample search, its shrinking, a parameter sweep, a map
//! of the bound or the tests of a lab.
//!
//! The worker's script reads the task once with [`Jobs::read`], and then calls [`Jobs::work`]
//! repeatedly for each job number that the page sends.

use crate::language::translated;
use quorumscope_course::lesson::lab_task;
use quorumscope_exploration::search::{SHRINK_KIND, shrink_task};
use quorumscope_exploration::task::{self, Job, Task};
use quorumscope_systems::bound_map::{self, BoundMap};
use wasm_bindgen::prelude::wasm_bindgen;

/// A task, and its job in progress.
#[wasm_bindgen]
pub struct Jobs {
    task: Task,
    current: Option<Job>,
}

#[wasm_bindgen]
impl Jobs {
    /// Reads a task of a given kind from its JSON text.
    ///
    /// # Errors
    /// Says why the task is invalid.
    pub fn read(kind: &str, document: &str) -> Result<Self, String> {
        let document = serde_json::from_str(document).map_err(|error| error.to_string())?;
        let task = match kind {
            bound_map::KIND => BoundMap::from_value(&document).map(BoundMap::into_task),
            SHRINK_KIND => shrink_task(&document),
            lab_task::FEEDBACK | lab_task::VERDICTS => lab_task::read(kind, &document),
            _ => task::read(kind, &document),
        };
        Ok(Self {
            task: task.map_err(|problem| problem.to_string())?,
            current: None,
        })
    }

    /// Starts or continues a job for about `ms` milliseconds. Returns the job's result as JSON once
    /// the job is done.
    pub fn work(&mut self, number: f64, ms: f64) -> Option<String> {
        translated(|| self.continue_job(number, ms))
    }
}

impl Jobs {
    fn continue_job(&mut self, number: f64, ms: f64) -> Option<String> {
        let deadline_ms = js_sys::Date::now() + ms;
        let start = || (self.task)(number as u64);
        let job = self.current.get_or_insert_with(start);
        loop {
            if let Some(result) = job() {
                self.current = None;
                return Some(result.to_string());
            }
            if js_sys::Date::now() >= deadline_ms {
                return None;
            }
        }
    }
}
