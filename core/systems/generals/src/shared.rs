//! Adapts the engine's shared events and script inputs to the Byzantine generals.
//!
//! Some events, such as a lie or a missing message, can occur in any system, so the engine defines
//! them in its own `shared` vocabulary. This module gives them sentences that speak of traitors,
//! orders and rounds. It also says which options of a script have no meaning for the generals.
//!
//! The sentences are templates: `{name}` is filled in from the event, and a part in square brackets
//! is left out if its fields are missing.

use crate::outcome::unheard_commander;
use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::declarations::wording::{Wording, shared};
use quorumscope_engine::text;

/// The generals' wording of the shared events, which becomes part of the system's vocabulary.
pub(crate) const WORDING: &[Wording] = &[
    // The caption for a traitor's false order. The optional part appears if he tells other generals
    // something else.
    shared::LIE.caption(text!(
        "Round {round}: a traitor tells {to|the others} {kind}[, {others} {second}]."
    )),
    // The sentence for a lieutenant who gets no order in time. `unheard_commander` finds the
    // commander, who fills in `{node}`.
    shared::MISSES.cue(Cue::missing(
        unheard_commander,
        "No order from {node} reaches {who}, which counts as RETREAT.",
    )),
    // A restarted general keeps all of his decisions or none, so the options for losing part of a
    // disk do not apply.
    shared::ALL_OR_NOTHING,
];
