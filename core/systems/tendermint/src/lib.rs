//! Tendermint: Byzantine consensus with a rotating proposer and locks (Buchman, Kwon & Milosevic,
//! The latest gossip on BFT consensus, 2018).
//!
//! Start reading at `validator/algorithm.rs`, which is the paper's Algorithm 1. Comments cite its
//! lines, and bracketed numbers refer to the rules in `docs/systems/tendermint.md`. Q is the quorum
//! size: 2f + 1 if n = 3f + 1. A `Label` holds the round, the height and the digest of a value.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod audit;
mod comparable;
mod display;
pub mod flaw;
mod kinds;
mod log;
mod message;
mod needs;
mod node;
mod node_view;
mod outcome;
mod overview;
mod removable;
mod rules;
mod spec;
mod stage;
mod story;
mod validator;

#[cfg(test)]
quorumscope_testkit::register!();

pub use message::Msg;
pub use node::{Node, Timer};
use quorumscope_engine::declarations::common_charts::{COST, HISTORY};
use quorumscope_engine::declarations::facts::common;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::declarations::timeline::Timeline;
use quorumscope_engine::registry::{Extras, System};
pub use spec::SPEC;
pub use spec::settings::Settings;

quorumscope_engine::include_presets!();

/// Tendermint with its presets, metrics and charts.
pub const SYSTEM: System = System {
    presets: presets::ALL,
    reasons: rules::REASONS,
    metrics: spec::metrics::ALL,
    charts: &[&COST, &HISTORY],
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
    log_format: stage::LOG_FORMAT,
    comparable: comparable::COMPARABLE,
    family: Some(quorumscope_bft::FAMILY),
    failover: Some(comparable::FAILOVER),
    closed_forms: spec::metrics::CLOSED_FORMS,
    explainer: Some(&outcome::EXPLAINER),
    accountability: Some(&audit::ACCOUNTABILITY),
    timeouts: outcome::TIMEOUTS,
    aliases: &[("cometbft", "")],
    rule_terms: rules::TERMS,
    facts: common::facts,
    meanings: &[("quorum", Meaning::MovesBound)],
    timeline: Timeline {
        rules: &[rules::REFUSE.name, rules::UNLOCK.name],
        ..Timeline::PLAIN
    },
    ..Extras::NONE
};
