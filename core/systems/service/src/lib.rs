//! Load balancing and scaling: clients, load balancers, servers and external providers.
//!
//! Each role has a module: `client` [12, 13], `balancer` [11, 15, 16, 18], `server` [14, 17, 19,
//! 20, 21, 22] and `provider` [19].
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/service.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod balancer;
mod charts;
mod client;
mod cores;
mod facts;
pub mod flaw;
mod kinds;
mod labels;
mod message;
mod node;
mod overview;
mod provider;
mod rules;
mod server;
mod shared;
mod spec;
mod stage;

use labels::{NO_LABEL, label};
pub use message::Msg;
use node::{BALANCERS, NodeContext, PROVIDERS, SERVERS, random_bits, result_of};
pub use node::{Service, Timer};
use quorumscope_engine::declarations::overview::Topic;
use quorumscope_engine::registry::System;
use quorumscope_engine::vocabulary;
pub use spec::{SPEC, Settings};

quorumscope_engine::include_presets!();

/// The service system, with the presets, metrics, charts and explanations that viewers need.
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
    bound: overview::demos::capacity_bound,
    demos: overview::demos::ALL,
    figures: Some(["failed", "latency_mean_ms"]),
    opening: stage::OPENING,
    accounts: overview::ACCOUNTS,
    experiments: overview::EXPERIMENTS,
    closed_forms: charts::CLOSED_FORMS,
    aliases: &[("load-balancing load-balancer rpc", "")],
    scenario_opening: overview::scenario_opening,
    facts: facts::for_violation,
    ..System::bare(SPEC)
};

#[cfg(test)]
quorumscope_testkit::register!();
