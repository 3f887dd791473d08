//! The work that needs all systems, as a separate wasm module that loads on demand.
//!
//! Web Workers load it for their jobs, and the page for exports and imports of whole runs. A run is
//! a pure function of its scenario, so the scenario is all that the page hands over.

pub mod export;
pub mod import;
pub mod language;
pub mod task;

use quorumscope_systems as systems;
use wasm_bindgen::prelude::wasm_bindgen;

/// Registers every system when the module loads.
#[wasm_bindgen(start)]
fn register_systems() {
    quorumscope_browser_sandbox::install();
    systems::load_every_system();
}
