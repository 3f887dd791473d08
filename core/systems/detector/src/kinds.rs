//! The message kinds of the failure detectors, as the page, reports and narration name them.

use crate::spec::{self, Mode};
use quorumscope_engine::model::protocol::About::View;
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::{declare, t, text};

/// The message kinds of a fault-free run.
pub(super) const PATH: &[&str] = &[BEAT.name];

declare!(
    /// All kinds.
    pub(crate) const KINDS: &[Kind];
    type Index = u8;

    pub(crate) const BEAT: Kind =
        Kind::new(text!("beat"), 'B', View, "shows that its sender is alive")
            .titled(text!("heartbeat"))
            .with_article("a heartbeat")
            .caption(text!(
                "Heartbeat: {who} {who:shows that it is|show that they are} alive."
            ))
            .purpose(|scenario| {
                let settings = spec::settings(&scenario.settings);
                match settings.mode {
                    Mode::Swim => t!(
                        "In SWIM each node pings one other node per protocol period, so its load \
                         does not grow with the cluster size."
                    )
                    .into(),
                    _ => t!(
                        "A crashed node cannot report its crash. So every node sends a heartbeat \
                         every {beat}. A missing heartbeat may mean a crash, a lost message or \
                         only a delay.",
                        beat = settings.heartbeat_interval
                    ),
                }
            });

    pub(crate) const PING: Kind = Kind::new(
        text!("ping"),
        'P',
        View,
        "tests whether its recipient is alive",
    )
    .with_article("a ping")
    .caption(text!("Probe: {who} {who:sends|send} a ping."));

    pub(crate) const ACK: Kind = Kind::new(
        text!("ack"),
        'A',
        View,
        "confirms that the probed node is alive",
    )
    .with_article("an ack");

    pub(crate) const PING_REQUEST: Kind = Kind::new(
        text!("ping-request"),
        'R',
        View,
        "asks another node to ping the target (an indirect probe)",
    )
    .titled(text!("ping-req"))
    .with_article("a ping-req");
);
