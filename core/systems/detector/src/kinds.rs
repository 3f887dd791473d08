//! The message kinds of the failure detectors, as the page, reports and narration name them.

use quorumscope_engine::model::protocol::About::View;
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::text;

/// The message kinds of a fault-free run.
pub(super) const PATH: &[&str] = &["beat"];

/// Indexed by `Message::kind`.
pub(super) const KINDS: &[Kind] = &[
    Kind::new(text!("beat"), 'B', View, "shows that its sender is alive")
        .titled(text!("heartbeat"))
        .with_article("a heartbeat"),
    Kind::new(
        text!("ping"),
        'P',
        View,
        "tests whether its recipient is alive",
    )
    .with_article("a ping"),
    Kind::new(
        text!("ack"),
        'A',
        View,
        "confirms that the probed node is alive",
    )
    .with_article("an ack"),
    Kind::new(
        text!("ping-request"),
        'R',
        View,
        "asks another node to ping the target (an indirect probe)",
    )
    .titled(text!("ping-req"))
    .with_article("a ping-req"),
];
