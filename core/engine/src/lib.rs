//! The simulation engine, which runs and analyses one scenario of any system.
//!
//! [`world::open`] turns a [`scenario::Scenario`] into a [`world::World`], in which one event queue
//! and one virtual clock drive the nodes. A run is a pure function of its scenario, so the same
//! scenario always produces the same trace.
//!
//! Good places to start reading are [`model`], which defines what a simulated system implements,
//! [`world`], which is the interface of a run, and [`simulation`], which holds the event loop. The
//! engine never names a system, but looks systems up in the [`registry`].
//!
//! This crate is internal. Other programs use `quorumscope_core`.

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
