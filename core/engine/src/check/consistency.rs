//! Checks a history of reads and writes against consistency models, from linearizable to eventual.
//!
//! Each key is checked separately. Every write has a unique value, so a read identifies the write
//! that it saw. The operations on a key therefore form *blocks*, each made of a write and all reads
//! of its value.
//!
//! A legal total order keeps each block contiguous, so such an order exists if and only if the
//! precedence graph of the blocks has no cycle (Gibbons & Korach, Testing shared memories, SIAM
//! Journal on Computing 1997). Deciding that costs about as much as sorting. By contrast, searching
//! the possible orders of a history of arbitrary operations takes exponential time (Wing & Gong,
//! JPDC 1993).

mod blocks;
mod order;

use crate::base::sorted::{ascending, by};
use crate::base::time::Time;
use crate::model::protocol::NodeId;
use crate::text;
use crate::trace::event_log::RequestRecord;
use crate::world::World;
use crate::world::issued_requests;
use blocks::Blocks;

/// A read or a write, from invocation to response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Operation {
    /// The client that invoked the operation.
    pub client: NodeId,
    /// The client's sequence number for this operation.
    pub number: u32,
    /// The key that the operation accesses.
    pub key: u32,
    /// Whether the operation is a write rather than a read.
    pub writes: bool,
    /// The unique value written, or the value read; 0 is the initial value.
    pub value: u64,
    /// The invocation time.
    pub called: Time,
    /// The response time. A write without a response may have taken effect, or may yet do so.
    pub returned: Option<Time>,
}

impl Operation {
    /// Converts a request of a run into an operation, as far as it is known at `now`.
    pub fn of(request: &RequestRecord, now: Time) -> Self {
        let RequestRecord { op, at, .. } = *request;
        let answered = request.response.filter(|(at, _)| *at <= now);
        Self {
            client: op.client,
            number: op.number,
            key: op.key,
            writes: !op.read,
            value: match answered {
                Some((_, result)) => value_of(result),
                None => write_id(op.client, op.number),
            },
            called: at,
            returned: answered.map(|(at, _)| at),
        }
    }

    /// Returns whether this operation precedes `other`. It does if it completed before `other`
    /// began, or at the very instant when its client invoked `other` as the next operation.
    pub(crate) fn before(&self, other: &Self) -> bool {
        let is_next_of_client =
            self.client == other.client && self.number.checked_add(1) == Some(other.number);
        let follows_at_once =
            is_next_of_client && self.returned == Some(other.called) && self.called < other.called;
        follows_at_once || self.completed_before(other.called)
    }

    fn completed_before(&self, instant: Time) -> bool {
        self.returned.is_some_and(|returned| returned < instant)
    }
}

/// A consistency model. The variants are ordered from strongest to weakest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Model {
    /// Linearizability: each operation appears to take effect at one instant between its invocation
    /// and its response (Herlihy & Wing, TOPLAS 1990).
    Linearizable,
    /// Sequential consistency: some total order respects each client's program order (Lamport, IEEE
    /// Transactions on Computers 1979). Checked per key, not across keys.
    Sequential,
    /// Regular register: no read returns a value overwritten before its invocation (Lamport, On
    /// interprocess communication, Distributed Computing 1986).
    Regular,
    /// Eventual consistency: once writes stop, all reads converge (Vogels, CACM 2009).
    Eventual,
}

impl Model {
    /// All models, strongest first.
    pub const ALL: [Self; 4] = [
        Self::Linearizable,
        Self::Sequential,
        Self::Regular,
        Self::Eventual,
    ];

    /// Returns the name of the model.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Linearizable => text!("linearizable"),
            Self::Sequential => text!("sequential"),
            Self::Regular => text!("regular"),
            Self::Eventual => text!("eventual"),
        }
    }
}

/// Whether a history satisfies a consistency model.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Conformance {
    /// The history satisfies the model.
    Holds,
    /// The history violates the model. The counterexample is a list of indices into the history, in
    /// invocation order.
    Fails(Vec<usize>),
    /// Convergence is still undecided, because the last reads differ or there have been none since
    /// the last write.
    NotYet,
}

