//! The kinds of message, in the order in which traces number them.

use quorumscope_engine::model::protocol::About::{Number, State};
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::{declare, t, text};

declare!(
    /// All kinds.
    pub(crate) const KINDS: &[Kind];
    type Index = u8;

    pub(crate) const FIND: Kind =
        Kind::new(text!("find"), 'F', Number, "asks for the owner of a key")
            .with_article("a find request")
            .purpose(|_| {
                t!("No node knows all members, so a lookup approaches its key in several hops.")
                    .into()
            });

    pub(crate) const NEXT: Kind = Kind::new(
        text!("next"),
        'X',
        Number,
        "tells the origin of an iterative lookup which node to ask next",
    )
    .with_article("a referral");

    pub(crate) const FOUND: Kind = Kind::new(
        text!("found"),
        'D',
        Number,
        "ends a lookup, and says whether the owner stores the key",
    )
    .with_article("the owner's answer")
    // A join and the refresh of a finger also end with this message, and they do not count as
    // lookups.
    .caption(text!(
        "Answer: {who} {who:replies as the owner|reply as the owners}."
    ));

    pub(crate) const QUERY: Kind = Kind::new(
        text!("query"),
        'Q',
        State,
        "asks a successor for its predecessor and its successor list",
    )
    .with_article("a query");

    pub(crate) const STATE: Kind = Kind::new(
        text!("state"),
        'S',
        State,
        "carries the sender's predecessor and its successor list",
    )
    .with_article("a state message");

    pub(crate) const NOTIFY: Kind = Kind::new(
        text!("notify"),
        'N',
        State,
        "tells a successor that the sender may be its predecessor",
    )
    .with_article("a notification");

    pub(crate) const PING: Kind = Kind::new(
        text!("ping"),
        'P',
        State,
        "checks whether the predecessor is alive",
    )
    .with_article("a ping");

    pub(crate) const PONG: Kind =
        Kind::new(text!("pong"), 'O', State, "answers a ping").with_article("a pong");

    pub(crate) const KEYS: Kind = Kind::new(
        text!("keys"),
        'K',
        State,
        "moves the keys that the sender no longer owns to its predecessor",
    )
    .with_article("a key transfer")
    .narration("{Who} {who:hands|hand} keys over to {to}.");

    pub(crate) const LEAVING: Kind = Kind::new(
        text!("leaving"),
        'L',
        State,
        "gives the sender's pointers to its neighbours, and its keys to its successor",
    )
    .with_article("a notice of departure");
);
