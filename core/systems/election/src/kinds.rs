//! The kinds of message, in the order in which traces number them.

use quorumscope_engine::model::protocol::About::Number;
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::{declare, t, text};

declare!(
    /// All kinds.
    pub(crate) const KINDS: &[Kind];
    type Index = u8;

    pub(crate) const ELECTION: Kind = Kind::new(
        text!("election"),
        'E',
        Number,
        "looks for a live node with a higher identifier",
    )
    .with_article("an election message")
    .caption(text!(
        "Election: {who} {who:looks|look} for the highest node."
    ))
    .purpose(|_| {
        t!(
            "No node knows which others are alive, so it takes messages to find the highest live \
             identifier."
        )
        .into()
    });

    pub(crate) const COORDINATOR: Kind = Kind::new(
        text!("coordinator"),
        'C',
        Number,
        "announces the winner of an election",
    )
    .with_article("a coordinator message")
    .narration("{Who} {who:announces|announce} leader {value}[ to {to}].")
    .caption(text!("Result: {who} {who:announces|announce} the winner."))
    .purpose(|_| {
        t!("Only the node that completes an election knows its result, so it tells the others.")
            .into()
    });

    pub(crate) const OK: Kind = Kind::new(
        text!("ok"),
        'O',
        Number,
        "tells a lower node that the sender is alive and takes over the election",
    )
    .with_article("an ok")
    .narration("{Who} {who:replies|reply} ok[ to {to}].");

    pub(crate) const ACK: Kind = Kind::new(
        text!("ack"),
        'A',
        Number,
        "confirms that a list has reached the next node",
    )
    .with_article("an acknowledgement");

    pub(crate) const PING: Kind = Kind::new(
        text!("ping"),
        'P',
        Number,
        "asks the leader whether it is alive",
    )
    .with_article("a ping");

    pub(crate) const PONG: Kind =
        Kind::new(text!("pong"), 'R', Number, "replies to a ping").with_article("a pong");
);
