//! Completes a view change by sending, validating and processing NEW-VIEW (section 4.4).
//!
//! The new primary must carry over every request that may have committed in an earlier view. It
//! collects a quorum of VIEW-CHANGEs, proposes again what they report as prepared, and fills any
//! gaps with null requests.
//!
//! As in the paper, V is a NEW-VIEW's set of VIEW-CHANGEs (`changes`), and O is its set of
//! PRE-PREPAREs (`proposals`). O follows from V alone, so each backup recomputes O and need not
//! trust the new primary. `view_change.rs` covers the steps that come before.

use super::view_change::is_valid_view_change;
use super::{Replica, primary};
use crate::certificate::Prepared;
use crate::message::{Msg, NewView, Proposal, ViewChange, view_label};
use crate::{Pbft, Timer, flaw, rules};
use litemap::LiteMap;
use quorumscope_bft::request::request_label;
use quorumscope_engine::base::quorum::Quorums;
use quorumscope_engine::base::sorted::distinct;
use quorumscope_engine::model::protocol::{Claim, Op, Out, Signed};

/// Computes the PRE-PREPAREs O from the VIEW-CHANGEs V, and returns them together with min-s, the
/// latest stable checkpoint in V.
///
/// A request that has committed anywhere is prepared at a correct sender in V, and no higher view
/// has prepared another request at its sequence number. O therefore keeps the request at that
/// number (section 4.5.1).
fn compute_pre_prepares(changes: &[Signed<ViewChange>]) -> (u64, Vec<Proposal>) {
    // Step 1: min-s is the latest stable checkpoint, and max-s the highest prepared number.
    let checkpoints = changes.iter().map(|change| change.body().stable.sequence());
    let min_s = checkpoints.max().unwrap_or(0);
    let certificates = highest_certificates(changes);
    let max_s = certificates.last().map_or(min_s, |(sequence, _)| *sequence);

    // Step 2: each number between them gets what was prepared in the highest view. If nothing was,
    // it gets the null request, because a gap would block execution.
    let proposals = (min_s + 1..=max_s).map(|sequence| match certificates.get(&sequence) {
        Some(certificate) => Proposal {
            sequence,
            digest: certificate.label().digest,
            batch: certificate.batch().clone(),
        },
        None => Proposal::null(sequence),
    });
    (min_s, proposals.collect())
}

/// Returns, for each sequence number, the prepared certificate of the highest view in V.
fn highest_certificates(changes: &[Signed<ViewChange>]) -> LiteMap<u64, &Prepared> {
    let mut highest: LiteMap<u64, &Prepared> = LiteMap::new();
    for certificate in changes.iter().flat_map(|change| &change.body().prepared) {
        let label = certificate.label();
        let known = highest.get(&label.sequence);
        if known.is_none_or(|known| known.label().view < label.view) {
            highest.insert(label.sequence, certificate);
        }
    }
    highest
}

/// Returns whether V is a quorum of valid VIEW-CHANGEs for the view, and O is exactly what follows
/// from V.
pub(crate) fn is_valid_new_view(new_view: &NewView, quorums: Quorums, window: u64) -> bool {
    let changes = &new_view.changes;
    let signers = distinct(changes.iter().map(|change| change.by().0.into()));
    let is_quorum = signers as u32 >= quorums.quorum && signers == changes.len();
    let is_valid = |change: &Signed<ViewChange>| {
        u32::from(change.by().0) < quorums.n
            && change.body().view == new_view.view
            && is_valid_view_change(change.body(), quorums, window)
    };
    if !is_quorum || !changes.iter().all(is_valid) {
        return false;
    }
    let (_, expected) = compute_pre_prepares(changes);
    new_view.proposals == expected
}

impl Replica {
    /// Multicasts NEW-VIEW(v + 1, V, O) as the new primary, and enters the view. V has at least Q
    /// VIEW-CHANGEs: the paper's 2f from other replicas, and the primary's own.
    pub(crate) fn send_new_view(&mut self, out: &mut Out<Pbft>) {
        let changes: Vec<_> = self
            .view_changes
            .values()
            .filter(|change| change.body().view == self.view)
            .cloned()
            .collect();
        debug_assert!(
            self.is_primary() && !self.active,
            "only the primary of a pending view sends NEW-VIEW"
        );
        debug_assert!(
            changes.len() >= self.quorum() as usize,
            "a NEW-VIEW carries a quorum of VIEW-CHANGEs"
        );
        let (min_s, mut proposals) = compute_pre_prepares(&changes);
        // This deliberate bug starts O at the primary's own checkpoint instead of at min-s.
        if self.context.flawed(flaw::OWN_START) && self.log.low_watermark() < min_s {
            let nulls = (self.log.low_watermark() + 1..=min_s).map(Proposal::null);
            proposals = nulls.chain(proposals).collect();
        }
        let new_view = self.context.sign(NewView {
            view: self.view,
            changes,
            proposals,
        });
        out.record_rule(rules::NEW_VIEW, self.label(0, 0));
        out.multicast(Msg::NewView(new_view.clone()));
        self.enter_view(&new_view, out);
    }

