//! What a history of reads and writes shows of its consistency, key by key.
//!
//! Every write writes a value of its own, so a read says which write it saw, and the operations of
//! a key fall into blocks: a write, and all reads of it. An order of all operations that explains
//! the history keeps each block together; so there is one if and only if no blocks have to come
//! before one another in a circle (Gibbons & Korach, Testing shared memories, SIAM Journal on
//! Computing 1997). That is decided in the time of sorting, where a search through the orders of a
//! history with operations of any kind takes exponential time (Wing & Gong, JPDC 1993).

mod blocks;
mod order;

use crate::engine::base::sorted::{ascending, by};
use crate::engine::base::time::Time;
use crate::engine::model::protocol::NodeId;
use crate::engine::trace::event_log::Asked;
use crate::engine::world::World;
use crate::engine::world::asked;
use crate::text;
use blocks::Blocks;

/// A read or a write, from its call to its return.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Operation {
    /// Who asked for it.
    pub client: NodeId,
    /// Its number among those of its client.
    pub number: u32,
    /// What it is about.
    pub key: u32,
    /// Whether it writes; else it reads.
    pub writes: bool,
    /// What it wrote, unlike any other write, or what it read; 0 is what was there at the start.
    pub value: u64,
    /// When it was asked for.
    pub called: Time,
    /// When it was answered; a write without an answer may have been carried out, or may yet be.
    pub returned: Option<Time>,
}

impl Operation {
    /// An operation of a run, as far as it is known at an instant.
    pub(crate) fn of(asked: &Asked, now: Time) -> Self {
        let Asked { op, at, .. } = *asked;
        let answered = asked.answered.filter(|(at, _)| *at <= now);
        Self {
            client: op.client,
            number: op.number,
            key: op.key,
            writes: !op.read,
            value: match answered {
                Some((_, result)) => value_of(result),
                None => name_of(op.client, op.number),
            },
            called: at,
            returned: answered.map(|(at, _)| at),
        }
    }

    /// Whether it was over when another began: earlier, or at the instant at which its client
    /// issued its next operation.
    pub(crate) fn before(&self, other: &Self) -> bool {
        let next = self.client == other.client && self.number.checked_add(1) == Some(other.number);
        let at_once = next && self.returned == Some(other.called) && self.called < other.called;
        at_once || self.over_before(other.called)
    }

    fn over_before(&self, instant: Time) -> bool {
        self.returned.is_some_and(|returned| returned < instant)
    }
}

/// What a history may hold to, the strongest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Model {
    /// Each operation seems to happen at one instant between its call and its return: linearizable
    /// (Herlihy & Wing, TOPLAS 1990).
    Atomic,
    /// All operations seem to happen one after another, those of each client in its own order
    /// (Lamport, IEEE Transactions on Computers 1979); of one key, not of all together.
    Sequential,
    /// No read returns what had been replaced before it was asked for (Lamport, On interprocess
    /// communication, Distributed Computing 1986).
    Regular,
    /// Once nobody writes any more, all come to read the same (Vogels, CACM 2009).
    Eventual,
}

impl Model {
    /// All of them, in the order of what they ask.
    pub const ALL: [Self; 4] = [
        Self::Atomic,
        Self::Sequential,
        Self::Regular,
        Self::Eventual,
    ];

    /// Its name.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Atomic => text!("linearizable"),
            Self::Sequential => text!("sequential"),
            Self::Regular => text!("regular"),
            Self::Eventual => text!("eventual"),
        }
    }
}

/// Whether a history holds to a model.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Conformance {
    /// It does.
    Holds,
    /// It does not, and these operations alone show it: their places in the history, in order.
    Fails(Vec<usize>),
    /// Time will tell: the last reads differ, or there are none since the last write.
    NotYet,
}

/// Whether each key of a history holds to a model; of several that do not, one is shown.
#[must_use]
pub fn judge(history: &[Operation], model: Model) -> Conformance {
    let places = by_key(history);
    let mut open = false;
    let mut shown: Option<Vec<usize>> = None;
    for key in places.chunk_by(|one, other| history[*one].key == history[*other].key) {
        match of_key(history, key, model) {
            Conformance::Holds => {}
            Conformance::NotYet => open = true,
            // The fewest show it best.
            Conformance::Fails(witness) => {
                if shown
                    .as_ref()
                    .is_none_or(|shown| witness.len() < shown.len())
                {
                    shown = Some(witness);
                }
            }
        }
    }
    match shown {
        Some(witness) => {
            let called = |place: usize| [history[place].called.0, place as u64];
            let mut witness = by(witness, &called);
            witness.dedup();
            Conformance::Fails(witness)
        }
        None if open => Conformance::NotYet,
        None => Conformance::Holds,
    }
}

/// The same of one key, whose operations stand at these places in the order of their calls.
fn of_key(history: &[Operation], places: &[usize], model: Model) -> Conformance {
    if model == Model::Eventual {
        return eventual(history, places);
    }
    let blocks = match Blocks::of(history, places) {
        Ok(blocks) => blocks,
        Err(read) => return Conformance::Fails(vec![read]),
    };
    let witness = match model {
        Model::Atomic => blocks
            .circle(history)
            .or_else(|| replaced(history, places, &blocks).next()),
        Model::Sequential => order::circle(history, places, &blocks),
        _ => blocks
            .early()
            .or_else(|| replaced(history, places, &blocks).next()),
    };
    witness.map_or(Conformance::Holds, Conformance::Fails)
}

