//! The event log, which is the append-only history of a run.
//!
//! The log holds the recorded events, and also what each node executed and what became of each
//! request. It grows with the run, so snapshots do not copy it.
//!
//! Instead, entries are written by index. Rewinding leaves the later entries in place, and
//! replaying writes the same entries again, because a run is a pure function of its scenario. A
//! reader must therefore expect entries that lie after the run's current time. Only a fork drops
//! the later entries.
//!
//! Only events may be evicted. A caller that holds snapshots can compute them again, and sets the
//! limit with [`World::set_event_limit`](crate::world::World::set_event_limit).

use crate::base::persistent_map::PersistentMap;
use crate::base::time::Time;
use crate::primitives::node::NodeId;
use crate::primitives::operation::{Op, WrittenValue};
use crate::t;
use crate::trace::annotation::TimedAnnotation;
use crate::trace::waits::LinkStays;
use crate::trace::{Event, EventId, NO_CAUSE, event_index};
use litemap::LiteMap;
use std::rc::Rc;

/// A value that a replica executed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Executed {
    /// The value's sequence number.
    pub sequence: u64,
    /// The view in which the value was committed.
    pub view: u32,
    /// The time of execution.
    pub at: Time,
    /// The value's digest.
    pub digest: u64,
    /// The requests in the value; empty for a no-op.
    pub ops: Rc<[Op]>,
}

/// A client's request and its outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RequestRecord {
    /// The request.
    pub op: Op,
    /// When the client first sent the request.
    pub at: Time,
    /// When the client accepted a result, and that result.
    pub response: Option<(Time, u64)>,
    /// When the client gave up without a result, and whether it used a fallback.
    pub failed: Option<(Time, bool)>,
}

impl RequestRecord {
    /// Returns when the request got its response, or when its client gave up. After a rewind, this
    /// time may lie in the future.
    #[must_use]
    pub fn end(&self) -> Option<Time> {
        (self.response.map(|(at, _)| at)).or(self.failed.map(|(at, _)| at))
    }

    /// Returns whether the request has been issued by an instant, and has not ended by then.
    #[must_use]
    pub fn is_open_at(&self, at: Time) -> bool {
        self.at <= at && self.end().is_none_or(|end| end > at)
    }

    /// Returns when the request leaves a client that has one request in flight for each identity.
    ///
    /// The request waits for the response to the previous request of the same identity, if there is
    /// such a response. `requests` holds all requests of the client.
    pub fn sent_after(&self, requests: &[Self]) -> Time {
        let mut earlier = requests[..self.op.number as usize - 1].iter();
        let previous = earlier.rfind(|request| request.op.identity == self.op.identity);
        previous
            .and_then(|previous| previous.response)
            .map_or(self.at, |(at, _)| at.max(self.at))
    }
}

/// The first execution of a sequence number by a correct replica.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decided {
    /// The value's digest.
    pub digest: u64,
    /// The replica that executed the value first.
    pub node: NodeId,
    /// The time of the first execution.
    pub at: Time,
    /// The requests in the value; empty for a no-op.
    pub ops: Rc<[Op]>,
}

/// Why a script action had no effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoEffectReason {
    /// No such message was in flight.
    NotInFlight,
    /// No Byzantine node was waiting for that choice.
    NotIntercepted,
    /// The node was down.
    Down,
    /// There was nothing to heal.
    NothingToHeal,
    /// The node had no timeout pending.
    NoTimeoutPending,
    /// There was no leader.
    Leaderless,
}

impl NoEffectReason {
    /// Returns the reason as a sentence.
    #[must_use]
    pub fn why(self) -> &'static str {
        match self {
            Self::NotInFlight => t!("No effect: no such message is in flight."),
            Self::NotIntercepted => t!("No effect: no Byzantine node is waiting for that choice."),
            Self::Down => t!("No effect: the node is down."),
            Self::NothingToHeal => t!("No effect: there is nothing to heal."),
            Self::NoTimeoutPending => t!("No effect: the node has no timeout pending."),
            Self::Leaderless => t!("No effect: there is no leader."),
        }
    }
}

