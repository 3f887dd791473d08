//! The message kinds of the failure detectors, as the page, reports and narration name them.

use crate::engine::model::protocol::About::View;
use crate::engine::model::protocol::Kind;
use crate::systems::shared::kinds::kind;
use crate::text;

/// What is said where nothing goes wrong.
pub(super) const PATH: &[&str] = &["beat"];

/// In the order of the messages' own numbers.
pub(super) const KINDS: &[Kind] = &[
    kind(
        text!("beat"),
        'B',
        View,
        "a heartbeat",
        "shows that its sender is alive",
    )
    .titled(text!("heartbeat")),
    kind(
        text!("ping"),
        'P',
        View,
        "a ping",
        "tests whether its recipient is alive",
    ),
    kind(
        text!("ack"),
        'A',
        View,
        "an ack",
        "confirms that the probed node is alive",
    ),
    kind(
        text!("ping-request"),
        'R',
        View,
        "a ping-req",
        "asks another node to ping the target (an indirect probe)",
    )
    .titled(text!("ping-req")),
];
