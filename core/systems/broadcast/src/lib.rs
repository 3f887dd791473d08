//! Broadcast: best-effort, reliable, uniform, FIFO, causal and total order delivery.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/broadcast.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod facts;
pub mod flaw;
mod hold_back;
mod kinds;
mod message;
mod node;
mod overview;
mod rules;
mod shared;
mod spec;
mod stage;

pub use message::{Broadcast, Msg};
pub use node::Node;
use quorumscope_engine::declarations::overview::Topic;
use quorumscope_engine::registry::System;
use quorumscope_engine::vocabulary;
pub use spec::SPEC;
pub use spec::settings::Settings;

quorumscope_engine::include_presets!();

/// The system, with all that viewers need.
pub const SYSTEM: System = System {
    presets: presets::ALL,
    points: presets::POINTS,
    metrics: spec::metrics::ALL,
    vocabulary: vocabulary!(
        rules::WORDING,
        kinds::WORDING,
        spec::stages::WORDING,
        spec::settings::WORDING,
        spec::properties::WORDING,
        flaw::WORDING,
        shared::WORDING
    ),
    removable: flaw::REMOVABLE,
    topic: Topic::Time,
    figures: Some(["last_delivery_ms", "messages"]),
    opening: stage::OPENING,
    accounts: overview::ACCOUNTS,
    experiments: overview::EXPERIMENTS,
    aliases: &[
        ("multicast", ""),
        ("best-effort-broadcast", "algorithm=best-effort"),
        ("reliable-broadcast", "algorithm=reliable"),
        ("uniform-reliable-broadcast", "algorithm=uniform"),
        ("fifo-broadcast", "algorithm=fifo"),
        ("causal-broadcast", "algorithm=causal"),
        (
            "sequencer total-order-broadcast atomic-broadcast",
            "algorithm=sequencer",
        ),
        ("lamport-broadcast", "algorithm=lamport"),
    ],
    facts: facts::for_violation,
    ..System::bare(SPEC)
};
