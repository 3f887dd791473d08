//! The core as a wasm module for Node, so that its runs can be compared with native ones.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::actions;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world;
use quorumscope_export::report::report;
use quorumscope_systems as systems;
use quorumscope_systems::presets;
use wasm_bindgen::prelude::wasm_bindgen;

/// Registers the system `own`, whose JavaScript engine the caller provides.
#[wasm_bindgen(start)]
fn start() {
    quorumscope_browser_sandbox::install();
    systems::add(systems::own::SYSTEM);
}

/// Runs a scenario document to its end and returns the report, as `quorumscope run` prints it.
///
/// # Errors
/// Fails if the parser rejects the document.
#[wasm_bindgen]
pub fn run(document: &str) -> Result<String, String> {
    systems::add(quorumscope_echo::SYSTEM);
    let scenario = Scenario::parse(document).map_err(|problem| problem.to_string())?;
    let mut world = world::open(&scenario);
    while !world.run_until(Time::NEVER, 1 << 20) {}
    Ok(format!("{:#}", report(world.as_ref())))
}

/// Returns the documents of all presets.
#[wasm_bindgen]
#[must_use]
pub fn presets() -> Vec<String> {
    let documents = presets::known().into_iter().map(|preset| preset.document);
    documents.map(String::from).collect()
}

/// Returns the names of all systems, including one from outside the core.
#[wasm_bindgen]
#[must_use]
pub fn systems() -> Vec<String> {
    systems::add(quorumscope_echo::SYSTEM);
    let known = systems::known().into_iter();
    known.map(|spec| spec.name.into()).collect()
}

/// Returns the names of a system's Byzantine behaviours.
#[wasm_bindgen]
#[must_use]
pub fn behaviours(system: &str) -> Vec<String> {
    let offered = systems::find(system).map_or(&[][..], |spec| spec.behaviours);
    offered.iter().map(|one| one.name.into()).collect()
}

/// Returns the names of a system's script actions.
#[wasm_bindgen]
#[must_use]
pub fn faults(system: &str) -> Vec<String> {
    let fitting = systems::find(system)
        .into_iter()
        .flat_map(actions::accepted_by);
    fitting.map(|fault| fault.name.into()).collect()
}

/// Runs a scenario document to its end and returns the number of messages sent.
///
/// # Errors
/// Fails if the parser rejects the document.
#[wasm_bindgen]
pub fn messages(document: &str, recorded: bool) -> Result<f64, String> {
    let scenario = Scenario::parse(document).map_err(|problem| problem.to_string())?;
    let mut world = world::open(&scenario);
    world.record(recorded);
    // Run in slices, as the page does: a JIT switches to optimized code only on the next call.
    while !world.run_until(Time::NEVER, 4096) {}
    Ok(world.stats().total_sent() as f64)
}
