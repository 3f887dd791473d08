//! Consistent snapshots: the Chandy-Lamport algorithm records a bank's money while transfers go on.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/snapshot.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod facts;
pub mod flaw;
mod kinds;
mod message;
mod node;
mod overview;
mod rules;
mod shared;
mod spec;
mod stage;
mod topology;

pub use message::Msg;
pub use node::{Node, Timer};
use quorumscope_engine::declarations::overview::Topic;
use quorumscope_engine::registry::System;
use quorumscope_engine::vocabulary;
pub use spec::SPEC;
pub use spec::settings::Settings;

quorumscope_engine::include_presets!();

/// The declaration of the snapshot system: its `Spec`, plus the presets, metrics and wording that
/// viewers need.
pub const SYSTEM: System = System {
    presets: presets::ALL,
    points: presets::POINTS,
    metrics: spec::metrics::ALL,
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
    topic: Topic::Time,
    figures: Some(["duration_ms", "messages"]),
    opening: stage::OPENING,
    accounts: overview::ACCOUNTS,
    experiments: overview::EXPERIMENTS,
    aliases: &[
        ("snapshots", ""),
        ("chandy-lamport", "algorithm=chandy-lamport"),
    ],
    facts: facts::for_violation,
    ..System::bare(SPEC)
};
