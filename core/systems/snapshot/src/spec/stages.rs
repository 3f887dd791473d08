//! The stages that nodes report, in the order in which traces number them.

use quorumscope_engine::model::spec::Stage;
use quorumscope_engine::{declare, text};

declare!(
    /// The steps that nodes report to the checkers. For `RECEIVED`, the
    /// `Label` holds the sender's ID in place of a snapshot ID.
    pub(crate) const STAGES: &[Stage];
    type Index = u8;

    pub(crate) const RECEIVED: Stage =
        Stage::new(text!("received")).description("{Who} {who:receives|receive} {value}.");

    pub(crate) const RECORDED: Stage = Stage::new(text!("recorded"))
        .description("{Who} {who:records|record} a balance of {value} for snapshot {round}.")
        .is_final(true)
        .caption(text!("Snapshot: {who} {who:records|record} {value}."));

    pub(crate) const IN_CHANNEL: Stage = Stage::new(text!("in-channel"))
        .description(
            "{Who} {who:records|record} {value} as channel state: it arrived before that channel's \
             marker.",
        )
        .caption(text!(
            "Channel: {who} {who:records|record} {value} as in transit."
        ));

    pub(crate) const COMPLETE: Stage = Stage::new(text!("complete"))
        .description("{Who} {who:has|have} finished recording for snapshot {round}.")
        .is_final(true);
);
