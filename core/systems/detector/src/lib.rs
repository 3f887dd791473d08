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
mod display;
mod facts;
pub mod flaw;
mod gossip;
mod heartbeats;
mod kinds;
mod labels;
mod message;
mod needs;
mod node;
mod overview;
mod probes;
mod reasons;
mod removable;
mod rules;
mod spec;
mod stage;
mod story;

pub use gossip::{Gossip, MembershipUpdate};
use labels::period_label;
pub use message::Msg;
use node::Algorithm;
pub(crate) use node::Monitor;
pub use node::Timer;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::registry::{Extras, System};
pub use spec::{Config, Mode, SPEC, Settings};

quorumscope_engine::include_presets!();

/// The failure detectors, with their presets, metrics and charts.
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
    closed_forms: charts::CLOSED_FORMS,
    aliases: &[
        ("failure-detector failure-detection", ""),
        ("heartbeat", "mode=fixed"),
        ("adaptive-timeout", "mode=adaptive"),
        ("phi phi-accrual", "mode=phi"),
        ("swim", "mode=swim"),
    ],
    rule_terms: rules::TERMS,
    starter_fault: Some("crash"),
    facts: facts::of,
    meanings: &[
        ("timeout_ms", Meaning::Timeout),
        ("ack_ms", Meaning::Timeout),
        ("mistakes_per_hour", Meaning::MainMetric),
    ],
    ..Extras::NONE
};

#[cfg(test)]
quorumscope_testkit::register!();
