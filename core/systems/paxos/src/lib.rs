//! Paxos: consensus on one value, or with Multi-Paxos on a sequence of values.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/paxos.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod acceptor;
mod comparable;
mod display;
mod facts;
pub mod flaw;
mod learner;
mod message;
mod needs;
mod node;
mod outcome;
mod overview;
mod proposer;
mod quorums;
mod removable;
mod rules;
mod spec;
mod stage;
mod story;
mod value;
mod votes;

pub use message::{Ballot, Msg, Proposal, Table};
pub use node::Node;
use quorumscope_engine::declarations::common_charts::COST;
use quorumscope_engine::registry::{Extras, System};
pub use spec::SPEC;
pub use spec::settings::Settings;
pub use value::Value;

quorumscope_engine::include_presets!();

/// Paxos and its presets.
pub const SYSTEM: System = System {
    presets: presets::ALL,
    reasons: rules::REASONS,
    metrics: spec::metrics::ALL,
    charts: &[&COST],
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
    comparable: comparable::COMPARABLE,
    counterparts: comparable::COUNTERPARTS,
    explainer: Some(&outcome::EXPLAINER),
    timeouts: outcome::TIMEOUTS,
    aliases: &[
        ("synod basic-paxos single-decree-paxos", ""),
        ("multi-paxos", "multi=true"),
    ],
    rule_terms: rules::TERMS,
    facts: facts::of,
    ..Extras::NONE
};
