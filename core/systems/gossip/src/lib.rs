//! Gossip: anti-entropy and rumour mongering, which spread the state of a replicated data type.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/gossip.md`.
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
mod state;
mod value;

pub use node::Node;
use quorumscope_engine::declarations::overview::Topic;
use quorumscope_engine::declarations::timeline::Timeline;
use quorumscope_engine::registry::System;
use quorumscope_engine::vocabulary;
pub use spec::SPEC;

quorumscope_engine::include_presets!();

/// The declaration of the gossip system: its `Spec`, plus the presets, metrics and wording that
/// viewers need.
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
    figures: Some(["rounds", "traffic"]),
    opening: overview::OPENING,
    accounts: overview::ACCOUNTS,
    experiments: overview::EXPERIMENTS,
    closed_forms: spec::closed_forms::ALL,
    comparable: spec::comparable::COMPARABLE,
    counterparts: spec::comparable::COUNTERPARTS,
    aliases: &[
        ("crdt crdts epidemic anti-entropy", ""),
        ("rumour-spreading rumor-spreading", "spread=rumour"),
        ("g-counter", "data_type=g-counter"),
        ("pn-counter", "data_type=pn-counter"),
        ("lww-register", "data_type=lww-register"),
        ("or-set", "data_type=or-set"),
    ],
    after_edit: spec::data_type::reconcile,
    facts: facts::for_violation,
    timeline: Timeline {
        step_actions: &["gossip"],
        ..Timeline::PLAIN
    },
    ..System::bare(SPEC)
};
