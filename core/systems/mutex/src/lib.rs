//! Distributed mutual exclusion: six algorithms that admit one node at a time to a critical section.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/mutex.md`.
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
mod voting_sets;

pub use message::Msg;
pub use node::{Node, Timer};
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::registry::{Extras, System};
pub use spec::SPEC;
pub use spec::settings::Settings;

quorumscope_engine::include_presets!();

/// Mutual exclusion and its presets.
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
    cues: story::CUES,
    closed_forms: spec::metrics::CLOSED_FORMS,
    aliases: &[
        ("mutual-exclusion", ""),
        ("central-server", "algorithm=central"),
        ("token-ring", "algorithm=token-ring"),
        ("lamport-mutex", "algorithm=lamport"),
        ("ricart-agrawala", "algorithm=ricart-agrawala"),
        ("maekawa", "algorithm=maekawa"),
        ("lease", "algorithm=lease"),
    ],
    rule_terms: rules::TERMS,
    starter_fault: Some("slow"),
    facts: facts::of,
    meanings: &[
        (voting_sets::SETTING, Meaning::PerNode(2)),
        (voting_sets::SETTING, Meaning::Quorums),
    ],
    ..Extras::NONE
};
