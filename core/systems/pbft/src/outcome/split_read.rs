//! Detects a *split read*: a read-only request whose replies differed.
//!
//! Replicas answer a read-only request without ordering it, so they can give different results. If
//! no result reaches a quorum, the client times out and has the request ordered like a write.
//! [`SplitRead`] follows one such request through the trace. Both the reason for a run's outcome
//! and its step-by-step account use the result.

use crate::kinds::{self, KINDS};
use crate::rules;
use crate::spec::settings;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::{NodeId, Op};
use quorumscope_engine::model::removable::removed;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::{World, issued_requests};

/// What the client of one read-only request has seen, until its first timeout.
pub(crate) struct SplitRead {
    pub(crate) op: Op,
    /// When the client sent the request.
    pub(crate) sent_at: Time,
    /// Each result, with the replicas that returned it, in the order of arrival.
    pub(crate) results: Vec<(u64, Vec<NodeId>)>,
    /// When the last of the replies in `results` arrived.
    pub(crate) replied_at: Time,
    timed_out_at: Option<Time>,
}

impl SplitRead {
    /// Starts following the slowest request of a run, if that request is read-only and may have
    /// timed out. A faster request would not explain the time that the run has lost.
    pub(crate) fn of_slowest(world: &dyn World) -> Option<Self> {
        let config = &world.scenario().settings;
        let latencies = issued_requests(world)
            .filter_map(|request| Some((request.response?.0.since(request.at), request)));
        let (latency, request) = latencies.max_by_key(|(latency, _)| *latency)?;
        let is_read_only = request.op.read && config.flag(settings::READ_ONLY.name);
        // A restarted client also repeats its request, without any timeout, so clients that have
        // crashed are excluded.
        let may_have_timed_out = Some(latency) >= config.span(settings::CLIENT_TIMEOUT_MS.name)
            && world.node_status(request.op.client).crashes == 0;
        (is_read_only && may_have_timed_out && removed(config).is_none()).then_some(Self {
            op: request.op,
            sent_at: request.at,
            results: Vec::new(),
            replied_at: request.at,
            timed_out_at: None,
        })
    }

    /// Processes the next event of the run. Events after the client's first timeout are ignored.
    pub(crate) fn read(&mut self, event: &Event) {
        if event.node != self.op.client || self.timed_out_at.is_some() {
            return;
        }
        let number = u64::from(self.op.number);
        match event.kind {
            EventKind::RuleApplied(rule, label) if label.sequence == number => {
                if rule.name == rules::SEND_REQUEST.name {
                    self.sent_at = event.at;
                } else if rule.name == rules::BROADCAST_REQUEST.name {
                    self.timed_out_at = Some(event.at);
                }
            }
            EventKind::Delivered(reply)
                if reply.label.sequence == number
                    && KINDS[usize::from(reply.kind)].name == kinds::REPLY.name =>
            {
                self.replied_at = event.at;
                self.count(reply.label.digest, reply.from);
            }
            _ => {}
        }
    }

    fn count(&mut self, result: u64, sender: NodeId) {
        match self.results.iter_mut().find(|(known, _)| *known == result) {
            Some((_, senders)) if senders.contains(&sender) => {}
            Some((_, senders)) => senders.push(sender),
            None => self.results.push((result, vec![sender])),
        }
    }

    /// Returns when the client timed out, if it had received different results by then.
    pub(crate) fn given_up_at(&self) -> Option<Time> {
        self.timed_out_at.filter(|_| self.results.len() > 1)
    }
}
