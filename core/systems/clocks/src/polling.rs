//! Cristian's algorithm and NTP, in which a node polls time servers and estimates its clock's
//! offset [6, 7].
//!
//! A node cannot measure the one-way delay of a reply, so both algorithms assume that each
//! direction takes half the round trip. Cristian's algorithm asks one server one or more times, and
//! uses the reply with the shortest round trip. NTP asks all servers, subtracts their processing
//! time, and lets `filter` find a time on which a majority agrees.
//!
//! A scenario can prescribe round-trip times, as textbook exercises do. A reply that arrives early
//! is then held back until its prescribed time.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/clocks.md`.

use super::filter::{FILTER_SIZE, Sample};
use super::spec::SERVERS;
use super::{ClockNode, Mode, Msg, Timer, flaw};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{Moment, NodeId, Out};

/// A time server's reply.
#[derive(Clone, Copy, Debug)]
pub(super) struct Reply {
    pub(super) from: NodeId,
    /// The origin timestamp: when the request was sent, by the requester's clock.
    pub(super) sent: i64,
    /// The receive and transmit timestamps, by the server's clock.
    pub(super) server: (i64, i64),
}

/// Why a node cannot synchronize.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SyncFailure {
    /// No reply comes in time.
    NoReply,
    /// At most half of the servers reply in time.
    NoMajority,
    /// A majority replies, but no majority agrees on a time.
    Disagreement,
}

impl ClockNode {
    /// Sends a time request to every server (NTP) or to the first (Cristian).
    pub(super) fn send_requests(&mut self, moment: &Moment, out: &mut Out<Self>) {
        let servers = self.context.membership.nodes_of(SERVERS);
        let servers = servers.map(NodeId);
        let recipients = match self.context.settings.mode {
            Mode::Ntp => usize::MAX,
            _ => 1,
        };
        // Use the hardware clock, which corrections do not affect.
        let sent = moment.local();
        (self.request_sent, self.request_sent_steady) = (Some(sent), moment.monotonic());
        self.held.clear();
        if self.context.settings.mode == Mode::Ntp {
            self.samples
                .retain(|sample| self.polls - sample.poll < FILTER_SIZE);
        }
        for server in servers.take(recipients) {
            out.send(server, Msg::TimeRequest { sent });
        }
    }

    /// Handles a time request; the reply is sent after the processing time.
    pub(super) fn on_request(
        &mut self,
        from: NodeId,
        sent: i64,
        moment: &Moment,
        out: &mut Out<Self>,
    ) {
        // A new request replaces any pending request of the same node.
        self.pending_replies.retain(|(other, ..)| *other != from);
        self.pending_replies
            .push((from, sent, self.reading(moment)));
        match self.context.settings.process {
            Span::ZERO => self.send_reply(from, moment, out),
            process => out.set_timer(Timer::Answer(from), process),
        }
    }

    /// Answers the pending request of the node `to`, with this server's receive and transmit
    /// timestamps.
    pub(super) fn send_reply(&mut self, to: NodeId, moment: &Moment, out: &mut Out<Self>) {
        let found = self
            .pending_replies
            .iter()
            .position(|(other, ..)| *other == to);
        if let Some(index) = found {
            let (_, sent, received) = self.pending_replies.remove(index);
            let server = (received, self.reading(moment));
            out.send(to, Msg::Time { sent, server });
        }
    }

    /// Returns whether a reply is its server's first answer to the latest request.
    fn awaits(&self, reply: &Reply) -> bool {
        let is_same_exchange =
            |sample: &Sample| (sample.server, sample.sent) == (reply.from, reply.sent);
        let is_held = self.held.iter().any(|other| other.from == reply.from);
        self.request_sent == Some(reply.sent)
            && !is_held
            && !self.samples.iter().any(is_same_exchange)
    }

    /// Handles a reply, holding it back until the configured round-trip time, if any, has passed.
    pub(super) fn on_reply(&mut self, reply: Reply, moment: &Moment, out: &mut Out<Self>) {
        if !self.awaits(&reply) {
            return;
        }
        let settings = &self.context.settings;
        // Successive requests cycle through the configured round-trip times.
        let request_index = match settings.mode {
            Mode::Ntp => self.polls.saturating_sub(1) as usize,
            _ => self.samples.len(),
        };
        // Without configured times, `checked_rem` gives `None`, and the reply is not held.
        let configured = request_index.checked_rem(settings.round_trips.len());
        let configured = configured.map_or(0, |index| settings.round_trips[index].0);
        match configured.saturating_sub(moment.monotonic().abs_diff(self.request_sent_steady)) {
            0 => self.record_sample(reply, moment, out),
            remaining => {
                self.held.push(reply);
                out.set_timer(Timer::Answer(reply.from), Span(remaining));
            }
        }
    }

