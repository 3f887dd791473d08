//! Caching and CDNs: edge caches in front of one origin server, with TTLs, invalidation and leases.
//!
//! `client`, `edge` and `origin` are the roles; `route` assigns keys to edge caches.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/cache.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod charts;
mod client;
mod edge;
mod facts;
pub mod flaw;
mod kinds;
mod labels;
mod lru;
mod message;
mod node;
mod object;
mod origin;
mod overview;
mod route;
mod rules;
mod shared;
mod spec;
mod stage;

use labels::{claim_stage, key_label, label};
pub use message::Msg;
pub use node::{Cache, Timer};
use node::{EDGES, NodeContext, ORIGIN};
pub use object::{How, Object};
use quorumscope_engine::declarations::overview::Topic;
use quorumscope_engine::registry::System;
use quorumscope_engine::vocabulary;
use spec::stages::index as stages;
pub use spec::{SPEC, Settings};

quorumscope_engine::include_presets!();

/// The caching system, with the presets, metrics, charts and explanations that viewers need.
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
    demos: overview::demos::ALL,
    figures: Some(["latency_p50_ms", "stale"]),
    opening: stage::OPENING,
    scenario_opening: stage::scenario_opening,
    accounts: overview::ACCOUNTS,
    experiments: overview::EXPERIMENTS,
    closed_forms: charts::CLOSED_FORMS,
    aliases: &[("caching cdn", "")],
    facts: facts::for_violation,
    ..System::bare(SPEC)
};

#[cfg(test)]
quorumscope_testkit::register!();
