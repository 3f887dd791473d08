//! The worker module, a separate wasm module for the work that needs all systems. It is loaded on
//! demand.
//!
//! Web Workers load the module for their jobs, and the page loads it for exports and imports of
//! whole runs. A run is a pure function of its scenario, so the scenario is all that the page hands
//! over.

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
