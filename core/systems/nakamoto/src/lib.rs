//! Nakamoto consensus: proof of work and the longest chain, with double spending and selfish mining.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/nakamoto.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod attacker;
mod block;
mod facts;
pub mod flaw;
mod kinds;
mod message;
mod miner;
mod node;
mod overview;
mod rules;
mod spec;
mod stage;
mod store;

use crate::spec::stages;
pub use node::Node;
use quorumscope_engine::declarations::overview::Topic;
use quorumscope_engine::declarations::timeline::Timeline;
use quorumscope_engine::registry::System;
use quorumscope_engine::vocabulary;
pub use spec::SPEC;

quorumscope_engine::include_presets!();

/// The declaration of the Nakamoto system: its `Spec`, plus the presets, metrics and wording that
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
        flaw::WORDING
    ),
    removable: flaw::REMOVABLE,
    topic: Topic::Consensus,
    bound: |scenario| Some(overview::honest_majority(scenario)),
    figures: Some(["attacker_share", "stale_rate"]),
    opening: overview::OPENING,
    scenario_opening: overview::scenario_opening,
    accounts: overview::ACCOUNTS,
    experiments: overview::EXPERIMENTS,
    comparable: spec::comparable::COMPARABLE,
    counterparts: spec::comparable::COUNTERPARTS,
    closed_forms: spec::closed_forms::ALL,
    aliases: &[(
        "bitcoin blockchain proof-of-work pow nakamoto-consensus",
        "",
    )],
    attacks: overview::ATTACKS,
    facts: facts::for_violation,
    timeline: Timeline {
        rules: rules::ATTACKS,
        stages: &[stages::index::REORGANIZED],
        scripted_stages: &[stages::index::FOUND],
        step_actions: &["mine"],
    },
    ..System::bare(SPEC)
};
