//! File import and export, as a separate wasm module that the page loads on demand.
//!
//! A run is a pure function of its scenario, so the scenario is all that the page hands over.

pub mod archive;

mod captions;

pub mod film;

pub mod download;

pub mod language;

pub mod picture;

mod gif_encoder;

pub mod source;

pub mod task;

pub mod text;

use qrcodegen::{QrCode, QrCodeEcc};
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::export::recorded;
use quorumscope_core::systems;
use std::fmt::Write;
use wasm_bindgen::prelude::wasm_bindgen;

/// Registers every system when the module loads: a file can hold a run of any of them.
#[wasm_bindgen(start)]
fn register_systems() {
    quorumscope_browser_sandbox::install();
    systems::ALL.iter().copied().for_each(systems::add);
}

/// Parses a scenario or a recorded run; a recording is compared with its replay.
///
/// Returns the scenario document and, for a recording, whether the replay matches (`true` or
/// `false`), a description of the comparison, and the first event that differs.
///
/// # Errors
/// Describes the parse error and its position.
#[wasm_bindgen]
pub fn read(text: &str, present: &str) -> Result<Vec<String>, String> {
    let describe = |problem: quorumscope_core::engine::base::problem::Problem| problem.to_string();
    let present = Scenario::parse(present).map_err(describe)?;
    // Read in English first, because recordings are in English. On an error, read again in the
    // page's language to get a translated message.
    let attempt = || recorded::read(text, &present).map_err(describe);
    let found = attempt().or_else(|_| language::translated(attempt))?;
    let mut result = vec![found.scenario.to_value().to_string()];
    if let Some(verdict) = found.verdict {
        let event = verdict.event.map(|event| event.to_string());
        result.extend([
            verdict.same.to_string(),
            verdict.says,
            event.unwrap_or_default(),
        ]);
    }
    Ok(result)
}

/// Encodes text as a QR code. Returns its side length in modules, and an SVG path of the dark
/// modules.
///
/// # Errors
/// If the text is too long for a QR code.
#[wasm_bindgen]
pub fn qr(text: &str) -> Result<Vec<String>, String> {
    let code = QrCode::encode_text(text, QrCodeEcc::Low).map_err(|_| {
        format!(
            "{} characters are too many: a QR code holds at most 2,953",
            text.len()
        )
    })?;
    let mut path = String::new();
    for y in 0..code.size() {
        for x in (0..code.size()).filter(|x| code.get_module(*x, y)) {
            let _ = write!(path, "M{x} {y}h1v1h-1z");
        }
    }
    Ok(vec![code.size().to_string(), path])
}
