//! The stages that nodes report, in the order in which traces number them.

use quorumscope_engine::model::spec::Stage;
use quorumscope_engine::{declare, text};

declare!(
    /// The two decisions that a general can reach at dawn. Only an attack completes the task, so
    /// only that stage is marked final.
    pub(crate) const STAGES: &[Stage];
    type Index = u8;

    pub(crate) const ATTACKS: Stage = Stage::new(text!("attacks"))
        .description("{Who} {who:attacks|attack}.")
        .is_final(true)
        .caption("Dawn: {who} {who:attacks|attack}.");

    pub(crate) const STAYS: Stage = Stage::new(text!("stays"))
        .description("{Who} {who:stays|stay} in camp.")
        .caption("Dawn: {who} {who:stays|stay} in camp.");
);
