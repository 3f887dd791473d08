//! Echo: a minimal request-response system, defined outside the core.
//!
//! Clients send requests to the servers round-robin, and retry at the next server on a timeout.
//! `cargo xtask new-system` copies the modules as the start of a new system.

mod kinds;
mod message;
mod node;
mod rules;
mod spec;
mod stage;

use quorumscope_core::systems::System;
pub use spec::SPEC;

/// The system to register: Echo, without presets.
pub const SYSTEM: System = System::bare(SPEC);
