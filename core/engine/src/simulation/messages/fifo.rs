//! FIFO channels, on which a message never overtakes an earlier message.
//!
//! A channel is the link from one sender to one recipient. Each message has its *own* arrival time,
//! which follows from its latency, and is postponed if its predecessor on the channel arrives
//! later. A send therefore only needs to consult the channel's last arrival time.
//!
//! A script action can move, drop or release a message that is already in flight. The arrivals
//! behind that message are then computed again from their own times, which is why postponed
//! messages remember them.

use crate::base::sorted;
use crate::base::time::{Span, Time};
use crate::model::protocol::NodeId;
use crate::network::Arrival;
use crate::simulation::item::Item;
use crate::simulation::run::{Run, State};
use crate::trace::MessageId;
use litemap::LiteMap;
use std::collections::VecDeque;
use std::rc::Rc;

/// The state of all channels of a run with FIFO channels.
#[derive(Clone, Debug)]
pub(crate) struct Channels {
    /// The last arrival time on each channel, by sender and recipient. The time is [`Time::NEVER`]
    /// while a fault holds back a message of the channel.
    last: Vec<Rc<Vec<Time>>>,
    /// The messages that were delayed to keep FIFO order. Delivered messages are removed lazily.
    postponed: VecDeque<Postponed>,
    /// The messages queued behind a message that a fault holds back.
    pub(crate) blocked: Vec<PendingMessage>,
    /// When each node's receive buffer becomes empty, which may be after the buffer fault has
    /// ended.
    buffered: LiteMap<NodeId, Time>,
    /// The longest delay from scheduling to arrival so far.
    pub(crate) longest: Span,
}

/// A message that arrives at `arrives_at` instead of at its `own` time, to keep FIFO order.
#[derive(Clone, Copy, Debug)]
struct Postponed {
    message: MessageId,
    to: NodeId,
    own: Time,
    arrives_at: Time,
}

/// A message in flight, with the arrival time that it would have without FIFO ordering.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PendingMessage {
    pub(crate) envelope: u32,
    pub(crate) to: NodeId,
    own: Time,
    /// The delay that is added to the message once its channel is unblocked.
    pub(crate) extra: Span,
}

impl Channels {
    pub(crate) fn new(nodes: usize) -> Self {
        Self {
            last: std::iter::repeat_n(Rc::new(vec![Time::ZERO; nodes]), nodes).collect(),
            postponed: VecDeque::new(),
            blocked: Vec::new(),
            buffered: LiteMap::new(),
            longest: Span::ZERO,
        }
    }

    fn last(&mut self, from: NodeId, to: NodeId) -> &mut Time {
        &mut Rc::make_mut(&mut self.last[from.index()])[to.index()]
    }

    /// Blocks a channel, because a fault holds one of its messages back.
    pub(crate) fn block(&mut self, from: NodeId, to: NodeId) {
        *self.last(from, to) = Time::NEVER;
    }

    /// Makes an arriving message wait behind the messages already in the node's receive buffer.
    pub(crate) fn behind_buffered(&mut self, to: NodeId, now: Time, arrival: Arrival) -> Arrival {
        let buffer_empty_at = self
            .buffered
            .get(&to)
            .copied()
            .filter(|buffer_empty_at| *buffer_empty_at >= now);
        let until = match (arrival, buffer_empty_at) {
            (Arrival::Waits(until), _) => until.max(buffer_empty_at.unwrap_or(now)),
            (Arrival::Delivered, Some(buffer_empty_at)) => buffer_empty_at,
            (other, _) => return other,
        };
        self.buffered.insert(to, until);
        Arrival::Waits(until)
    }

    /// Removes and returns the original arrival time of a message now scheduled for `arrives_at`.
    fn own_time(&mut self, message: MessageId, to: NodeId, arrives_at: Time) -> Time {
        let is_wanted = |postponed: &Postponed| {
            (postponed.message, postponed.to, postponed.arrives_at) == (message, to, arrives_at)
        };
        let found = self.postponed.iter().position(is_wanted);
        (found.and_then(|index| self.postponed.remove(index)))
            .map_or(arrives_at, |postponed| postponed.own)
    }

    /// Returns the approximate size of a snapshot in bytes, without the rows that are shared.
    pub(crate) fn bytes(&self) -> usize {
        let unshared_rows = self.last.iter().filter(|row| Rc::strong_count(row) == 1);
        unshared_rows.count() * self.last.len() * size_of::<Time>()
            + (self.postponed.len() + self.blocked.len()) * size_of::<Postponed>()
    }
}

impl Run {
    /// Schedules a message to arrive at time `own`, or later if FIFO order requires it.
    pub(crate) fn arrive_in_order(&mut self, envelope: u32, to: NodeId, own: Time) {
        self.enqueue(envelope, to, own, Span::ZERO);
    }

