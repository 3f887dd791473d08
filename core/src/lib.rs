//! Quorumscope's core: a run is a pure function of its scenario.

pub mod analysis;
pub mod course;
pub mod engine;
pub mod export;
pub mod systems;

mod compat;

pub use compat::*;
pub use engine::text::language::t;
