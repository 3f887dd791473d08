//! The stages that nodes report, in the order in which traces number them.

use quorumscope_engine::model::spec::Stage;
use quorumscope_engine::{declare, text};

declare!(
    /// The stages of a broadcast at a node: sent, held back and delivered.
    pub(crate) const STAGES: &[Stage];
    type Index = u8;

    pub(crate) const BROADCAST: Stage = Stage::new(text!("broadcast"))
        .description("{Who} {who:broadcasts|broadcast} {slot}.")
        .caption(text!("Broadcast: {who} {who:sends|send} {slot}."));

    pub(crate) const HELD: Stage = Stage::new(text!("held"))
        .description("{Who} {who:holds|hold} {slot} back.")
        .caption(text!("Too early: {who} {who:holds|hold} {slot} back."));

    pub(crate) const DELIVERED: Stage = Stage::new(text!("delivered"))
        .description("{Who} {who:delivers|deliver} {slot}.")
        .is_final(true)
        .caption(text!("{Who} {who:delivers|deliver} {slot}."));
);
