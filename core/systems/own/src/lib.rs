//! Your own node: every server runs the user's JavaScript, against built-in clients and checkers.
//!
//! See `docs/systems/own.md`.
//!
//! This crate is internal: programs use `quorumscope_core`.

mod client;
mod delivery;
mod display;
mod error_code;
mod facts;
mod forwarding;
mod history;
mod message;
mod needs;
mod node;
mod outbox;
mod overview;
mod rates;
mod server;
mod service;
mod spec;
mod stage;
mod topology;
mod traitor;
mod votes;

use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::registry::{Extras, System};
pub use quorumscope_sandbox::{folder, foreign, lacks_polyfills};
pub use spec::SPEC;
pub use stage::console::{LogLine, ProgramError, console, errors, full_console};

/// The user's program has no rule that the setting `broken` could remove.
pub mod flaw {
    /// A user's program has no rule to remove.
    pub const REMOVABLE: &[quorumscope_engine::model::removable::RemovableRule] = &[];
}

quorumscope_engine::include_presets!();

/// The system and its presets.
pub const SYSTEM: System = System {
    presets: presets::ALL,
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
    attacks: overview::ATTACKS,
    scenario_opening: stage::byzantine_opening,
    aliases: &[("maelstrom", "")],
    facts: facts::of,
    meanings: &[("timeout_ms", Meaning::Timeout), ("type", Meaning::Problem)],
    ..Extras::NONE
};
