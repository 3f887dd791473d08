//! Logical clocks: Lamport timestamps and vector clocks order events without a shared clock.
//!
//! Every local, send and receive event gets both timestamps [10].
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/logical.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod charts;
mod display;
mod facts;
pub mod flaw;
mod kinds;
mod labels;
mod message;
mod needs;
mod node;
mod overview;
mod reasons;
mod removable;
mod rules;
mod spec;
mod stage;
mod state;

use labels::hash_vector;
pub use message::Msg;
use message::format_vector;
pub use node::Process;
use node::{Event, EventType, Origin};
use quorumscope_engine::registry::{Extras, System};
pub use spec::{SPEC, Settings};

quorumscope_engine::include_presets!();

/// Logical clocks, with their presets, metrics and charts.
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
    attacks: overview::ATTACKS,
    aliases: &[("logical-clocks lamport-clocks vector-clocks", "")],
    facts: facts::of,
    ..Extras::NONE
};
