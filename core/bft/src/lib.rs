//! What the protocols for Byzantine state machine replication share: requests, the replicated
//! service, the client, the node that is a server or a client, and the parts of their pictures and
//! explanations that are about these.
//!
//! The protocols differ in how they order requests. Their properties are the engine's
//! `check::common_properties`.
//!
//! This crate is internal.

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

/// The `Extras::family` of pBFT and its successors.
pub const FAMILY: &str = "byzantine-replication";
