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
mod display;
mod facts;
pub mod flaw;
mod kinds;
mod labels;
mod message;
mod needs;
mod node;
mod overview;
mod provider;
mod reasons;
mod removable;
mod rules;
mod server;
mod spec;
mod stage;
mod story;

use labels::{NO_LABEL, label};
pub use message::Msg;
use node::{BALANCERS, NodeContext, PROVIDERS, SERVERS, random_bits, result_of};
pub use node::{Service, Timer};
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::registry::{Extras, System};
pub use spec::{SPEC, Settings};

quorumscope_engine::include_presets!();

/// The service, with its presets, metrics and charts.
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
    aliases: &[("load-balancing load-balancer rpc", "")],
    rule_terms: rules::TERMS,
    scenario_opening: overview::scenario_opening,
    facts: facts::of,
    meanings: &[
        ("timeout_ms", Meaning::Timeout),
        ("drop_after_ms", Meaning::Timeout),
        ("call_timeout_ms", Meaning::Timeout),
        // A health check is missed if it is unanswered when the next one is sent.
        ("probe_ms", Meaning::Timeout),
        ("servers", Meaning::Capacity),
        ("one-slow-server", Meaning::OpeningSpeed),
    ],
    ..Extras::NONE
};

#[cfg(test)]
quorumscope_testkit::register!();
