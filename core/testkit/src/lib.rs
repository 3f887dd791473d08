//! Helpers for the tests of any system.
//!
//! The functions at the root parse and run scenarios. The modules add random scenarios, shared
//! assertions, a driver for a single node, and ways to inspect a run.
//!
//! This crate depends on no system, so editing a system does not rebuild it.

pub mod arbitrary;
pub mod assertions;
pub mod channels;
pub mod driver;
pub mod expected;
pub mod inspect;
pub mod plain;
pub mod sample;
pub mod scripted_events;
pub mod short_runs;
pub mod stage;

use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_explain::report::report;
use serde_json::Value;

/// Defines the registry of a test program, with only the given system in it.
///
/// Unit tests that run no scenario name no system, so that only the code under test is compiled.
#[macro_export]
macro_rules! register {
    () => {
        quorumscope_engine::define_registry!(built_in: &[], listed: []);
    };
    ($system:ident) => {
        quorumscope_engine::define_registry!(built_in: &[$system::SYSTEM], listed: [$system]);
    };
}

/// Parses a scenario document.
///
/// # Panics
/// If the parser rejects the document.
#[must_use]
pub fn read(document: &Value) -> Scenario {
    Scenario::from_value(document).unwrap_or_else(|problem| panic!("{problem}: {document}"))
}

/// Runs a scenario to its end.
#[must_use]
pub fn run(scenario: &Scenario) -> Box<dyn World> {
    let mut world = open(scenario);
    finish(world.as_mut());
    world
}

/// Continues a run to its end.
pub fn finish(world: &mut dyn World) {
    while !world.run_until(Time::NEVER, 1 << 20) {}
}

/// Runs a scenario document, and returns the report on the run.
#[must_use]
pub fn report_on(document: &Value) -> Value {
    report(run(&read(document)).as_ref())
}

/// Returns the names of the properties that a run has violated.
#[must_use]
pub fn broken(world: &dyn World) -> Vec<&'static str> {
    let broken = world
        .properties()
        .iter()
        .filter(|property| !property.holds());
    broken.map(|property| property.promise.name).collect()
}

/// Returns the servers of a run.
pub fn replicas(world: &dyn World) -> impl Iterator<Item = NodeId> + use<> {
    (0..world.scenario().servers()).map(NodeId)
}
