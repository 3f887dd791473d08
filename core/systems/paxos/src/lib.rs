//! Paxos: consensus on one value, or with Multi-Paxos on a sequence of values.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/paxos.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod acceptor;
mod comparable;
mod facts;
pub mod flaw;
mod kinds;
mod learner;
mod message;
mod node;
mod outcome;
mod overview;
mod proposer;
mod quorums;
mod rules;
mod shared;
mod spec;
mod stage;
mod value;
mod votes;

pub use message::{Ballot, Msg, Proposal, Table};
pub use node::Node;
use quorumscope_engine::declarations::common_charts::COST;
use quorumscope_engine::declarations::overview::Topic;
use quorumscope_engine::registry::System;
use quorumscope_engine::vocabulary;
pub use spec::SPEC;
pub use spec::settings::Settings;
pub use value::Value;

quorumscope_engine::include_presets!();

/// The declaration of the Paxos system: its `Spec`, plus the presets, metrics and wording that
/// viewers need.
pub const SYSTEM: System = System {
    presets: presets::ALL,
    points: presets::POINTS,
    metrics: spec::metrics::ALL,
    charts: &[&COST],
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
    figures: Some(["first_chosen_ms", "messages"]),
    opening: stage::OPENING,
    accounts: overview::ACCOUNTS,
    experiments: overview::EXPERIMENTS,
    comparable: comparable::COMPARABLE,
    counterparts: comparable::COUNTERPARTS,
    explainer: Some(&outcome::EXPLAINER),
    timeouts: outcome::TIMEOUTS,
    aliases: &[
        ("synod basic-paxos single-decree-paxos", ""),
        ("multi-paxos", "multi=true"),
    ],
    facts: facts::for_violation,
    ..System::bare(SPEC)
};