/// Checks each key of a history against a model. If several keys violate it, the smallest
/// counterexample is reported.
#[must_use]
pub fn check(history: &[Operation], model: Model) -> Conformance {
    let indices = by_key(history);
    let mut is_undecided = false;
    let mut counterexample: Option<Vec<usize>> = None;
    for key_indices in indices.chunk_by(|one, other| history[*one].key == history[*other].key) {
        match check_key(history, key_indices, model) {
            Conformance::Holds => {}
            Conformance::NotYet => is_undecided = true,
            // The smallest counterexample is the clearest.
            Conformance::Fails(witness) => {
                if counterexample
                    .as_ref()
                    .is_none_or(|counterexample| witness.len() < counterexample.len())
                {
                    counterexample = Some(witness);
                }
            }
        }
    }
    match counterexample {
        Some(witness) => {
            let called = |index: usize| [history[index].called.0, index as u64];
            let mut witness = by(witness, &called);
            witness.dedup();
            Conformance::Fails(witness)
        }
        None if is_undecided => Conformance::NotYet,
        None => Conformance::Holds,
    }
}

/// Checks one key. `indices` holds the indices of its operations in invocation order.
fn check_key(history: &[Operation], indices: &[usize], model: Model) -> Conformance {
    if model == Model::Eventual {
        return eventual(history, indices);
    }
    let blocks = match Blocks::of(history, indices) {
        Ok(blocks) => blocks,
        Err(read) => return Conformance::Fails(vec![read]),
    };
    let witness = match model {
        Model::Linearizable => blocks
            .find_cycle(history)
            .or_else(|| stale_reads(history, indices, &blocks).next()),
        Model::Sequential => order::find_cycle(history, indices, &blocks),
        _ => blocks
            .early()
            .or_else(|| stale_reads(history, indices, &blocks).next()),
    };
    witness.map_or(Conformance::Holds, Conformance::Fails)
}

/// Returns a counterexample for each stale read: the write that the read returned (unless it
/// returned the initial value), the write that overwrote it, and the read itself.
fn stale_reads<'a>(
    history: &'a [Operation],
    indices: &'a [usize],
    blocks: &'a Blocks,
) -> impl Iterator<Item = Vec<usize>> + 'a {
    // Sort the completed writes by response time.
    let is_completed_write =
        |index: &usize| history[*index].writes && history[*index].returned.is_some();
    let returned = |index: usize| [0, history[index].returned.map_or(0, |at| at.0)];
    let writes = by(
        indices.iter().copied().filter(is_completed_write).collect(),
        &returned,
    );
    // For each prefix of `writes`, the write that was invoked last.
    let mut newest: Vec<usize> = Vec::with_capacity(writes.len());
    for write in &writes {
        let latest = newest.last().copied().unwrap_or(*write);
        let is_later = history[*write].called >= history[latest].called;
        newest.push(if is_later { *write } else { latest });
    }
    // Also sort the writes by client and number, so that a client's neighbouring write can be
    // found.
    let name = |index: usize| [history[index].client.0.into(), history[index].number.into()];
    let by_id = by(writes.clone(), &name);
    let reads = indices
        .iter()
        .copied()
        .filter(|index| !history[*index].writes && history[*index].returned.is_some());
    reads.filter_map(move |read| {
        let called = history[read].called;
        let completed_count =
            writes.partition_point(|write| history[*write].completed_before(called));
        let observed_write = blocks.writer(history[read].value);
        // A client may invoke an operation at the instant when its previous one returns. Only
        // program order then separates the two, so a client's neighbouring operations are
        // candidates too.
        let neighbour = |index: usize, step: i64| {
            let [client, number] = name(index);
            let wanted = [client, number.checked_add_signed(step)?];
            let found = by_id.binary_search_by_key(&wanted, |write| name(*write));
            Some(by_id[found.ok()?])
        };
        let candidates = [
            completed_count
                .checked_sub(1)
                .map(|position| newest[position]),
            neighbour(read, -1),
            observed_write.and_then(|observed_write| neighbour(observed_write, 1)),
        ];
        // The read is stale if a candidate lies between the observed write and the read.
        let newer = candidates.into_iter().flatten().find(|newer| {
            history[*newer].before(&history[read])
                && observed_write
                    .is_none_or(|observed_write| history[observed_write].before(&history[*newer]))
        })?;
        Some(observed_write.into_iter().chain([newer, read]).collect())
    })
}

