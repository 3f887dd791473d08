//! The operations that clients request, and the values that they write.

use super::node::NodeId;
use crate::base::time::Span;
use serde::Serialize;
use std::fmt;

/// An operation that a client requests. An operation is displayed as `c<client>#<number>`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Op {
    /// The client that issues the operation.
    pub client: NodeId,
    /// The operation's timestamp, which starts at 1 and increases with each request of the client.
    pub number: u32,
    /// Whether the operation is read-only.
    pub read: bool,
    /// The operation type: an index into
    /// [`Spec::operation_types`](crate::model::spec::Spec::operation_types).
    #[serde(skip)]
    pub verb: u8,
    /// The key that the operation accesses, if operations have keys.
    #[serde(skip)]
    pub key: u32,
    /// The operation's service time on a machine of normal speed, if the system models work.
    #[serde(skip)]
    pub work: Span,
    /// Random bits that are fixed for this operation. To make a random choice for the operation,
    /// mix these bits with a value that identifies the choice.
    #[serde(skip)]
    pub random_bits: u64,
    /// Distinguishes operations that a Byzantine client gave the same number; 0 for a correct
    /// client.
    #[serde(skip)]
    pub variant: u8,
    /// A bit mask of those of the first sixteen nodes that cannot authenticate the request; 0 for a
    /// correct client.
    #[serde(skip)]
    pub unverified_by: u16,
    /// Which of the client's identities issues the operation. This is 0 unless the workload has a
    /// `concurrency`.
    #[serde(skip)]
    pub identity: u16,
    /// The argument that the script gave to this call, in a system whose calls take one.
    #[serde(skip)]
    pub argument: Option<u32>,
}

impl Op {
    /// How many nodes, from ID 0, [`Op::unverified_by`] can mark.
    pub const MARKED: u16 = 16;

    /// Creates an operation without a key, a service time or random bits, for tests and simple
    /// uses.
    #[must_use]
    pub const fn plain(client: NodeId, number: u32, read: bool) -> Self {
        Self {
            client,
            number,
            read,
            verb: read as u8,
            key: 0,
            work: Span::ZERO,
            random_bits: 0,
            variant: 0,
            unverified_by: 0,
            identity: 0,
            argument: None,
        }
    }

    /// Returns a key for the operation's session, which is its client together with its identity. A
    /// session has one request outstanding at a time.
    #[inline]
    #[must_use]
    pub fn session(&self) -> u32 {
        u32::from(self.client.0) << 16 | u32::from(self.identity)
    }

    /// Returns whether `node` can verify that the request comes from its client.
    #[must_use]
    pub const fn verified_by(&self, node: NodeId) -> bool {
        node.0 >= Self::MARKED || self.unverified_by >> node.0 & 1 == 0
    }

    /// Returns this call with an argument. The argument also replaces the lower half of the random
    /// bits, which the traces of stored links depend on.
    pub(crate) const fn with_argument(self, argument: u32) -> Self {
        Self {
            random_bits: self.random_bits >> 32 << 32 | argument as u64,
            argument: Some(argument),
            ..self
        }
    }
}

impl fmt::Display for Op {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "c{}#{}", self.client, self.number)?;
        // A conflicting variant gets a letter: `b` for variant 1, and so on up to `z`.
        match self.variant {
            0 => Ok(()),
            other => write!(f, "{}", char::from(b'a' + other.min(25))),
        }
    }
}

/// The value of a write.
///
/// Nodes store and send a write's identity: its client and request number. Each identity stands for
/// one value, which the script gives or the run numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum WrittenValue {
    /// A whole number.
    Number(i64),
    /// A text.
    Text(&'static str),
}

impl fmt::Display for WrittenValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Number(number) => number.fmt(f),
            Self::Text(text) => text.fmt(f),
        }
    }
}

impl From<WrittenValue> for serde_json::Value {
    fn from(value: WrittenValue) -> Self {
        match value {
            WrittenValue::Number(number) => number.into(),
            WrittenValue::Text(text) => text.into(),
        }
    }
}
