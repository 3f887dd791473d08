//! The messages between clients, edge caches and the origin server.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/cache.md`.

use super::{How, Object, key_label, label};
use crate::kinds::index;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{Label, Message, Op};
use serde_json::Value;

/// A message between a client, an edge cache and the origin.
#[derive(Clone, Debug)]
pub enum Msg {
    /// A client reads a key [1].
    Get {
        /// The client's read.
        op: Op,
    },
    /// An edge cache without a valid entry fetches the key from the origin [1].
    Fetch {
        /// The GET that caused the fetch.
        op: Op,
        /// The fetch number, unique per edge cache.
        number: u32,
    },
    /// The origin's reply to a fetch.
    Fetched {
        /// The GET that caused the fetch.
        op: Op,
        /// The number of the fetch that this reply answers.
        number: u32,
        /// The origin's latest version of the key.
        object: Object,
    },
    /// The response to a GET.
    Object {
        /// The GET that is answered.
        op: Op,
        /// The version of the key that was read.
        object: Object,
        /// How the GET was served.
        how: How,
    },
    /// A client writes a key at the origin [1].
    Put {
        /// The client's write.
        op: Op,
        /// A sequence number for deduplication: a duplicate would otherwise create another version.
        line: u32,
    },
    /// Acknowledges a PUT.
    Stored {
        /// The PUT that is complete.
        op: Op,
    },
    /// Invalidates the older versions of a key [5].
    Invalidate {
        /// The key that has changed.
        key: u32,
        /// The new version.
        object: Object,
    },
    /// Acknowledges an invalidation: the edge cache no longer serves older versions [5].
    Invalidated {
        /// The key that was invalidated.
        key: u32,
        /// The new version.
        object: Object,
    },
}

impl Message for Msg {
    fn kind(&self) -> usize {
        usize::from(match self {
            Self::Get { .. } => index::GET,
            Self::Fetch { .. } => index::FETCH,
            Self::Fetched { .. } => index::FETCHED,
            Self::Object { .. } => index::OBJECT,
            Self::Put { .. } => index::PUT,
            Self::Stored { .. } => index::STORED,
            Self::Invalidate { .. } => index::INVALIDATE,
            Self::Invalidated { .. } => index::INVALIDATED,
        })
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
                key_label(key, object)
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
