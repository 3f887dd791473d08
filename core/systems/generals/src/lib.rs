//! The Byzantine generals problem: agreement by oral messages, signed messages or phase king.
//!
//! All three run in synchronous rounds and are in `algorithms`. `path` is the relay path of an
//! order.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/generals.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod algorithms;
mod audit;
mod cases;
mod charts;
mod comparable;
mod display;
mod facts;
pub mod flaw;
mod kinds;
mod labels;
mod lies;
pub mod message;
mod needs;
mod node;
mod node_view;
pub mod order;
mod outcome;
mod overview;
pub mod path;
mod reasons;
mod removable;
mod rules;
mod spec;
mod stage;
mod story;

use labels::label;
use node::{AlgorithmState, NodeContext, Setup};
pub use node::{General, Timer};
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::registry::{Extras, System};
pub use spec::{Algorithm, SPEC, Settings, Tie, messages};

quorumscope_engine::include_presets!();

/// The Byzantine generals with their presets, metrics and charts.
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
    attacks: overview::ATTACKS,
    cases: cases::CASES,
    log_format: stage::LOG_FORMAT,
    comparable: comparable::COMPARABLE,
    closed_forms: spec::CLOSED_FORMS,
    explainer: Some(&outcome::EXPLAINER),
    accountability: Some(&audit::ACCOUNTABILITY),
    timeouts: outcome::TIMEOUTS,
    aliases: &[
        ("byzantine-generals byzantine-agreement", ""),
        ("om oral-messages", "algorithm=om"),
        ("sm signed-messages", "algorithm=sm"),
        ("phase-king king3", "algorithm=king3"),
        ("king2", "algorithm=king2"),
    ],
    rule_terms: rules::TERMS,
    facts: facts::of,
    meanings: &[
        ("algorithm", Meaning::MovesBound),
        ("m", Meaning::Tolerance),
        ("IC1", Meaning::Termination),
    ],
    ..Extras::NONE
};

#[cfg(test)]
quorumscope_testkit::register!();
