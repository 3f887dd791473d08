//! Chord: a distributed hash table, with Zave's corrections to its ring maintenance.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/chord.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod circle;
mod departure;
mod facts;
pub mod flaw;
mod kinds;
mod lookup;
mod maintenance;
mod message;
mod node;
mod overview;
mod rules;
mod shared;
mod spec;
mod stage;

pub use node::Node;
use quorumscope_engine::declarations::overview::Topic;
use quorumscope_engine::registry::System;
use quorumscope_engine::vocabulary;
pub use spec::SPEC;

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
    topic: Topic::PeerToPeer,
    figures: Some(["mean_hops", "messages"]),
    opening: stage::OPENING,
    scenario_opening: stage::scenario_opening,
    accounts: overview::ACCOUNTS,
    experiments: overview::EXPERIMENTS,
    closed_forms: spec::metrics::CLOSED_FORMS,
    aliases: &[("dht distributed-hash-table", "")],
    starter_fault: Some("crash"),
    facts: facts::for_violation,
    ..System::bare(SPEC)
};
