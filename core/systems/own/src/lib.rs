//! The system "Your own node", in which every server runs the user's JavaScript.
//!
//! The rest is built in. Clients send the requests of a workload, services offer storage, and
//! checkers judge the clients' histories. Messages are JSON bodies in the style of Maelstrom.
//! `server` runs the program in the sandbox, and `spec` declares the workloads and their
//! properties.
//!
//! See `docs/systems/own.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

mod client;
mod delivery;
mod error_code;
mod facts;
mod forwarding;
mod history;
mod kinds;
mod message;
mod node;
mod outbox;
mod overview;
mod rates;
mod server;
mod service;
mod shared;
mod spec;
mod stage;
mod topology;
mod traitor;
mod votes;

use quorumscope_engine::declarations::overview::Topic;
use quorumscope_engine::registry::System;
use quorumscope_engine::vocabulary;
pub use quorumscope_sandbox::{folder, foreign, lacks_polyfills};
pub use spec::SPEC;
pub use stage::console::{LogLine, ProgramError, console, errors, full_console};

quorumscope_engine::include_presets!();

/// The declaration of the system "Your own node", with its presets and explanations.
pub const SYSTEM: System = System {
    presets: presets::ALL,
    points: presets::POINTS,
    metrics: spec::metrics::ALL,
    vocabulary: vocabulary!(
        kinds::WORDING,
        spec::stages::WORDING,
        spec::settings::WORDING,
        spec::properties::WORDING,
        shared::WORDING
    ),
    topic: Topic::Scaling,
    bound: overview::bound,
    figures: Some(["latency_mean_ms", "messages_per_op"]),
    opening: stage::OPENING,
    accounts: overview::ACCOUNTS,
    experiments: overview::EXPERIMENTS,
    attacks: overview::ATTACKS,
    scenario_opening: stage::byzantine_opening,
    aliases: &[("maelstrom", "")],
    facts: facts::for_violation,
    ..System::bare(SPEC)
};
