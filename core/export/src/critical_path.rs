//! Computes the critical path of a response: the messages, work and waits that determined its
//! latency.
//!
//! The path follows the response's causal chain backwards. An event has a single cause, the input
//! that arrived last, so the chain may lead to another request or to a periodic timer. At such a
//! point the request was waiting, and the path continues with the message that had brought the
//! request to that node.
//!
//! [`Paths`] indexes a recorded run. `request` decides which messages belong to a request, `walk`
//! cuts its latency into segments, and `quorum` adds whom each node was waiting for.

mod quorum;
mod request;
pub mod trials;
mod walk;

pub use quorum::Quorum;

use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::protocol::{Claim, Label, NodeId, Op};
use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_engine::trace::{Event, EventId, EventKind, Transit};
use quorumscope_engine::world::World;
use request::Request;

/// What the time of a segment is spent on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SegmentKind {
    /// A message is transmitted or in flight.
    Network,
    /// A node handles a message, or does work.
    Processing,
    /// A message, a piece of work or the request waits for its turn.
    Queue,
    /// Nothing happens until a set time.
    Timer,
}

impl SegmentKind {
    /// All kinds.
    pub const ALL: [Self; 4] = [Self::Network, Self::Processing, Self::Queue, Self::Timer];

    /// Returns the name of this kind in exported files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Network => "network",
            Self::Processing => "processing",
            Self::Queue => "queue",
            Self::Timer => "timer",
        }
    }
}

/// The message, work or timer that a segment's time is attributed to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SegmentSubject {
    /// A message, and the event of its delivery.
    Message(Transit, EventId),
    /// The piece of work with this name.
    Work(&'static str),
    /// The timer with this name.
    Timer(&'static str),
    /// Whatever the node had to finish first, such as an earlier request.
    Turn,
    /// A restart or another action of the script.
    Action,
}

/// An interval of a critical path. It is never empty.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Segment {
    /// What the segment's time is spent on.
    pub kind: SegmentKind,
    /// The message, work or timer that takes the time.
    pub subject: SegmentSubject,
    /// The start of the segment.
    pub from: Time,
    /// The end of the segment.
    pub to: Time,
    /// The nodes at which the segment starts and ends. They differ only for a network segment.
    pub nodes: [NodeId; 2],
    /// For a network segment, the quorum that its message completed, if any.
    pub quorum: Option<Quorum>,
}

impl Segment {
    /// Returns the duration of the segment.
    #[must_use]
    pub fn span(&self) -> Span {
        self.to.since(self.from)
    }
}

/// The critical path of one response.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct CriticalPath {
    /// The request.
    pub op: Op,
    /// The time at which the request was issued.
    pub from: Time,
    /// The time at which the client accepted the response.
    pub to: Time,
    /// The segments, which cover that interval without a gap or an overlap.
    pub segments: Vec<Segment>,
}

impl CriticalPath {
    /// Returns the total time spent on one kind of segment.
    #[must_use]
    pub fn total(&self, kind: SegmentKind) -> Span {
        let segments = self.segments.iter().filter(|segment| segment.kind == kind);
        Span(segments.map(|segment| segment.span().0).sum())
    }

    /// Returns the nodes that are not on the path, and that none of its quorums waited for.
    #[must_use]
    pub fn never_awaited(&self) -> Vec<NodeId> {
        let quorums = || {
            self.segments
                .iter()
                .filter_map(|segment| segment.quorum.as_ref())
        };
        let is_needed = |node: &NodeId| {
            self.segments
                .iter()
                .any(|segment| segment.nodes.contains(node))
                || quorums().any(|quorum| quorum.heard.contains(node))
        };
        // Only a node that the first quorum did not wait for can qualify.
        let mut nodes =
            (quorums().next()).map_or_else(Vec::new, |quorum| quorum.not_awaited.clone());
        nodes.retain(|node| !is_needed(node));
        nodes
    }
}

