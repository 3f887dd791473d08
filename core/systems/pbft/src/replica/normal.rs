//! Implements normal-case operation, in which the replicas agree on the order of requests (section
//! 4.2).
//!
//! A request passes through three phases:
//! - *Pre-prepare*: the primary assigns a sequence number, and sends the proposal to all backups.
//! - *Prepare*: the backups tell each other which proposal they received. With a quorum of matching
//!   votes, a replica is *prepared*.
//! - *Commit*: the replicas tell each other that they are prepared. With a quorum of these votes, a
//!   replica may execute the request.
//!
//! The first two phases order requests within a view, even if the primary is faulty. The last two
//! keep that order across views.
//!
//! In the comments, v is a view, n a sequence number, d a digest, i a replica and Q the quorum
//! size. The handlers receive only messages that have passed `is_current`.

use super::Replica;
use super::disk::Write;
use super::log::{Slot, Stage, Witnessed};
use crate::certificate::{Committed, Prepared};
use crate::message::{Batch, Msg, digest};
use crate::spec::stages::index::{COMMITTED, PREPARED};
use crate::{Pbft, flaw, rules};
use quorumscope_engine::model::omission::OmissionDetail;
use quorumscope_engine::model::protocol::{AuthenticatedSender, Claim, Label, Op, Out, Voters};
use quorumscope_engine::skips;
use smallvec::SmallVec;

/// The pre-prepare phase.
impl Replica {
    /// Proposes pending requests, as far as the window and batching allow. Does nothing unless this
    /// replica is the active primary.
    pub(crate) fn propose_pending(&mut self, out: &mut Out<Pbft>) {
        if self.context.settings.without_pre_prepare {
            return self.sequence_locally(out);
        }
        if !self.active || !self.is_primary() {
            return;
        }
        let max_batch = self.context.settings.batch as usize;
        while !self.pending.is_empty() && self.next_sequence <= self.log.high_watermark() {
            let pending = self.pending.iter().copied();
            let unproposed = pending.filter(|op| self.is_unproposed(*op));
            let ops: SmallVec<Op, 1> = unproposed.take(max_batch).collect();
            // While earlier proposals are in progress, a batch waits to fill up.
            let is_busy = self.next_sequence - 1 > self.last_executed;
            if ops.is_empty() || (ops.len() < max_batch && is_busy) {
                return;
            }
            self.propose(ops[..].into(), out);
        }
    }

    /// Returns whether a request is from a known client and has not yet been proposed in this view.
    #[inline]
    fn is_unproposed(&self, op: Op) -> bool {
        let client = self.service.client_index(op);
        client.is_some_and(|client| self.proposed[client] < op.number)
    }

    /// Assigns the next sequence number to a batch, and multicasts the batch in PRE-PREPARE(v, n,
    /// d). Only the active primary may call this.
    pub(crate) fn propose(&mut self, batch: Batch, out: &mut Out<Pbft>) {
        debug_assert!(
            self.active && self.is_primary(),
            "only the active primary sends PRE-PREPARE"
        );
        debug_assert!(
            self.next_sequence <= self.log.high_watermark(),
            "proposals do not exceed the high watermark"
        );
        self.mark_proposed(&batch);
        if self.context.flawed(flaw::REUSES_NUMBER) {
            self.next_sequence = self.last_executed + 1;
        }
        let label = self.label(self.next_sequence, digest(&batch));
        self.next_sequence += 1;
        self.log.store(label, &batch);
        out.record_rule(rules::PROPOSE, label);
        out.multicast(Msg::PrePrepare(label, batch.clone()));
        if self.context.flawed(flaw::COUNTS_PRIMARY) {
            out.multicast(Msg::Prepare(label));
        }
        self.log_pre_prepare(label, batch);
        // With a quorum of one, the primary is prepared already.
        self.check_prepared(label, out);
    }

    /// Prevents these requests from being proposed again in this view.
    pub(crate) fn mark_proposed(&mut self, batch: &Batch) {
        for op in batch.iter() {
            if let Some(client) = self.service.client_index(*op) {
                self.proposed[client] = self.proposed[client].max(op.number);
            }
        }
    }

    /// Logs a PRE-PREPARE, which binds its sequence number to its digest for this view.
    pub(crate) fn log_pre_prepare(&mut self, label: Label, batch: Batch) {
        self.journal_write(Write::Accepted(label.sequence));
        if let Some(slot) = self.log.slot(label.sequence) {
            slot.accepted = Some((label.digest, batch));
            slot.stage = Stage::PrePrepared;
            slot.witnessed = Some(Witnessed::proposal(label));
        }
    }

