//! Gossip: anti-entropy and rumour mongering, which spread the state of a replicated data type.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/gossip.md`.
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
mod state;
mod value;

pub use node::Node;
use quorumscope_engine::declarations::timeline::Timeline;
use quorumscope_engine::registry::{Extras, System};
pub use spec::SPEC;

quorumscope_engine::include_presets!();

/// Gossip and its presets.
pub const SYSTEM: System = System {
    presets: presets::ALL,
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
    rule_terms: rules::TERMS,
    after_edit: spec::data_type::reconcile,
    facts: facts::of,
    timeline: Timeline {
        step_actions: &["gossip"],
        ..Timeline::PLAIN
    },
    ..Extras::NONE
};