/// An index of a time range of a recorded run, from which critical paths are read.
pub struct Paths<'a> {
    world: &'a dyn World,
    events: &'a [Event],
    /// For each node, the messages that it sent and received, and the actions that hit it.
    by_node: Vec<Vec<&'a Event>>,
}

impl<'a> Paths<'a> {
    /// Indexes the events between two instants, for the requests that were issued and answered in
    /// that range.
    #[must_use]
    pub fn between(world: &'a dyn World, from: Time, to: Time) -> Self {
        let events = during(&world.event_log().events, from, to);
        let mut by_node = vec![Vec::new(); world.nodes()];
        for event in events {
            if let EventKind::Sent { .. }
            | EventKind::Delivered(_)
            | EventKind::ActionStarted(_)
            | EventKind::Repaired = event.kind
                && let Some(list) = by_node.get_mut(event.node.index())
            {
                list.push(event);
            }
        }
        Self {
            world,
            events,
            by_node,
        }
    }

    /// Returns the critical path of a request, or `None` if it has no response or its events are
    /// not in the log.
    #[must_use]
    pub fn of(&self, record: &RequestRecord) -> Option<CriticalPath> {
        let op = record.op;
        let from = record.at;
        let (to, _) = record.response?;
        let at_client =
            |at| (during(self.events, at, at).iter()).filter(|event| event.node == op.client);
        let issued = at_client(from)
            .find(|event| event.kind == EventKind::Requested { number: op.number })?;
        let response = at_client(to).find(|event| {
            matches!(event.kind, EventKind::Claimed(Claim::Answered { op: answered, .. }) if answered.number == op.number)
        })?;
        let request = Request::new(self, op, issued, response);
        let mut segments = walk::segments(&request);
        quorum::annotate(&request, &mut segments);
        Some(CriticalPath {
            op,
            from,
            to,
            segments,
        })
    }

    fn cause(&self, event: &Event) -> Option<&'a Event> {
        self.world.event_log().event(event.cause)
    }

    /// Returns the input that triggered the step in which an event happened.
    fn input(&self, event: &Event) -> Option<&'a Event> {
        let mut chain = self.world.event_log().causal_chain(event.cause);
        chain.find(|link| !matches!(link.kind, EventKind::RuleApplied(..)))
    }

    /// Returns the events of the step that an input triggered.
    fn effects(&self, input: &'a Event) -> impl Iterator<Item = &'a Event> {
        let later = (input.id + 1..).map_while(|id| self.world.event_log().event(id));
        // The step's events follow the input directly, and each is caused by the input or by an
        // earlier event of the step.
        later.take_while(|event| {
            (event.at, event.node) == (input.at, input.node)
                && (input.id..event.id).contains(&event.cause)
        })
    }

    /// Returns the input that made the sender send a delivered message.
    fn trigger(&self, delivery: &Event) -> Option<&'a Event> {
        self.input(self.cause(delivery)?)
    }

    /// Whether a delivered message was sent because a timer expired.
    fn is_timed(&self, delivery: &Event) -> bool {
        let input = self.trigger(delivery);
        input.is_some_and(|input| matches!(input.kind, EventKind::TimerFired { .. }))
    }
}

/// Returns the events between two instants, inclusive.
fn during(events: &[Event], from: Time, to: Time) -> &[Event] {
    let events = &events[events.partition_point(|event| event.at < from)..];
    &events[..events.partition_point(|event| event.at <= to)]
}

/// Returns the kind and the label of the message that an event sends, if any.
const fn sent(event: &Event) -> Option<(u8, Label)> {
    match event.kind {
        EventKind::Sent { kind, label, .. } => Some((kind, label)),
        _ => None,
    }
}

/// Returns the message that an event delivers, if any.
const fn delivered(event: &Event) -> Option<&Transit> {
    match &event.kind {
        EventKind::Delivered(transit) => Some(transit),
        _ => None,
    }
}
