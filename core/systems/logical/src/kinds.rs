//! The only message kind: it carries the timestamps of its send event.

use quorumscope_engine::model::protocol::About::View;
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::{declare, t, text};

/// The message kinds of a fault-free run.
pub(super) const PATH: &[&str] = &[MESSAGE.name];

declare!(
    /// All kinds.
    pub(crate) const KINDS: &[Kind];
    type Index = u8;

    pub(crate) const MESSAGE: Kind = Kind::new(
        text!("message"),
        'M',
        View,
        "carries the Lamport timestamp and vector clock of its send event",
    )
    .with_article("a message")
    .purpose(|_| {
        t!(
            "The receiver sets its Lamport clock to max(own, received) + 1. So an effect always \
             has a higher timestamp than its cause, without any physical clock."
        )
        .into()
    });
);
