//! The engine: everything that is needed to run a scenario, for any system.
//!
//! A [`scenario::Scenario`] goes in, and a [`world::World`] comes out. The engine names no system;
//! it looks them up by name through the private module `registry`.

pub mod base;
pub mod check;
pub mod fault;
pub mod model;
pub mod network;
pub(crate) mod registry;
pub mod scenario;
pub mod simulation;
pub mod text;
pub mod trace;
pub mod world;
