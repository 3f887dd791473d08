//! Vector clocks and siblings: concurrent versions of a key are kept side by side [21].
//!
//! A clock has an entry for each coordinator of a write. In Dynamo (DeCandia et al., SOSP 2007,
//! §4.4) that is a replica; here clients coordinate their own writes. Clocks are never truncated.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/store.md`.

use super::Stored;
use litemap::LiteMap;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::NodeId;
use serde_json::Value;
use std::rc::Rc;

/// A vector clock: for each client, how many of its writes to a key a version includes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Clock(Rc<LiteMap<NodeId, u32>>);

impl Clock {
    pub(super) fn get(&self, client: NodeId) -> u32 {
        self.0.get(&client).copied().unwrap_or(0)
    }

    pub(super) fn entries(&self) -> impl Iterator<Item = (NodeId, u32)> {
        self.0.iter().map(|(client, count)| (*client, *count))
    }

    /// Counts one more write of a client.
    pub(super) fn tick(&mut self, client: NodeId) {
        let count = self.get(client) + 1;
        Rc::make_mut(&mut self.0).insert(client, count);
    }

    /// Takes the entrywise maximum.
    pub(super) fn join(&mut self, other: &Self) {
        for (client, count) in other.entries() {
            if count > self.get(client) {
                Rc::make_mut(&mut self.0).insert(client, count);
            }
        }
    }

    /// Converts the clock to a JSON object, with a counter for each client's node number.
    pub(super) fn to_json(&self) -> Value {
        let entry = |(client, count): (NodeId, u32)| (client.0.to_string(), count.into());
        Value::Object(self.entries().map(entry).collect())
    }
}

/// A version with its vector clock.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Sibling {
    pub(super) stored: Stored,
    pub(super) clock: Clock,
}

impl Sibling {
    /// Returns whether `self` equals or descends from `other`. A client's clocks of a key only
    /// grow, so it is enough to compare the entry of the client that wrote `other`.
    fn covers(&self, other: &Self) -> bool {
        let writer = other.stored.write.0;
        self.clock.get(writer) >= other.clock.get(writer)
    }

    pub(super) fn to_json(&self, key: u32) -> Value {
        let wrote = self.stored.op(key).to_string();
        object!({ "key": key, "wrote": wrote, "clock": self.clock.to_json() })
    }
}

/// The concurrent versions of a key, in the order of their writers: at most one of each client.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Siblings(Rc<Vec<Sibling>>);

impl Siblings {
    pub(super) fn all(&self) -> &[Sibling] {
        &self.0
    }

    /// Returns whether any sibling equals or descends from `version`.
    pub(super) fn covers(&self, version: &Sibling) -> bool {
        self.0.iter().any(|sibling| sibling.covers(version))
    }

    /// Adds `version` unless a sibling equals or descends from it. Returns the siblings that it
    /// supersedes.
    pub(super) fn add(&mut self, version: &Sibling) -> Vec<Sibling> {
        if self.covers(version) {
            return Vec::new();
        }
        let siblings = self.0.iter().cloned();
        let (dropped, mut kept): (Vec<_>, Vec<_>) =
            siblings.partition(|sibling| version.covers(sibling));
        let index = kept.partition_point(|sibling| sibling.stored.write < version.stored.write);
        kept.insert(index, version.clone());
        self.0 = Rc::new(kept);
        dropped
    }

    /// Returns the highest version, which represents the siblings where only one is shown.
    pub(super) fn highest(&self) -> Option<Stored> {
        let versions = self.0.iter().map(|sibling| sibling.stored);
        versions.max_by_key(|stored| stored.version)
    }

    /// Returns the siblings as `(key, sibling)` pairs, as messages carry them.
    pub(super) fn keyed(&self, key: u32) -> impl Iterator<Item = (u32, Sibling)> {
        self.0.iter().map(move |sibling| (key, sibling.clone()))
    }
}
