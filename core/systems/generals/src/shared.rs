//! What this system says of the events and inputs that all systems share.

use crate::outcome::unheard_commander;
use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::declarations::wording::{Wording, shared};
use quorumscope_engine::text;

pub(crate) const WORDING: &[Wording] = &[
    shared::LIE.caption(text!(
        "Round {round}: a traitor tells {to|the others} {kind}[, {others} {second}]."
    )),
    shared::MISSES.cue(Cue::missing(
        unheard_commander,
        "No order from {node} reaches {who}, which counts as RETREAT.",
    )),
    shared::ALL_OR_NOTHING,
];
