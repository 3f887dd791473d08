//! An external provider, which queues the calls of servers, processes them on its cores and replies
//! [19].
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/service.md`.

use super::cores::Cores;
use super::{Msg, NodeContext, Service, label, rules};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{
    Input, NodeDetails, NodeId, NodeSummary, Op, Out, counted,
};
use quorumscope_engine::shared::deduplication::Deduplicator;
use quorumscope_engine::text;

/// A call's server, number and operation.
type ReceivedCall = (NodeId, u32, Op);

/// The state of a provider: the calls that it is processing or has queued.
#[derive(Clone, Debug)]
pub struct Provider {
    pub(super) context: NodeContext,
    pub(super) cores: Cores<ReceivedCall>,
    dedup: Deduplicator,
    processed: u64,
}

impl Provider {
    pub(super) fn new(context: NodeContext) -> Self {
        Self {
            cores: Cores::new(context.settings.cores),
            context,
            dedup: Deduplicator::default(),
            processed: 0,
        }
    }

    pub(super) fn rebooted(&self) -> Self {
        Self {
            dedup: self.dedup.rebooted(),
            processed: self.processed,
            ..Self::new(self.context.clone())
        }
    }

    pub(super) fn step(&mut self, input: Input<'_, Service>, out: &mut Out<Service>) {
        match input {
            Input::Message { from, msg } => {
                if let Msg::Call { call, op, sequence } = *msg
                    && self.dedup.receive(from.sender(), sequence)
                {
                    self.cores.waiting.push_back((from.sender(), call, op));
                    self.start_waiting(out);
                }
            }
            Input::Done(timer) => {
                if let Some((server, call, op)) = self.cores.finish(timer) {
                    self.processed += 1;
                    out.record_rule(rules::RETURN, label(op));
                    out.send(server, Msg::CallReply { call, op });
                }
                self.start_waiting(out);
            }
            _ => {}
        }
    }

    fn start_waiting(&mut self, out: &mut Out<Service>) {
        while self.cores.has_free_core()
            && let Some(call) = self.cores.waiting.pop_front()
        {
            self.cores
                .start(call, self.context.settings.provider_work, out);
        }
    }

    pub(super) fn summary(&self) -> NodeSummary {
        let calls = self.cores.tasks().count() as u64;
        NodeSummary {
            phase: if calls > 0 {
                text!("working")
            } else {
                text!("idle")
            },
            done: self.processed,
            waiting: self.cores.waiting.len() as u32,
            work: Span(self.context.settings.provider_work.0 * calls),
            ..NodeSummary::default()
        }
    }

    pub(super) fn details(&self) -> NodeDetails {
        let waiting = self.cores.tasks().map(|(_, _, op)| op.to_string());
        NodeDetails {
            summary: self.summary(),
            waiting: waiting.collect(),
            facts: vec![counted("calls answered", self.processed)],
            ..NodeDetails::default()
        }
    }
}
