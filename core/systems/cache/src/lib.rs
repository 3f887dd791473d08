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
mod display;
mod edge;
mod facts;
pub mod flaw;
mod kinds;
mod labels;
mod lru;
mod message;
mod needs;
mod node;
mod object;
mod origin;
mod overview;
mod reasons;
mod removable;
mod route;
mod rules;
mod spec;
mod stage;
mod story;

use labels::{claim_stage, key_label, label};
pub use message::Msg;
pub use node::{Cache, Timer};
use node::{EDGES, NodeContext, ORIGIN, stages};
pub use object::{How, Object};
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::registry::{Extras, System};
pub use spec::{SPEC, Settings};

quorumscope_engine::include_presets!();

/// The caching system, with its presets, metrics and charts.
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
    closed_forms: charts::CLOSED_FORMS,
    aliases: &[("caching cdn", "")],
    rule_terms: rules::TERMS,
    facts: facts::of,
    meanings: &[
        ("fetch_timeout_ms", Meaning::Timeout),
        ("timeout_ms", Meaning::Timeout),
        ("hit-miss-stale", Meaning::OpeningSpeed),
        ("hit", Meaning::MainMetric),
    ],
    ..Extras::NONE
};

#[cfg(test)]
quorumscope_testkit::register!();
