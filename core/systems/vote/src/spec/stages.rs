//! The stages that nodes report, in the order in which traces number them.

use quorumscope_engine::model::spec::Stage;
use quorumscope_engine::{declare, text};

declare!(
    /// All stages.
    pub(crate) const STAGES: &[Stage];
    type Index = u8;

    pub(crate) const BEGINS_FOR_0: Stage = Stage::new("begins for 0")
        .description("{Who} {who:starts|start} with value 0.")
        .title(text!("initial value 0"));

    pub(crate) const BEGINS_FOR_1: Stage = Stage::new("begins for 1")
        .description("{Who} {who:starts|start} with value 1.")
        .title(text!("initial value 1"));

    pub(crate) const DECIDES_0: Stage = Stage::new(text!("decides 0"))
        .description("{Who} {who:decides|decide} 0.")
        .is_final(true);

    pub(crate) const DECIDES_1: Stage = Stage::new(text!("decides 1"))
        .description("{Who} {who:decides|decide} 1.")
        .is_final(true);
);
