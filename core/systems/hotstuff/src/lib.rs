//! HotStuff, basic and chained (Yin, Malkhi, Reiter, Golan Gueta & Abraham, arXiv 1803.05069).
//!
//! HotStuff is a Byzantine fault-tolerant consensus protocol with a rotating leader. Replicas send
//! their votes only to a leader, which combines a quorum of them into a certificate. Basic HotStuff
//! takes a block through three rounds of votes in one view. Chained HotStuff has one round per
//! view, which also serves as a later round for the block's ancestors.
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
pub mod flaw;
mod kinds;
mod message;
mod node;
mod node_view;
mod outcome;
mod overview;
mod replica;
mod rules;
mod shared;
mod spec;
mod stage;

#[cfg(test)]
quorumscope_testkit::register!();

pub use message::Msg;
pub use node::{Node, Timer};
use quorumscope_engine::declarations::common_charts::COST;
use quorumscope_engine::declarations::facts::common;
use quorumscope_engine::declarations::overview::{Bound, Topic};
use quorumscope_engine::registry::System;
use quorumscope_engine::vocabulary;
pub use spec::SPEC;
pub use spec::settings::Settings;

quorumscope_engine::include_presets!();

/// The declaration of the HotStuff system, with its presets, charts and explanations.
pub const SYSTEM: System = System {
    presets: presets::ALL,
    points: presets::POINTS,
    metrics: spec::metrics::ALL,
    charts: &[&COST],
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
    phases: overview::PHASES,
    bound: |scenario| Some(Bound::byzantine(scenario, 3, 1)),
    votings: overview::voting::ALL,
    opening: stage::OPENING,
    accounts: overview::ACCOUNTS,
    experiments: overview::EXPERIMENTS,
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
    facts: common::facts,
    ..System::bare(SPEC)
};
