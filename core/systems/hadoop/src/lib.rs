//! Hadoop: HDFS stores a file in replicated blocks, and MapReduce counts its words.
//!
//! The `namenode` also schedules tasks, and each `datanode` also runs them. A `client` writes the
//! input, submits the job and reads the result.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod charts;
mod client;
pub mod content;
mod datanode;
mod display;
mod facts;
pub mod flaw;
mod kinds;
pub(crate) mod ledger;
pub mod message;
mod namenode;
pub mod names;
mod needs;
mod node;
mod overview;
mod removable;
mod rules;
mod spec;
mod stage;
mod story;
mod word_counts;

pub use message::Msg;
use node::{DATANODES, NAMENODES, NodeContext, STANDBYS, stages};
pub use node::{Hadoop, Timer};
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::registry::{Extras, System};
pub use spec::{SPEC, Settings};

quorumscope_engine::include_presets!();

/// Hadoop, with its presets, metrics and charts.
pub const SYSTEM: System = System {
    presets: presets::ALL,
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
    aliases: &[("mapreduce hdfs", "")],
    rule_terms: rules::TERMS,
    facts: facts::of,
    after_edit: spec::standby::reconcile,
    meanings: &[
        ("ack_ms", Meaning::Timeout),
        ("fetch_ms", Meaning::Timeout),
        ("dead_after_ms", Meaning::Timeout),
        ("job_timeout_ms", Meaning::Timeout),
        ("failover_ms", Meaning::Timeout),
        ("fifteen-words", Meaning::OpeningSpeed),
        ("finished_ms", Meaning::MainMetric),
    ],
    ..Extras::NONE
};

#[cfg(test)]
quorumscope_testkit::register!();
