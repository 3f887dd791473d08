//! Packs files into a zip archive, and supplies the script that a SCORM package adds to the page.

use js_sys::{Array, Uint8Array};
use std::io::{Cursor, Write};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::{Blob, BlobPropertyBag};
use zip::result::ZipResult;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

/// A zip archive of files, each given as a pair of its path and its bytes.
///
/// # Errors
/// If a path occurs twice.
#[wasm_bindgen]
pub fn zip(files: &Array) -> Result<Blob, JsValue> {
    let bytes = pack(files).map_err(|error| error.to_string())?;
    let kind = BlobPropertyBag::new();
    kind.set_type("application/zip");
    let parts = Array::of1(&Uint8Array::from(bytes.as_slice()));
    Blob::new_with_u8_array_sequence_and_options(&parts, &kind)
}

fn pack(files: &Array) -> ZipResult<Vec<u8>> {
    let options = SimpleFileOptions::default()
        .compression_method(CompressionMethod::Deflated)
        .unix_permissions(0o644);
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    for file in files.iter().map(|file| Array::from(&file)) {
        archive.start_file(file.get(0).as_string().unwrap_or_default(), options)?;
        archive.write_all(&Uint8Array::new(&file.get(1)).to_vec())?;
    }
    Ok(archive.finish()?.into_inner())
}

/// The script that reports a learner's progress to a learning management system.
#[wasm_bindgen]
#[must_use]
pub fn lms_script() -> String {
    include_str!("../../../static/lms.js").into()
}