/// Script actions that had no effect, by their index in the script.
pub type NoEffectActions = LiteMap<u32, NoEffectReason>;

/// Further reasons why a script action had no effect, beside those of [`NoEffectReason`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ActionWarning {
    /// The action refers to the leader, and there was none.
    NoLeader,
    /// The action refers to a follower, and there was none.
    NoFollower,
    /// The action refers to a crashed node, and no node was down.
    NoneCrashed,
    /// A reference such as `leader` resolved to a node that the action does not apply to.
    WrongNode,
    /// The action affected no message while it lasted, and no work, timer or machine either.
    NoMessage,
    /// The node that the action made Byzantine never deviated from the protocol.
    NoDeviation,
    /// The node that the action made two-faced never sent two conflicting messages.
    NoConflict,
    /// The Byzantine node had no such message to send in place of the genuine one.
    NoAlternative,
    /// The node received the action, but did nothing.
    Ignored,
    /// The action slows the CPU of a node whose computations take no time.
    NoWork,
    /// The node that was to take a step is paused.
    Paused,
}

impl ActionWarning {
    /// Returns the reason as a sentence.
    #[must_use]
    pub fn why(self) -> &'static str {
        match self {
            Self::NoLeader => NoEffectReason::Leaderless.why(),
            Self::NoFollower => t!("No effect: there is no follower."),
            Self::NoneCrashed => t!("No effect: no node is down."),
            Self::WrongNode => t!("No effect: it does not apply to the node that it refers to."),
            Self::NoMessage => t!("No effect: it affected no message."),
            Self::NoDeviation => t!("No effect: the node never deviated from the protocol."),
            Self::NoAlternative => {
                t!("No effect: the node has no such message to send, so it follows the protocol.")
            }
            Self::Ignored => t!("No effect: in its present state, the node does nothing."),
            Self::Paused => t!("No effect: the node is paused."),
            Self::NoWork => {
                t!("No effect: only a server with a processing time (processing_ms) can be slower.")
            }
            Self::NoConflict => {
                t!("No effect: the node sent no conflicting messages, and at most omitted some.")
            }
        }
    }
}

/// The recorded history of a run.
#[derive(Clone, Debug)]
pub struct EventLog {
    /// Consecutive events, while recording is on: all of them, or the most recent if there is a
    /// limit. [`event_index`] finds one by its ID.
    pub events: Vec<Event>,
    /// The maximum number of events retained.
    pub(crate) max_events: usize,
    /// What each node executed, in order; a value re-executed after a rollback appears twice.
    pub executed: Vec<Vec<Executed>>,
    /// The requests that each node issued, in order.
    pub requests: Vec<Vec<RequestRecord>>,
    /// The times at which operations were processed, in order.
    pub worked: Vec<Time>,
    /// The annotations for whole-run charts, in order.
    pub history: Vec<TimedAnnotation>,
    /// The violations beyond the witnesses that a property keeps: one for each instant, in order.
    later_violations: Vec<(Time, NodeId)>,
    /// The first execution of each sequence number.
    pub decided: LiteMap<u64, Decided>,
    /// The operations for each digest, as far as sent messages carried them.
    pub(crate) values: PersistentMap<u64, Rc<[Op]>>,
    /// Script actions that had no effect, by their index in the script.
    pub no_effect: NoEffectActions,
    /// Like `no_effect`, for the reasons in `ActionWarning`.
    /// [`warnings`](crate::analysis::no_effect::warnings) merges both.
    pub warnings: LiteMap<u32, ActionWarning>,
    /// The values that the script gave to writes, by client and request number.
    pub(crate) written: LiteMap<(NodeId, u32), WrittenValue>,
    /// The positive numbers that scripted writes use, ascending; auto-numbered writes skip them.
    pub(crate) reserved: Vec<u64>,
    /// The waits of the recorded messages.
    pub(super) stays: LinkStays,
}

