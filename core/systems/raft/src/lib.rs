//! Implements Raft consensus: leader election and log replication among servers that may crash and
//! restart.
//!
//! Time is divided into numbered *terms*, each with at most one leader. A follower that hears from
//! no leader becomes a candidate, and asks the others for their votes. The elected leader appends
//! clients' commands to its log, and copies them to the followers. An entry of the leader's term is
//! *committed* once a majority has stored it, and every server applies committed entries in order.
//! Raft assumes that no server is Byzantine.
//!
//! Start reading at `Server::step`. The module `server` holds elections, replication, reads,
//! snapshots and membership changes, and `client` sends the commands. Most other modules display or
//! explain runs.
//!
//! Besides sending messages and setting timers, handlers make calls that are not part of Raft:
//! - `out.claim` reports a state change to the property checkers, which call a term a round.
//!   `Claim::RoundChangeRequested` reports a new candidacy.
//! - `out.record_rule` names the rule behind a step, for the trace. `rules.rs` describes each rule.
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
mod facts;
pub mod flaw;
mod history;
mod kinds;
mod labels;
mod message;
mod node;
mod node_view;
mod outcome;
mod overview;
mod rules;
mod server;
mod shared;
mod spec;
mod stage;

use labels::{label, term_label};
pub use message::Msg;
use node::NodeContext;
pub use node::{Raft, Timer};
use quorumscope_engine::declarations::overview::Topic;
use quorumscope_engine::registry::System;
use quorumscope_engine::vocabulary;
pub use spec::{SPEC, Settings};

quorumscope_engine::include_presets!();

/// The declaration of Raft: its `Spec`, together with the presets, metrics, charts and explanations
/// that viewers need.
pub const SYSTEM: System = System {
    presets: presets::ALL,
    points: presets::POINTS,
    metrics: spec::METRICS,
    charts: charts::ALL,
    vocabulary: vocabulary!(
        rules::WORDING,
        kinds::WORDING,
        spec::stages::WORDING,
        spec::settings::WORDING,
        spec::properties::WORDING,
        flaw::WORDING,
        shared::WORDING
    ),
    removable: flaw::REMOVABLE,
    topic: Topic::Consensus,
    phases: overview::PHASES,
    bound: overview::bound,
    votings: overview::voting::ALL,
    figures: Some(["latency_mean_ms", "messages"]),
    opening: stage::OPENING,
    accounts: overview::ACCOUNTS,
    experiments: overview::EXPERIMENTS,
    attacks: overview::ATTACKS,
    comparable: comparable::COMPARABLE,
    failover: Some(comparable::FAILOVER),
    explainer: Some(&outcome::EXPLAINER),
    timeouts: outcome::TIMEOUTS,
    facts: facts::for_violation,
    ..System::bare(SPEC)
};

#[cfg(test)]
quorumscope_testkit::register!();
