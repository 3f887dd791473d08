//! Raft consensus: leader election and log replication among servers that may crash and restart.
//!
//! No server is assumed to be Byzantine. `server` holds elections, replication, reads, snapshots
//! and membership changes; `client` sends the commands. Start reading at `Server::step`.
//!
//! Besides sending messages and setting timers, handlers make calls that are not part of Raft:
//!
//! - `out.claim` reports a state change to the property checkers, which call a term a round.
//!   `Claim::RoundChangeRequested` reports a new candidacy.
//! - `out.because` names the rule behind a step, for the trace. `rules.rs` describes each rule.
//! - `out.note` records an event for the charts.
//! - `skips!` and `flawed` guard the deliberate bugs in `flaw.rs`. Both are false in correct Raft.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/raft.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod charts;
mod client;
mod comparable;
mod display;
mod facts;
pub mod flaw;
mod history;
mod kinds;
mod labels;
mod message;
mod needs;
mod node;
mod node_view;
mod outcome;
mod overview;
mod reasons;
mod removable;
mod rules;
mod server;
mod spec;
mod stage;
mod story;

use labels::{label, term_label};
pub use message::Msg;
use node::NodeContext;
pub use node::{Raft, Timer};
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::registry::{Extras, System};
pub use spec::{SPEC, Settings};

quorumscope_engine::include_presets!();

/// Raft with its presets, metrics and charts.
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
    cues: story::CUES,
    attacks: overview::ATTACKS,
    comparable: comparable::COMPARABLE,
    failover: Some(comparable::FAILOVER),
    explainer: Some(&outcome::EXPLAINER),
    timeouts: outcome::TIMEOUTS,
    // A shorter list leaves the other default servers as they are.
    rule_terms: rules::TERMS,
    facts: facts::of,
    meanings: &[
        ("timeouts_ms", Meaning::PerNode(6)),
        ("logs", Meaning::PerNode(6)),
        ("terms", Meaning::PerNode(6)),
        ("votes", Meaning::PerNode(6)),
        ("election_min_ms", Meaning::FailoverTimeout),
        ("election_max_ms", Meaning::FailoverTimeout),
    ],
    ..Extras::NONE
};

#[cfg(test)]
quorumscope_testkit::register!();