    /// Like `arrive_in_order`, with an `extra` delay on top of the wait for the preceding message.
    fn enqueue(&mut self, envelope: u32, to: NodeId, mut own: Time, extra: Span) {
        let State {
            channels,
            envelopes,
            now,
            ..
        } = &mut self.state;
        let mut arrives_at = own;
        if let Some(channels) = channels {
            let sent = envelopes.at(envelope);
            let last = channels.last(sent.from, to);
            // A fault holds back an earlier message, so this message must wait behind it.
            if *last == Time::NEVER {
                return channels.blocked.push(PendingMessage {
                    envelope,
                    to,
                    own,
                    extra,
                });
            }
            arrives_at = own.max(*last).max(*now) + extra;
            // An extra delay becomes part of the message's own time.
            if extra > Span::ZERO {
                own = arrives_at;
            }
            *last = arrives_at;
            channels.longest = channels.longest.max(arrives_at.since(*now));
            // Remember the own time of a postponed message, after forgetting the messages that have
            // arrived.
            if arrives_at > own {
                while channels
                    .postponed
                    .front()
                    .is_some_and(|oldest| oldest.arrives_at < *now)
                {
                    channels.postponed.pop_front();
                }
                channels.postponed.push_back(Postponed {
                    message: sent.id,
                    to,
                    own,
                    arrives_at,
                });
            }
        }
        self.schedule(arrives_at, Item::Arrive { envelope, to });
    }

    /// Recomputes the arrivals of the messages from `since` on, on the channels that `changed`
    /// selects.
    ///
    /// The messages are taken out of the queue, and then scheduled again in the order in which they
    /// were sent.
    pub(crate) fn restore_order(
        &mut self,
        since: MessageId,
        changed: &dyn Fn(NodeId, NodeId) -> bool,
    ) {
        let Some(mut channels) = self.state.channels.take() else {
            return;
        };
        let pending = self.take_pending(&mut channels, since, changed);
        self.state.channels = Some(channels);
        let sent = |index: usize| {
            let PendingMessage { envelope, own, .. } = pending[index];
            [self.state.envelopes.at(envelope).id.0, own.0]
        };
        for index in sorted::by((0..pending.len()).collect(), &sent) {
            let PendingMessage {
                envelope,
                to,
                own,
                extra,
            } = pending[index];
            let from = self.state.envelopes.at(envelope).from;
            // A held message blocks its channel. A message that will be lost to a crash delays
            // nothing, so it is scheduled without regard to order.
            match (own, self.is_doomed(envelope, to), &mut self.state.channels) {
                (Time::NEVER, false, Some(channels)) => channels.block(from, to),
                (Time::NEVER, ..) => {}
                (_, true, _) => {
                    self.schedule(
                        own.max(self.state.now) + extra,
                        Item::Arrive { envelope, to },
                    );
                }
                _ => self.enqueue(envelope, to, own, extra),
            }
        }
    }

    /// Unschedules the messages from `since` on in the `changed` channels, and recomputes those
    /// channels' last arrival times. A message that a fault holds back is listed with
    /// [`Time::NEVER`].
    fn take_pending(
        &mut self,
        channels: &mut Channels,
        since: MessageId,
        changed: &dyn Fn(NodeId, NodeId) -> bool,
    ) -> Vec<PendingMessage> {
        let all = || (0..self.scenario.node_capacity()).map(NodeId);
        // Clear the last arrival time of each changed channel.
        for (from, to) in all().flat_map(|from| all().map(move |to| (from, to))) {
            if channels.last[from.index()][to.index()] > Time::ZERO && changed(from, to) {
                *channels.last(from, to) = Time::ZERO;
            }
        }
        // Take the messages from `since` on out of the queue. Earlier messages stay, and give their
        // channels a new last arrival time.
        let mut pending = Vec::new();
        let mut kept = Vec::new();
        for (at, word) in self.state.queue.entries() {
            if let Item::Arrive { envelope, to } = Item::of(word)
                && let sent = *self.state.envelopes.at(envelope)
                && changed(sent.from, to)
            {
                if sent.id >= since {
                    let own = channels.own_time(sent.id, to, at);
                    pending.push(PendingMessage {
                        envelope,
                        to,
                        own,
                        extra: Span::ZERO,
                    });
                    self.state.live -= 1;
                    continue;
                } else if !self.is_doomed(envelope, to) {
                    let last = channels.last(sent.from, to);
                    *last = at.max(*last);
                }
            }
            kept.push((at, word));
        }
        self.state.queue.replace(&kept);
        // Add the messages that a fault holds back, and those that wait behind such a message.
        let is_changed = |message: &PendingMessage| {
            changed(self.state.envelopes.at(message.envelope).from, message.to)
        };
        let held = self.state.held.iter().map(|held| PendingMessage {
            envelope: held.envelope,
            to: held.to,
            own: Time::NEVER,
            extra: Span::ZERO,
        });
        pending.extend(
            held.chain(channels.blocked.iter().copied())
                .filter(is_changed),
        );
        channels.blocked.retain(|message| !is_changed(message));
        pending
    }

    /// Returns whether a message will be lost because its recipient has crashed since it was sent.
    fn is_doomed(&self, envelope: u32, to: NodeId) -> bool {
        self.state.envelopes.at(envelope).cause < self.state.nodes[to.index()].crashed
    }
}
