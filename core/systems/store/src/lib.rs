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
mod display;
mod facts;
pub mod flaw;
mod kinds;
mod labels;
mod message;
mod needs;
mod node;
mod overview;
mod primary;
mod reasons;
mod removable;
mod replica;
mod rules;
mod siblings;
mod spec;
mod stage;
mod story;
mod version;

use labels::{epoch_label, label};
pub use message::{Msg, Packet};
use node::NodeContext;
pub use node::{Store, Timer};
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::registry::{Extras, System};
pub use spec::{SPEC, Settings, Setup};
pub use version::{Stored, Version};
use version::{Table, Updates};

quorumscope_engine::include_presets!();

/// The store, with its presets, metrics and charts.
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
    scenario_opening: stage::scenario_opening,
    overview: overview::OVERVIEW,
    accounts: overview::ACCOUNTS,
    points: presets::POINTS,
    experiments: overview::EXPERIMENTS,
    cues: story::CUES,
    aliases: &[
        ("kv key-value-store replicated-store", ""),
        ("dynamo quorum-replication", "mode=quorum"),
        ("primary-backup", "mode=primary"),
    ],
    rule_terms: rules::TERMS,
    facts: facts::of,
    meanings: &[
        ("timeout_ms", Meaning::Timeout),
        ("hint_ms", Meaning::Timeout),
        ("failover_ms", Meaning::Timeout),
    ],
    ..Extras::NONE
};
