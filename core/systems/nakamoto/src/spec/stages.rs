//! The stages that nodes report, in the order in which traces number them.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::model::spec::Stage;
use quorumscope_engine::{declare, text};

declare!(
    /// All stages.
    pub(crate) const STAGES: &[Stage];
    type Index = u8;

    pub(crate) const FOUND: Stage = Stage::new(text!("found"))
        .description("{Who} {who:finds|find} block {value} at height {slot}.");

    pub(crate) const EXTENDED: Stage = Stage::new(text!("extended"))
        .description("{Who} {who:mines|mine} on top of block {value}.");

    /// A miner has switched branches. The claim's label names the lowest dropped block, and its
    /// `votes` field holds the number of dropped blocks.
    pub(crate) const REORGANIZED: Stage = Stage::new(text!("reorganized"))
        .description(
            "{Who} {who:switches|switch} branches and {who:drops|drop} {votes:block|# blocks, \
             starting with} {value}.",
        )
        .cue(Cue::recovery(
            "{Who} {who:switches|switch} to the longest chain.",
        ));
);
