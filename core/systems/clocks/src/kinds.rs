//! The message kinds of clock synchronization, as the page, reports and narration name them.

use quorumscope_engine::model::protocol::About::Request;
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::text;

/// The message kinds of a fault-free synchronization, in order.
pub(super) const PATH: &[&str] = &["ask", "time"];

/// Indexed by `Message::kind`.
pub(super) const KINDS: &[Kind] = &[
    Kind::new(
        text!("ask"),
        'A',
        Request,
        "asks a time server for the current time",
    )
    .titled(text!("time request"))
    .with_article("a time request"),
    Kind::new(
        text!("time"),
        'T',
        Request,
        "carries the time server's timestamp",
    )
    .titled(text!("time reply"))
    .with_article("a time reply"),
    Kind::new(
        text!("poll"),
        'P',
        Request,
        "asks a node for its clock reading (Berkeley algorithm)",
    )
    .with_article("a poll"),
    Kind::new(
        text!("reading"),
        'R',
        Request,
        "carries the node's clock reading",
    )
    .titled(text!("poll reply"))
    .with_article("a poll reply"),
    Kind::new(
        text!("adjust"),
        'J',
        Request,
        "tells a node by how much to correct its clock",
    )
    .with_article("an adjustment"),
];
