//! The stages that nodes report, in the order in which traces number them.

use quorumscope_engine::model::spec::Stage;
use quorumscope_engine::{declare, text};

declare!(
    /// All stages.
    pub(crate) const STAGES: &[Stage];
    type Index = u8;

    /// A replica has seen a block.
    pub(crate) const PROPOSED: Stage = Stage::new(text!("proposed"))
        .description("{Who} {who:has|have} seen the block of view {round}.");

    /// A replica has a QC for the block.
    pub(crate) const CERTIFIED: Stage = Stage::new(text!("certified")).description(
        "{Who} {who:combines|combine} {votes:one vote|# votes} into a quorum certificate (QC) for \
         the block of view {round}.",
    );

    /// A replica is locked on the block.
    pub(crate) const LOCKED: Stage = Stage::new(text!("locked"))
        .description("{Who} {who:locks|lock} on the block of view {round}.");

    /// A replica has committed and executed the block.
    pub(crate) const COMMITTED: Stage = Stage::new(text!("committed"))
        .description("{Who} {who:has|have} committed the block of view {round}.")
        .is_final(true);
);
