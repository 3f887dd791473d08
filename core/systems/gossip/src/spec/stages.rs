//! The stages that nodes report, in the order in which traces number them.

use quorumscope_engine::model::spec::Stage;
use quorumscope_engine::{declare, text};

declare!(
    /// All stages.
    pub(crate) const STAGES: &[Stage];
    type Index = u8;

    pub(crate) const UPDATED: Stage = Stage::new(text!("updated"))
        .description(
            "{Who} {who:applies|apply} an update locally, and now {who:has|have} the value \
             {value}.",
        )
        .is_final(true)
        .caption(text!(
            "{Who} {who:applies|apply} an update, and now {who:has|have} {value}."
        ));

    pub(crate) const MERGED: Stage = Stage::new(text!("merged"))
        .description(
            "{Who} {who:merges|merge} a peer's state, and now {who:has|have} the value {value}.",
        )
        .is_final(true)
        .caption(text!(
            "{Who} {who:merges|merge} a peer's state, and now {who:has|have} {value}."
        ));

    pub(crate) const RECOVERED: Stage = Stage::new(text!("recovered"))
        .description("{Who} {who:recovers|recover} the value {value} from disk.");
);