    /// Handles a PRE-PREPARE at a backup, which accepts it on the paper's four conditions:
    /// - The message is authentic, and its batch matches its digest.
    /// - The message is for the current view.
    /// - No other digest has been accepted for (v, n).
    /// - The sequence number is between the watermarks: h < n ≤ H.
    pub(crate) fn on_pre_prepare(
        &mut self,
        from: AuthenticatedSender,
        label: Label,
        batch: &Batch,
        out: &mut Out<Pbft>,
    ) {
        if from.sender() != self.primary() || digest(batch) != label.digest {
            return;
        }
        let Some(slot) = self.log.slot(label.sequence) else {
            return;
        };
        match slot.digest() {
            None if batch.iter().all(|op| op.verified_by(self.id())) => {
                self.accept_pre_prepare(label, batch, out);
            }
            None => out.record_rule(rules::UNPROVED, label),
            // A duplicate of the accepted proposal needs no action.
            Some(accepted) if accepted == label.digest => {}
            Some(accepted) if self.ignores_digest(flaw::TAKES_SECOND, from, label, accepted) => {
                self.accept_pre_prepare(label, batch, out);
            }
            // The primary has proposed two digests for (v, n). Safety within a view rests on
            // refusing the second (section 4.5.1).
            Some(_) => out.record_rule(rules::CONFLICT, label),
        }
    }

    fn accept_pre_prepare(&mut self, label: Label, batch: &Batch, out: &mut Out<Pbft>) {
        self.log.store(label, batch);
        self.send_prepare(label, batch, out);
    }
}

/// The prepare phase.
impl Replica {
    /// Accepts a proposal as a backup: logs the PRE-PREPARE and this replica's own vote, and
    /// multicasts PREPARE(v, n, d, i).
    pub(crate) fn send_prepare(&mut self, label: Label, batch: &Batch, out: &mut Out<Pbft>) {
        self.log_pre_prepare(label, batch.clone());
        out.record_rule(rules::PRE_PREPARED, label);
        let sender = self.context.sender();
        if let Some(slot) = self.log.slot(label.sequence) {
            slot.prepares.add(label.digest, sender);
        }
        out.multicast(Msg::Prepare(label));
        // A NEW-VIEW carries only digests, so the batch may still have to be fetched.
        if self.log.batch(label).is_some() {
            self.await_execution(batch);
        }
        self.update_view_timer(out);
        self.check_prepared(label, out);
    }

    /// Adds the requests of an accepted proposal to the pending ones, so that the view-change timer
    /// covers them.
    pub(crate) fn await_execution(&mut self, batch: &Batch) {
        for op in batch.iter() {
            if self.pending.contains(op) {
                // The request was already waiting here, so its execution will be evidence of a
                // backlog (see `may_extend_timer`).
                let queued = &mut self.queued_before_proposal;
                queued.retain(|older| older.session() != op.session());
                queued.push(*op);
            } else if self.service.is_unexecuted(*op) {
                self.pending.push(*op);
            }
        }
    }

    /// Logs a PREPARE, even if its PRE-PREPARE has not arrived yet. A PREPARE from the primary is
    /// ignored, because the PRE-PREPARE is already the primary's vote.
    #[inline(always)]
    pub(crate) fn on_prepare(
        &mut self,
        from: AuthenticatedSender,
        label: Label,
        out: &mut Out<Pbft>,
    ) {
        let from_primary = from.sender() == self.primary()
            && !skips!(
                self.context,
                flaw::COUNTS_PRIMARY,
                [
                    from = from.sender(),
                    slot = label.sequence,
                    value = OmissionDetail::Digest(label.digest)
                ]
            );
        if from_primary || !self.is_replica(from.sender()) {
            return;
        }
        let needed = self.context.quorums.prepares();
        let label = self.vote_label(from, label);
        let Some(slot) = self.log.slot(label.sequence) else {
            return;
        };
        let vote_count = slot.prepares.add(label.digest, from);
        if vote_count >= needed && slot.stage == Stage::PrePrepared {
            self.check_prepared(label, out);
        }
    }

