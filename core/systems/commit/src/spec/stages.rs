//! The stages that nodes report, in the order in which traces number them.

use quorumscope_engine::model::spec::Stage;
use quorumscope_engine::{declare, text};

declare!(
    /// The phases that nodes report, in the order of [`Phase::stage`](super::Phase).
    pub(crate) const STAGES: &[Stage];
    type Index = u8;

    pub(crate) const PREPARED: Stage = Stage::new(text!("prepared")).description(
        "{Who} {who:is|are} prepared: in doubt, with locks held, until the decision arrives.",
    );

    pub(crate) const PRECOMMITTED: Stage = Stage::new(text!("precommitted"))
        .description("{Who} {who:is|are} precommitted, and still in doubt.");

    pub(crate) const COMMITTED: Stage = Stage::new(text!("committed"))
        .description("{Who} {who:commits|commit}.")
        .is_final(true);

    pub(crate) const ABORTED: Stage = Stage::new(text!("aborted"))
        .description("{Who} {who:aborts|abort}.")
        .is_final(true);
);
