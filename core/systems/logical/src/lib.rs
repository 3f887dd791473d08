//! Logical clocks: Lamport timestamps and vector clocks order events without a shared clock.
//!
//! Every local, send and receive event gets both timestamps [10].
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/logical.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod charts;
mod facts;
pub mod flaw;
mod kinds;
mod labels;
mod message;
mod node;
mod overview;
mod rules;
mod shared;
mod spec;
mod stage;
mod state;

use labels::hash_vector;
pub use message::Msg;
use message::format_vector;
pub use node::Process;
use node::{Event, EventType, Origin};
use quorumscope_engine::declarations::overview::Topic;
use quorumscope_engine::registry::System;
use quorumscope_engine::vocabulary;
pub use spec::{SPEC, Settings};

quorumscope_engine::include_presets!();

/// The declaration of the logical clocks system: its `Spec`, plus the presets, charts and wording
/// that viewers need.
pub const SYSTEM: System = System {
    presets: presets::ALL,
    points: presets::POINTS,
    metrics: spec::METRICS,
    charts: charts::ALL,
    vocabulary: vocabulary!(
        kinds::WORDING,
        spec::stages::WORDING,
        spec::settings::WORDING,
        spec::properties::WORDING,
        flaw::WORDING,
        shared::WORDING
    ),
    removable: flaw::REMOVABLE,
    topic: Topic::Time,
    figures: Some(["ordered", "concurrent"]),
    opening: stage::OPENING,
    accounts: overview::ACCOUNTS,
    experiments: overview::EXPERIMENTS,
    attacks: overview::ATTACKS,
    aliases: &[("logical-clocks lamport-clocks vector-clocks", "")],
    facts: facts::for_violation,
    ..System::bare(SPEC)
};
