//! Requests and their order, and the messages of all six algorithms.
//!
//! Numbers in brackets refer to the rules in `docs/systems/mutex.md`.

use crate::kinds::index;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{Label, Message, NodeId};
use quorumscope_engine::primitives::membership::Membership;
use serde_json::Value;

/// A request for the critical section. The lower of two requests precedes the other [1].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Request {
    pub(crate) timestamp: u32,
    pub(crate) node: NodeId,
}

impl Request {
    /// Formats the request as its timestamp and node, as in `(8, N0)`.
    pub(crate) fn name(self, membership: &Membership) -> String {
        format!("({}, {})", self.timestamp, membership.short(self.node))
    }
}

/// A message with its sender's Lamport clock, which is also the timestamp of a request [1].
#[derive(Clone, Copy, Debug)]
pub struct Msg {
    pub(crate) clock: u32,
    pub(crate) body: Body,
}

/// The content of a message. Each algorithm uses only some variants, which the `kinds` module
/// describes.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Body {
    Request,
    /// Grants the lock, a vote or a lease. Only a lease has a fencing token.
    Grant(Option<u32>),
    /// Gives back what was granted, and repeats the grant's fencing token, if any.
    Release(Option<u32>),
    Token {
        hop: u64,
    },
    Reply,
    Ack,
    Failed,
    Inquire,
    Relinquish,
    /// Writes to the storage, with the fencing token of the writer's lease.
    Write(u32),
}

impl Body {
    pub(crate) const fn fencing_token(self) -> Option<u32> {
        match self {
            Self::Grant(token) | Self::Release(token) => token,
            Self::Write(token) => Some(token),
            _ => None,
        }
    }
}

/// Builds a `Label` that holds a timestamp or a fencing token, which sentences show as `{round}`.
pub(crate) const fn label(number: u32) -> Label {
    Label {
        view: number,
        sequence: 0,
        digest: 0,
    }
}

/// Returns the timestamp or fencing token in a [`label`].
pub(crate) const fn number_in(label: Label) -> u32 {
    label.view
}

impl Message for Msg {
    fn kind(&self) -> usize {
        usize::from(match self.body {
            Body::Request => index::REQUEST,
            Body::Grant(_) => index::GRANT,
            Body::Release(_) => index::RELEASE,
            Body::Token { .. } => index::TOKEN,
            Body::Reply => index::REPLY,
            Body::Ack => index::ACK,
            Body::Failed => index::FAILED,
            Body::Inquire => index::INQUIRE,
            Body::Relinquish => index::RELINQUISH,
            Body::Write(_) => index::WRITE,
        })
    }

    fn label(&self) -> Label {
        Label {
            sequence: self.clock.into(),
            ..label(self.body.fencing_token().unwrap_or(self.clock))
        }
    }

    fn contents(&self) -> Value {
        match self.body.fencing_token() {
            Some(token) => object!({ "timestamp": self.clock, "token": token }),
            None => object!({ "timestamp": self.clock }),
        }
    }
}
