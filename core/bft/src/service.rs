//! The service that the servers replicate.
//!
//! Every server applies the ordered requests to its own [`Service`]. The state is a hash chain of
//! the executed writes, so servers that execute different writes, or the same writes in a different
//! order, end up in different states. In a run that stores keys, the service also holds a key-value
//! [`Store`].
//!
//! Clients send a request again after a timeout, so the same request may be ordered twice. The
//! service therefore keeps its last reply to each client, which lets it execute each request at
//! most once.

use crate::request::{Batch, false_result, op_digest};
use crate::spec::OLD_VALUE;
use crate::store::Store;
use quorumscope_engine::base::rng::mix;
use quorumscope_engine::model::protocol::{NodeContext, Op, Results};

/// The stored reply to a client's last executed request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LastReply {
    /// The number of the last executed request, which serves as its timestamp.
    pub number: u32,
    /// The result of that request.
    pub result: u64,
}

/// A server's copy of the service. The result of a request is the state after its execution or, in
/// a run that stores keys, the value of its key.
#[derive(Clone, Debug)]
pub struct Service {
    /// A hash chain of the executed writes.
    pub state: u64,
    /// The values; empty unless the run stores keys.
    pub store: Store,
    /// The stored reply of each identity of each client.
    pub last_replies: Vec<LastReply>,
    /// The number of servers, which is the first client's ID.
    servers: u32,
    /// The number of identities of a client.
    concurrency: usize,
    stores_keys: bool,
}

impl Service {
    /// Creates the service in its initial state.
    #[must_use]
    pub fn new<S>(context: &NodeContext<S>) -> Self {
        let concurrency = usize::from(context.concurrency());
        Self {
            state: 0,
            store: Store::default(),
            last_replies: vec![
                LastReply::default();
                usize::from(context.membership.clients()) * concurrency
            ],
            servers: context.quorums.n,
            concurrency,
            stores_keys: context.stores_keys,
        }
    }

    /// Returns the index in `last_replies` of the client identity that sent a request, or `None` if
    /// the sender is not a client.
    #[inline]
    #[must_use]
    pub fn client_index(&self, op: Op) -> Option<usize> {
        let client = u32::from(op.client.0).checked_sub(self.servers)? as usize;
        let index = client * self.concurrency + usize::from(op.identity);
        (index < self.last_replies.len()).then_some(index)
    }

    /// Returns whether a request comes from a known client and has not been executed yet.
    #[inline]
    #[must_use]
    pub fn is_unexecuted(&self, op: Op) -> bool {
        self.client_index(op)
            .is_some_and(|client| self.last_replies[client].number < op.number)
    }

    /// Returns the result of a request, if it is the last request that was executed for its client.
    #[inline]
    #[must_use]
    pub fn stored_reply(&self, op: Op) -> Option<u64> {
        let last = self.last_replies[self.client_index(op)?];
        (last.number == op.number).then_some(last.result)
    }

    /// Returns the requests of a batch that still need to be executed.
    ///
    /// A request is kept if its client is known, and if its timestamp is newer than both that
    /// client's last executed request and the client's earlier requests in the batch.
    #[must_use]
    pub fn unexecuted(&self, batch: &Batch) -> Batch {
        let is_new = |(index, op): (usize, &Op)| {
            let mut earlier = batch[..index].iter();
            self.is_unexecuted(*op)
                && earlier.all(|old| old.session() != op.session() || old.number < op.number)
        };
        // When every request is new, the batch is shared instead of rebuilt.
        if batch.iter().enumerate().all(is_new) {
            return batch.clone();
        }
        let new_requests = batch.iter().enumerate().filter(|request| is_new(*request));
        new_requests.map(|(_, op)| *op).collect()
    }

    /// Executes one request, stores its reply, and returns its result.
    #[inline]
    pub fn apply(&mut self, op: Op) -> u64 {
        let result = perform(
            &mut self.state,
            self.stores_keys.then_some(&mut self.store),
            op,
        );
        if let Some(client) = self.client_index(op) {
            self.last_replies[client] = LastReply {
                number: op.number,
                result,
            };
        }
        result
    }

    /// Returns the result that a read has in the current state.
    #[must_use]
    pub fn read(&self, op: Op) -> u64 {
        if self.stores_keys {
            self.store.read(op.key)
        } else {
            self.state
        }
    }

    /// Returns the results that these requests would have, without changing the service.
    pub fn preview(&self, ops: &[Op]) -> impl Iterator<Item = (Op, u64)> {
        let mut state = self.state;
        let mut store = self.stores_keys.then(|| self.store.clone());
        (ops.iter()).map(move |op| (*op, perform(&mut state, store.as_mut(), *op)))
    }

    /// Executes the [unexecuted](Self::unexecuted) requests of a batch, and returns them with their
    /// results.
    #[inline]
    pub fn execute(&mut self, batch: &Batch) -> (Batch, Results) {
        let ops = self.unexecuted(batch);
        let results = ops.iter().map(|op| self.apply(*op)).collect();
        (ops, results)
    }
}

/// Applies one request to the state and to the store, if there is one, and returns the result.
#[inline]
fn perform(state: &mut u64, store: Option<&mut Store>, op: Op) -> u64 {
    *state = next_state(*state, op);
    let Some(store) = store else {
        return *state;
    };
    let result = store.execute(op);
    // A write also mixes the store's contents into the state.
    if !op.read {
        *state = store.digest(*state);
    }
    result
}

/// Returns what a Byzantine server replies in place of `result`.
///
/// The reply is an invented result, unless `choice` is [`OLD_VALUE`]. That choice gives the value
/// that the last write replaced, and returns `None` unless `op` is a read of a written key.
#[must_use]
pub fn wrong_result(liar: &Service, choice: &str, op: Op, result: u64) -> Option<u64> {
    if choice != OLD_VALUE {
        return Some(false_result(op));
    }
    let entry = liar.store.entry(op.key)?;
    (op.read && entry.write == result).then_some(entry.overwritten)
}

/// Returns the state after `op`. The state is a hash chain, so it depends on the order of the
/// writes. Reads do not change it.
#[inline]
#[must_use]
pub const fn next_state(state: u64, op: Op) -> u64 {
    if op.read {
        state
    } else {
        mix(state.rotate_left(7) ^ op_digest(op))
    }
}

/// Appends a request to a server's pending requests, and removes older requests of the same
/// session. Returns `false` if the request is already pending.
#[inline]
pub fn enqueue(pending: &mut Vec<Op>, op: Op) -> bool {
    let session = op.session();
    if pending.iter().any(|old| old.session() == session) {
        if pending.contains(&op) {
            return false;
        }
        // Keep the requests of other sessions, and any newer request of this session.
        pending.retain(|old| old.session() != session || old.number > op.number);
    }
    pending.push(op);
    true
}
