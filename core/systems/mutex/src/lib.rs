//! Distributed mutual exclusion: six algorithms that admit one node at a time to a critical section.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/mutex.md`.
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
mod voting_sets;

pub use message::Msg;
pub use node::{Node, Timer};
use quorumscope_engine::declarations::overview::Topic;
use quorumscope_engine::registry::System;
use quorumscope_engine::vocabulary;
pub use spec::SPEC;
pub use spec::settings::Settings;

quorumscope_engine::include_presets!();

/// The declaration of the mutual exclusion system: its `Spec`, plus the presets, metrics and
/// wording that viewers need.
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
    topic: Topic::Coordination,
    figures: Some(["mean_wait_ms", "messages_per_entry"]),
    opening: stage::OPENING,
    accounts: overview::ACCOUNTS,
    experiments: overview::EXPERIMENTS,
    closed_forms: spec::metrics::CLOSED_FORMS,
    aliases: &[
        ("mutual-exclusion", ""),
        ("central-server", "algorithm=central"),
        ("token-ring", "algorithm=token-ring"),
        ("lamport-mutex", "algorithm=lamport"),
        ("ricart-agrawala", "algorithm=ricart-agrawala"),
        ("maekawa", "algorithm=maekawa"),
        ("lease", "algorithm=lease"),
    ],
    starter_fault: Some("slow"),
    facts: facts::for_violation,
    ..System::bare(SPEC)
};
