//! The counters of a run: the numbers of events and messages, the statistics and the trace hash.
//!
//! Every event is mixed into the trace hash, even if the run does not record its events. Two runs
//! can therefore be compared by their hashes alone.

use super::messages::envelopes::Envelope;
use crate::base::time::Time;
use crate::model::protocol::{Label, NodeId};
use crate::trace::event_log::Extent;
use crate::trace::stats::Stats;
use crate::trace::{EventId, MessageId};

/// The counters of a run.
#[derive(Clone, Debug)]
pub(super) struct Counters {
    /// The trace hash of all events so far.
    pub(super) hash: u64,
    /// The number of events so far, which is also the ID of the next event.
    pub(super) events: EventId,
    /// The latest event at which a node cited a rule.
    pub(super) last_rule: EventId,
    /// The number of messages so far.
    pub(super) messages: u64,
    pub(super) stats: Stats,
    /// How much each replica has executed.
    pub(super) executed: Vec<Extent>,
    /// How many requests each client has issued.
    pub(super) requests: Vec<u32>,
    /// How many times nodes have reported processing an operation.
    pub(super) worked: u32,
    /// How many annotations nodes have recorded.
    pub(super) annotations: u32,
}

/// The kind of an event, as it is mixed into the trace hash. A value that has been released must
/// never change.
#[derive(Clone, Copy, Debug)]
#[repr(u64)]
pub(super) enum Tag {
    Sent = 1,
    Delivered = 2,
    Dropped = 3,
    TimerSet = 4,
    TimerCancelled = 5,
    TimerFired = 6,
    RuleApplied = 7,
    Claimed = 8,
    ActionStarted = 9,
    ActionEnded = 10,
    Requested = 11,
    Violated = 12,
    WorkBegun = 13,
    WorkDone = 14,
    RandomCrash = 15,
    Repaired = 16,
    Scripted = 17,
}

/// `K1` and `K2` are the multipliers of the trace hash.
const K1: u64 = 0x9FB2_1C65_1E98_DF25;
const K2: u64 = 0xD6E8_FEB8_6659_FD93;

impl Counters {
    pub(super) fn new(kinds: usize, total: u16) -> Self {
        Self {
            hash: K1,
            events: 0,
            last_rule: 0,
            messages: 0,
            stats: Stats::new(kinds),
            executed: vec![Extent::default(); total.into()],
            requests: vec![0; total.into()],
            worked: 0,
            annotations: 0,
        }
    }

    /// Assigns the next event ID, and mixes the event into the trace hash. `a` and `b` are details
    /// whose meaning depends on the tag.
    #[inline(always)]
    pub(super) fn count(&mut self, tag: Tag, at: Time, node: NodeId, a: u64, b: u64) -> EventId {
        let head = (tag as u64) << 56 | u64::from(node.0) << 40;
        let mixed = (self.hash ^ head ^ at.0).wrapping_mul(K1).rotate_left(29) ^ a;
        self.hash = (mixed.wrapping_mul(K2) ^ b).rotate_left(31);
        let id = self.events;
        self.events += 1;
        id
    }

    /// Counts the delivery of a message to one recipient.
    #[inline(always)]
    pub(super) fn delivered(&mut self, at: Time, envelope: &Envelope, to: NodeId) -> EventId {
        self.stats.delivered.as_mut_slice()[usize::from(envelope.kind)] += 1;
        let link = u64::from(envelope.from.0) << 16 | u64::from(envelope.kind);
        self.count(Tag::Delivered, at, to, link, envelope.id.0)
    }

    pub(super) fn next_message(&mut self) -> MessageId {
        self.messages += 1;
        MessageId(self.messages)
    }
}

/// Packs a label into two 64-bit words for the trace hash.
#[inline]
pub(super) const fn words(label: Label) -> (u64, u64) {
    (
        label.sequence ^ (label.view as u64) << 40,
        label.digest.rotate_left(17),
    )
}
