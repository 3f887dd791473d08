//! The versions of a key, and how a GET was served.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/cache.md`.

use quorumscope_engine::check::consistency::write_id;
use quorumscope_engine::model::protocol::NodeId;

/// A version of a key. Higher versions are newer, and version 0 is the initial value.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Object {
    /// The version number, which the origin increments on each PUT [1].
    pub version: u32,
    /// The client and request number of the PUT that wrote this version.
    pub write: (NodeId, u32),
}

impl Object {
    /// Returns the identifier of the PUT that wrote this version, as used in results and traces.
    pub(crate) const fn name(self) -> u64 {
        write_id(self.write.0, self.write.1)
    }
}

/// How a GET was served. A result encodes this above the 48 bits that identify the version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum How {
    /// Directly by the origin.
    Origin,
    /// A cache hit.
    Hit,
    /// Coalesced with a fetch in progress [4].
    Coalesced,
    /// A cache miss.
    Miss,
    /// From an expired entry, by stale-if-error [6] or stale-while-revalidate [9].
    Expired,
}

impl How {
    /// Packs this outcome and a version into an operation's result.
    pub(crate) const fn encode_result(self, object: Object) -> u64 {
        object.name() | (self as u64) << 48
    }

    /// Returns whether `result` encodes this outcome.
    pub(crate) const fn is_outcome_of(self, result: u64) -> bool {
        result >> 48 == self as u64
    }
}
