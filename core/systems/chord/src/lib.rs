//! Chord: a distributed hash table, with Zave's corrections to its ring maintenance.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/chord.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod circle;
mod departure;
mod display;
mod facts;
pub mod flaw;
mod lookup;
mod maintenance;
mod message;
mod needs;
mod node;
mod overview;
mod removable;
mod rules;
mod spec;
mod stage;
mod story;

pub use node::Node;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::registry::{Extras, System};
pub use spec::SPEC;

quorumscope_engine::include_presets!();

/// Chord and its presets.
pub const SYSTEM: System = System {
    presets: presets::ALL,
    reasons: rules::REASONS,
    metrics: spec::metrics::ALL,
    ..System::bare(SPEC)
};

/// What only viewers need.
pub const EXTRAS: Extras = Extras {
    needs: needs::ALL,
    display_names: &display::NAMES,
    opening: stage::OPENING,
    scenario_opening: stage::scenario_opening,
    overview: overview::OVERVIEW,
    accounts: overview::ACCOUNTS,
    points: presets::POINTS,
    experiments: overview::EXPERIMENTS,
    cues: story::CUES,
    closed_forms: spec::metrics::CLOSED_FORMS,
    aliases: &[("dht distributed-hash-table", "")],
    rule_terms: rules::TERMS,
    starter_fault: Some("crash"),
    facts: facts::of,
    meanings: &[
        ("timeout_ms", Meaning::Timeout),
        ("ids", Meaning::PerNode(2)),
        ("ids", Meaning::Identifiers),
        ("keys", Meaning::Identifiers),
    ],
    ..Extras::NONE
};
