//! The kinds of message, in the order in which traces number them.

use quorumscope_engine::model::protocol::About::{Number, View};
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::{declare, t, text};

declare!(
    /// All kinds.
    pub(crate) const KINDS: &[Kind];
    type Index = u8;

    pub(crate) const TRANSFER: Kind = Kind::new(
        text!("transfer"),
        'T',
        Number,
        "moves money from the sender to the recipient",
    )
    .with_article("a transfer")
    .narration("{Who} {who:sends|send} {value} to {to}.")
    .caption(text!("Transfer: {who} {who:sends|send} {value}."));

    pub(crate) const MARKER: Kind = Kind::new(
        text!("marker"),
        'M',
        View,
        "separates the transfers that were sent before the sender recorded its state from later \
         ones",
    )
    .with_article("a marker")
    .narration("{Who} {who:sends|send} a marker on every outgoing channel.")
    .caption(text!(
        "Marker: {who} {who:marks|mark} each outgoing channel."
    ))
    .purpose(|_| {
        t!(
            "On a FIFO channel, a marker separates the transfers sent before the sender recorded \
             its balance from those sent after."
        )
        .into()
    });

    pub(crate) const RECORD: Kind = Kind::new(
        text!("record"),
        'R',
        View,
        "tells the recipient to record its balance now",
    )
    .with_article("a request to record");
);
