//! Practical Byzantine fault tolerance (Castro & Liskov, OSDI 1999).
//!
//! The code of a correct replica has no Byzantine branch: falsified messages are built in
//! `replica/lies.rs`. Comments cite the paper by section.
//!
//! Start reading at `Replica::step`. Q is the quorum size: 2f + 1 if n = 3f + 1. A `Label` is the
//! paper's (v, n, d): view, sequence number and digest. See also `docs/systems/pbft.md`.
//!
//! Besides sending messages and setting timers, handlers make calls that are not part of pBFT:
//!
//! - `out.claim` reports a state change to the property checkers, which call a view a round.
//!   `Claim::GaveUp` reports the start of a view change.
//! - `out.because` names the rule behind a step, for the trace. `rules.rs` describes each rule.
//! - `skips!` and `flawed` guard the deliberate bugs in `flaw.rs`. Both are false in correct pBFT.
//!
//! This crate is internal: programs use it as `quorumscope_core::systems::pbft`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod audit;
mod cases;
mod certificate;
mod client;
mod comparable;
mod compat;
mod display;
mod facts;
pub mod flaw;
mod kinds;
mod message;
mod needs;
mod node;
mod node_view;
mod outcome;
mod overview;
mod presets;
mod reasons;
mod removable;
mod replica;
mod rules;
mod spec;
mod stage;
mod story;

pub use message::Msg;
use node::NodeContext;
pub use node::{Pbft, Timer};
use quorumscope_engine::declarations::common_charts::{COST, HISTORY};
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::registry::{Extras, System};
pub use spec::{SPEC, Settings};

/// pBFT with its presets, lessons, metrics and charts.
pub const SYSTEM: System = System {
    spec: SPEC,
    presets: presets::ALL,
    reasons: reasons::REASONS,
    lessons: spec::LESSONS,
    metrics: spec::METRICS,
    charts: &[&HISTORY, &COST],
};

#[doc(hidden)]
pub const EXTRAS: Extras = Extras {
    needs: needs::ALL,
    display_names: &display::NAMES,
    opening: stage::OPENING,
    overview: overview::OVERVIEW,
    experiments: overview::EXPERIMENTS,
    cues: story::CUES,
    attacks: overview::ATTACKS,
    cases: cases::CASES,
    log_format: stage::LOG_FORMAT,
    comparable: comparable::COMPARABLE,
    family: Some(quorumscope_bft::FAMILY),
    failover: Some(comparable::FAILOVER),
    closed_forms: spec::CLOSED_FORMS,
    explainer: Some(&outcome::EXPLAINER),
    accountability: Some(&audit::ACCOUNTABILITY),
    timeouts: outcome::TIMEOUTS,
    aliases: &[("bft practical-bft practical-byzantine-fault-tolerance", "")],
    rule_terms: rules::TERMS,
    facts: facts::of,
    meanings: &[("quorum", Meaning::MovesBound)],
    ..Extras::NONE
};

#[cfg(test)]
mod tests;

#[cfg(test)]
quorumscope_testkit::register!(crate);
