//! Files of text: written piece by piece, so that the page lives on meanwhile, packed and unpacked.

use js_sys::{Array, Function, Reflect, Uint8Array};
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::export::recorded::{MOST_BYTES, MOST_EVENTS};
use quorumscope_core::export::{self, Piece, Stretch, find, source};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    Blob, BlobPropertyBag, ReadableStream, ReadableStreamDefaultReader, ReadableStreamReadResult,
    Response,
};

/// So many steps of a run are written at once; a while has many of them.
const STEPS: u64 = 500;

/// A file that is being written. The browser holds what is done of it, outside of all programs.
#[wasm_bindgen]
pub struct Writing {
    run: export::Writing,
    format: &'static export::Format,
    head: String,
    pieces: Array,
    over: bool,
}

/// Begins to write the stretch of a scenario document between two instants in microseconds.
///
/// # Errors
/// Says in words what is refused, and why.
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
        head: String::new(),
        pieces: Array::new(),
        over: false,
    })
}

#[wasm_bindgen]
impl Writing {
    /// Goes on for some milliseconds; true when all is written.
    ///
    /// # Errors
    /// Says in words what the format cannot hold.
    pub fn go_on(&mut self, ms: f64) -> Result<bool, JsValue> {
        let end = js_sys::Date::now() + ms;
        let mut text = String::new();
        while !self.over && js_sys::Date::now() <= end {
            let piece = self.run.go_on(STEPS);
            match piece.map_err(|problem| problem.to_string())? {
                Piece::More(more) => text += &more,
                Piece::Last(more, head) => {
                    text += &more;
                    self.head = head;
                    self.over = true;
                }
            }
        }
        if !text.is_empty() {
            let piece = blob(&text, self.format.mime)?;
            self.pieces.push(&piece);
        }
        Ok(self.over)
    }

    /// How much of it is done, from 0 to 1.
    #[must_use]
    pub fn part(&self) -> f64 {
        self.run.part()
    }

    /// How its name ends.
    #[must_use]
    pub fn extension(&self) -> String {
        self.format.extension.into()
    }

    /// Whether the page would open it again, if it is one that can be opened.
    #[must_use]
    pub fn opens(&self) -> bool {
        let bytes = self.pieces.iter().filter_map(|piece| piece.dyn_into().ok());
        let bytes: f64 = bytes.map(|piece: Blob| piece.size()).sum();
        self.format.name != "trace" || bytes < MOST_BYTES as f64 && self.run.events() <= MOST_EVENTS
    }

    /// The file, once all is written.
    ///
    /// # Errors
    /// Those of the browser.
    pub fn file(&self) -> Result<Blob, JsValue> {
        let parts = Array::of1(&self.head.as_str().into()).concat(&self.pieces);
        Blob::new_with_blob_sequence_and_options(&parts, &kind(self.format.mime))
    }
}

fn kind(mime: &str) -> BlobPropertyBag {
    let kind = BlobPropertyBag::new();
    kind.set_type(mime);
    kind
}

/// Text as something that can be kept.
///
/// # Errors
/// Those of the browser.
#[wasm_bindgen]
pub fn blob(text: &str, mime: &str) -> Result<Blob, JsValue> {
    Blob::new_with_str_sequence_and_options(&Array::of1(&text.into()), &kind(mime))
}

/// The same file, packed with gzip.
///
/// # Errors
/// Those of the browser.
#[wasm_bindgen]
pub async fn gzip(file: Blob) -> Result<JsValue, JsValue> {
    let packed = through(&file, "CompressionStream")?;
    let packed = Response::new_with_opt_readable_stream(Some(&packed))?;
    JsFuture::from(packed.blob()?).await
}

/// The text of a file, in any usual encoding and optionally compressed with gzip.
///
/// # Errors
/// Refuses what is too long, and what the browser cannot read.
#[wasm_bindgen]
pub async fn text_of(file: Blob) -> Result<JsValue, JsValue> {
    let long = || JsValue::from("is longer than 64 MB: record a shorter stretch");
    let limit = MOST_BYTES as f64;
    if file.size() > limit {
        return Err(long());
    }
    let head = JsFuture::from(file.slice_with_i32_and_i32(0, 2)?.array_buffer()).await?;
    let plain = match Uint8Array::new(&head).to_vec().as_slice() {
        [0x1f, 0x8b] => unpacked(&file, limit).await?.ok_or_else(long)?,
        _ => file,
    };
    let bytes = Uint8Array::new(&JsFuture::from(plain.array_buffer()).await?).to_vec();
    let text = source::decode(&bytes).map_err(|problem| problem.to_string())?;
    Ok(text.into())
}

/// What a packed file holds; `None` as soon as that is more than `limit` bytes.
async fn unpacked(file: &Blob, limit: f64) -> Result<Option<Blob>, JsValue> {
    let stream = through(file, "DecompressionStream")?;
    let reader: ReadableStreamDefaultReader = stream.get_reader().unchecked_into();
    let (pieces, mut size) = (Array::new(), 0.0);
    loop {
        let read = JsFuture::from(reader.read()).await;
        let read = read.map_err(|_| "is a damaged gzip file")?;
        let read: ReadableStreamReadResult = read.unchecked_into();
        if read.get_done().unwrap_or(true) {
            return Blob::new_with_u8_array_sequence(&pieces).map(Some);
        }
        let piece: Uint8Array = read.get_value().unchecked_into();
        size += f64::from(piece.length());
        if size > limit {
            return Ok(None);
        }
        pieces.push(&piece);
    }
}

/// A file as it leaves the browser's own packer or unpacker, where it has one.
fn through(file: &Blob, class: &str) -> Result<ReadableStream, JsValue> {
    let class: Function = Reflect::get(&js_sys::global(), &class.into())?
        .dyn_into()
        .map_err(|_| "needs a newer browser, which knows gzip")?;
    let pair = Reflect::construct(&class, &Array::of1(&"gzip".into()))?;
    Ok(file.stream().pipe_through(pair.unchecked_ref()))
}
