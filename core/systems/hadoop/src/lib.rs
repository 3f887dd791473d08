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
mod facts;
pub mod flaw;
mod kinds;
pub(crate) mod ledger;
pub mod message;
mod namenode;
pub mod names;
mod node;
mod overview;
mod rules;
mod shared;
mod spec;
mod stage;
mod word_counts;

pub use message::Msg;
use node::{DATANODES, NAMENODES, NodeContext, STANDBYS};
pub use node::{Hadoop, Timer};
use quorumscope_engine::declarations::overview::Topic;
use quorumscope_engine::registry::System;
use quorumscope_engine::vocabulary;
use spec::stages::index as stages;
pub use spec::{SPEC, Settings};

quorumscope_engine::include_presets!();

/// The Hadoop system, with the presets, metrics, charts and explanations that viewers need.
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
    topic: Topic::Scaling,
    phases: overview::PHASES,
    demos: overview::demos::ALL,
    figures: Some(["finished_ms", "copies"]),
    opening: stage::OPENING,
    accounts: overview::ACCOUNTS,
    experiments: overview::EXPERIMENTS,
    aliases: &[("mapreduce hdfs", "")],
    facts: facts::for_violation,
    after_edit: spec::standby::reconcile,
    ..System::bare(SPEC)
};

#[cfg(test)]
quorumscope_testkit::register!();
