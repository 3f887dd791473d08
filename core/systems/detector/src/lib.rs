//! Failure detection: each node infers from missing messages which peers have crashed.
//!
//! `heartbeats` has fixed and adaptive timeouts and phi accrual [14-16]. `probes` is SWIM's direct
//! and indirect probing [17], and `gossip` disseminates its suspicions [20-22].
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/detector.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod charts;
mod facts;
pub mod flaw;
mod gossip;
mod heartbeats;
mod kinds;
mod labels;
mod message;
mod node;
mod overview;
mod probes;
mod rules;
mod shared;
mod spec;
mod stage;

pub use gossip::{Gossip, MembershipUpdate};
use labels::period_label;
pub use message::Msg;
use node::Algorithm;
pub(crate) use node::Monitor;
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
    figures: Some(["detection_mean_ms", "mistakes"]),
    opening: stage::OPENING,
    accounts: overview::ACCOUNTS,
    experiments: overview::EXPERIMENTS,
    closed_forms: charts::CLOSED_FORMS,
    aliases: &[
        ("failure-detector failure-detection", ""),
        ("heartbeat", "mode=fixed"),
        ("adaptive-timeout", "mode=adaptive"),
        ("phi phi-accrual", "mode=phi"),
        ("swim", "mode=swim"),
    ],
    starter_fault: Some("crash"),
    facts: facts::for_violation,
    ..System::bare(SPEC)
};

#[cfg(test)]
quorumscope_testkit::register!();
