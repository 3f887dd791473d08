//! Clock synchronization: Cristian's algorithm, NTP and the Berkeley algorithm.
//!
//! No node can read true time; only observers can. `polling` synchronizes with time servers [6, 7],
//! from the samples that `filter` selects; `average` is the Berkeley algorithm [8].
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/clocks.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod average;
mod charts;
mod display;
mod facts;
mod filter;
pub mod flaw;
mod kinds;
mod message;
mod needs;
mod node;
mod overview;
mod polling;
mod reasons;
mod removable;
mod rules;
mod spec;
mod stage;

pub use message::Msg;
pub(crate) use node::ClockNode;
pub use node::Timer;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::registry::{Extras, System};
pub use spec::{Config, Mode, SPEC, Settings};

quorumscope_engine::include_presets!();

/// Clock synchronization, with its presets, metrics and charts.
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
    aliases: &[
        ("clock-synchronization clock-sync", ""),
        ("cristian", "mode=cristian"),
        ("ntp", "mode=ntp"),
        ("berkeley", "mode=berkeley"),
    ],
    rule_terms: rules::TERMS,
    facts: facts::of,
    meanings: &[("error_ms", Meaning::MainMetric)],
    ..Extras::NONE
};

#[cfg(test)]
quorumscope_testkit::register!();
