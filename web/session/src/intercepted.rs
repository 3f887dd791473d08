//! Handles the messages of Byzantine nodes that the user controls by hand.
//!
//! The engine intercepts such a message and holds it until the script says what each recipient
//! gets. This module finds the messages that still await a choice, and turns the user's choices
//! into script actions.

use quorumscope_engine::fault::FaultInjection;
pub use quorumscope_engine::world::Awaited;
use quorumscope_engine::world::World;
use serde_json::{Value, json};

/// Returns the intercepted messages that await the user's choice, because no script action dictates
/// them.
#[must_use]
pub(crate) fn pending(world: &dyn World) -> Vec<Awaited> {
    let mut awaited = world.awaited();
    let script = &world.scenario().script;
    let resolves = |action: &FaultInjection, held: &Awaited| {
        let args = &action.args;
        let transit = held.transit;
        let allows = |name, value: u64| {
            args.number(name)
                .is_none_or(|number| number.unsigned_abs() == value)
        };
        let matches_pattern = || {
            let kind = world.kinds()[usize::from(transit.kind)].name;
            action.at >= transit.sent
                && args.node("from").is_none_or(|from| from == transit.from)
                && args.names("kinds").iter().all(|name| *name == kind)
                && allows("view", transit.label.view.into())
                && allows("sequence", transit.label.sequence)
        };
        // An action names the message either by its ID or by a pattern. An argument that is left
        // out matches anything.
        args.name("choice").is_some()
            && args.node("to") == Some(transit.to)
            && allows("message", transit.message.0)
            && (args.number("message").is_some() || matches_pattern())
    };
    awaited.retain(|held| !script.iter().any(|action| resolves(action, held)));
    awaited
}

/// Returns the entries of `awaited` for the first intercepted message, one per recipient.
#[must_use]
pub fn first(awaited: &[Awaited]) -> &[Awaited] {
    let same = |held: &Awaited| {
        let candidate = held.transit;
        let first_message = awaited[0].transit;
        (
            candidate.from,
            candidate.kind,
            candidate.label,
            candidate.sent,
        ) == (
            first_message.from,
            first_message.kind,
            first_message.label,
            first_message.sent,
        )
    };
    let count = awaited.iter().take_while(|held| same(held)).count();
    &awaited[..count]
}

/// Returns the script actions that dictate what each recipient of an intercepted message gets,
/// given one choice per recipient.
#[must_use]
pub fn actions(copies: &[Awaited], choices: &[&str]) -> Vec<Value> {
    let action = |(held, choice): (&Awaited, &&str)| {
        let transit = held.transit;
        json!({ "do": "dictate", "message": transit.message.0, "to": transit.to.0, "choice": *choice })
    };
    copies.iter().zip(choices).map(action).collect()
}
