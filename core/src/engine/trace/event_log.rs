//! The memory of a run that snapshots need not copy: it only ever grows.
//!
//! Entries are written by index. Going back in time leaves the future in place;
//! coming by again finds the same entries there, because a run is a
//! pure function of its scenario. A fork leaves the future out.
//!
//! Events alone may be forgotten: who keeps instants of a run can compute them again, and
//! says how many are to be held ([`World::remember`](crate::engine::world::World::remember)).

use crate::engine::base::persistent_map::PersistentMap;
use crate::engine::base::time::Time;
use crate::engine::model::protocol::{NodeId, Op};
use crate::engine::trace::annotation::TimedAnnotation;
use crate::engine::trace::{Event, EventId, place};
use crate::t;
use litemap::LiteMap;
use std::rc::Rc;

/// A value that a replica executed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Executed {
    /// Its sequence number.
    pub sequence: u64,
    /// The view in which it was committed.
    pub view: u32,
    /// When.
    pub at: Time,
    /// Its digest.
    pub digest: u64,
    /// The requests in it; none for null.
    pub ops: Rc<[Op]>,
}

/// A request that a client was handed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Asked {
    /// The request.
    pub op: Op,
    /// When the client sent it first.
    pub at: Time,
    /// When it accepted which result, if it did.
    pub answered: Option<(Time, u64)>,
    /// When it was done with it without that, if it was, and whether it took a default then.
    pub failed: Option<(Time, bool)>,
}

/// The first execution of a sequence number by an honest replica.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decided {
    /// The value's digest.
    pub digest: u64,
    /// Who executed it first.
    pub node: NodeId,
    /// When.
    pub at: Time,
    /// The requests in it; none for null.
    pub ops: Rc<[Op]>,
}

/// Why an order of the script came to nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoEffectReason {
    /// No such message was under way.
    NotUnderWay,
    /// No traitor waited to be told what to send there.
    NotAsked,
    /// The node was down.
    Down,
    /// Nothing was there to be healed.
    Whole,
    /// The node waited for nothing.
    Patient,
    /// Nobody led.
    Leaderless,
}

impl NoEffectReason {
    /// The reason as a sentence.
    #[must_use]
    pub fn why(self) -> &'static str {
        match self {
            Self::NotUnderWay => t!("No effect: no such message is in flight."),
            Self::NotAsked => t!("No effect: no Byzantine node is waiting for that choice."),
            Self::Down => t!("No effect: the node is down."),
            Self::Whole => t!("No effect: there is nothing to heal."),
            Self::Patient => t!("No effect: the node has no timeout pending."),
            Self::Leaderless => t!("No effect: there is no leader."),
        }
    }
}

/// Orders that came to nothing, by their index in the script.
pub type NoEffectActions = LiteMap<u32, NoEffectReason>;

/// What happened in a run.
#[derive(Clone, Debug)]
pub struct EventLog {
    /// The events in order and without a gap, while recording is on: from the first, or the last
    /// of them if only so many are held. [`place`] finds one by its number.
    pub events: Vec<Event>,
    /// No more events are held than this.
    pub(crate) most: usize,
    /// What each node executed, in order; what it lost and executed anew stands there twice.
    pub executed: Vec<Vec<Executed>>,
    /// What each node was asked to have executed, in order.
    pub asked: Vec<Vec<Asked>>,
    /// When work of an operation was done, in order.
    pub worked: Vec<Time>,
    /// What nodes noted for pictures of the run, in order.
    pub history: Vec<TimedAnnotation>,
    /// By sequence number, what was executed there first.
    pub decided: LiteMap<u64, Decided>,
    /// The operations behind a digest, as far as a message that was sent brought them.
    pub(crate) values: PersistentMap<u64, Rc<[Op]>>,
    /// Orders that came to nothing, by their index in the script.
    pub idle: NoEffectActions,
}

/// How much of the chronicle of one replica's executions has happened by an instant.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Extent {
    /// So many entries were written.
    pub(crate) written: u32,
    /// The last sequence number that was not lost again.
    pub(crate) upto: u64,
}

/// Writes `entry` at `index`, or appends it there.
#[inline]
pub(crate) fn note<T>(list: &mut Vec<T>, index: usize, entry: T) {
    match list.get_mut(index) {
        Some(slot) => *slot = entry,
        None => list.push(entry),
    }
}

/// What of a list in order is so.
fn until<T: Clone>(list: &[T], so: impl FnMut(&T) -> bool) -> Vec<T> {
    list[..list.partition_point(so)].to_vec()
}

impl EventLog {
    pub(crate) fn new(nodes: usize) -> Self {
        Self {
            events: Vec::new(),
            most: usize::MAX,
            executed: vec![Vec::new(); nodes],
            asked: vec![Vec::new(); nodes],
            worked: Vec::new(),
            history: Vec::new(),
            decided: LiteMap::new(),
            values: PersistentMap::default(),
            idle: LiteMap::new(),
        }
    }

