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
mod message;
mod miner;
mod needs;
mod node;
mod overview;
mod removable;
mod rules;
mod spec;
mod stage;
mod store;
mod story;

pub use node::Node;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::declarations::timeline::Timeline;
use quorumscope_engine::registry::{Extras, System};
pub use spec::SPEC;

quorumscope_engine::include_presets!();

/// Nakamoto consensus and its presets.
pub const SYSTEM: System = System {
    presets: presets::ALL,
    reasons: rules::REASONS,
    metrics: spec::metrics::ALL,
    ..System::bare(SPEC)
};

/// What only viewers need.
pub const EXTRAS: Extras = Extras {
    opening: overview::OPENING,
    scenario_opening: overview::scenario_opening,
    overview: overview::OVERVIEW,
    accounts: overview::ACCOUNTS,
    points: presets::POINTS,
    experiments: overview::EXPERIMENTS,
    cues: story::CUES,
    comparable: spec::comparable::COMPARABLE,
    counterparts: spec::comparable::COUNTERPARTS,
    closed_forms: spec::closed_forms::ALL,
    aliases: &[(
        "bitcoin blockchain proof-of-work pow nakamoto-consensus",
        "",
    )],
    rule_terms: rules::TERMS,
    attacks: overview::ATTACKS,
    needs: needs::ALL,
    facts: facts::of,
    meanings: &[("power", Meaning::PerNode(2)), ("power", Meaning::Weights)],
    timeline: Timeline {
        rules: rules::ATTACKS,
        stages: &[spec::REORGANIZED],
        scripted_stages: &[spec::FOUND],
        step_actions: &["mine"],
    },
    ..Extras::NONE
};
