//! The engine: everything that is needed to run and analyse one scenario, for any system.
//!
//! A [`scenario::Scenario`] goes in, and a [`world::World`] comes out. The engine names no system;
//! it looks them up in the [`registry`].
//!
//! This crate is internal: programs use `quorumscope_core`.

#[forbid(unsafe_code)]
pub mod analysis;
#[forbid(unsafe_code)]
pub mod audit;
#[forbid(unsafe_code)]
pub mod base;
#[forbid(unsafe_code)]
pub mod check;
#[forbid(unsafe_code)]
pub mod declarations;
#[forbid(unsafe_code)]
pub mod drawing;
#[forbid(unsafe_code)]
pub mod fault;
#[forbid(unsafe_code)]
pub mod model;
#[forbid(unsafe_code)]
pub mod network;
#[forbid(unsafe_code)]
pub mod outcome;
#[forbid(unsafe_code)]
pub mod primitives;
pub mod registry;
#[forbid(unsafe_code)]
pub mod replay;
#[forbid(unsafe_code)]
pub mod scenario;
#[forbid(unsafe_code)]
pub mod shared;
#[forbid(unsafe_code)]
pub mod simulation;
#[forbid(unsafe_code)]
pub mod text;
#[forbid(unsafe_code)]
pub mod trace;
#[forbid(unsafe_code)]
pub mod world;

// The macro has a name of its own, so that the facade can export it without the module `text`.
pub use mark_text as text;
pub use text::language::t;