/// The prefix of one replica's execution log that exists at a given time.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Extent {
    /// The number of entries written.
    pub(crate) written: u32,
    /// The last sequence number that was not rolled back.
    pub(crate) upto: u64,
}

/// [`EventLog::surviving`] of one replica, computed incrementally.
#[derive(Debug, Default)]
pub(crate) struct SurvivingEntries {
    /// The number of log entries that have been read.
    read: usize,
    /// The entries that no later execution has replaced, by ascending sequence number.
    entries: Vec<Executed>,
}

impl SurvivingEntries {
    /// Reads the new entries of the replica's log, and returns the entries that have not been
    /// rolled back. After a rewind, the whole log is read again.
    pub(crate) fn update(&mut self, log: &[Executed], extent: Extent) -> &[Executed] {
        let written = extent.written as usize;
        if written < self.read {
            *self = Self::default();
        }
        for entry in &log[self.read..written] {
            // A new execution replaces the entries at the same or later positions.
            while self
                .entries
                .last()
                .is_some_and(|last| last.sequence >= entry.sequence)
            {
                self.entries.pop();
            }
            self.entries.push(entry.clone());
        }
        self.read = written;
        &self.entries[..self
            .entries
            .partition_point(|entry| entry.sequence <= extent.upto)]
    }
}

/// Overwrites the entry at `index`, or appends the entry if `index` is the length of the list.
#[inline]
pub(crate) fn set_or_push<T>(list: &mut Vec<T>, index: usize, entry: T) {
    debug_assert!(index <= list.len(), "a log has no gaps");
    match list.get_mut(index) {
        Some(slot) => *slot = entry,
        None => list.push(entry),
    }
}

/// Returns the prefix of a sorted list that satisfies `predicate`.
fn until<T: Clone>(list: &[T], predicate: impl FnMut(&T) -> bool) -> Vec<T> {
    list[..list.partition_point(predicate)].to_vec()
}

impl EventLog {
    pub(crate) fn new(nodes: usize) -> Self {
        Self {
            events: Vec::new(),
            max_events: usize::MAX,
            executed: vec![Vec::new(); nodes],
            requests: vec![Vec::new(); nodes],
            worked: Vec::new(),
            history: Vec::new(),
            later_violations: Vec::new(),
            decided: LiteMap::new(),
            values: PersistentMap::default(),
            no_effect: LiteMap::new(),
            warnings: LiteMap::new(),
            written: LiteMap::new(),
            stays: LinkStays::default(),
            reserved: Vec::new(),
        }
    }

