//! The messages between clients, edge caches and the origin server.

use super::{How, Object, about_key, label};
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{Label, Message, Op};
use serde_json::Value;

/// A message.
#[derive(Clone, Debug)]
pub enum Msg {
    /// A client wants a key [1].
    Get {
        /// The operation.
        op: Op,
    },
    /// An edge has no copy that counts, and asks the origin [1].
    Fetch {
        /// The operation that made it ask.
        op: Op,
        /// Its number at this edge.
        number: u32,
    },
    /// What the origin has.
    Fetched {
        /// The operation.
        op: Op,
        /// The number of the question.
        number: u32,
        /// The version.
        object: Object,
    },
    /// The answer to a get.
    Object {
        /// The operation.
        op: Op,
        /// The version.
        object: Object,
        /// How it came about.
        how: How,
    },
    /// A new version, for the origin [1].
    Put {
        /// The operation.
        op: Op,
        /// Its number on the way, for a copy would be a version of its own.
        line: u32,
    },
    /// The new version counts.
    Stored {
        /// The operation.
        op: Op,
    },
    /// A key has changed [5].
    Invalidate {
        /// The key.
        key: u32,
        /// What it is now.
        object: Object,
    },
    /// No older copy is given any more [5].
    Invalidated {
        /// The key.
        key: u32,
        /// What it is now.
        object: Object,
    },
}

impl Message for Msg {
    fn kind(&self) -> usize {
        match self {
            Self::Get { .. } => 0,
            Self::Fetch { .. } => 1,
            Self::Fetched { .. } => 2,
            Self::Object { .. } => 3,
            Self::Put { .. } => 4,
            Self::Stored { .. } => 5,
            Self::Invalidate { .. } => 6,
            Self::Invalidated { .. } => 7,
        }
    }

    fn label(&self) -> Label {
        match *self {
            Self::Get { op }
            | Self::Fetch { op, .. }
            | Self::Fetched { op, .. }
            | Self::Object { op, .. }
            | Self::Put { op, .. }
            | Self::Stored { op } => label(op),
            Self::Invalidate { key, object } | Self::Invalidated { key, object } => {
                about_key(key, object)
            }
        }
    }

    fn contents(&self) -> Value {
        let of = |op: &Op| object!({ "op": op.to_string(), "key": op.key });
        match self {
            Self::Get { op }
            | Self::Fetch { op, .. }
            | Self::Put { op, .. }
            | Self::Stored { op } => of(op),
            Self::Fetched { op, object, .. } | Self::Object { op, object, .. } => {
                object!({ "op": op.to_string(), "key": op.key, "version": object.version })
            }
            Self::Invalidate { key, object } | Self::Invalidated { key, object } => {
                object!({ "key": key, "version": object.version })
            }
        }
    }
}
