//! HotStuff, basic and chained (Yin, Malkhi, Reiter, Golan Gueta & Abraham, arXiv 1803.05069).
//!
//! Start reading at `Replica::step`. Q is the quorum size, and a QC is a quorum certificate. The
//! paper's *nodes* are called blocks here, since a node is a process. In comments, `[2: 7-10]` is
//! Algorithm 2 of the paper, lines 7 to 10, and `[3]` is a rule in `docs/systems/hotstuff.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod audit;
mod block;
mod comparable;
mod display;
pub mod flaw;
mod kinds;
mod message;
mod needs;
mod node;
mod node_view;
mod outcome;
mod overview;
mod removable;
mod replica;
mod rules;
mod spec;
mod stage;
mod story;

#[cfg(test)]
quorumscope_testkit::register!();

pub use message::Msg;
pub use node::{Node, Timer};
use quorumscope_engine::declarations::common_charts::COST;
use quorumscope_engine::declarations::facts::common;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::registry::{Extras, System};
pub use spec::SPEC;
pub use spec::settings::Settings;

quorumscope_engine::include_presets!();

/// HotStuff and its presets.
pub const SYSTEM: System = System {
    presets: presets::ALL,
    reasons: rules::REASONS,
    metrics: spec::metrics::ALL,
    charts: &[&COST],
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
    closed_forms: spec::CLOSED_FORMS,
    explainer: Some(&outcome::EXPLAINER),
    accountability: Some(&audit::ACCOUNTABILITY),
    timeouts: outcome::TIMEOUTS,
    starter_fault: Some("isolate"),
    aliases: &[
        ("chained-hotstuff", ""),
        ("basic-hotstuff", "variant=basic"),
    ],
    rule_terms: rules::TERMS,
    facts: common::facts,
    meanings: &[
        ("quorum", Meaning::MovesBound),
        ("view_timeout_ms", Meaning::FailoverTimeout),
    ],
    ..Extras::NONE
};
