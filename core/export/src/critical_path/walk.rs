//! Walks from a response back to its request, and cuts the time between them into segments.
//!
//! The walk follows each event's cause, and attributes the time in between to the network,
//! processing, a queue or a timer. When the chain reaches an event that does not belong to the
//! request, the walk leaves it, and rejoins the request at its arrival on that node.
//!
//! Some messages, such as heartbeats, may or may not serve the request. The walk follows them, but
//! remembers a [`Fork`] to which it can return.

use super::SegmentKind::{Network, Processing, Queue, Timer};
use super::request::{Owner, Request};
use super::{Segment, SegmentKind, SegmentSubject};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::{Event, EventKind, Transit};

/// Returns the segments of a request's path, in order of time.
pub(super) fn segments(request: &Request<'_>) -> Vec<Segment> {
    let mut walk = Walk {
        request,
        segments: Vec::new(),
        fork: None,
    };
    let mut event = request.response;
    // Each step leads to an earlier event.
    while event.id != request.issued.id {
        event = walk.step(event);
    }
    // Put the segments in order of time, and merge the neighbours that describe the same thing.
    walk.segments.reverse();
    walk.segments.dedup_by(|next, last| {
        let is_same =
            (next.kind, next.subject, next.nodes) == (last.kind, last.subject, last.nodes);
        if is_same {
            last.to = next.to;
        }
        is_same
    });
    walk.segments
}

/// A point where the walk left a node that held the request, along a message that may be unrelated
/// to the request.
#[derive(Clone, Copy)]
struct Fork<'a> {
    /// The input that had brought the request to that node.
    arrival: &'a Event,
    /// The number of segments that the walk had when it left the node.
    kept: usize,
}

/// The state of a backward walk along one request's path.
struct Walk<'a> {
    request: &'a Request<'a>,
    /// The segments found so far, latest first.
    segments: Vec<Segment>,
    fork: Option<Fork<'a>>,
}

impl<'a> Walk<'a> {
    /// Extends the path back to an instant.
    fn extend(
        &mut self,
        from: Time,
        kind: SegmentKind,
        subject: SegmentSubject,
        nodes: [NodeId; 2],
    ) {
        let to = (self.segments.last()).map_or(self.request.response.at, |segment| segment.from);
        let from = from.max(self.request.issued.at);
        if from < to {
            self.segments.push(Segment {
                kind,
                subject,
                from,
                to,
                nodes,
                quorum: None,
            });
        }
    }

