//! The keys and values of a service, under each of the three consistency models.
//!
//! - `lin-kv` is linearizable: every operation sees the latest state.
//! - `seq-kv` is sequentially consistent: a request may see an older state, but never one older
//!   than its caller has already seen.
//! - `lww-kv` has two replicas that gossip, and the write with the higher timestamp wins.
//!
//! The store always keeps the latest value of each key, so that it can tell observers when a reply
//! was stale.

use super::request::{ABORTED, Json, KeyOperation, Reply, is_equal};
use quorumscope_engine::base::rng::below;
use quorumscope_engine::model::protocol::NodeId;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;

/// The most keys in a store.
const MAX_KEYS: usize = 100_000;
/// The most bytes in the JSON of all keys and values of a store.
const MAX_BYTES: usize = 4_000_000;
/// How many updates a request to `seq-kv` can lag behind.
const MAX_LAG: usize = 32;

/// A replica of `lww-kv`, which has two.
#[derive(Clone, Debug, Default)]
struct Replica {
    /// Each key's Lamport timestamp and value.
    entries: Rc<BTreeMap<Json, (u64, Json)>>,
    clock: u64,
    /// The keys that were written here, and that the other replica has not yet been sent.
    unsent: BTreeSet<Json>,
}

/// A key-value store. Each service uses only the fields of its model.
#[derive(Clone, Debug, Default)]
pub(crate) struct Store {
    /// The value that was last written to each key.
    pub(crate) latest: Rc<BTreeMap<Json, Json>>,
    bytes: usize,
    /// For `seq-kv`: the number of updates so far.
    version: u64,
    /// The most recent updates, oldest first. Each holds a key and the value that the key had
    /// before.
    undo: VecDeque<(Json, Option<Json>)>,
    /// The version at which each caller's last request took effect.
    sessions: BTreeMap<NodeId, u64>,
    replicas: [Replica; 2],
    /// For `lww-kv`: how often a write gave way to one that was made without knowing it.
    pub(crate) lost: u64,
}

impl Store {
    /// Sets a key's latest value and returns the one before, unless the store is full.
    fn put(&mut self, key: &Json, value: &Json) -> Result<Option<Json>, Reply> {
        let old = self.latest.get(key);
        let freed = old.map_or(0, |old| key.len() + old.len());
        let bytes = self.bytes - freed + key.len() + value.len();
        if bytes > MAX_BYTES || old.is_none() && self.latest.len() == MAX_KEYS {
            let text = format!("the store is full: it holds {MAX_KEYS} keys or {MAX_BYTES} bytes");
            return Err(Reply::Error(ABORTED, text));
        }
        self.bytes = bytes;
        Ok(Rc::make_mut(&mut self.latest).insert(Rc::clone(key), Rc::clone(value)))
    }

    /// Returns whether the operation would get a different reply from the latest value.
    fn is_stale(&self, key: &Json, operation: &KeyOperation, reply: &Reply) -> bool {
        operation.on(self.latest.get(key)).0.result() != reply.result()
    }

    /// Performs an operation of `lin-kv`, which takes effect on the latest state when it arrives.
    pub(super) fn linearizable(&mut self, key: &Json, operation: &KeyOperation) -> Reply {
        match operation.on(self.latest.get(key)) {
            (reply, None) => reply,
            (reply, Some(value)) => self.put(key, value).err().unwrap_or(reply),
        }
    }

    /// Performs an operation of `seq-kv`, and returns the reply and whether it is stale.
    ///
    /// The operation takes effect at a random version since its caller's last request, provided
    /// that it changes nothing there. Otherwise it takes effect at the latest version. All
    /// operations thus fit into one order that keeps each caller's own.
    pub(super) fn sequential(
        &mut self,
        key: &Json,
        operation: &KeyOperation,
        caller: NodeId,
        bits: u64,
    ) -> (Reply, bool) {
        // Pick a random version. The key's value there is the one that the first later update
        // replaced.
        let unseen_updates = self.version - self.sessions.get(&caller).unwrap_or(&0);
        let lag = below(bits, unseen_updates.min(self.undo.len() as u64) + 1);
        let mut later_updates = self.undo.range(self.undo.len() - lag as usize..);
        let past_value = match later_updates.find(|(updated, _)| updated == key) {
            Some((_, previous)) => previous.as_ref(),
            None => self.latest.get(key),
        };
        let (reply, stored) = operation.on(past_value);
        // An operation that changes nothing can take effect at that version.
        if stored.is_none_or(|new| past_value.is_some_and(|old| is_equal(old, new))) {
            self.sessions.insert(caller, self.version - lag);
            let is_stale = self.is_stale(key, operation, &reply);
            return (reply, is_stale);
        }
        // Any other operation takes effect at the latest version.
        let (mut reply, stored) = operation.on(self.latest.get(key));
        match stored.map(|value| self.put(key, value)) {
            Some(Ok(previous)) => {
                self.version += 1;
                self.undo.push_back((Rc::clone(key), previous));
                self.undo.drain(..self.undo.len().saturating_sub(MAX_LAG));
            }
            Some(Err(error)) => reply = error,
            None => {}
        }
        self.sessions.insert(caller, self.version);
        (reply, false)
    }

    /// Performs an operation of `lww-kv`, and returns the reply and whether it is stale.
    ///
    /// A random replica answers alone. Before half of the requests, one replica sends its new
    /// writes to the other.
    pub(super) fn last_write_wins(
        &mut self,
        key: &Json,
        operation: &KeyOperation,
        bits: [u64; 2],
    ) -> (Reply, bool) {
        if let from @ (0 | 1) = below(bits[0], 4) {
            self.gossip(from as usize);
        }
        let replica_index = below(bits[1], 2) as usize;
        let stored_entry = self.replicas[replica_index].entries.get(key);
        let (reply, stored) = operation.on(stored_entry.map(|(_, value)| value));
        let is_stale = self.is_stale(key, operation, &reply);
        if let Some(value) = stored {
            if let Err(error) = self.put(key, value) {
                return (error, false);
            }
            let replica = &mut self.replicas[replica_index];
            replica.clock += 1;
            let entry = (replica.clock, Rc::clone(value));
            Rc::make_mut(&mut replica.entries).insert(Rc::clone(key), entry);
            replica.unsent.insert(Rc::clone(key));
        }
        (reply, is_stale)
    }

    /// Merges a replica's new writes into the other. The higher timestamp wins, or else replica 1.
    fn gossip(&mut self, from: usize) {
        let [first, second] = &mut self.replicas;
        let (sender, receiver) = match from {
            0 => (first, second),
            _ => (second, first),
        };
        receiver.clock = receiver.clock.max(sender.clock);
        for key in std::mem::take(&mut sender.unsent) {
            let entry = &sender.entries[&key];
            // If both replicas have an unsent write of this key, one of the two is lost.
            self.lost += u64::from(receiver.unsent.contains(&key));
            let existing = receiver.entries.get(&key);
            if existing.is_none_or(|existing| (entry.0, from) > (existing.0, 1 - from)) {
                receiver.unsent.remove(&key);
                Rc::make_mut(&mut receiver.entries).insert(key, entry.clone());
            }
        }
    }

    /// Returns a key's value at each replica of `lww-kv`.
    pub(crate) fn replicated(&self, key: &str) -> [Option<&Json>; 2] {
        (self.replicas.each_ref()).map(|replica| replica.entries.get(key).map(|(_, value)| value))
    }
}
