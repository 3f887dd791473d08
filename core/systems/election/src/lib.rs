//! Leader election: the bully algorithm, Chang-Roberts, and the ring algorithm with a member list.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/election.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod facts;
pub mod flaw;
mod kinds;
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
    topic: Topic::Coordination,
    figures: Some(["elected_ms", "protocol_messages"]),
    opening: overview::OPENING,
    accounts: overview::ACCOUNTS,
    experiments: overview::EXPERIMENTS,
    closed_forms: spec::closed_forms::ALL,
    aliases: &[
        ("elections leader-election", ""),
        ("bully", "algorithm=bully"),
        ("chang-roberts ring-election lcr", "algorithm=chang-roberts"),
        ("ring-list", "algorithm=ring-list"),
    ],
    starter_fault: Some("crash"),
    facts: facts::for_violation,
    ..System::bare(SPEC)
};
