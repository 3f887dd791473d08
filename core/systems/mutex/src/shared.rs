//! Adapts the engine's general features to mutual exclusion.
//!
//! The engine narrates script actions and offers restart options in the same way for every system.
//! Each system can override these defaults with a list of `Wording` entries, which `lib.rs` adds to
//! its vocabulary.

use crate::spec::action::ACQUIRE;
use quorumscope_engine::declarations::needs::Condition::Never;
use quorumscope_engine::declarations::wording::{Wording, shared};
use quorumscope_engine::text;

/// The captions and conditions that replace the engine's defaults for this system.
pub(crate) const WORDING: &[Wording] = &[
    // The caption that appears below the stage when the script's `acquire` action begins.
    shared::action(ACQUIRE.name).caption(text!("{Node} is asked to acquire the lock.")),
    // A restart can normally lose a chosen number of disk writes. Here the number makes no
    // difference (see `Node::rebooted`), so mark the option as not applicable, and give the user
    // the reason.
    shared::inputs(&["restart.lost_writes"]).needs(&[Never(text!(
        "all state is one record, so any lost write loses all of it"
    ))]),
];
