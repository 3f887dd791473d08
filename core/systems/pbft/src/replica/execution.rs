//! Executes committed requests in order, and replies to their clients (sections 4.1, 4.2).
//!
//! This is the last step of the normal case. `execute_ready` runs whenever a batch commits or
//! missing state arrives. Execution also drives the rest of the replica: it takes checkpoints,
//! updates the view-change timer, and lets the primary propose waiting requests.

use super::Replica;
use super::disk::Write;
use crate::message::{Batch, Msg};
use crate::{Pbft, rules};
use quorumscope_engine::model::protocol::{Claim, Label, Op, Out, Results};

impl Replica {
    /// Executes committed batches in sequence order, up to the first gap or missing batch.
    ///
    /// Requests may commit in any order. Each waits here for all lower sequence numbers, so every
    /// correct replica passes through the same states (section 4.2).
    pub(crate) fn execute_ready(&mut self, out: &mut Out<Pbft>) {
        let executed_before = self.last_executed;
        while let Some(slot) = self.log.get(self.last_executed + 1)
            && let Some(certificate) = &slot.committed
            && let Some(batch) = slot.batch(certificate.label().digest)
        {
            // A request can commit at two sequence numbers, but executes only at the first.
            let ops = self.service.unexecuted(batch);
            self.execute(certificate.label(), &ops, out);
        }
        if self.last_executed > executed_before {
            // The service is making progress, so the view-change timeout returns to its initial
            // length.
            self.view_change_attempts = 0;
            self.update_view_timer(out);
            self.propose_pending(out);
        }
        self.serve_reads(out);
        self.update_catch_up_timer(out);
    }

    /// Applies the requests of the next sequence number to the service, and replies to their
    /// clients. The null request has an empty batch, and only uses up its sequence number.
    fn execute(&mut self, label: Label, ops: &Batch, out: &mut Out<Pbft>) {
        debug_assert!(
            label.sequence == self.last_executed + 1,
            "execution follows sequence numbers without gaps"
        );
        out.record_rule(rules::EXECUTED, label);
        let undo = Write::Executed(self.service.state, self.service.store.clone());
        self.last_executed = label.sequence;
        // If this proposal was executed tentatively, its clients have had their replies.
        let already_replied = self.context.settings.tentative && self.tentative == Some(label);
        let mut results = Results::new();
        for op in ops.iter() {
            let Some(client) = self.service.client_index(*op) else {
                continue;
            };
            self.note_queue_progress(*op);
            let previous_reply = self.service.last_replies[client];
            self.journal_write(Write::LastReply(client as u16, previous_reply));
            results.push(self.service.apply(*op));
        }
        out.claim(Claim::Applied {
            label,
            ops: ops.clone(),
            results: Results::from(&results[..]),
        });
        if !already_replied {
            for (op, result) in ops.iter().zip(&results) {
                self.reply(*op, *result, out);
            }
        }
        self.journal_write(undo);
        self.pending.retain(|op| self.service.is_unexecuted(*op));
        self.take_checkpoint(out);
    }

    /// Replies to the clients of a batch that has not committed yet (section 5.1).
    ///
    /// The paper changes the state, and rolls it back if a view change aborts the request. This
    /// implementation computes the results on a copy instead.
    pub(super) fn execute_tentatively(&mut self, label: Label, batch: &Batch, out: &mut Out<Pbft>) {
        out.record_rule(rules::TENTATIVE, label);
        for (op, result) in self.service.preview(&self.service.unexecuted(batch)) {
            self.reply_tentatively(op, result, out);
        }
        self.tentative = Some(label);
    }

    /// Sends REPLY(v, t, c, i, r). The view tells the client who the primary is (section 4.1).
    pub(super) fn reply(&self, op: Op, result: u64, out: &mut Out<Pbft>) {
        let reply = Msg::Reply {
            view: self.view,
            op,
            result,
            tentative: false,
        };
        out.send(op.client, reply);
    }

    /// Sends a REPLY that no commit backs. The client needs Q such replies that match (section
    /// 5.1).
    pub(super) fn reply_tentatively(&self, op: Op, result: u64, out: &mut Out<Pbft>) {
        let reply = Msg::Reply {
            view: self.view,
            op,
            result,
            tentative: true,
        };
        out.send(op.client, reply);
    }
}
