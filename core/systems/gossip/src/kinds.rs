//! The kinds of message, in the order in which traces number them.

use quorumscope_engine::model::protocol::About::Number;
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::{declare, text};

declare!(
    /// All kinds.
    pub(crate) const KINDS: &[Kind];
    type Index = u8;

    pub(crate) const PUSH: Kind = Kind::new(
        text!("push"),
        'P',
        Number,
        "carries the caller's whole state",
    )
    .with_article("a push");

    pub(crate) const PULL: Kind =
        Kind::new(text!("pull"), 'L', Number, "asks a peer for its state").with_article("a pull");

    pub(crate) const PUSH_PULL: Kind = Kind::new(
        text!("push-pull"),
        'X',
        Number,
        "carries the caller's whole state, and asks for the peer's",
    )
    .with_article("a push-pull message");

    pub(crate) const REPLY: Kind = Kind::new(
        text!("reply"),
        'R',
        Number,
        "returns the peer's whole state to the caller",
    )
    .with_article("a reply");

    pub(crate) const RUMOUR: Kind = Kind::new(
        text!("rumour"),
        'M',
        Number,
        "carries the state of a node that is still spreading an update",
    )
    .with_article("a rumour");

    pub(crate) const KNOWN: Kind = Kind::new(
        text!("known"),
        'K',
        Number,
        "tells the caller that its rumour brought no news",
    )
    .with_article("a known message");
);
