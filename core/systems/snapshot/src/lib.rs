//! Consistent snapshots: the Chandy-Lamport algorithm records a bank's money while transfers go on.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/snapshot.md`.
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
mod topology;

pub use message::Msg;
pub use node::{Node, Timer};
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::registry::{Extras, System};
pub use spec::SPEC;
pub use spec::settings::Settings;

quorumscope_engine::include_presets!();

/// Snapshots and their presets.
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
    overview: overview::OVERVIEW,
    accounts: overview::ACCOUNTS,
    points: presets::POINTS,
    experiments: overview::EXPERIMENTS,
    aliases: &[
        ("snapshots", ""),
        ("chandy-lamport", "algorithm=chandy-lamport"),
    ],
    rule_terms: rules::TERMS,
    facts: facts::of,
    meanings: &[("balances", Meaning::PerNode(2))],
    ..Extras::NONE
};
