//! The kinds of message, in the order in which traces number them.

use quorumscope_engine::model::protocol::About::{Number, View};
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::{declare, t, text};

declare!(
    /// All kinds.
    pub(crate) const KINDS: &[Kind];
    type Index = u8;

    pub(crate) const DATA: Kind = Kind::new(
        text!("data"),
        'D',
        Number,
        "carries a broadcast from its origin",
    )
    .with_article("a data message")
    .purpose(|_| {
        t!(
            "Receiving a message is not delivering it: the algorithm may hold it back until the \
             messages that must precede it are delivered."
        )
        .into()
    });

    pub(crate) const RELAY: Kind = Kind::new(
        text!("relay"),
        'R',
        Number,
        "passes a broadcast on, in case its origin has crashed",
    )
    .with_article("a relayed message");

    pub(crate) const SUBMIT: Kind = Kind::new(
        text!("submit"),
        'S',
        Number,
        "asks the sequencer to number a broadcast",
    )
    .with_article("a submission");

    pub(crate) const ORDERED: Kind = Kind::new(
        text!("ordered"),
        'O',
        Number,
        "carries a broadcast with its place in the total order",
    )
    .with_article("a numbered message");

    pub(crate) const ACK: Kind = Kind::new(
        text!("ack"),
        'A',
        View,
        "says that the sender's later broadcasts will have higher timestamps",
    )
    .with_article("an acknowledgement");
);
