//! The stages that nodes report, in the order in which traces number them.

use quorumscope_engine::model::spec::Stage;
use quorumscope_engine::{declare, text};

declare!(
    /// All stages.
    pub(crate) const STAGES: &[Stage];
    type Index = u8;

    pub(crate) const REQUESTED: Stage = Stage::new(text!("requested"))
        .description("{Who} {who:wants|want} to enter the critical section.")
        .caption(text!("Request: {who} {who:wants|want} to enter."));

    pub(crate) const ENTERED: Stage = Stage::new(text!("entered"))
        .description("{Who} {who:enters|enter} the critical section.")
        .is_final(true)
        .caption(text!("{Who} {who:enters|enter} the critical section."));

    pub(crate) const EXITED: Stage = Stage::new(text!("exited"))
        .description("{Who} {who:leaves|leave} the critical section.")
        .caption(text!("{Who} {who:leaves|leave} the critical section."));

    pub(crate) const ACCEPTED: Stage = Stage::new(text!("accepted"))
        .description("{Who} {who:accepts|accept} a write with token {round}.")
        .is_final(true);

    pub(crate) const REJECTED: Stage = Stage::new(text!("rejected"))
        .description("{Who} {who:rejects|reject} a write with the old token {round}.")
        .is_final(true);

    pub(crate) const FORGOT: Stage = Stage::new(text!("reset"))
        .description("{Who} {who:has|have} lost all requests, grants and tokens.");
);
