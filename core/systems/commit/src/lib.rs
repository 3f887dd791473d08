//! Atomic commit: two-phase commit (2PC) and three-phase commit (3PC) of one transaction.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/commit.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod comparable;
mod facts;
pub mod flaw;
mod kinds;
mod message;
mod node;
mod overview;
mod rules;
mod shared;
mod spec;
mod stage;

pub use message::{Msg, Phase};
pub use node::{Node, Timer};
use quorumscope_engine::declarations::common_charts::COST;
use quorumscope_engine::declarations::overview::Topic;
use quorumscope_engine::registry::System;
use quorumscope_engine::vocabulary;
pub use spec::SPEC;
pub use spec::settings::Settings;

quorumscope_engine::include_presets!();

/// The system, with all that viewers need.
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
    votings: overview::voting::ALL,
    figures: Some(["last_decision_ms", "messages"]),
    opening: stage::OPENING,
    accounts: overview::ACCOUNTS,
    experiments: overview::EXPERIMENTS,
    comparable: comparable::COMPARABLE,
    counterparts: comparable::COUNTERPARTS,
    aliases: &[
        ("2pc two-phase-commit atomic-commit", ""),
        ("3pc three-phase-commit", "phases=3"),
    ],
    facts: facts::for_violation,
    ..System::bare(SPEC)
};
