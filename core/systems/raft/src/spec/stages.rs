//! Declares the two stages that a log entry passes through at a server: appended, and then applied.
//! Traces refer to a stage by its position in this list.

use quorumscope_engine::model::spec::Stage;
use quorumscope_engine::{declare, text};

declare!(
    /// All stages, in the order in which an entry reaches them.
    pub(crate) const STAGES: &[Stage];
    type Index = u8;

    pub(crate) const WRITTEN: Stage = Stage::new(text!("written"))
        .description("{Who} {who:has|have} appended the entry at index {slot}.")
        .title(text!("appended"));

    pub(crate) const APPLIED: Stage = Stage::new(text!("applied"))
        .description("{Who} {who:has|have} applied the entry at index {slot}.")
        .is_final(true);
);
