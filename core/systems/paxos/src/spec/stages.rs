//! The stages that nodes report, in the order in which traces number them.

use quorumscope_engine::model::spec::Stage;
use quorumscope_engine::{declare, text};

declare!(
    /// All stages.
    pub(crate) const STAGES: &[Stage];
    type Index = u8;

    pub(crate) const PROPOSED: Stage =
        Stage::new(text!("proposed")).description("{Who} {who:proposes|propose} {value}.");

    pub(crate) const PREPARING: Stage = Stage::new(text!("preparing"))
        .description("{Who} {who:asks|ask} for promises for ballot {round}.");

    pub(crate) const PROMISED: Stage =
        Stage::new(text!("promised")).description("{Who} {who:promises|promise} ballot {round}.");

    pub(crate) const ACCEPTED: Stage = Stage::new(text!("accepted"))
        .description("{Who} {who:accepts|accept} {value} in ballot {round}.");

    pub(crate) const DECIDED: Stage = Stage::new(text!("decided"))
        .description(
            "{Who} {who:has|have} acceptances from a quorum, and {who:decides|decide} {value}.",
        )
        .is_final(true);

    pub(crate) const LEARNED: Stage = Stage::new(text!("learned"))
        .description("{Who} {who:learns|learn} that {value} is chosen.")
        .is_final(true);
);
