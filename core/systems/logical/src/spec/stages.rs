//! The stages that nodes report, in the order in which traces number them.

use quorumscope_engine::model::spec::Stage;
use quorumscope_engine::{declare, text};

declare!(
    /// All stages.
    pub(crate) const STAGES: &[Stage];
    type Index = u8;

    pub(crate) const OWN_EVENT: Stage = Stage::new("own event")
        .description("{Who} {who:has|have} a local event at Lamport time {round}.")
        .title(text!("local event"))
        .caption(text!("Local event: {who} {who:counts|count} to {round}."));

    pub(crate) const SENT: Stage = Stage::new(text!("sent"))
        .description("{Who} {who:sends|send} a message at Lamport time {round}.")
        .caption(text!(
            "Send: {who} {who:attaches|attach} Lamport time {round}."
        ));

    pub(crate) const RECEIVED: Stage = Stage::new(text!("received"))
        .description("{Who} {who:receives|receive} a message at Lamport time {round}.")
        .caption(text!(
            "Receive: {who} {who:moves|move} to Lamport time {round}."
        ));
);