    /// Accounts for the time before an event, and returns the earlier event at which the walk
    /// continues.
    fn step(&mut self, event: &'a Event) -> &'a Event {
        let request = self.request;
        let at_this_node = [event.node; 2];
        let mut cause = request.run.cause(event);
        // Skip timers of zero length. A deadline that yields to a message of the same instant is
        // set again in this way.
        while let Some(set) = cause.filter(
            |cause| matches!(cause.kind, EventKind::TimerSet { until, .. } if until == cause.at),
        ) {
            cause = request.run.cause(set);
        }
        let cause_time = cause.map_or(Time::ZERO, |cause| cause.at);
        match event.kind {
            EventKind::Delivered(transit) => {
                match request.owner(event) {
                    Owner::Other => return self.wait_for_turn(event),
                    Owner::This => self.fork = None,
                    Owner::Any => self.note_fork(event),
                }
                self.hop(event, transit);
            }
            EventKind::WorkDone { .. } if self.frees_core() => {
                return self.wait_for_turn(event);
            }
            EventKind::WorkDone { piece } => {
                self.extend(
                    cause_time,
                    Processing,
                    SegmentSubject::Work(piece),
                    at_this_node,
                );
            }
            EventKind::WorkBegun { piece, .. } => {
                self.extend(cause_time, Queue, SegmentSubject::Work(piece), at_this_node);
            }
            EventKind::TimerFired { timer } => {
                self.extend(
                    cause_time,
                    Timer,
                    SegmentSubject::Timer(timer),
                    at_this_node,
                );
                if let Some(arrival) = self.arrival_while_running(event, cause) {
                    return self.rejoin(Some(arrival), event.node);
                }
            }
            _ if cause.is_none_or(is_action) => {
                self.extend(Time::ZERO, Timer, SegmentSubject::Action, at_this_node);
                return self.rejoin(request.arrival_before(event), event.node);
            }
            _ => self.extend(cause_time, Queue, SegmentSubject::Turn, at_this_node),
        }
        // A cause from before the request was issued cannot be on its path.
        let cause = cause.filter(|cause| cause.id >= request.issued.id);
        cause.unwrap_or_else(|| self.rejoin(None, event.node))
    }

    /// Splits the time from a message's sending to its delivery into the sender's queue, the
    /// network, the receiver's queue and processing.
    fn hop(&mut self, delivery: &Event, transit: Transit) {
        let subject = SegmentSubject::Message(transit, delivery.id);
        let Transit { from, to, .. } = transit;
        let waits = self.request.run.world.event_log().waits(delivery.id);
        let processing_start = Time(delivery.at.0.saturating_sub(waits.processing.0));
        let arrived = Time(processing_start.0.saturating_sub(waits.receiver_queue.0));
        // The walk goes backwards, so the latest part comes first.
        self.extend(processing_start, Processing, subject, [to; 2]);
        self.extend(arrived, Queue, subject, [to; 2]);
        self.extend(
            transit.sent + waits.sender_queue,
            Network,
            subject,
            [from, to],
        );
        self.extend(transit.sent, Queue, subject, [from; 2]);
    }

    /// Remembers a fork if the request had already reached the node of `delivery`.
    fn note_fork(&mut self, delivery: &Event) {
        if let Some(arrival) = self.request.arrival_before(delivery) {
            let kept = self.segments.len();
            self.fork = Some(Fork { arrival, kept });
        }
    }

    /// Returns whether finished work only freed a core for the request. This never holds for a job,
    /// whose pieces of work build on each other.
    fn frees_core(&self) -> bool {
        let starts_work = |segment: &Segment| matches!(segment.subject, SegmentSubject::Work(_));
        !self.request.is_job && self.segments.last().is_some_and(starts_work)
    }

    /// Returns the request's arrival at a node, if the timer that `fired` there was already running
    /// for another reason.
    fn arrival_while_running(&self, fired: &Event, set: Option<&Event>) -> Option<&'a Event> {
        let request = self.request;
        let input = set.and_then(|event| request.run.input(event));
        if input.is_some_and(|input| request.is_handled_by(input)) {
            return None;
        }
        let arrival = request.arrival_before(fired)?;
        set.is_none_or(|event| event.id < arrival.id)
            .then_some(arrival)
    }

    /// Leaves the chain at an input that belongs to another request.
    fn wait_for_turn(&mut self, input: &'a Event) -> &'a Event {
        // If that input only reset a timer, the request had been waiting for the timer.
        let timer = self
            .segments
            .last()
            .filter(|segment| segment.kind == Timer && !self.request.is_handled_by(input));
        let (kind, subject) = timer.map_or((Queue, SegmentSubject::Turn), |timer| {
            (Timer, timer.subject)
        });
        self.extend(Time::ZERO, kind, subject, [input.node; 2]);
        self.rejoin(self.request.arrival_before(input), input.node)
    }

    /// Continues from the request's arrival at `node` or at the fork, whichever came later, and
    /// returns that arrival.
    fn rejoin(&mut self, arrival: Option<&'a Event>, node: NodeId) -> &'a Event {
        let is_later = |fork: &Fork<'_>| arrival.is_none_or(|arrival| arrival.id < fork.arrival.id);
        let fork = self.fork.take().filter(is_later);
        let arrival = fork.map(|fork| fork.arrival).or(arrival);
        let node = arrival.map_or(node, |arrival| arrival.node);
        let arrival = arrival.unwrap_or(self.request.issued);
        // Cut off whatever the walk has collected from before that arrival.
        self.segments.retain(|segment| segment.to > arrival.at);
        if let Some(first) = self.segments.last_mut() {
            first.from = first.from.max(arrival.at);
        }
        // Messages that were under way anyway do not belong to the request, which was only queued
        // behind them.
        if let Some(Fork { kept, .. }) = fork
            && self
                .segments
                .iter()
                .skip(kept)
                .all(|segment| segment.kind != Timer)
        {
            self.segments.truncate(kept);
        }
        self.extend(arrival.at, Queue, SegmentSubject::Turn, [node; 2]);
        arrival
    }
}

/// Whether an event comes from outside the protocol.
const fn is_action(event: &Event) -> bool {
    matches!(
        event.kind,
        EventKind::ActionStarted(_) | EventKind::ActionEnded(_) | EventKind::Repaired
    )
}
