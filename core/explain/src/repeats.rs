//! Detects repeated messages and timeouts, and the time at which a run stops making progress.
//!
//! A message is a repeat if its sender has sent an equal one before, as with a heartbeat or a
//! retransmission. A timeout is a repeat if the same timer has expired before without progress at
//! its node. The narration merges repeats into one line, and the phases ignore a server's repeated
//! messages.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::{Claim, Label, NodeId};
use quorumscope_engine::trace::{Event, EventId, EventKind, Recipients};
use std::collections::BTreeMap;

/// The maximum size of the index, which needs a bound because a run may be endless.
const MAX_ENTRIES: usize = 100_000;

/// Identifies repeated messages: sender, kind, label and unicast recipient.
type MessageKey = (NodeId, u8, (u64, u32, u64), Option<NodeId>);

/// How often each message has been sent.
#[derive(Default)]
pub struct SendCounts(BTreeMap<MessageKey, u32>);

impl SendCounts {
    /// Counts a sent message under `label`, and returns the number of equal messages before it.
    pub fn count(&mut self, event: &Event, label: Label) -> u32 {
        let EventKind::Sent { kind, to, .. } = &event.kind else {
            return 0;
        };
        let to = match to {
            Recipients::One(to) => Some(*to),
            _ => None,
        };
        if self.0.len() >= MAX_ENTRIES {
            self.0.clear();
        }
        let label_key = (label.sequence, label.view, label.digest);
        let count = self.0.entry((event.node, *kind, label_key, to));
        *count.and_modify(|times| *times += 1).or_insert(0)
    }
}

/// The timers that have expired at a node since its last progress, each with its number of repeats.
type Expired = Vec<(&'static str, u32)>;

/// An incremental index of a run's repeated events.
#[derive(Default)]
pub struct Repeats {
    sends: SendCounts,
    /// The expired timers of each node.
    expired: Vec<Expired>,
    /// The repeated events, each with its repetition count.
    repeated: Vec<(EventId, u32)>,
    /// The last non-repeated event, and the time by which the messages then in flight had arrived.
    last_progress: (EventId, Time),
    /// Whether a scripted action has come since a node last set its clock; `None` if none ever has.
    /// Clocks drift and slew without events, so until the next adjustment the run is not steady.
    awaits_clock: Option<bool>,
}

impl Repeats {
    /// Builds the index of `events`.
    #[must_use]
    pub fn of(events: &[Event]) -> Self {
        let mut repeats = Self::default();
        for event in events {
            repeats.observe(event);
        }
        repeats
    }

    /// Indexes the next event.
    pub fn observe(&mut self, event: &Event) {
        match event.kind {
            EventKind::Claimed(Claim::SetClock { .. }) => self.awaits_clock = Some(false),
            EventKind::ActionStarted(_) => self.awaits_clock = self.awaits_clock.map(|_| true),
            _ => {}
        }
        let repeat_count = match &event.kind {
            EventKind::Sent { label, .. } => self.sends.count(event, *label),
            EventKind::TimerFired { timer } => self.fire(event, timer),
            EventKind::Delivered(transit) | EventKind::Dropped(transit, _) => {
                // The arrival of a message that was sent by the time of the last progress extends
                // that progress.
                if transit.sent <= self.last_progress.1 {
                    self.last_progress.1 = event.at;
                }
                return;
            }
            EventKind::TimerSet { .. }
            | EventKind::TimerCancelled { .. }
            | EventKind::WorkBegun { .. }
            | EventKind::WorkDone { .. }
            | EventKind::RuleApplied(..) => return,
            _ => 0,
        };
        // A first timeout is neither a repeat nor progress. Any other first occurrence is progress.
        match repeat_count {
            0 if matches!(event.kind, EventKind::TimerFired { .. }) => {}
            0 => {
                self.last_progress = (event.id, event.at);
                if let Some(expired) = self.expired.get_mut(event.node.index()) {
                    expired.clear();
                }
            }
            repeat_count => self.repeated.push((event.id, repeat_count)),
        }
        if self.repeated.len() > MAX_ENTRIES {
            self.repeated.drain(..MAX_ENTRIES / 2);
        }
    }

    /// Counts the expiry of a timer, and returns how often it has expired before without progress
    /// at its node.
    fn fire(&mut self, event: &Event, timer: &'static str) -> u32 {
        let node = event.node.index();
        if self.expired.len() <= node {
            self.expired.resize_with(node + 1, Vec::new);
        }
        let expired = &mut self.expired[node];
        if let Some((_, times)) = expired.iter_mut().find(|(name, _)| *name == timer) {
            *times += 1;
            return *times;
        }
        expired.push((timer, 0));
        0
    }

    /// Returns the repeated events in order, each with its repetition count.
    #[must_use]
    pub fn repeated(&self) -> &[(EventId, u32)] {
        &self.repeated
    }

    /// Returns the time from which the run only repeats itself, if it ends in such a steady state.
    /// Returns `None` for a run that has nothing but repeats.
    #[must_use]
    pub fn steady_from(&self) -> Option<Time> {
        let (last_repeat, _) = self.repeated.last()?;
        let (last_progress_id, since) = self.last_progress;
        (*last_repeat > last_progress_id && since > Time::ZERO && self.awaits_clock != Some(true))
            .then_some(since)
    }
}