    /// Multicasts COMMIT(v, n, d, i) if the predicate *prepared* holds: the log has the
    /// PRE-PREPARE, and Q - 1 (the paper's 2f) matching PREPAREs from different backups.
    ///
    /// Any two quorums share a correct replica, so no other digest can be prepared at (v, n).
    pub(crate) fn check_prepared(&mut self, label: Label, out: &mut Out<Pbft>) {
        let needed = self.context.quorums.prepares();
        let sender = self.context.sender();
        let Some(slot) = self.log.slot(label.sequence) else {
            return;
        };
        let batch = match &slot.accepted {
            Some((accepted, batch)) if *accepted == label.digest => batch.clone(),
            _ => return,
        };
        if slot.prepares.count(label.digest) < needed {
            return;
        }
        slot.stage = Stage::Prepared;
        let witnessed = slot.witnessed.get_or_insert(Witnessed::proposal(label));
        witnessed.is_prepared = true;
        // A quorum of one needs no PREPARE at all.
        let nobody = Voters::default();
        let voters = slot.prepares.of(label.digest).unwrap_or(&nobody);
        // The PRE-PREPARE is the primary's vote.
        let votes = voters.count() + 1;
        // Only the broken variants treat a prepared request as committed.
        let skip_commit = self.context.settings.without_commit
            || skips!(
                self.context,
                flaw::EXECUTES_EARLY,
                [
                    slot = label.sequence,
                    value = OmissionDetail::Digest(label.digest),
                    count = slot.commits.count(label.digest) + 1
                ]
            );
        if skip_commit {
            slot.committed = Some(Committed::new(label, batch.clone(), voters));
        }
        // The certificate outlives this view: a VIEW-CHANGE carries it to the next (section 4.4).
        let certificate = Prepared::new(label, batch, voters);
        let previous_certificate = slot.prepared.replace(certificate);
        slot.commits.add(label.digest, sender);
        self.journal_write(Write::Prepared(label.sequence, previous_certificate));
        out.record_rule(rules::PREPARED, label);
        out.claim(Claim::Reached {
            stage: PREPARED,
            label,
            votes,
        });
        if self.context.settings.without_commit {
            self.execute_ready(out);
            return;
        }
        out.multicast(Msg::Commit(label));
        // Tentative execution must wait until all earlier requests have executed.
        if self.context.settings.tentative
            && label.sequence == self.last_executed + 1
            && let Some(batch) = self.log.batch(label).cloned()
        {
            self.execute_tentatively(label, &batch, out);
        }
        if skip_commit {
            self.execute_ready(out);
        }
        // The others' COMMITs may have arrived first.
        self.check_committed_local(label, out);
    }
}

/// The commit phase.
impl Replica {
    /// Logs a COMMIT, even before this replica is prepared.
    #[inline(always)]
    pub(crate) fn on_commit(
        &mut self,
        from: AuthenticatedSender,
        label: Label,
        out: &mut Out<Pbft>,
    ) {
        if !self.is_replica(from.sender()) {
            return;
        }
        let quorum = self.quorum();
        let weak_quorum = self.context.quorums.weak();
        let label = self.vote_label(from, label);
        let Some(slot) = self.log.slot(label.sequence) else {
            return;
        };
        let vote_count = slot.commits.add(label.digest, from);
        if vote_count >= quorum && slot.stage == Stage::Prepared {
            self.check_committed_local(label, out);
            return;
        }
        // Not in the paper: check for two signs that this replica has been left out, and must catch
        // up.
        let others_commit_without_it = vote_count == quorum && slot.stage < Stage::Prepared;
        let is_other_digest = |accepted| accepted != label.digest;
        let others_prepared_another =
            vote_count == weak_quorum && slot.digest().is_some_and(is_other_digest);
        if others_commit_without_it || others_prepared_another {
            self.update_catch_up_timer(out);
        }
    }

    /// Commits a request and executes what is ready, if the predicate *committed-local* holds: the
    /// request is prepared, and the log has Q (the paper's 2f + 1) matching COMMITs, including this
    /// replica's own.
    ///
    /// At least f + 1 correct replicas are then prepared, which is the predicate *committed*. Every
    /// quorum of VIEW-CHANGEs includes one of them, so the request keeps its sequence number
    /// (section 4.5.1).
    fn check_committed_local(&mut self, label: Label, out: &mut Out<Pbft>) {
        let quorum = self.quorum();
        let Some(slot) = self.log.slot(label.sequence) else {
            return;
        };
        if slot.digest() != Some(label.digest) || slot.commits.count(label.digest) < quorum {
            return;
        }
        debug_assert!(
            slot.stage >= Stage::Prepared,
            "committed-local implies prepared"
        );
        slot.stage = Stage::Committed;
        let witnessed = slot.witnessed.get_or_insert(Witnessed::proposal(label));
        witnessed.is_committed = true;
        let votes = slot.commits.count(label.digest);
        // After a view change a request commits again, and keeps its first certificate.
        if slot.committed.is_none()
            && let Some((_, batch)) = &slot.accepted
            && let Some(voters) = slot.commits.of(label.digest)
        {
            slot.committed = Some(Committed::new(label, batch.clone(), voters));
            self.journal_write(Write::Committed(label.sequence));
        }
        out.record_rule(rules::COMMITTED, label);
        out.claim(Claim::Reached {
            stage: COMMITTED,
            label,
            votes,
        });
        self.execute_ready(out);
    }
}

