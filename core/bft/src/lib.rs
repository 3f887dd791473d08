//! Code that the Byzantine replication protocols (pBFT, Tendermint and HotStuff) share.
//!
//! These protocols differ in how they order requests, but the rest is the same: clients send
//! requests, every replica executes them on its own copy of a service, and a client accepts a
//! result once enough replies match. This crate provides those parts, and the pictures and
//! explanations that go with them. The protocols' properties are the engine's
//! `check::common_properties`.
//!
//! Start with [`node`], which defines what a protocol must implement. This crate is internal.

pub mod audit;
pub mod client;
pub mod node;
pub mod outcome;
pub mod overview;
pub mod request;
pub mod service;
pub mod session;
pub mod spec;
pub mod stage;
pub mod store;

/// The `System::family` of pBFT and its successors.
pub const FAMILY: &str = "byzantine-replication";
