//! Practical Byzantine fault tolerance (Castro & Liskov, OSDI 1999).
//!
//! Start reading at `Replica::step` in `replica.rs`. Comments cite the paper by section.
//!
//! # Notation
//!
//! | Paper | Code |
//! |---|---|
//! | view v, sequence number n, digest d | a `Label`; in code, `n` is the number of replicas |
//! | request m, with timestamp t and client c | an `Op`, with `number` and `client`; a `Batch` has several |
//! | 2f + 1, 2f and f + 1 | the quorum size Q, `Quorums::prepares` and `Quorums::weak` |
//! | a signed message | an `AuthenticatedSender`, or `Signed` where it is passed on |
//!
//! # Section 4, step by step
//!
//! All files but `client.rs` are in `replica/`.
//!
//! | Section | Step | Function | File |
//! |---|---|---|---|
//! | 4.1 | The client sends REQUEST to the primary | `send_next` | `client.rs` |
//! | | It accepts f + 1 matching REPLYs, and tracks the view | `on_reply`, `learn_view` | `client.rs` |
//! | | It times out, and sends to all | `broadcast_request` | `client.rs` |
//! | | A replica relays the request, or replies again | `on_request` | `request.rs` |
//! | 4.2 | The primary sends PRE-PREPARE | `propose` | `normal.rs` |
//! | | A backup accepts it, and sends PREPARE | `on_pre_prepare`, `send_prepare` | `normal.rs` |
//! | | *prepared*: a replica sends COMMIT | `on_prepare`, `check_prepared` | `normal.rs` |
//! | | *committed-local* | `on_commit`, `check_committed_local` | `normal.rs` |
//! | | It executes in order, and sends REPLY | `execute_ready`, `reply` | `execution.rs` |
//! | 4.3 | A replica sends CHECKPOINT | `take_checkpoint` | `checkpoint.rs` |
//! | | The checkpoint becomes stable | `on_checkpoint`, `try_stable` | `checkpoint.rs` |
//! | | The log is discarded, and h and H move | `advance_watermarks` | `checkpoint.rs` |
//! | 4.4 | A backup times a request | `update_view_timer` | `view_timer.rs` |
//! | | It times out, and sends VIEW-CHANGE | `on_view_timeout`, `start_view_change` | `view_change.rs` |
//! | | The new primary collects a quorum | `on_view_change`, `check_view_change_quorums` | `view_change.rs` |
//! | | It computes O, and sends NEW-VIEW | `compute_pre_prepares`, `send_new_view` | `new_view.rs` |
//! | | A backup checks V and O, and prepares O | `on_new_view`, `enter_view` | `new_view.rs` |
//! | | It fetches a missing request | `fetch_missing` | `fetch.rs` |
//! | | It fetches a missing checkpoint | `request_state`, `install_checkpoint` | `catch_up.rs` |
//! | 4.5.2 | A quorum starts the timer, which doubles | `start_new_view_timer`, `view_timeout` | `view_timer.rs` |
//! | | A replica joins f + 1 others | `view_to_join` | `view_change.rs` |
//!
//! Safety (section 4.5.1) is an argument, not a step. Its parts stand at `check_prepared`,
//! `check_committed_local` and `compute_pre_prepares`, and `spec/properties.rs` checks it in every run.
//!
//! # Departures from the paper
//!
//! - Any number of replicas runs. Q is 2f + 1 only if there are 3f + 1.
//! - A backup extends its timer while the primary works through a backlog: `may_extend_timer`.
//! - VIEW-CHANGEs for higher views also start the timer for NEW-VIEW. That timer restarts when the
//!   replica enters the view, where the paper lets it run until a new request executes.
//! - On entering a view, a backup relays the requests that the primary may lack: `relay_pending`.
//! - After NEW-VIEW, a replica prepares a digest whose request it lacks. Only execution needs that.
//! - A checkpoint becomes stable only once the replica itself has reached it.
//! - During a view change, a replica still takes requests and state, and keeps early votes.
//! - Retransmission backs off, and state is transferred whole.
//! - Non-determinism (section 4.6) is not modelled.
//!
//! `docs/systems/pbft.md` has all rules and simplifications.
//!
//! # What is not pBFT
//!
//! The code of a correct replica has no Byzantine branch: falsified messages are built in
//! `replica/lies.rs`. A reader of the protocol can skip these calls:
//!
//! - `out.claim` reports a state change to the property checkers, which call a view a round.
//! - `out.record_rule` names the rule behind a step, for the trace. `rules.rs` describes each rule.
//! - `journal_write` and `journal_view` let a simulated restart lose the latest disk writes.
//! - `skips!` and `flawed` guard the deliberate bugs in `flaw.rs`. Both are false in correct pBFT.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod audit;
mod cases;
mod certificate;
mod client;
mod comparable;
mod facts;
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

pub use message::Msg;
use node::NodeContext;
pub use node::{Pbft, Timer};
use quorumscope_engine::declarations::common_charts::{COST, HISTORY};
use quorumscope_engine::declarations::overview::{Bound, Topic};
use quorumscope_engine::registry::System;
use quorumscope_engine::vocabulary;
pub use spec::{SPEC, Settings};

quorumscope_engine::include_presets!();

/// The declaration of pBFT: its `Spec`, together with the presets, metrics, charts and explanations
/// that viewers need.
pub const SYSTEM: System = System {
    presets: presets::ALL,
    points: presets::POINTS,
    metrics: spec::METRICS,
    charts: &[&HISTORY, &COST],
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
    facts: facts::for_violation,
    ..System::bare(SPEC)
};

#[cfg(test)]
mod tests;

#[cfg(test)]
quorumscope_testkit::register!(crate);
