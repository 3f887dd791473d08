//! Text files: incremental export that keeps the page responsive, and gzip compression.

use js_sys::{Array, Function, Reflect, Uint8Array};
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::export::recorded::{MAX_BYTES, MAX_EVENTS};
use quorumscope_core::export::{self, Piece, Stretch, find, source};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    Blob, BlobPropertyBag, ReadableStream, ReadableStreamDefaultReader, ReadableStreamReadResult,
    Response,
};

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

/// Starts to export a scenario's run from `from` to `to`, in microseconds.
///
/// # Errors
/// Describes why the scenario or format is rejected.
#[wasm_bindgen]
pub fn begin(document: &str, format: &str, from: f64, to: f64) -> Result<Writing, String> {
    let scenario = Scenario::parse(document).map_err(|problem| problem.to_string())?;
    let format = find(format).ok_or_else(|| format!("no format {format}"))?;
    let stretch = Stretch {
        from: Time(from as u64),
        to: Time(to as u64),
    };
    let run = export::Writing::new(&scenario, format, stretch);
    Ok(Writing {
        run: run.map_err(|problem| problem.to_string())?,
        format,
        // A single step of the user's code may outlast the budget.
        steps_per_chunk: scenario.code().map_or(STEPS_PER_CHUNK, |_| 1),
        head: String::new(),
        chunks: Array::new(),
        done: false,
    })
}

#[wasm_bindgen]
impl Writing {
    /// Continues for about `ms` milliseconds; returns true once the export is complete.
    ///
    /// # Errors
    /// If the format cannot represent the run.
    pub fn go_on(&mut self, ms: f64) -> Result<bool, JsValue> {
        let end = js_sys::Date::now() + ms;
        let mut text = String::new();
        while !self.done && js_sys::Date::now() <= end {
            let piece = self.run.go_on(self.steps_per_chunk);
            match piece.map_err(|problem| problem.to_string())? {
                Piece::More(more) => text += &more,
                Piece::Last(more, head) => {
                    text += &more;
                    self.head = head;
                    self.done = true;
                }
            }
        }
        if !text.is_empty() {
            let piece = blob(&text, self.format.mime)?;
            self.chunks.push(&piece);
        }
        Ok(self.done)
    }

    /// The progress, from 0 to 1.
    #[must_use]
    pub fn part(&self) -> f64 {
        self.run.part()
    }

    /// The file name extension.
    #[must_use]
    pub fn extension(&self) -> String {
        self.format.extension.into()
    }

    /// False for a trace that is too large for the page to import again.
    #[must_use]
    pub fn opens(&self) -> bool {
        let bytes = self.chunks.iter().filter_map(|piece| piece.dyn_into().ok());
        let bytes: f64 = bytes.map(|piece: Blob| piece.size()).sum();
        self.format.name != "trace" || bytes < MAX_BYTES as f64 && self.run.events() <= MAX_EVENTS
    }

    /// The file, once the export is complete.
    ///
    /// # Errors
    /// Propagates browser errors.
    pub fn file(&self) -> Result<Blob, JsValue> {
        let parts = Array::of1(&self.head.as_str().into()).concat(&self.chunks);
        Blob::new_with_blob_sequence_and_options(&parts, &blob_options(self.format.mime))
    }
}

fn blob_options(mime: &str) -> BlobPropertyBag {
    let kind = BlobPropertyBag::new();
    kind.set_type(mime);
    kind
}

/// Wraps text in a blob for download.
///
/// # Errors
/// Propagates browser errors.
#[wasm_bindgen]
pub fn blob(text: &str, mime: &str) -> Result<Blob, JsValue> {
    Blob::new_with_str_sequence_and_options(&Array::of1(&text.into()), &blob_options(mime))
}

/// Compresses a file with gzip.
///
/// # Errors
/// Propagates browser errors.
#[wasm_bindgen]
pub async fn gzip(file: Blob) -> Result<JsValue, JsValue> {
    let compressed = pipe_through_gzip(&file, "CompressionStream")?;
    let compressed = Response::new_with_opt_readable_stream(Some(&compressed))?;
    JsFuture::from(compressed.blob()?).await
}

/// The text of a file, in any usual encoding and optionally compressed with gzip.
///
/// # Errors
/// If the file is too large or cannot be decoded.
#[wasm_bindgen]
pub async fn text_of(file: Blob) -> Result<JsValue, JsValue> {
    let too_long = || JsValue::from("is longer than 64 MB: record a shorter stretch");
    let limit = MAX_BYTES as f64;
    if file.size() > limit {
        return Err(too_long());
    }
    let head = JsFuture::from(file.slice_with_i32_and_i32(0, 2)?.array_buffer()).await?;
    let plain = match Uint8Array::new(&head).to_vec().as_slice() {
        [0x1f, 0x8b] => gunzip(&file, limit).await?.ok_or_else(too_long)?,
        _ => file,
    };
    let bytes = Uint8Array::new(&JsFuture::from(plain.array_buffer()).await?).to_vec();
    let text = source::decode(&bytes).map_err(|problem| problem.to_string())?;
    Ok(text.into())
}

/// Decompresses a file; `None` as soon as the output exceeds `limit` bytes.
async fn gunzip(file: &Blob, limit: f64) -> Result<Option<Blob>, JsValue> {
    let stream = pipe_through_gzip(file, "DecompressionStream")?;
    let reader: ReadableStreamDefaultReader = stream.get_reader().unchecked_into();
    let (chunks, mut size) = (Array::new(), 0.0);
    loop {
        let read = JsFuture::from(reader.read()).await;
        let read = read.map_err(|_| "is a damaged gzip file")?;
        let read: ReadableStreamReadResult = read.unchecked_into();
        if read.get_done().unwrap_or(true) {
            return Blob::new_with_u8_array_sequence(&chunks).map(Some);
        }
        let piece: Uint8Array = read.get_value().unchecked_into();
        size += f64::from(piece.length());
        if size > limit {
            return Ok(None);
        }
        chunks.push(&piece);
    }
}

/// Pipes a file through the browser's `CompressionStream` or `DecompressionStream`.
fn pipe_through_gzip(file: &Blob, class: &str) -> Result<ReadableStream, JsValue> {
    let class: Function = Reflect::get(&js_sys::global(), &class.into())?
        .dyn_into()
        .map_err(|_| "needs a newer browser, which knows gzip")?;
    let pair = Reflect::construct(&class, &Array::of1(&"gzip".into()))?;
    Ok(file.stream().pipe_through(pair.unchecked_ref()))
}