    /// Processes a held reply once its configured round-trip time has passed.
    pub(super) fn release(&mut self, server: NodeId, moment: &Moment, out: &mut Out<Self>) {
        if let Some(index) = self.held.iter().position(|reply| reply.from == server) {
            let reply = self.held.remove(index);
            self.record_sample(reply, moment, out);
        }
    }

    /// Computes offset and delay from a reply, assuming that both directions take equally long.
    fn record_sample(&mut self, reply: Reply, moment: &Moment, out: &mut Out<Self>) {
        let sent = reply.sent;
        let (received, transmitted) = reply.server;
        let now = moment.local();
        let is_ntp = self.context.settings.mode == Mode::Ntp;
        let (offset, delay) = if is_ntp {
            // NTP excludes the server's processing time from the delay [7].
            let twice_offset = (received - sent) + (transmitted - now);
            let delay = (now - sent) - (transmitted - received);
            if self.context.flawed(flaw::TAKES_DELAY) {
                (delay, delay)
            } else {
                (twice_offset.div_euclid(2), delay)
            }
        } else {
            (transmitted + (now - sent).div_euclid(2) - now, now - sent)
        };
        self.last_answered_poll = self.polls;
        self.samples.push(Sample {
            server: reply.from,
            sent,
            steady: self.request_sent_steady,
            poll: self.polls,
            offset,
            delay: delay.max(0),
            used: false,
        });
        if is_ntp {
            self.sync_to_majority(moment, out);
        } else {
            self.sync_to_fastest(moment, out);
        }
    }

    /// Sets the clock by Cristian's algorithm, using the sample with the shortest round trip [6].
    /// Sends another request instead if more samples are needed. Samples from an earlier,
    /// interrupted synchronization are ignored.
    fn sync_to_fastest(&mut self, moment: &Moment, out: &mut Out<Self>) {
        if self.samples.len() < self.context.settings.tries as usize {
            return self.send_requests(moment, out);
        }
        self.request_sent = None;
        // Reversing the samples makes the newest win a tie.
        let samples = std::mem::take(&mut self.samples).into_iter().rev();
        let current_samples = samples.filter(|sample| sample.poll == self.polls);
        if let Some(best) = current_samples.min_by_key(|sample| sample.delay) {
            self.round_trip = Some(Span(best.delay.unsigned_abs()));
            let half_round_trip = best.half_delay().unsigned_abs();
            let within = Span(half_round_trip.saturating_sub(self.context.settings.min_delay.0));
            self.set_clock(best.offset, Some(within), moment, out);
        }
    }

    /// Sets the clock by NTP, to the midpoint of the interval on which a majority agrees [7]. Does
    /// nothing unless that majority includes an unused sample.
    fn sync_to_majority(&mut self, moment: &Moment, out: &mut Out<Self>) {
        let selection = self.select(moment.monotonic());
        let Some(selection) = selection.filter(|all| all.truechimers.iter().any(|one| !one.used))
        else {
            return;
        };
        for sample in &mut self.samples {
            sample.used |= selection.truechimers.contains(sample);
        }
        let (low, high) = selection.interval;
        debug_assert!(low <= high, "the selected interval is not empty");
        debug_assert!(
            2 * selection.truechimers.len() > self.context.membership.count(SERVERS).into(),
            "the truechimers are a majority of all servers"
        );
        let within = Span(high.abs_diff(low).div_ceil(2));
        self.set_clock(low + (high - low) / 2, Some(within), moment, out);
    }

    /// Returns why this node's attempts to synchronize fail, or `None` if no failure is known yet.
    /// `now` is the time by the node's monotonic clock.
    pub(super) fn sync_failure(&self, now: i64) -> Option<SyncFailure> {
        let has_waited_a_period = self.polls > 1;
        match self.context.settings.mode {
            Mode::None => None,
            Mode::Cristian => {
                (self.polls > self.last_answered_poll + 1).then_some(SyncFailure::NoReply)
            }
            Mode::Berkeley => {
                let has_closed_a_round =
                    has_waited_a_period || self.polls == 1 && self.request_sent.is_none();
                (has_closed_a_round && self.last_round.is_empty()).then_some(SyncFailure::NoReply)
            }
            Mode::Ntp => {
                let replied = self.candidates().len();
                let server_count = self.context.membership.count(SERVERS).into();
                let failed =
                    (has_waited_a_period || replied == server_count) && self.select(now).is_none();
                failed.then_some(match replied {
                    0 => SyncFailure::NoReply,
                    _ if 2 * replied <= server_count => SyncFailure::NoMajority,
                    _ => SyncFailure::Disagreement,
                })
            }
        }
    }
}
