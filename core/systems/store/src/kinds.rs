//! The message kinds of the key-value store, as the page, reports and narration name them.

use quorumscope_engine::model::protocol::About::{Request, View};
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::text;

/// The message kinds of the normal case.
pub(super) const PATH: &[&str] = &["read", "value", "write", "ack"];

/// All message kinds, indexed by `Message::kind`.
pub(super) const KINDS: &[Kind] = &[
    Kind::new(
        text!("read"),
        'R',
        Request,
        "requests a replica's version of a key",
    )
    .with_article("a read"),
    Kind::new(
        text!("value"),
        'V',
        Request,
        "returns the replica's value and its version",
    )
    .titled(text!("read reply"))
    .with_article("a read reply"),
    Kind::new(text!("write"), 'W', Request, "carries a value to store").with_article("a write"),
    Kind::new(
        text!("ack"),
        'A',
        Request,
        "confirms that this write, or a newer one, is stored",
    )
    .with_article("an ack"),
    Kind::new(
        text!("hint"),
        'H',
        Request,
        "asks a fallback replica to hold a write for an unresponsive replica",
    )
    .titled(text!("hinted write"))
    .with_article("a hinted write"),
    Kind::new(
        text!("repair"),
        'P',
        View,
        "sends newer versions to a stale replica",
    )
    .with_article("a repair"),
    Kind::new(
        text!("compare"),
        'C',
        View,
        "sends all of a replica's versions for comparison",
    )
    .titled(text!("anti-entropy"))
    .with_article("an anti-entropy message"),
    Kind::new(
        text!("elsewhere"),
        'E',
        Request,
        "tells the client which replica is the primary",
    )
    .titled(text!("redirect"))
    .with_article("a redirect"),
    Kind::new(
        text!("append"),
        'L',
        View,
        "carries new writes from the primary to a backup",
    )
    .titled(text!("replicate"))
    .with_article("a replicate message"),
    Kind::new(
        text!("appended"),
        'K',
        View,
        "reports how far a backup has replicated",
    )
    .titled(text!("replicate ack"))
    .with_article("a replicate ack"),
    Kind::new(text!("beat"), 'B', View, "shows that the primary is alive")
        .titled(text!("heartbeat"))
        .with_article("a heartbeat"),
    Kind::new(
        text!("take-over"),
        'T',
        View,
        "starts a new epoch and requests the other replicas' state",
    )
    .titled(text!("failover"))
    .with_article("a failover message"),
    Kind::new(
        text!("state"),
        'S',
        View,
        "sends a replica's data to the prospective primary",
    )
    .titled(text!("state transfer"))
    .with_article("a state transfer"),
];