/// Checks eventual consistency: after the last write, the final reads of all clients must return
/// the same value.
fn eventual(history: &[Operation], indices: &[usize]) -> Conformance {
    let writes = indices.iter().filter(|index| history[**index].writes);
    let mut last_write_end = Time::ZERO;
    for write in writes {
        match history[*write].returned {
            Some(returned) => last_write_end = last_write_end.max(returned),
            // A pending write may take effect at any time.
            None => return Conformance::NotYet,
        }
    }
    // Collect the value of each client's last completed read that began after all writes had ended.
    let mut final_reads: Vec<(NodeId, u64)> = Vec::new();
    for index in indices {
        let read = &history[*index];
        if read.writes || read.called <= last_write_end || read.returned.is_none() {
            continue;
        }
        match final_reads
            .iter_mut()
            .find(|(client, _)| *client == read.client)
        {
            Some(final_read) => final_read.1 = read.value,
            None => final_reads.push((read.client, read.value)),
        }
    }
    let agree = final_reads.windows(2).all(|pair| pair[0].1 == pair[1].1);
    if agree && !final_reads.is_empty() {
        Conformance::Holds
    } else {
        Conformance::NotYet
    }
}

/// Returns the unique value that identifies a write, which is also what reads of that write return.
#[must_use]
pub const fn write_id(client: NodeId, number: u32) -> u64 {
    (client.0 as u64) << 32 | number as u64
}

/// Returns the low 48 bits of a result, which identify a write. Systems may use the other bits for
/// metadata.
#[must_use]
pub const fn value_of(result: u64) -> u64 {
    result & ((1 << 48) - 1)
}

/// The high bits that mark a read's result if the read also returned concurrent versions.
pub const SIBLINGS: u64 = 0x1f << 48;

/// Returns whether a read returned several concurrent versions, of which its result names one.
pub const fn has_siblings(result: u64) -> bool {
    result ^ value_of(result) == SIBLINGS
}

/// Returns the history of a run so far. The system's writes must have as their result the value
/// that later reads return.
///
/// Not every system knows the value of a pending write, so while a write is pending, reads of
/// unknown values are omitted. Reads that returned siblings are omitted too, because the models
/// describe a register with a single value.
#[must_use]
pub fn of_run(world: &dyn World) -> Vec<Operation> {
    let now = world.now();
    let returned_siblings = |(at, result): (Time, u64)| at <= now && has_siblings(result);
    let single_valued =
        issued_requests(world).filter(|request| !request.response.is_some_and(returned_siblings));
    let mut history: Vec<Operation> = single_valued
        .map(|request| Operation::of(request, now))
        .collect();
    if history
        .iter()
        .any(|operation| operation.writes && operation.returned.is_none())
    {
        // The initial value, 0, counts as written.
        let writes = history.iter().filter(|operation| operation.writes);
        let written = ascending(writes.map(|operation| operation.value).chain([0]));
        history.retain(|operation| {
            operation.writes || written.binary_search(&operation.value).is_ok()
        });
    }
    history
}

/// Returns the indices of the stale reads, whose value was overwritten before they were invoked.
#[must_use]
pub fn stale(history: &[Operation]) -> Vec<usize> {
    let mut stale = Vec::new();
    for key_indices in
        by_key(history).chunk_by(|one, other| history[*one].key == history[*other].key)
    {
        if let Ok(blocks) = Blocks::of(history, key_indices) {
            stale.extend(
                stale_reads(history, key_indices, &blocks)
                    .filter_map(|counterexample| counterexample.last().copied()),
            );
        }
    }
    stale
}

/// Returns the indices of all operations, sorted by key and then by invocation time.
fn by_key(history: &[Operation]) -> Vec<usize> {
    let sort_key = |index: usize| [history[index].key.into(), history[index].called.0];
    by((0..history.len()).collect(), &sort_key)
}

#[cfg(test)]
mod tests;
