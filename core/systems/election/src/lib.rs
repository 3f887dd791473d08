//! Leader election: the bully algorithm, Chang-Roberts, and the ring algorithm with a member list.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/election.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod display;
mod facts;
pub mod flaw;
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

/// Elections and their presets.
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
    opening: overview::OPENING,
    overview: overview::OVERVIEW,
    accounts: overview::ACCOUNTS,
    points: presets::POINTS,
    experiments: overview::EXPERIMENTS,
    cues: story::CUES,
    closed_forms: spec::closed_forms::ALL,
    aliases: &[
        ("elections leader-election", ""),
        ("bully", "algorithm=bully"),
        ("chang-roberts ring-election lcr", "algorithm=chang-roberts"),
        ("ring-list", "algorithm=ring-list"),
    ],
    rule_terms: rules::TERMS,
    starter_fault: Some("crash"),
    facts: facts::of,
    meanings: &[
        ("timeout_ms", Meaning::Timeout),
        ("wait_ms", Meaning::Timeout),
        ("ids", Meaning::PerNode(2)),
        ("ids", Meaning::Identifiers),
    ],
    ..Extras::NONE
};
