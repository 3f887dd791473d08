//! The stages that nodes report, in the order in which traces number them.

use quorumscope_engine::model::spec::Stage;
use quorumscope_engine::{declare, text};

declare!(
    /// All stages.
    pub(crate) const STAGES: &[Stage];
    type Index = u8;

    pub(crate) const WRITTEN: Stage = Stage::new(text!("written"))
        .description("{Who} {who:has|have} appended the entry at index {slot}.")
        .title(text!("appended"));

    pub(crate) const APPLIED: Stage = Stage::new(text!("applied"))
        .description("{Who} {who:has|have} applied the entry at index {slot}.")
        .is_final(true);
);