    /// The memory of a run that goes another way after `now`: what it holds of the time until then.
    ///
    /// So many events had happened, each node had executed and was asked so much, and these
    /// orders had begun.
    pub(crate) fn as_of(
        &self,
        (now, events): (Time, u64),
        executed: &[Extent],
        asked: &[u32],
        begun: &[u32],
    ) -> Self {
        let past = &self.events[..place(&self.events, events)];
        let mut events = Vec::with_capacity(self.room_for(past.len()));
        events.extend_from_slice(past);
        let executed = self.executed.iter().zip(executed);
        let asked = self.asked.iter().zip(asked);
        let known = |entry: &Asked| Asked {
            answered: entry.answered.filter(|(at, _)| *at <= now),
            failed: entry.failed.filter(|(at, _)| *at <= now),
            ..*entry
        };
        let mut decided = LiteMap::new();
        for (&slot, entry) in self.decided.iter().filter(|(_, entry)| entry.at <= now) {
            decided.insert(slot, entry.clone());
        }
        let mut idle = LiteMap::new();
        for (&order, &why) in self.idle.iter().filter(|(order, _)| begun.contains(order)) {
            idle.insert(order, why);
        }
        Self {
            events,
            most: self.most,
            executed: executed
                .map(|(list, extent)| list[..extent.written as usize].to_vec())
                .collect(),
            asked: asked
                .map(|(list, count)| list[..*count as usize].iter().map(known).collect())
                .collect(),
            worked: until(&self.worked, |at| *at <= now),
            history: until(&self.history, |past| past.at <= now),
            decided,
            values: self.values.clone(),
            idle,
        }
    }

    /// What a replica executed by an instant, without what it had lost again by then.
    pub(crate) fn standing(&self, replica: NodeId, extent: Extent) -> Vec<&Executed> {
        let written = &self.executed[replica.index()][..extent.written as usize];
        let mut standing: Vec<&Executed> = Vec::with_capacity(written.len());
        for entry in written {
            while standing
                .pop_if(|last| last.sequence >= entry.sequence)
                .is_some()
            {}
            standing.push(entry);
        }
        standing.retain(|entry| entry.sequence <= extent.upto);
        standing
    }

    /// Holds no more events than this from now on, and gives back the room that is not used.
    pub(crate) fn hold(&mut self, most: usize) {
        self.most = most.max(1);
        let surplus = self.events.len().saturating_sub(self.most);
        self.events.drain(..surplus);
        self.events.shrink_to_fit();
    }

    /// Whether the event of this number is not held yet; then there is room for it at the end.
    #[inline(always)]
    pub(crate) fn lacks(&mut self, id: EventId) -> bool {
        let first = self.events.first().map_or(id, |first| first.id);
        let (place, held) = (id.wrapping_sub(first), self.events.len() as u64);
        if place < held {
            return false;
        }
        if place > held || self.events.len() == self.events.capacity() {
            self.make_room(place > held);
        }
        true
    }

    /// Makes room for the next event, or for one that lies apart from all that are held.
    #[cold]
    #[inline(never)]
    fn make_room(&mut self, apart: bool) {
        let held = self.events.len();
        if apart {
            self.events.clear();
        } else if held >= self.most {
            self.forget();
        } else {
            self.events.reserve_exact(self.room_for(held) - held);
        }
    }

    /// For how many events there is to be room once so many are held. To grow is to copy them all, so
    /// where there is a limit it goes by quarters of that: a third of them is copied at most.
    fn room_for(&self, held: usize) -> usize {
        let step = if self.most == usize::MAX { 2 } else { 4 };
        let mut room = self.most;
        while room / step > held.max(64) {
            room /= step;
        }
        room
    }

    /// Lets the older half of the events go, and what stood for operations of long before them.
    #[cold]
    fn forget(&mut self) {
        /// So many operations are recent, of all clients together.
        const RECENT: usize = 20_000;
        self.events.drain(..self.events.len().div_ceil(2));
        let asked = &self.asked;
        let clients = asked.iter().filter(|list| !list.is_empty()).count();
        let recent = |op: &Op| {
            let all = asked[op.client.index()].len();
            op.number as usize + RECENT / clients.max(1) >= all
        };
        self.values.retain(|_, ops| ops.iter().any(recent));
    }

    /// How many more events can be held before the oldest go.
    #[must_use]
    pub fn room(&self) -> usize {
        self.most.saturating_sub(self.events.len())
    }

    /// The operations behind a digest, if a message that was recorded brought them.
    #[must_use]
    pub fn value(&self, digest: u64) -> Option<&Rc<[Op]>> {
        self.values.get(digest)
    }

    /// The event with this number, if it is held.
    #[must_use]
    pub fn event(&self, id: EventId) -> Option<&Event> {
        let found = self.events.get(place(&self.events, id))?;
        (found.id == id).then_some(found)
    }

    /// The chain of causes of an event, itself first, back to where it began.
    pub fn why(&self, id: u64) -> impl Iterator<Item = &Event> + '_ {
        std::iter::successors(self.event(id), |event| self.event(event.cause))
    }
}
