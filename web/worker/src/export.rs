//! Exports a run in slices, so that the page stays responsive.
//!
//! The page calls [`begin`], then calls [`Writing::go_on`] until the export is complete, and
//! finally takes the result from [`Writing::file`].

use js_sys::Array;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_export::recorded::{MAX_BYTES, MAX_EVENTS};
use quorumscope_export::{self as export, Piece, Size, Stretch, find};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, BlobPropertyBag};

/// The number of simulation steps between two checks of the time budget.
const STEPS_PER_CHUNK: u64 = 500;

/// An export in progress. Finished chunks are held as blobs, outside wasm memory.
#[wasm_bindgen]
pub struct Writing {
    run: export::Writing,
    format: &'static export::Format,
    steps_per_chunk: u64,
    head: String,
    chunks: Array,
    done: bool,
}

/// Starts to export a scenario's run from `from` to `to`, in microseconds. If `size` names a size,
/// a figure is fitted to it.
///
/// # Errors
///
/// Describes why the scenario or format is rejected.
#[wasm_bindgen]
pub fn begin(
    document: &str,
    format: &str,
    from: f64,
    to: f64,
    size: Option<String>,
) -> Result<Writing, String> {
    let scenario = Scenario::parse(document).map_err(|problem| problem.to_string())?;
    let format = find(format).ok_or_else(|| format!("no format {format}"))?;
    let stretch = Stretch {
        from: Time(from as u64),
        to: Time(to as u64),
    };
    let run = export::Writing::new(&scenario, format, stretch);
    let size = size.and_then(|name| Size::find(&name));
    Ok(Writing {
        run: run.map_err(|problem| problem.to_string())?.with_size(size),
        format,
        // A single step of the user's code may outlast the time budget, so the time is checked
        // after each step.
        steps_per_chunk: scenario.code().map_or(STEPS_PER_CHUNK, |_| 1),
        head: String::new(),
        chunks: Array::new(),
        done: false,
    })
}

/// Returns the message for a refused export. A message about the size is a whole sentence, and
/// needs no field name before it.
fn refusal(problem: &Problem) -> String {
    if problem.path == "size" {
        problem.message.clone()
    } else {
        problem.to_string()
    }
}

#[wasm_bindgen]
impl Writing {
    /// Continues the export for about `ms` milliseconds. Returns true once the export is complete.
    ///
    /// # Errors
    ///
    /// Fails if the format cannot represent the run.
    pub fn go_on(&mut self, ms: f64) -> Result<bool, JsValue> {
        let deadline_ms = js_sys::Date::now() + ms;
        let mut text = String::new();
        while !self.done && js_sys::Date::now() <= deadline_ms {
            let piece = self.run.go_on(self.steps_per_chunk);
            match piece.map_err(|problem| refusal(&problem))? {
                Piece::More(more) => text += &more,
                Piece::Last(more, head) => {
                    text += &more;
                    self.head = head;
                    self.done = true;
                }
            }
        }
        // Move this slice's text out of wasm memory.
        if !text.is_empty() {
            let piece = Blob::new_with_str_sequence(&Array::of1(&text.into()))?;
            self.chunks.push(&piece);
        }
        Ok(self.done)
    }

    /// Returns the progress, from 0 to 1.
    #[must_use]
    pub fn part(&self) -> f64 {
        self.run.part()
    }

    /// Returns the file name extension.
    #[must_use]
    pub fn extension(&self) -> String {
        self.format.extension.into()
    }

    /// Returns the warnings about the complete file, as sentences.
    #[must_use]
    pub fn warnings(&self) -> String {
        let sentence =
            |warning: &String| t!("Warning: {text}.", text = warning.trim_end_matches('.'));
        Vec::from_iter(self.run.warnings().iter().map(sentence)).join(" ")
    }

    /// Returns false for a trace that is too large for the page to import again, and true
    /// otherwise.
    #[must_use]
    pub fn opens(&self) -> bool {
        let bytes = self.chunks.iter().filter_map(|piece| piece.dyn_into().ok());
        let bytes: f64 = bytes.map(|piece: Blob| piece.size()).sum();
        self.format.name != "trace" || bytes < MAX_BYTES as f64 && self.run.events() <= MAX_EVENTS
    }

    /// Returns the file. Call this once the export is complete.
    ///
    /// # Errors
    ///
    /// Propagates browser errors.
    pub fn file(&self) -> Result<Blob, JsValue> {
        let parts = Array::of1(&self.head.as_str().into()).concat(&self.chunks);
        let options = BlobPropertyBag::new();
        options.set_type(self.format.mime);
        Blob::new_with_blob_sequence_and_options(&parts, &options)
    }
}