/// A fast path for the simulator, which does not change the protocol's behaviour.
impl Replica {
    /// Counts a matching PREPARE or COMMIT that completes no quorum. Most votes are of this kind,
    /// and need no full step because they have no other effect.
    ///
    /// Returns false, without counting the vote, if the message needs its full handler.
    #[inline(always)]
    pub(crate) fn absorb(&mut self, from: AuthenticatedSender, msg: &Msg) -> bool {
        let (label, is_commit) = match msg {
            Msg::Prepare(label) if from.sender() != self.primary() => (label, false),
            Msg::Commit(label) => (label, true),
            _ => return false,
        };
        if !self.active || label.view != self.view || !self.is_replica(from.sender()) {
            return false;
        }
        let quorum = self.quorum();
        let Some(slot) = self.log.get_mut(label.sequence) else {
            return false;
        };
        if matches!(slot.accepted, Some((accepted, _)) if accepted != label.digest) {
            return false;
        }
        let (tally, stage_at_quorum) = if is_commit {
            (&mut slot.commits, Stage::Committed)
        } else {
            (&mut slot.prepares, Stage::Prepared)
        };
        // The tally does not yet include this vote. For a PREPARE, it also omits the primary's
        // vote, which is the PRE-PREPARE.
        let uncounted = if is_commit { 1 } else { 2 };
        match tally.first_for(label.digest) {
            Some(voters)
                if voters.count() + uncounted < quorum || slot.stage >= stage_at_quorum =>
            {
                voters.insert(from);
                true
            }
            _ => false,
        }
    }
}

/// Broken variants, which show what a rule is for. Correct pBFT needs none of this.
impl Replica {
    /// Gives each pending request the next sequence number that is free at this replica. Only the
    /// variant without PRE-PREPARE does this.
    pub(super) fn sequence_locally(&mut self, out: &mut Out<Pbft>) {
        for op in self.pending.clone() {
            let batch: Batch = [op].into();
            let digest = digest(&batch);
            // Skip a request that already has a sequence number.
            let mut slots = self.log.after(self.last_executed).iter();
            if !self.active || slots.any(|slot| slot.digest() == Some(digest)) {
                continue;
            }
            let is_free = |sequence: &u64| self.log.get(*sequence).and_then(Slot::digest).is_none();
            let mut window = self.last_executed + 1..=self.log.high_watermark();
            let Some(sequence) = window.find(is_free) else {
                return;
            };
            let label = self.label(sequence, digest);
            self.log.store(label, &batch);
            if self.is_primary() {
                self.log_pre_prepare(label, batch);
                self.check_prepared(label, out);
            } else {
                self.send_prepare(label, &batch, out);
            }
        }
    }

    /// Returns the label under which a vote is counted. This is the vote's own label, except with
    /// the deliberate bug `IGNORES_DIGESTS`.
    #[inline]
    fn vote_label(&self, from: AuthenticatedSender, label: Label) -> Label {
        if !self.context.flawed(flaw::IGNORES_DIGESTS) {
            return label;
        }
        let accepted = self.log.get(label.sequence).and_then(Slot::digest);
        match accepted {
            Some(digest) if self.ignores_digest(flaw::IGNORES_DIGESTS, from, label, digest) => {
                Label { digest, ..label }
            }
            _ => label,
        }
    }

    /// Returns whether the deliberate bug `rule` lets a message count although its digest differs
    /// from `accepted`.
    #[cold]
    fn ignores_digest(
        &self,
        rule: &str,
        from: AuthenticatedSender,
        label: Label,
        accepted: u64,
    ) -> bool {
        skips!(
            self.context,
            rule,
            label.digest != accepted,
            [
                from = from.sender(),
                slot = label.sequence,
                value = OmissionDetail::Digest(label.digest),
                own = OmissionDetail::Digest(accepted)
            ]
        )
    }
}

#[cfg(test)]
mod tests;
