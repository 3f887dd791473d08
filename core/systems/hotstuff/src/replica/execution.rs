//! Holds clients' requests, executes committed blocks, and sends the replies.
//!
//! Clients send their requests to all replicas, since any of them may lead next. A replica keeps a
//! request pending until it executes a block that contains it.
//!
//! A reference such as `[3]` is a rule in `docs/systems/hotstuff.md`, and `[2: 7-10]` means lines 7
//! to 10 of Algorithm 2 in the paper.

use super::Replica;
use crate::block::{Block, Qc};
use crate::message::Msg;
use crate::{Node, flaw, rules};
use quorumscope_bft::request::{is_authentic, request_label};
use quorumscope_bft::service::enqueue;
use quorumscope_engine::model::protocol::{Claim, Op, Out, Results, Rule};
use quorumscope_engine::skips;
use std::rc::Rc;

impl Replica {
    /// Holds a new request, or repeats the reply to the client's last one.
    pub(super) fn on_request(&mut self, op: Op, out: &mut Out<Node>) {
        match self.service.stored_reply(op) {
            Some(result) => {
                out.record_rule(rules::RESEND_REPLY, request_label(op));
                out.send(op.client, Msg::Reply(op, result));
            }
            None => self.hold(op),
        }
    }

    /// Keeps a request until it is executed [1].
    pub(super) fn hold(&mut self, op: Op) {
        if self.service.is_unexecuted(op) && is_authentic(&[op]) {
            enqueue(&mut self.pending, op);
        }
    }

    /// Commits `block` because of `qc`, and executes it after its unexecuted ancestors. This is the
    /// paper's `onCommit` [4] [4: 13-15].
    pub(super) fn commit(
        &mut self,
        block: &Rc<Block>,
        qc: &Qc,
        rule: &'static Rule,
        out: &mut Out<Node>,
    ) {
        let executed = self.executed();
        if block.height <= executed {
            return;
        }
        out.record_rule(rule, block.label());
        if block.height > executed + 1 && !self.context.flawed(flaw::SKIPS_ANCESTORS) {
            // The branch lists the newest block first, so execute it in reverse.
            let ancestors = Vec::from_iter(block.branch_above(executed).skip(1));
            for ancestor in ancestors.into_iter().rev() {
                self.execute(ancestor, out);
            }
        }
        self.execute(block, out);
        self.commit_qc = Some(qc.clone());
        self.pacemaker.reset_timeout();
    }

    /// Commits a block on its first QC if the deliberate bug `COMMITS_EARLY` is on, and otherwise
    /// does nothing.
    #[inline]
    pub(super) fn commit_early(&mut self, qc: &Qc, out: &mut Out<Node>) {
        let view = qc.view();
        let is_new = qc.block.height > self.executed();
        if skips!(self.context, flaw::COMMITS_EARLY, is_new, [view]) {
            self.commit(&qc.block, qc, rules::DECIDE, out);
        }
    }

    /// Appends a block to the log, executes its requests, and replies to their clients.
    fn execute(&mut self, block: &Rc<Block>, out: &mut Out<Node>) {
        debug_assert!(
            block.height == self.executed() + 1 || self.context.flawed(flaw::SKIPS_ANCESTORS),
            "execution follows heights without gaps"
        );
        self.log.push(block.clone());
        let label = block.label();
        // An empty block still takes a position in the log, but has nothing to execute or answer.
        if block.batch.is_empty() {
            let ops = block.batch.clone();
            let results = Results::new();
            return out.claim(Claim::Applied {
                label,
                ops,
                results,
            });
        }
        let (mut ops, results) = self.service.execute(&block.batch);
        if self.context.flawed(flaw::EXECUTES_TWICE) {
            ops = block.batch.clone();
        }
        out.claim(Claim::Applied {
            label,
            ops: ops.clone(),
            results: Results::from(&results[..]),
        });
        for (op, result) in ops.iter().zip(results) {
            out.send(op.client, Msg::Reply(*op, result));
        }
        self.pending.retain(|op| self.service.is_unexecuted(*op));
        self.attack.recover();
    }
}
