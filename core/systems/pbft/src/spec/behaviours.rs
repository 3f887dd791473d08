//! Lists the Byzantine behaviours that a scenario can give to a pBFT node.
//!
//! General behaviours, such as staying silent, are shared with other systems. Each behaviour that
//! is specific to pBFT has its own submodule.

mod false_view_change;
mod hiding_view_change;
mod ignored_client;
mod lying_checkpoint;
mod lying_new_view;
mod lying_state;
mod skipped_numbers;
mod slow_primary;
mod two_requests;
mod unverifiable;

use quorumscope_bft::spec::{double_vote, equivocate};
use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::fault::behaviours::{DELAY, PUPPET, REPLAY, SILENT, TWO_FACED, WITHHOLD};
pub(super) use unverifiable::UNVERIFIABLE;

/// All Byzantine behaviours, in menu order.
pub(super) const ALL: &[&Behaviour] = &[
    &TWO_FACED,
    &equivocate(
        "Sends every recipient two conflicting PRE-PREPAREs for one sequence number, as primary.",
    ),
    &double_vote("Votes twice at one sequence number, for different values."),
    &SILENT,
    &WITHHOLD,
    &DELAY,
    &slow_primary::SLOW_PRIMARY,
    &ignored_client::IGNORED_CLIENT,
    &skipped_numbers::SKIPPED_NUMBERS,
    &false_view_change::FALSE_VIEW_CHANGE,
    &hiding_view_change::HIDING_VIEW_CHANGE,
    &lying_new_view::LYING_NEW_VIEW,
    &lying_checkpoint::LYING_CHECKPOINT,
    &lying_state::LYING_STATE,
    &REPLAY,
    &quorumscope_bft::spec::CORRUPT_REPLY,
    &two_requests::TWO_REQUESTS,
    &UNVERIFIABLE,
    &PUPPET,
];
