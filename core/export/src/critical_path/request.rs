//! Decides which messages belong to a request, and when the request reached a node.
//!
//! The trace does not link messages to requests, so they are matched by their labels. A message
//! belongs to a request if it has the label under which the client sent the request, or the label
//! of the request's slot in the replicated log.

use super::{Paths, delivered, sent};
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::{About, Label, NodeId, Op};
use quorumscope_engine::trace::{Event, EventId, EventKind, Recipients};

/// The request whose progress a message serves.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Owner {
    /// The request that is being analysed.
    This,
    /// Another request, or an earlier slot of the log.
    Other,
    /// Possibly any request, as with a leader change, a heartbeat or a later block of a chain.
    Any,
}

/// An answered request in a run.
pub(super) struct Request<'a> {
    pub(super) run: &'a Paths<'a>,
    pub(super) issued: &'a Event,
    pub(super) response: &'a Event,
    op: Op,
    /// The label under which the client sent the request.
    label: Option<Label>,
    /// The sequence number and the digest of the log entry that holds the request, if the system
    /// has a replicated log.
    pub(super) slot: Option<(u64, u64)>,
    /// Whether the request is a job, whose messages are labelled by block or task.
    pub(super) is_job: bool,
}

impl<'a> Request<'a> {
    pub(super) fn new(run: &'a Paths<'a>, op: Op, issued: &'a Event, response: &'a Event) -> Self {
        let mut request = Self {
            run,
            issued,
            response,
            op,
            label: None,
            slot: None,
            is_job: run.world.scenario().spec.words.jobs,
        };
        // The request's label is that of the client's first message with the request's number, or
        // else of the first message that issuing it caused.
        let mut sends = request.at(op.client, response.id).filter_map(sent);
        let numbered = sends.find(|(_, label)| label.sequence == u64::from(op.number));
        let first = numbered.or_else(|| run.effects(issued).find_map(sent));
        request.label = first.map(|send| send.1);
        // The slot is the log entry with this request that some server executed between the request
        // and the response.
        request.slot = run.world.event_log().executed.iter().find_map(|log| {
            let since = log[log.partition_point(|entry| entry.at < issued.at)..].iter();
            let mut meanwhile = since.take_while(|entry| entry.at <= response.at);
            let entry = meanwhile.find(|entry| entry.ops.iter().any(|op| request.is(*op)))?;
            Some((entry.sequence, entry.digest))
        });
        request
    }

    fn is(&self, op: Op) -> bool {
        (op.client, op.number) == (self.op.client, self.op.number)
    }

    pub(super) fn about(&self, kind: u8) -> About {
        let kind = self.run.world.kinds().get(usize::from(kind));
        kind.map_or(About::State, |kind| kind.about)
    }

    /// Returns a node's indexed events from the issuing of the request up to, but excluding, the
    /// event `end`.
    pub(super) fn at(
        &self,
        node: NodeId,
        end: EventId,
    ) -> impl DoubleEndedIterator<Item = &'a Event> + use<'a> {
        let events = self.run.by_node.get(node.index());
        let events = events.map_or(&[][..], Vec::as_slice);
        let events = &events[events.partition_point(|event| event.id < self.issued.id)..];
        events[..events.partition_point(|event| event.id < end)]
            .iter()
            .copied()
    }

    /// Returns the owner of the message that an event sends or delivers.
    pub(super) fn owner(&self, event: &Event) -> Owner {
        let (kind, label, to_client) = match &event.kind {
            EventKind::Delivered(transit) => {
                (transit.kind, transit.label, transit.to == self.op.client)
            }
            EventKind::Sent {
                kind, label, to, ..
            } => (*kind, *label, *to == Recipients::One(self.op.client)),
            _ => return Owner::Any,
        };
        let identity = (label.sequence, label.digest);
        if self
            .label
            .is_some_and(|label| (label.sequence, label.digest) == identity)
        {
            return Owner::This;
        }
        match (self.about(kind), self.slot) {
            (About::Request, _) if to_client && identity.0 == u64::from(self.op.number) => {
                Owner::This
            }
            (About::Request, _) => Owner::Other,
            (About::Number, Some(slot)) if identity == slot => Owner::This,
            // A lower sequence number belongs to an earlier slot.
            (About::Number, Some(slot)) if (1..slot.0).contains(&identity.0) => Owner::Other,
            _ if self.is_job && !self.run.is_timed(event) => Owner::This,
            _ => Owner::Any,
        }
    }

    /// Returns whether the step that an input triggered received or sent a message of this request.
    pub(super) fn is_handled_by(&self, input: &'a Event) -> bool {
        let is_own = |event: &Event| self.owner(event) == Owner::This;
        let sends = || !self.is_job && self.run.effects(input).any(is_own);
        is_own(input) || sends()
    }

    /// Returns the input since which the request has been waiting at the node of `event`, or `None`
    /// if the request had not reached that node.
    pub(super) fn arrival_before(&self, event: &Event) -> Option<&'a Event> {
        let at_client = event.node == self.op.client;
        let is_request = |kind| !at_client && self.about(kind) == About::Request;
        let mut earlier = self.at(event.node, event.id).rev();
        let latest = earlier.find_map(|candidate| match &candidate.kind {
            _ if self.owner(candidate) != Owner::This => None,
            // A vote or a reply that changed nothing was not waited for.
            EventKind::Delivered(transit) => {
                let has_effect = self.run.effects(candidate).next().is_some();
                (self.is_job || is_request(transit.kind) || has_effect).then_some(candidate)
            }
            _ if self.is_job || at_client => None,
            _ => (self.run.input(candidate))
                .filter(|input| matches!(input.kind, EventKind::WorkDone { .. })),
        });
        let mut arrival = latest.or_else(|| at_client.then_some(self.issued))?;
        let Some(transit) = delivered(arrival).filter(|transit| is_request(transit.kind)) else {
            return Some(arrival);
        };
        // A retransmission counts only if the node has refused or lost the earlier copy.
        let is_logged = self.slot.is_some();
        for previous in earlier {
            match &previous.kind {
                EventKind::Repaired => break,
                EventKind::ActionStarted(index) if self.is_outage(*index) => break,
                _ if self.owner(previous) != Owner::This => {}
                EventKind::Sent { to, .. } if *to == Recipients::One(transit.from) => break,
                EventKind::Delivered(copy)
                    if is_logged && is_request(copy.kind)
                        || (copy.kind, copy.from) == (transit.kind, transit.from) =>
                {
                    arrival = previous;
                }
                _ => {}
            }
        }
        Some(arrival)
    }

    fn is_outage(&self, action: u32) -> bool {
        let action = self.run.world.scenario().script.get(action as usize);
        action.is_some_and(|action| matches!(action.fault.name, names::CRASH | names::RESTART))
    }
}
