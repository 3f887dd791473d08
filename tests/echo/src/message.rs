//! Defines Echo's messages, and what the trace records about them.

use crate::kinds::index;
use quorumscope_core::engine::base::rng::mix;
use quorumscope_core::engine::model::protocol::{Label, Message, Op};
use serde_json::{Value, json};

/// The messages: a request and its response.
#[derive(Clone, Debug)]
pub(crate) enum Msg {
    /// A request for an echo.
    Ping(Op),
    /// The response with the echoed value; a Byzantine server may send a wrong one.
    Pong(Op, u64),
}

impl Message for Msg {
    fn kind(&self) -> usize {
        match self {
            Self::Ping(_) => index::PING,
            Self::Pong(..) => index::PONG,
        }
    }

    fn label(&self) -> Label {
        let (Self::Ping(op) | Self::Pong(op, _)) = self;
        label(*op)
    }

    fn contents(&self) -> Value {
        match self {
            Self::Ping(op) => json!({ "op": op }),
            Self::Pong(op, said) => json!({ "op": op, "said": said }),
        }
    }
}

/// Returns the response that a correct server gives to an operation.
pub(crate) fn echo_of(op: Op) -> u64 {
    mix(u64::from(op.client.0) << 32 | u64::from(op.number))
}

/// Returns the label that ties a message or a step in the trace to its operation.
pub(crate) fn label(op: Op) -> Label {
    Label {
        view: 0,
        sequence: op.number.into(),
        digest: echo_of(op),
    }
}
