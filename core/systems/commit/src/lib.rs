//! Atomic commit: two-phase commit (2PC) and three-phase commit (3PC) of one transaction.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/commit.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod comparable;
mod display;
mod facts;
pub mod flaw;
mod message;
mod node;
mod overview;
mod removable;
mod rules;
mod spec;
mod stage;
mod story;

pub use message::{Msg, Phase};
pub use node::{Node, Timer};
use quorumscope_engine::declarations::common_charts::COST;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::registry::{Extras, System};
pub use spec::SPEC;
pub use spec::settings::Settings;

quorumscope_engine::include_presets!();

/// Atomic commit and its presets.
pub const SYSTEM: System = System {
    presets: presets::ALL,
    reasons: rules::REASONS,
    metrics: spec::metrics::ALL,
    charts: &[&COST],
    ..System::bare(SPEC)
};

/// What only viewers need.
pub const EXTRAS: Extras = Extras {
    display_names: &display::NAMES,
    opening: stage::OPENING,
    overview: overview::OVERVIEW,
    accounts: overview::ACCOUNTS,
    points: presets::POINTS,
    experiments: overview::EXPERIMENTS,
    cues: story::CUES,
    comparable: comparable::COMPARABLE,
    counterparts: comparable::COUNTERPARTS,
    aliases: &[
        ("2pc two-phase-commit atomic-commit", ""),
        ("3pc three-phase-commit", "phases=3"),
    ],
    rule_terms: rules::TERMS,
    facts: facts::of,
    meanings: &[
        ("timeout_ms", Meaning::Timeout),
        ("doubt_ms", Meaning::Timeout),
    ],
    ..Extras::NONE
};