    /// Returns the log for a run that is forked at `now`, which is a copy of the history up to that
    /// time.
    ///
    /// The other arguments describe the state at the fork. `events` is the event count, and
    /// `executed` and `requests` give each node's executions and request count. `begun` lists the
    /// script actions that have started, and `open` lists those that may still have an effect.
    pub(crate) fn as_of(
        &self,
        now: Time,
        events: u64,
        executed: &[Extent],
        requests: &[u32],
        begun: &[u32],
        open: &[u32],
    ) -> Self {
        let past = &self.events[..event_index(&self.events, events)];
        debug_assert!(past.last().is_none_or(|last| last.at <= now));
        debug_assert!(self.worked.is_sorted() && self.history.is_sorted_by_key(|entry| entry.at));
        let mut stays = self.stays.clone();
        stays.retain(|key, _| key.0 < events);
        let mut events = Vec::with_capacity(self.capacity_for(past.len()));
        events.extend_from_slice(past);
        let executed = self.executed.iter().zip(executed);
        let mut written = self.written.clone();
        written.retain(|(client, number), _| *number <= requests[client.index()]);
        let mut warnings = self.warnings.clone();
        warnings.retain(|action, _| begun.contains(action) && !open.contains(action));
        let requests = self.requests.iter().zip(requests);
        // Forget the outcomes that lie after the fork.
        let known = |entry: &RequestRecord| RequestRecord {
            response: entry.response.filter(|(at, _)| *at <= now),
            failed: entry.failed.filter(|(at, _)| *at <= now),
            ..*entry
        };
        let mut decided = LiteMap::new();
        for (&slot, entry) in self.decided.iter().filter(|(_, entry)| entry.at <= now) {
            decided.insert(slot, entry.clone());
        }
        let mut no_effect = LiteMap::new();
        for (&action, &why) in self
            .no_effect
            .iter()
            .filter(|(action, _)| begun.contains(action))
        {
            no_effect.insert(action, why);
        }
        Self {
            events,
            max_events: self.max_events,
            executed: executed
                .map(|(list, extent)| list[..extent.written as usize].to_vec())
                .collect(),
            requests: requests
                .map(|(list, count)| list[..*count as usize].iter().map(known).collect())
                .collect(),
            worked: until(&self.worked, |at| *at <= now),
            history: until(&self.history, |past| past.at <= now),
            later_violations: until(&self.later_violations, |(at, _)| *at <= now),
            decided,
            values: self.values.clone(),
            no_effect,
            warnings,
            written,
            stays,
            reserved: Vec::new(),
        }
    }

    /// Returns when and where properties were violated after their first witnesses. Only those
    /// first witnesses have an event. The list is empty unless events are recorded.
    #[must_use]
    pub fn later_violations(&self) -> &[(Time, NodeId)] {
        &self.later_violations
    }

    /// Notes a violation without a witness, unless this is a replay.
    #[cold]
    pub(crate) fn note_later_violation(&mut self, at: Time, node: NodeId) {
        let is_new = self
            .later_violations
            .last()
            .is_none_or(|(last, _)| *last < at);
        if is_new && !self.events.is_empty() {
            self.later_violations.push((at, node));
        }
    }

    /// Returns what a replica executed within `extent`, excluding the entries that were rolled
    /// back.
    pub(crate) fn surviving(&self, replica: NodeId, extent: Extent) -> Vec<&Executed> {
        let written = &self.executed[replica.index()][..extent.written as usize];
        let mut surviving: Vec<&Executed> = Vec::with_capacity(written.len());
        for entry in written {
            // A new execution replaces the entries at the same or later positions.
            while surviving
                .pop_if(|last| last.sequence >= entry.sequence)
                .is_some()
            {}
            surviving.push(entry);
        }
        surviving.retain(|entry| entry.sequence <= extent.upto);
        surviving
    }

    /// Limits the log to `max_events` events and frees unused capacity.
    pub(crate) fn set_limit(&mut self, max_events: usize) {
        self.max_events = max_events.max(1);
        let surplus = self.events.len().saturating_sub(self.max_events);
        self.events.drain(..surplus);
        self.events.shrink_to_fit();
    }

    /// Returns whether event `id` is missing from the log. If it is, this also makes space to
    /// append it.
    #[inline(always)]
    pub fn lacks(&mut self, id: EventId) -> bool {
        let first = self.events.first().map_or(id, |first| first.id);
        // For an event before the first, the subtraction wraps, so the event counts as apart from
        // the log.
        let offset = id.wrapping_sub(first);
        let length = self.events.len() as u64;
        if offset < length {
            return false;
        }
        if offset > length || self.events.len() == self.events.capacity() {
            self.make_room(offset > length);
        }
        true
    }

    /// Appends an event for which [`Self::lacks`] has made space.
    #[inline(always)]
    pub(crate) fn append(&mut self, event: Event) {
        debug_assert!(
            self.events
                .last()
                .is_none_or(|last| last.id + 1 == event.id && last.at <= event.at),
            "events are consecutive and in order of time"
        );
        debug_assert!(
            event.cause < event.id || event.cause == NO_CAUSE,
            "a cause precedes its effect"
        );
        debug_assert!(
            self.events.len() < self.max_events,
            "the log keeps its limit"
        );
        self.events.push(event);
    }

