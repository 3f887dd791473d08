//! Asynchronous consensus (FLP): a crash-tolerant vote whose termination depends on message order.
//!
//! This is Ben-Or's algorithm [18], without its coin toss unless `coin` is set.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/vote.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod charts;
mod display;
mod facts;
pub mod flaw;
mod kinds;
mod labels;
mod message;
mod needs;
mod node;
mod overview;
mod reasons;
mod removable;
mod rules;
mod spec;
mod stage;

pub use message::Msg;
use node::Tally;
pub(crate) use node::Voter;
use quorumscope_engine::registry::{Extras, System};
pub use spec::{SPEC, Settings};

quorumscope_engine::include_presets!();

/// The vote with its presets, metrics and charts.
pub const SYSTEM: System = System {
    presets: presets::ALL,
    reasons: reasons::REASONS,
    metrics: spec::METRICS,
    charts: charts::ALL,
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
    aliases: &[("flp", ""), ("ben-or", "coin=true")],
    rule_terms: rules::TERMS,
    facts: facts::of,
    ..Extras::NONE
};
