//! The kinds of message, in the order in which traces number them.

use quorumscope_engine::model::protocol::About::Number;
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::{declare, text};

declare!(
    /// All kinds of message. The last acknowledgement has a kind of its own, so that a script can
    /// drop it however long the exchange is.
    pub(crate) const KINDS: &[Kind];
    type Index = usize;

    pub(crate) const ORDER: Kind =
        Kind::new(text!("attack"), 'O', Number, "says to attack at dawn")
            .titled(text!("attack order"))
            .with_article("an order")
            .caption("Order: {who} {who:says|say} to attack at dawn.");

    pub(crate) const ACK: Kind =
        Kind::new(text!("ack"), 'A', Number, "confirms the previous message")
            .with_article("an acknowledgement")
            .caption("Acknowledgement: {who} {who:confirms|confirm} a message.");

    pub(crate) const LAST_ACK: Kind = Kind::new(
        text!("last-ack"),
        'L',
        Number,
        "confirms the previous message, and is not confirmed itself",
    )
    .titled(text!("last ack"))
    .with_article("the last acknowledgement")
    .caption("Last acknowledgement: nobody will confirm it.");
);
