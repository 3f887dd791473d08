//! Implements Tendermint: Byzantine consensus with a rotating proposer and locks (Buchman, Kwon &
//! Milosevic, The latest gossip on BFT consensus, 2018).
//!
//! The *validators* decide one value, a batch of requests, for each *height*. A height takes one or
//! more *rounds*, each with a different proposer. A round has three steps: the proposer proposes a
//! value, all validators *prevote*, and then all *precommit*. A vote is either for the value or for
//! *nil*, which means no value.
//!
//! A quorum of prevotes for one value is a *polka*. A validator that sees a polka *locks* the value
//! and precommits it, and a quorum of precommits decides. A locked validator prevotes for another
//! value only after a newer polka, which keeps later rounds from deciding differently. A failed
//! round simply times out, so there is no separate protocol for replacing a proposer.
//!
//! Start reading at `validator/algorithm.rs`, which is the paper's Algorithm 1. Comments cite its
//! lines, and bracketed numbers refer to the rules in `docs/systems/tendermint.md`. Q is the quorum
//! size, which is 2f + 1 if n = 3f + 1. A `Label` holds the round, the height and the digest of a
//! value.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod audit;
mod comparable;
pub mod flaw;
mod kinds;
mod log;
mod message;
mod node;
mod node_view;
mod outcome;
mod overview;
mod rules;
mod shared;
mod spec;
mod stage;
mod validator;

#[cfg(test)]
quorumscope_testkit::register!();

pub use message::Msg;
pub use node::{Node, Timer};
use quorumscope_engine::declarations::common_charts::{COST, HISTORY};
use quorumscope_engine::declarations::facts::common;
use quorumscope_engine::declarations::overview::{Bound, Topic};
use quorumscope_engine::declarations::timeline::Timeline;
use quorumscope_engine::registry::System;
use quorumscope_engine::vocabulary;
pub use spec::SPEC;
pub use spec::settings::Settings;

quorumscope_engine::include_presets!();

/// The declaration of Tendermint: its `Spec`, together with the presets, metrics, charts and
/// explanations that viewers need.
pub const SYSTEM: System = System {
    presets: presets::ALL,
    points: presets::POINTS,
    metrics: spec::metrics::ALL,
    charts: &[&COST, &HISTORY],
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
    closed_forms: spec::metrics::CLOSED_FORMS,
    explainer: Some(&outcome::EXPLAINER),
    accountability: Some(&audit::ACCOUNTABILITY),
    timeouts: outcome::TIMEOUTS,
    aliases: &[("cometbft", "")],
    facts: common::facts,
    timeline: Timeline {
        rules: &[rules::REFUSE.name, rules::UNLOCK.name],
        ..Timeline::PLAIN
    },
    ..System::bare(SPEC)
};