    /// Makes space for the next event. If that event is `apart` from the logged events, the log is
    /// cleared, because its events must be consecutive.
    #[cold]
    #[inline(never)]
    fn make_room(&mut self, apart: bool) {
        let held = self.events.len();
        if apart {
            self.events.clear();
            self.stays = LinkStays::default();
        } else if held >= self.max_events {
            self.evict();
        } else {
            self.events.reserve_exact(self.capacity_for(held) - held);
        }
    }

    /// Returns the capacity to reserve when the log holds `held` events.
    ///
    /// Growing copies all events. With a limit, the capacity therefore grows fourfold up to that
    /// limit, so that at most a third of the limit is copied in total.
    fn capacity_for(&self, held: usize) -> usize {
        let growth_factor = if self.max_events == usize::MAX { 2 } else { 4 };
        let mut capacity = self.max_events;
        while capacity / growth_factor > held.max(64) {
            capacity /= growth_factor;
        }
        capacity
    }

    /// Evicts the older half of the events, and the digest entries of old operations.
    #[cold]
    fn evict(&mut self) {
        /// How many operations count as recent, over all clients.
        const RECENT: usize = 20_000;
        self.events.drain(..self.events.len().div_ceil(2));
        let first_kept = self.events.first().map_or(0, |event| event.id);
        self.stays.retain(|key, _| key.0 >= first_kept);
        let requests = &self.requests;
        let clients = requests.iter().filter(|list| !list.is_empty()).count();
        let recent = |op: &Op| {
            let issued = requests[op.client.index()].len();
            op.number as usize + RECENT / clients.max(1) >= issued
        };
        self.values.retain(|_, ops| ops.iter().any(recent));
    }

    /// Reserves a scripted write's value, so that no auto-numbered write gets the same one.
    pub(crate) fn reserve(&mut self, value: WrittenValue) {
        if let WrittenValue::Number(number @ 1..) = value
            && let Err(place) = self.reserved.binary_search(&number.unsigned_abs())
        {
            self.reserved.insert(place, number.unsigned_abs());
        }
    }

    /// Returns how many more events fit before the oldest are evicted.
    #[must_use]
    pub fn room(&self) -> usize {
        self.max_events.saturating_sub(self.events.len())
    }

    /// Returns the operations with this digest, if a recorded message carried them.
    #[must_use]
    pub fn value(&self, digest: u64) -> Option<&Rc<[Op]>> {
        self.values.get(digest)
    }

    /// Returns the event with this ID, if the log still holds it.
    #[must_use]
    pub fn event(&self, id: EventId) -> Option<&Event> {
        let found = self.events.get(event_index(&self.events, id))?;
        (found.id == id).then_some(found)
    }

    /// Returns the causal chain of an event, from the event itself back to its root cause.
    pub fn causal_chain(&self, id: u64) -> impl Iterator<Item = &Event> + '_ {
        std::iter::successors(self.event(id), |event| self.event(event.cause))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn incremental_surviving_entries_match_recomputed_ones() {
        let mut log = EventLog::new(1);
        for (digest, sequence) in (0..).zip([1, 2, 3, 1, 2, 5, 6, 2, 3]) {
            log.executed[0].push(Executed {
                sequence,
                view: 0,
                at: Time::ZERO,
                digest,
                ops: Rc::default(),
            });
        }
        let mut surviving = SurvivingEntries::default();
        for (written, upto) in [(3, 0), (3, 2), (7, 5), (9, 3), (3, 3), (0, 0), (8, 9)] {
            let extent = Extent { written, upto };
            let entries = surviving.update(&log.executed[0], extent);
            assert_eq!(Vec::from_iter(entries), log.surviving(NodeId(0), extent));
        }
    }
}