/// The reads of what had been replaced when they were asked for, each after the two writes that show it.
fn replaced<'a>(
    history: &'a [Operation],
    places: &'a [usize],
    blocks: &'a Blocks,
) -> impl Iterator<Item = Vec<usize>> + 'a {
    let done = |place: &usize| history[*place].writes && history[*place].returned.is_some();
    let returned = |place: usize| [0, history[place].returned.map_or(0, |at| at.0)];
    let writes = by(places.iter().copied().filter(done).collect(), &returned);
    // Of the writes up to each, the one that was called last.
    let mut newest: Vec<usize> = Vec::with_capacity(writes.len());
    for write in &writes {
        let last = newest.last().copied().unwrap_or(*write);
        let later = history[*write].called >= history[last].called;
        newest.push(if later { *write } else { last });
    }
    let name = |place: usize| [history[place].client.0.into(), history[place].number.into()];
    let by_name = by(writes.clone(), &name);
    let reads = places
        .iter()
        .copied()
        .filter(|place| !history[*place].writes && history[*place].returned.is_some());
    reads.filter_map(move |read| {
        let called = history[read].called;
        let before = writes.partition_point(|write| history[*write].over_before(called));
        let wrote = blocks.writer(history[read].value);
        // Without think time, only a client's own order puts its operations in sequence.
        let neighbour = |place: usize, step: i64| {
            let [client, number] = name(place);
            let wanted = [client, number.checked_add_signed(step)?];
            let found = by_name.binary_search_by_key(&wanted, |write| name(*write));
            Some(by_name[found.ok()?])
        };
        let candidates = [
            before.checked_sub(1).map(|last| newest[last]),
            neighbour(read, -1),
            wrote.and_then(|wrote| neighbour(wrote, 1)),
        ];
        let newer = candidates.into_iter().flatten().find(|newer| {
            history[*newer].before(&history[read])
                && wrote.is_none_or(|wrote| history[wrote].before(&history[*newer]))
        })?;
        Some(wrote.into_iter().chain([newer, read]).collect())
    })
}

/// Whether the last reads of all clients that came after the last write agree.
fn eventual(history: &[Operation], places: &[usize]) -> Conformance {
    let writes = places.iter().filter(|place| history[**place].writes);
    let mut quiet = Time::ZERO;
    for write in writes {
        match history[*write].returned {
            Some(returned) => quiet = quiet.max(returned),
            // It may be carried out at any time.
            None => return Conformance::NotYet,
        }
    }
    let mut last: Vec<(NodeId, u64)> = Vec::new();
    for place in places {
        let read = &history[*place];
        if read.writes || read.called <= quiet || read.returned.is_none() {
            continue;
        }
        match last.iter_mut().find(|(client, _)| *client == read.client) {
            Some(known) => known.1 = read.value,
            None => last.push((read.client, read.value)),
        }
    }
    let agree = last.windows(2).all(|pair| pair[0].1 == pair[1].1);
    match agree && !last.is_empty() {
        true => Conformance::Holds,
        false => Conformance::NotYet,
    }
}

/// What a write is called as the value of a key, where reads return it: unlike any other.
#[must_use]
pub const fn name_of(client: NodeId, number: u32) -> u64 {
    (client.0 as u64) << 32 | number as u64
}

/// The part of a result that names a write. Systems may say above it how an answer came about.
#[must_use]
pub const fn value_of(result: u64) -> u64 {
    result & ((1 << 48) - 1)
}

/// Above the name of a write in the result of a read: the read returned concurrent versions too.
pub(crate) const SIBLINGS: u64 = 0x1f << 48;

/// Whether a read returned several concurrent versions, of which its result names one.
pub(crate) const fn has_siblings(result: u64) -> bool {
    result ^ value_of(result) == SIBLINGS
}

/// The reads and writes of a run so far, where the result of a write is what later reads return.
///
/// What a write without an answer wrote is not known everywhere: reads of what nobody is known to
/// have written are left out as long as there is such a write. Reads that returned siblings are
/// left out too, because the models are those of a register with one value.
#[must_use]
pub fn of_run(world: &dyn World) -> Vec<Operation> {
    let now = world.now();
    let several = |(at, result): (Time, u64)| at <= now && has_siblings(result);
    let single = asked(world).filter(|asked| !asked.answered.is_some_and(several));
    let mut history: Vec<Operation> = single.map(|asked| Operation::of(asked, now)).collect();
    if history
        .iter()
        .any(|one| one.writes && one.returned.is_none())
    {
        let writes = history.iter().filter(|one| one.writes);
        let written = ascending(writes.map(|one| one.value).chain([0]));
        history.retain(|one| one.writes || written.binary_search(&one.value).is_ok());
    }
    history
}

/// The reads that returned what had been replaced before they were asked for.
#[must_use]
pub fn stale(history: &[Operation]) -> Vec<usize> {
    let mut stale = Vec::new();
    for key in by_key(history).chunk_by(|one, other| history[*one].key == history[*other].key) {
        if let Ok(blocks) = Blocks::of(history, key) {
            stale.extend(replaced(history, key, &blocks).filter_map(|shown| shown.last().copied()));
        }
    }
    stale
}

/// The places of all operations, key by key, in the order of their calls.
fn by_key(history: &[Operation]) -> Vec<usize> {
    let called = |place: usize| [history[place].key.into(), history[place].called.0];
    by((0..history.len()).collect(), &called)
}

#[cfg(test)]
mod tests;
