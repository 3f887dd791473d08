//! Clock synchronization: Cristian's algorithm, NTP and the Berkeley algorithm.
//!
//! No node can read true time; only observers can. `polling` synchronizes with time servers [6, 7],
//! from the samples that `filter` selects; `average` is the Berkeley algorithm [8].
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/clocks.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod average;
mod charts;
mod facts;
mod filter;
pub mod flaw;
mod kinds;
mod message;
mod node;
mod overview;
mod polling;
mod rules;
mod shared;
mod spec;
mod stage;

pub use message::Msg;
pub(crate) use node::ClockNode;
pub use node::Timer;
use quorumscope_engine::declarations::overview::Topic;
use quorumscope_engine::registry::System;
use quorumscope_engine::vocabulary;
pub use spec::{Config, Mode, SPEC, Settings};

quorumscope_engine::include_presets!();

/// The system, with all that viewers need.
pub const SYSTEM: System = System {
    presets: presets::ALL,
    points: presets::POINTS,
    metrics: spec::METRICS,
    charts: charts::ALL,
    vocabulary: vocabulary!(
        rules::WORDING,
        kinds::WORDING,
        spec::settings::WORDING,
        spec::properties::WORDING,
        flaw::WORDING,
        shared::WORDING
    ),
    removable: flaw::REMOVABLE,
    topic: Topic::Time,
    figures: Some(["worst_error_ms", "messages"]),
    opening: stage::OPENING,
    accounts: overview::ACCOUNTS,
    experiments: overview::EXPERIMENTS,
    aliases: &[
        ("clock-synchronization clock-sync", ""),
        ("cristian", "mode=cristian"),
        ("ntp", "mode=ntp"),
        ("berkeley", "mode=berkeley"),
    ],
    facts: facts::for_violation,
    ..System::bare(SPEC)
};

#[cfg(test)]
quorumscope_testkit::register!();
