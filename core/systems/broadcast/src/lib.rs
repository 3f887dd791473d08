//! Broadcast: best-effort, reliable, uniform, FIFO, causal and total order delivery.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/broadcast.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod display;
mod facts;
pub mod flaw;
mod hold_back;
mod message;
mod needs;
mod node;
mod overview;
mod removable;
mod rules;
mod spec;
mod stage;
mod story;

pub use message::{Broadcast, Msg};
pub use node::Node;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::registry::{Extras, System};
pub use spec::SPEC;
pub use spec::settings::Settings;

quorumscope_engine::include_presets!();

/// The broadcast algorithms and their presets.
pub const SYSTEM: System = System {
    presets: presets::ALL,
    reasons: rules::REASONS,
    metrics: spec::metrics::ALL,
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
    aliases: &[
        ("multicast", ""),
        ("best-effort-broadcast", "algorithm=best-effort"),
        ("reliable-broadcast", "algorithm=reliable"),
        ("uniform-reliable-broadcast", "algorithm=uniform"),
        ("fifo-broadcast", "algorithm=fifo"),
        ("causal-broadcast", "algorithm=causal"),
        (
            "sequencer total-order-broadcast atomic-broadcast",
            "algorithm=sequencer",
        ),
        ("lamport-broadcast", "algorithm=lamport"),
    ],
    rule_terms: rules::TERMS,
    facts: facts::of,
    meanings: &[
        ("content", Meaning::Cosmetic),
        ("agreement", Meaning::AgreementOnMessages),
    ],
    ..Extras::NONE
};
