//! The leader's part of the protocol: learning the highest QC, and proposing a block that extends
//! it.
//!
//! A leader normally learns that QC from a quorum of `new-view` messages. It need not wait for them
//! in the first view, or in chained HotStuff when it holds the QC of the view just before.
//!
//! A reference such as `[3]` is a rule in `docs/systems/hotstuff.md`, and `[2: 7-10]` means lines 7
//! to 10 of Algorithm 2 in the paper.

use super::Replica;
use super::tally::MAX_COLLECTIONS;
use crate::block::{Block, Qc};
use crate::message::Msg;
use crate::{Node, flaw, rules};
use quorumscope_bft::request::Batch;
use quorumscope_engine::model::protocol::{AuthenticatedSender, Op, Out, Voters};

impl Replica {
    /// Sends the replica's high QC to the leader of `view` [2: 36].
    pub(super) fn send_new_view(&mut self, view: u32, out: &mut Out<Node>) {
        let qc = self.high_qc.clone();
        match self.leader_of(view) {
            own if own == self.id() => self.on_new_view(self.context.sender(), view, &qc),
            leader => out.send(leader, Msg::NewView(view, qc)),
        }
    }

    /// Handles a `new-view` message as the leader of `view`. Each message can raise the high QC,
    /// and Q of them open the view [2] [2: 3-4].
    pub(super) fn on_new_view(&mut self, from: AuthenticatedSender, view: u32, qc: &Qc) {
        if self.leader_of(view) != self.id() {
            return;
        }
        self.raise_high_qc(qc);
        if view < self.view {
            return;
        }
        let collections = &mut self.new_views;
        let current_view = self.view;
        // Find the senders for this view. To start a new collection, first drop those of past
        // views, and the oldest beyond the limit.
        let index = collections
            .iter()
            .position(|entry| entry.0 == view)
            .unwrap_or_else(|| {
                collections.retain(|entry| entry.0 >= current_view);
                collections.drain(..collections.len().saturating_sub(MAX_COLLECTIONS - 1));
                collections.push((view, Voters::default()));
                collections.len() - 1
            });
        let senders = &mut collections[index].1;
        senders.insert(from);
        if senders.count() >= self.context.quorums.quorum {
            self.enter(view);
            self.opened = view;
        }
    }

    /// Returns whether the replica knows a QC that is high enough to propose in its view [2].
    pub(crate) fn knows_highest_qc(&self) -> bool {
        let qc_view = self.high_qc.view();
        let has_previous_views_qc = qc_view + 1 == self.view && (qc_view == 0 || self.is_chained());
        has_previous_views_qc || self.opened == self.view && qc_view < self.view
    }

    /// Proposes a block if the replica leads its view, holds a request and has not proposed yet.
    /// Returns whether it did [2] [2: 5-6].
    #[inline]
    pub(super) fn try_propose(&mut self, out: &mut Out<Node>) -> bool {
        let is_due = self.is_busy()
            && self.proposed < self.view
            && self.knows_highest_qc()
            && self.leader() == self.id()
            && !self.attack.is_exhausted();
        if is_due {
            self.propose(out);
        }
        is_due
    }

    fn propose(&mut self, out: &mut Out<Node>) {
        let mut justify = self.high_qc.clone();
        let mut batch = self.next_batch();
        self.attack.alter(&mut justify, &mut batch);
        let is_fork = justify.view() < self.high_qc.view();
        let block = Block::leaf(justify, self.view, self.id().0, batch);
        let block = self.attack.marked(block);
        self.proposed = self.view;
        let rule = if is_fork { rules::FORK } else { rules::PROPOSE };
        out.record_rule(rule, block.label());
        out.multicast(Msg::Propose(self.first_phase(), block.clone()));
        self.on_proposal(&block, out);
    }

    /// Returns the oldest pending requests that are not on the branch of the high QC. The batch may
    /// be empty.
    fn next_batch(&self) -> Batch {
        let is_new = |op: &&Op| {
            let mut branch = self.high_qc.block.branch_above(self.executed());
            !branch.any(|block| block.batch.contains(op))
                || self.context.flawed(flaw::EXECUTES_TWICE)
        };
        let fresh = self.pending.iter().filter(is_new);
        let mut fresh = fresh.take(self.context.settings.batch as usize).copied();
        // Build the batches of zero and one request directly, without collecting an iterator.
        match (fresh.next(), fresh.next()) {
            (None, _) => Batch::from([]),
            (Some(only), None) => Batch::from([only]),
            (Some(first), Some(second)) => [first, second].into_iter().chain(fresh).collect(),
        }
    }
}