    /// Handles a NEW-VIEW at a backup, which enters the view if the view's primary has signed the
    /// message, and V and O are valid.
    pub(crate) fn on_new_view(&mut self, new_view: &Signed<NewView>, out: &mut Out<Pbft>) {
        let body = new_view.body();
        let quorums = self.context.quorums;
        let is_newer = body.view > self.view || (body.view == self.view && !self.active);
        let is_from_its_primary = new_view.by() == primary(body.view, quorums.n);
        // After a primary has lost its disk, a STATE-REPLY can bring back its own NEW-VIEW. The
        // primary no longer knows what it proposed in that view, so it must not lead the view
        // again.
        let is_own = new_view.by() == self.id();
        if !is_newer || !is_from_its_primary || is_own {
            return;
        }
        if is_valid_new_view(body, quorums, self.context.settings.window) {
            out.record_rule(rules::ENTER, view_label(body.view));
            self.journal_view();
            self.enter_view(new_view, out);
        } else {
            // If the timer is waiting for this view, it keeps running, and its expiry replaces this
            // primary too.
            out.record_rule(rules::REJECT_VIEW, view_label(body.view));
            self.rejected_view = Some(new_view.clone());
        }
    }

    /// Enters the view that a valid NEW-VIEW opens, as the primary or as a backup.
    fn enter_view(&mut self, new_view: &Signed<NewView>, out: &mut Out<Pbft>) {
        let body = new_view.body();
        debug_assert!(
            body.view >= self.view,
            "a replica never enters an earlier view"
        );
        let old_view = self.new_view.as_ref().map_or(0, |old| old.body().view);
        let was_primary = primary(old_view, self.context.quorums.n) == self.id();

        // Forget the old view. `active` stays false until O is processed, so that nothing new is
        // proposed first.
        self.view = body.view;
        self.active = false;
        self.new_view = Some(new_view.clone());
        self.tentative = None;
        self.backoff_count = 0;
        self.view_changes
            .retain(|_, change| change.body().view > body.view);
        self.log.leave_view();
        self.proposed.fill(0);
        self.stop_view_timer(out);
        out.cancel_timer(Timer::Retransmit);
        out.claim(Claim::Entered {
            round: self.view,
            leader: Some(self.primary()),
        });

        // Adopt the checkpoint and the proposals that the NEW-VIEW carries.
        self.adopt_checkpoint(body, out);
        let max_s = body.proposals.last().map_or(0, |last| last.sequence);
        self.next_sequence = max_s.max(self.log.low_watermark()) + 1;
        self.process_pre_prepares(body, out);
        let unknown = self.unknown_to_primary(was_primary);

        // Resume normal-case operation.
        self.active = true;
        self.fetch_missing(body, out);
        self.process_buffered(out);
        self.retransmit_checkpoints(out);
        self.update_view_timer(out);
        self.propose_pending(out);
        if !self.is_primary() {
            self.relay_pending(&unknown, out);
        }
    }

    /// Returns the pending requests that the new primary may lack, because they were not carried
    /// over and their clients have not sent them to all replicas. `was_primary` says whether this
    /// replica led the view that it last entered.
    fn unknown_to_primary(&self, was_primary: bool) -> Vec<Op> {
        let may_be_unknown = |op: &Op| {
            let client = self.service.client_index(*op);
            let is_carried_over = client.is_some_and(|client| self.proposed[client] >= op.number);
            !is_carried_over && (was_primary || !self.from_clients.contains(op))
        };
        Vec::from_iter(self.pending.iter().copied().filter(may_be_unknown))
    }

    /// Relays to the new primary each of `requests` that is still pending. This step is not in the
    /// paper.
    ///
    /// A client first sends its request only to the primary, and a faulty primary may pass it on to
    /// only some backups. Without the relay, their timers would depose the new primary over a
    /// request that it never received.
    fn relay_pending(&self, requests: &[Op], out: &mut Out<Pbft>) {
        for op in requests.iter().filter(|op| self.pending.contains(op)) {
            out.record_rule(rules::RELAY, request_label(*op));
            out.send(self.primary(), Msg::Relay(*op));
        }
    }

    /// Adopts the stable checkpoint at min-s, if it is newer than this replica's own. A replica
    /// that lacks the checkpoint's state gets it later by a state transfer.
    fn adopt_checkpoint(&mut self, new_view: &NewView, out: &mut Out<Pbft>) {
        let proofs = new_view.changes.iter().map(|change| &change.body().stable);
        let Some(newest) = proofs.max_by_key(|proof| proof.sequence()) else {
            return;
        };
        if let Some(snapshot) = self.matching_snapshot(newest) {
            self.make_stable(newest.clone(), snapshot, out);
        } else {
            self.advance_watermarks(newest.clone(), out);
        }
        self.required_checkpoint = self.required_checkpoint.max(newest.sequence());
    }

    /// Runs the normal-case protocol for each PRE-PREPARE in O. A replica votes even for requests
    /// that it has executed, since others may need its vote, but does not execute them again.
    fn process_pre_prepares(&mut self, new_view: &NewView, out: &mut Out<Pbft>) {
        let is_primary = self.is_primary();
        for proposal in &new_view.proposals {
            let label = self.label(proposal.sequence, proposal.digest);
            if let Some(batch) = self.find_batch(label) {
                self.mark_proposed(&batch);
                self.log.store(label, &batch);
            }
            // This replica's own stable checkpoint may be newer than min-s, in which case the slot
            // is already discarded.
            if self.log.slot(label.sequence).is_none() {
                continue;
            }
            if is_primary {
                self.log_pre_prepare(label, proposal.batch.clone());
                self.check_prepared(label, out);
            } else {
                self.send_prepare(label, &proposal.batch, out);
            }
        }
    }
}

#[cfg(test)]
mod tests;
