//! A replicated key-value store: quorums, primary-backup replication and their consistency.
//!
//! Clients write to W replicas and read from R [20-23], or a primary orders all writes and
//! replicates them to its backups [24]. `client` and `replica` are the roles; `primary` is a
//! replica's part in primary-backup mode.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/store.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod charts;
mod client;
mod facts;
pub mod flaw;
mod kinds;
mod labels;
mod message;
mod node;
mod overview;
mod primary;
mod replica;
mod rules;
mod shared;
mod siblings;
mod spec;
mod stage;
mod version;

use labels::{epoch_label, label};
pub use message::{Msg, Packet};
use node::NodeContext;
pub use node::{Store, Timer};
use quorumscope_engine::declarations::overview::Topic;
use quorumscope_engine::registry::System;
use quorumscope_engine::vocabulary;
pub use spec::{SPEC, Settings, Setup};
pub use version::{Stored, Version};
use version::{Table, Updates};

quorumscope_engine::include_presets!();

/// The declaration of the key-value store, with its presets, charts and explanations.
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
    topic: Topic::Scaling,
    bound: overview::bound,
    figures: Some(["stale", "latency_mean_ms"]),
    opening: stage::OPENING,
    scenario_opening: stage::scenario_opening,
    accounts: overview::ACCOUNTS,
    experiments: overview::EXPERIMENTS,
    aliases: &[
        ("kv key-value-store replicated-store", ""),
        ("dynamo quorum-replication", "mode=quorum"),
        ("primary-backup", "mode=primary"),
    ],
    facts: facts::for_violation,
    ..System::bare(SPEC)
};
