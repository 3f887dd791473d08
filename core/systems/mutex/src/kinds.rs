//! The kinds of message, in the order in which traces number them.

use quorumscope_engine::model::protocol::About::{Number, State, View};
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::{declare, t, text};

declare!(
    /// All kinds.
    pub(crate) const KINDS: &[Kind];
    type Index = u8;

    pub(crate) const REQUEST: Kind = Kind::new(
        text!("request"),
        'R',
        View,
        "asks for permission to enter the critical section",
    )
    .with_article("a request")
    .purpose(|_| {
        t!(
            "No node can see whether the critical section is free, so it must ask for permission, \
             and wait."
        )
        .into()
    });

    pub(crate) const GRANT: Kind = Kind::new(
        text!("grant"),
        'G',
        State,
        "gives the recipient the lock, a lease, or the sender's vote",
    )
    .with_article("a grant")
    .narration("{Who} {who:grants|grant} the request of {to}.");

    pub(crate) const RELEASE: Kind = Kind::new(
        text!("release"),
        'L',
        State,
        "says that the sender has left the critical section",
    )
    .with_article("a release");

    pub(crate) const TOKEN: Kind = Kind::new(
        text!("token"),
        'T',
        State,
        "passes the right to enter to the next node in the ring",
    )
    .with_article("the token")
    .narration("{Who} {who:passes|pass} the token to {to}.");

    pub(crate) const REPLY: Kind = Kind::new(
        text!("reply"),
        'Y',
        State,
        "gives the sender's permission to enter",
    )
    .with_article("a reply")
    .narration("{Who} {who:gives|give} {to} permission to enter.");

    pub(crate) const ACK: Kind = Kind::new(
        text!("ack"),
        'A',
        State,
        "shows that the sender's clock has passed the timestamp of a request",
    )
    .with_article("an acknowledgement");

    pub(crate) const FAILED: Kind = Kind::new(
        text!("failed"),
        'F',
        State,
        "says that another request comes first at this voter",
    )
    .with_article("a failed message")
    .narration("{Who} {who:tells|tell} {to} that another request comes first.");

    pub(crate) const INQUIRE: Kind = Kind::new(
        text!("inquire"),
        'I',
        State,
        "asks for a vote back, because an earlier request has arrived",
    )
    .with_article("an inquiry")
    .narration("{Who} {who:asks|ask} {to} to return the vote, for an earlier request.");

    pub(crate) const RELINQUISH: Kind = Kind::new(
        text!("relinquish"),
        'Q',
        State,
        "returns a vote that the sender cannot use yet",
    )
    .with_article("a relinquish message");

    pub(crate) const WRITE: Kind = Kind::new(
        text!("write"),
        'W',
        Number,
        "updates the storage, and carries the writer's fencing token",
    )
    .with_article("a write");
);
