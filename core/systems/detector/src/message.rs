//! The messages that nodes exchange.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/detector.md`.

use crate::gossip;
use crate::gossip::Gossip;
use crate::kinds::index;
use crate::labels::period_label;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{Label, Message, NodeId};
use serde_json::Value;

/// The messages of the failure detectors.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Msg {
    /// A heartbeat, with its sequence number [14].
    Heartbeat(u32),
    /// A SWIM probe [17].
    Ping {
        /// The number of the probe period.
        period: u32,
        /// For an indirect probe, the node that requested it.
        by: Option<NodeId>,
        /// Piggybacked suspicions and refutations.
        news: Gossip,
    },
    /// The reply to a ping.
    Ack {
        /// The number of the probe period.
        period: u32,
        /// The probed node.
        whom: NodeId,
        /// For an indirect probe, the node that requested it.
        by: Option<NodeId>,
        /// Piggybacked suspicions and refutations.
        news: Gossip,
    },
    /// A ping-req: asks the recipient to probe another node [17].
    PingReq {
        /// The number of the probe period.
        period: u32,
        /// The node to probe.
        whom: NodeId,
        /// Piggybacked suspicions and refutations.
        news: Gossip,
    },
}

impl Msg {
    /// Returns the piggybacked updates. A heartbeat carries none.
    pub(crate) const fn gossip(&self) -> Gossip {
        match *self {
            Self::Heartbeat(_) => [None; 2],
            Self::Ping { news, .. } | Self::Ack { news, .. } | Self::PingReq { news, .. } => news,
        }
    }
}

impl Message for Msg {
    fn kind(&self) -> usize {
        usize::from(match self {
            Self::Heartbeat(_) => index::BEAT,
            Self::Ping { .. } => index::PING,
            Self::Ack { .. } => index::ACK,
            Self::PingReq { .. } => index::PING_REQUEST,
        })
    }

    fn label(&self) -> Label {
        let (Self::Heartbeat(number)
        | Self::Ping { period: number, .. }
        | Self::Ack { period: number, .. }
        | Self::PingReq { period: number, .. }) = *self;
        period_label(number)
    }

    fn contents(&self) -> Value {
        let fields = match self {
            Self::Heartbeat(number) => object!({ "beat": number }),
            Self::Ping { period, by, .. } => object!({ "period": period, "asked_by": by }),
            Self::Ack { period, whom, .. } => object!({ "period": period, "alive": whom }),
            Self::PingReq { period, whom, .. } => object!({ "period": period, "ask": whom }),
        };
        gossip::with_gossip(fields, self.gossip())
    }
}
