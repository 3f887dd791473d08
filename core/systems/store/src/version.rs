//! Versions, and the tables in which replicas store them.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/store.md`.

use litemap::LiteMap;
use quorumscope_engine::model::protocol::{NodeId, Op};
use std::rc::Rc;

/// A version of a key: the higher one is newer [21].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Version {
    /// The writer's version counter. With timestamps, its clock in milliseconds as an `i32`; with
    /// vector clocks, the sum of the entries.
    pub counter: u32,
    /// The writer, which breaks ties between equal counters.
    pub writer: NodeId,
}

/// A key's stored value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stored {
    /// The version of the value.
    pub version: Version,
    /// The client that wrote the value, and the number of the write.
    pub write: (NodeId, u32),
}

impl Stored {
    /// Returns the operation that wrote this value to `key`.
    pub(crate) fn op(self, key: u32) -> Op {
        let (client, number) = self.write;
        Op {
            key,
            ..Op::plain(client, number, false)
        }
    }
}

/// A replica's data, by key.
pub(crate) type Table = Rc<LiteMap<u32, Stored>>;

/// Updated entries, by key.
pub(crate) type Updates = Rc<[(u32, Stored)]>;
