//! The stages that nodes report, in the order in which traces number them.

use quorumscope_engine::declare;
use quorumscope_engine::model::spec::Stage;

declare!(
    /// All stages.
    pub(crate) const STAGES: &[Stage];
    type Index = u8;

    pub(crate) const BEGINS_WITH_ATTACK: Stage = Stage::new("begins with ATTACK")
        .description("{Who} {who:starts|start} with the value ATTACK.");

    pub(crate) const BEGINS_WITH_RETREAT: Stage = Stage::new("begins with RETREAT")
        .description("{Who} {who:starts|start} with the value RETREAT.");

    pub(crate) const OBEYS_ATTACK: Stage = Stage::new("obeys ATTACK")
        .description("{Who} {who:decides|decide} to obey ATTACK.")
        .is_final(true);

    pub(crate) const OBEYS_RETREAT: Stage = Stage::new("obeys RETREAT")
        .description("{Who} {who:decides|decide} to obey RETREAT.")
        .is_final(true);

    pub(crate) const BEGINS_WITH_HOLD: Stage =
        Stage::new("begins with HOLD").description("{Who} {who:starts|start} with the value HOLD.");

    pub(crate) const OBEYS_HOLD: Stage = Stage::new("obeys HOLD")
        .description("{Who} {who:decides|decide} to obey HOLD.")
        .is_final(true);
);
