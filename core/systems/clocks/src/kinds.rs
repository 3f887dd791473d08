//! The message kinds of clock synchronization, as the page, reports and narration name them.

use quorumscope_engine::model::protocol::About::Request;
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::{declare, t, text};

/// The message kinds of a fault-free synchronization, in order.
pub(super) const PATH: &[&str] = &[ASK.name, TIME.name];

declare!(
    /// All kinds.
    pub(crate) const KINDS: &[Kind];
    type Index = u8;

    pub(crate) const ASK: Kind = Kind::new(
        text!("ask"),
        'A',
        Request,
        "asks a time server for the current time",
    )
    .titled(text!("time request"))
    .with_article("a time request")
    .caption(ASK_CAPTION);

    pub(crate) const TIME: Kind = Kind::new(
        text!("time"),
        'T',
        Request,
        "carries the time server's timestamp",
    )
    .titled(text!("time reply"))
    .with_article("a time reply")
    .caption(TIME_CAPTION)
    .purpose(|_| {
        t!(
            "The timestamp is already out of date when it arrives. The node cannot measure the \
             one-way delay, so it assumes half the round-trip time (RTT/2)."
        )
        .into()
    });

    pub(crate) const POLL: Kind = Kind::new(
        text!("poll"),
        'P',
        Request,
        "asks a node for its clock reading (Berkeley algorithm)",
    )
    .with_article("a poll")
    .caption(ASK_CAPTION);

    pub(crate) const READING: Kind = Kind::new(
        text!("reading"),
        'R',
        Request,
        "carries the node's clock reading",
    )
    .titled(text!("poll reply"))
    .with_article("a poll reply")
    .caption(TIME_CAPTION);

    pub(crate) const ADJUST: Kind = Kind::new(
        text!("adjust"),
        'J',
        Request,
        "tells a node by how much to correct its clock",
    )
    .with_article("an adjustment");
);

const ASK_CAPTION: &str = text!("Request: {who} {who:asks|ask} for the time.");
const TIME_CAPTION: &str = text!("Reply: {who} {who:sends|send} a clock reading.");
