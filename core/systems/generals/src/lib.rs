//! The Byzantine generals problem: agreement by oral messages, signed messages or phase king.
//!
//! A commander sends an order to the other generals, his lieutenants. The loyal generals must agree
//! on an order although up to m generals, possibly including the commander, are traitors.
//!
//! All three algorithms run in synchronous rounds. `node` drives the rounds, `algorithms` holds the
//! algorithms, and `path` records which generals have relayed an order.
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
mod facts;
pub mod flaw;
mod kinds;
mod labels;
mod lies;
pub mod message;
mod node;
mod node_view;
pub mod order;
mod outcome;
mod overview;
pub mod path;
mod rules;
mod shared;
mod spec;
mod stage;

use labels::label;
use node::{AlgorithmState, NodeContext, Setup};
pub use node::{General, Timer};
use quorumscope_engine::declarations::overview::Topic;
use quorumscope_engine::registry::System;
use quorumscope_engine::vocabulary;
pub use spec::{Algorithm, SPEC, Settings, Tie, messages};

quorumscope_engine::include_presets!();

/// The declaration of the Byzantine generals system, with its presets, charts and explanations.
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
    topic: Topic::Consensus,
    bound: |scenario| Some(overview::bound(scenario)),
    opening: stage::OPENING,
    accounts: overview::ACCOUNTS,
    experiments: overview::EXPERIMENTS,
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
    facts: facts::for_violation,
    ..System::bare(SPEC)
};

#[cfg(test)]
quorumscope_testkit::register!();
