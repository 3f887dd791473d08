//! Asynchronous consensus (FLP): a crash-tolerant vote whose termination depends on message order.
//!
//! This is Ben-Or's algorithm [18], without its coin toss unless `coin` is set.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/vote.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod charts;
mod facts;
pub mod flaw;
mod kinds;
mod labels;
mod message;
mod node;
mod overview;
mod rules;
mod shared;
mod spec;
mod stage;

pub use message::Msg;
use node::Tally;
pub(crate) use node::Voter;
use quorumscope_engine::declarations::overview::Topic;
use quorumscope_engine::registry::System;
use quorumscope_engine::vocabulary;
pub use spec::{SPEC, Settings};

quorumscope_engine::include_presets!();

/// The declaration of the vote system: its `Spec`, plus the presets, charts and wording that
/// viewers need.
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
    figures: Some(["rounds", "messages"]),
    opening: stage::OPENING,
    accounts: overview::ACCOUNTS,
    experiments: overview::EXPERIMENTS,
    aliases: &[("flp", ""), ("ben-or", "coin=true")],
    facts: facts::for_violation,
    ..System::bare(SPEC)
};
