//! The messages between clients, load balancers, servers and external providers.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/service.md`.

use super::labels::{attempt_label, probe_label};
use super::{NO_LABEL, label};
use crate::kinds::index;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{Label, Message, Op};
use serde_json::Value;

/// A message between two nodes of the service.
#[derive(Clone, Debug)]
pub enum Msg {
    /// A client's request to a load balancer, or directly to a server [10].
    Request {
        /// The requested operation.
        op: Op,
        /// The attempt number, from 1 [13].
        attempt: u32,
        /// A sequence number, for deduplication.
        sequence: u32,
    },
    /// A load balancer forwards a request, or one part of a fan-out, to a server.
    Dispatch {
        /// The load balancer's job number.
        job: u32,
        /// The client's request to process.
        op: Op,
        /// The service time on a server of normal speed.
        work: Span,
        /// A sequence number, for deduplication.
        sequence: u32,
    },
    /// A server's result for a dispatched job.
    Result {
        /// The load balancer's job number.
        job: u32,
        /// The request that was processed.
        op: Op,
        /// Whether the result is a fallback, because no provider replied [19].
        degraded: bool,
    },
    /// The response to a client.
    Response {
        /// The requested operation.
        op: Op,
        /// Whether the response is a fallback, because no provider replied [19].
        degraded: bool,
    },
    /// A request is rejected [14] or could not be served.
    Rejection {
        /// The request that is rejected.
        op: Op,
        /// Identifies what was rejected: the job number for a load balancer, or the attempt number
        /// for a client.
        name: u32,
    },
    /// A load balancer's health check of a server [15].
    Probe {
        /// The round of health checks.
        round: u32,
    },
    /// A server's reply to a health check.
    Alive {
        /// The round of the health check that is answered.
        round: u32,
    },
    /// A server's call to an external provider [19].
    Call {
        /// The server's call number.
        call: u32,
        /// The request that needs the provider.
        op: Op,
        /// A sequence number, for deduplication.
        sequence: u32,
    },
    /// A provider's reply to a call.
    CallReply {
        /// The server's call number.
        call: u32,
        /// The request for which the call was made.
        op: Op,
    },
    /// A state update for another server [17].
    StateUpdate {
        /// The request that caused the update.
        op: Op,
        /// True if the sender processed the request, false if it relays the update.
        direct: bool,
    },
    /// A load balancer scales out: the recipient is to boot [18].
    Start,
    /// A newly provisioned server has booted [18].
    Ready,
}

impl Message for Msg {
    fn kind(&self) -> usize {
        usize::from(match self {
            Self::Request { .. } => index::REQUEST,
            Self::Dispatch { .. } => index::DISPATCH,
            Self::Result { .. } => index::RESULT,
            Self::Response { .. } => index::ANSWER,
            Self::Rejection { .. } => index::BUSY,
            Self::Probe { .. } => index::PROBE,
            Self::Alive { .. } => index::ALIVE,
            Self::Call { .. } => index::CALL,
            Self::CallReply { .. } => index::RETURNED,
            Self::StateUpdate { .. } => index::SHARE,
            Self::Start => index::START,
            Self::Ready => index::READY,
        })
    }

    fn label(&self) -> Label {
        match *self {
            Self::Request { op, attempt, .. } => attempt_label(op, attempt),
            Self::Dispatch { op, .. }
            | Self::Result { op, .. }
            | Self::Response { op, .. }
            | Self::Rejection { op, .. }
            | Self::Call { op, .. }
            | Self::CallReply { op, .. }
            | Self::StateUpdate { op, .. } => label(op),
            Self::Probe { round } | Self::Alive { round } => probe_label(round),
            Self::Start | Self::Ready => NO_LABEL,
        }
    }

    fn contents(&self) -> Value {
        let named = |op: &Op| op.to_string();
        match self {
            Self::Request { op, attempt, .. } => object!({ "op": named(op), "attempt": attempt }),
            Self::Dispatch { op, work, .. } => object!({ "op": named(op), "work_ms": work.ms() }),
            Self::Result { op, degraded, .. } | Self::Response { op, degraded } => {
                object!({ "op": named(op), "default": degraded })
            }
            Self::Rejection { op, .. } | Self::Call { op, .. } | Self::CallReply { op, .. } => {
                object!({ "op": named(op) })
            }
            Self::StateUpdate { op, direct } => object!({ "op": named(op), "first_hand": direct }),
            Self::Probe { round } | Self::Alive { round } => object!({ "number": round }),
            Self::Start | Self::Ready => object!({}),
        }
    }
}
