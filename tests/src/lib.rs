//! Shared helpers of the tests in this package.

pub mod corpus;
pub mod hand_ins;
pub mod transcript;

use quorumscope_engine::model::spec::Spec;
use quorumscope_systems as systems;
pub use quorumscope_testkit::*;
pub use quorumscope_tidy as files;

/// Returns every system under test: the built-in systems, and the external example Echo.
#[must_use]
pub fn systems() -> Vec<&'static Spec> {
    systems::add(quorumscope_echo::SYSTEM);
    systems::known()
}
