//! Writes and reads gzip files through the browser's compression streams.

use js_sys::{Array, Function, Reflect, Uint8Array};
use quorumscope_engine::t;
use quorumscope_export::recorded::MAX_BYTES;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    Blob, ReadableStream, ReadableStreamDefaultReader, ReadableStreamReadResult, Response,
};

/// Returns whether the browser has `CompressionStream`.
pub(crate) fn is_supported() -> bool {
    Reflect::has(&js_sys::global(), &"CompressionStream".into()).unwrap_or(false)
}

/// Compresses a file with gzip.
pub(crate) async fn compress(file: &Blob) -> Result<Blob, JsValue> {
    let compressed = pipe_through_gzip(file, "CompressionStream")?;
    let compressed = Response::new_with_opt_readable_stream(Some(&compressed))?;
    JsFuture::from(compressed.blob()?).await?.dyn_into()
}

/// Reads the bytes of a file, and decompresses them if they are in gzip format. Fails if the result
/// would be too large.
pub(crate) async fn bytes_of(file: Blob) -> Result<Vec<u8>, JsValue> {
    let too_long = || JsValue::from(t!("is longer than 64 MB: record a shorter time range"));
    let limit = MAX_BYTES as f64;
    if file.size() > limit {
        return Err(too_long());
    }
    // A gzip file begins with the bytes 1f 8b.
    let head = JsFuture::from(file.slice_with_i32_and_i32(0, 2)?.array_buffer()).await?;
    let plain = match Uint8Array::new(&head).to_vec().as_slice() {
        [0x1f, 0x8b] => gunzip(&file, limit).await?.ok_or_else(too_long)?,
        _ => file,
    };
    Ok(Uint8Array::new(&JsFuture::from(plain.array_buffer()).await?).to_vec())
}

/// Decompresses a file. Returns `None` as soon as the output exceeds `limit` bytes.
async fn gunzip(file: &Blob, limit: f64) -> Result<Option<Blob>, JsValue> {
    let stream = pipe_through_gzip(file, "DecompressionStream")?;
    let reader: ReadableStreamDefaultReader = stream.get_reader().unchecked_into();
    let chunks = Array::new();
    let mut size = 0.0;
    loop {
        let result = JsFuture::from(reader.read()).await;
        let result = result.map_err(|_| t!("is a damaged gzip file"))?;
        let result: ReadableStreamReadResult = result.unchecked_into();
        if result.get_done().unwrap_or(true) {
            return Blob::new_with_u8_array_sequence(&chunks).map(Some);
        }
        let chunk: Uint8Array = result.get_value().unchecked_into();
        size += f64::from(chunk.length());
        if size > limit {
            return Ok(None);
        }
        chunks.push(&chunk);
    }
}

/// Pipes a file through the browser's `CompressionStream` or `DecompressionStream`.
fn pipe_through_gzip(file: &Blob, class: &str) -> Result<ReadableStream, JsValue> {
    let class: Function = Reflect::get(&js_sys::global(), &class.into())?
        .dyn_into()
        .map_err(|_| t!("needs a newer browser that supports gzip"))?;
    let pair = Reflect::construct(&class, &Array::of1(&"gzip".into()))?;
    Ok(file.stream().pipe_through(pair.unchecked_ref()))
}
