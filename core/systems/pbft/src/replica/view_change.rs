//! Starts a view change, in which the replicas replace a primary that they suspect (sections 4.4,
//! 4.5.2).
//!
//! A backup whose timer expires stops voting, and multicasts a VIEW-CHANGE with the requests that
//! it has prepared. A replica also joins in without a timeout, once f + 1 others have asked. When
//! the next primary has a quorum of VIEW-CHANGEs, it opens the new view.
//!
//! In the code, `update_view_timer` starts the timer, and `on_view_timeout` calls
//! `start_view_change`. `on_view_change` collects the messages until `check_view_change_quorums`
//! lets the new primary call `send_new_view`. Backups accept the result in `on_new_view`. The last
//! two are in `new_view.rs`.
//!
//! The end of this file handles lost messages. Section 6.1 repeats VIEW-CHANGE until a NEW-VIEW
//! arrives. The backoff and the repetition of NEW-VIEW are additions to the paper.

use super::Replica;
use super::log::Stage;
use crate::certificate::Prepared;
use crate::message::{Msg, ViewChange, view_label};
use crate::{Pbft, Timer, flaw, rules};
use quorumscope_engine::audit::Suspects;
use quorumscope_engine::base::quorum::Quorums;
use quorumscope_engine::model::omission::OmissionDetail;
use quorumscope_engine::model::protocol::{Claim, Label, NodeId, Out, Signed};
use quorumscope_engine::skips;

/// The number of rounds of retransmitted VIEW-CHANGEs that a new primary may leave unanswered
/// before it resends its NEW-VIEW.
const PATIENT_ROUNDS: u32 = 4;

/// Why a replica leaves its view.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Trigger {
    /// The replica's own timer has expired (section 4.4).
    Timeout,
    /// The replica joins f + 1 others that ask for a higher view (section 4.5.2).
    Join,
}

/// Returns whether a VIEW-CHANGE proves its checkpoint and each prepared certificate. A certificate
/// must be from an earlier view, and lie between the sender's watermarks.
pub(super) fn is_valid_view_change(change: &ViewChange, quorums: Quorums, window: u64) -> bool {
    let low_watermark = change.stable.sequence();
    change.stable.is_valid(quorums)
        && change.prepared.iter().all(|certificate| {
            let label = certificate.label();
            certificate.is_valid(quorums)
                && label.view < change.view
                && label.sequence > low_watermark
                && label.sequence <= low_watermark + window
        })
}

/// Sending VIEW-CHANGE.
impl Replica {
    /// Handles an overdue request or NEW-VIEW by starting a view change to v + 1, unless the timer
    /// may be extended (sections 4.4, 4.5.2).
    pub(crate) fn on_view_timeout(&mut self, out: &mut Out<Pbft>) {
        if self.may_extend_timer() {
            self.extend_timer(out);
            return;
        }
        // In an active view the replica waited for a request, and otherwise for NEW-VIEW.
        let rule = if self.active {
            rules::SUSPECT
        } else {
            rules::NEW_VIEW_TIMEOUT
        };
        out.record_rule(rule, self.label(self.last_executed, 0));
        // Record the suspicion for the audit. No other replica receives this notice.
        out.inform(&Suspects {
            node: self.primary(),
            view: self.view,
        });
        self.start_view_change(self.view + 1, Trigger::Timeout, out);
    }

    /// Leaves the current view, and multicasts VIEW-CHANGE for `view` (section 4.4).
    ///
    /// `self.view` advances at once, and `active` stays false until the NEW-VIEW arrives. The
    /// replica therefore prepares nothing more, and its VIEW-CHANGE remains a complete record of
    /// what it has prepared.
    fn start_view_change(&mut self, view: u32, trigger: Trigger, out: &mut Out<Pbft>) {
        debug_assert!(view > self.view, "a view change moves to a higher view");
        self.journal_view();
        self.stop_view_timer(out);
        self.view = view;
        self.active = false;
        self.view_change_attempts += 1;
        self.backoff_count = 0;
        // Tell the checkers that this replica asks for the view, and whether its own timer was the
        // cause.
        out.claim(Claim::RoundChangeRequested {
            round: view,
            timed_out: trigger == Trigger::Timeout,
        });
        let change = self.context.sign(self.build_view_change());
        self.view_changes.insert(self.id(), change.clone());
        out.multicast(Msg::ViewChange(change));
        out.set_timer(Timer::Retransmit, self.context.settings.view_timeout);
        // This replica's own VIEW-CHANGE may complete a quorum.
        self.check_view_change_quorums(out);
    }

    /// Builds VIEW-CHANGE(v + 1, n, C, P, i): the new view, the last stable checkpoint n with its
    /// proof C, and the prepared certificates P.
    fn build_view_change(&self) -> ViewChange {
        ViewChange {
            view: self.view,
            stable: self.checkpoints.latest_proof.clone(),
            prepared: self.prepared_certificates(),
        }
    }

    /// Returns the set P: the latest prepared certificate of each sequence number above the stable
    /// checkpoint.
    fn prepared_certificates(&self) -> Vec<Prepared> {
        self.log
            .iter()
            .filter_map(|(_, slot)| slot.prepared.clone())
            .filter(|certificate| !self.omits_certificate(certificate.label()))
            .collect()
    }

    /// Returns whether a deliberate bug omits this certificate from the VIEW-CHANGE.
    fn omits_certificate(&self, label: Label) -> bool {
        let omits = |rule: &str| {
            skips!(
                self.context,
                rule,
                [
                    next = self.view,
                    view = label.view,
                    slot = label.sequence,
                    value = OmissionDetail::Digest(label.digest)
                ]
            )
        };
        let is_from_older_view = label.view + 1 != self.view;
        omits(flaw::FORGETS_PREPARED) || (is_from_older_view && omits(flaw::LAST_VIEW_ONLY))
    }
}

/// Collecting VIEW-CHANGEs.
impl Replica {
    /// Handles a VIEW-CHANGE, and keeps it if it is valid and its view has not begun at this
    /// replica (section 4.4).
    pub(crate) fn on_view_change(&mut self, change: &Signed<ViewChange>, out: &mut Out<Pbft>) {
        let sender = change.by();
        let view = change.body().view;
        let quorums = self.context.quorums;
        if !self.is_replica(sender) || sender == self.id() {
            return;
        }
        if !is_valid_view_change(change.body(), quorums, self.context.settings.window) {
            // Ignore the message. If a certificate lacks votes, also note the rejection in the
            // trace.
            let mut certificates = change.body().prepared.iter();
            let unproved = certificates.find(|certificate| certificate.lacks_votes(quorums));
            if let Some(certificate) = unproved {
                out.record_rule(rules::REJECT_CHANGE, certificate.label());
            }
            return;
        }
        // The view has already begun, so the sender may have missed the NEW-VIEW.
        if view <= self.view && self.active {
            let is_retransmission = self.record_late_view_change(sender, view);
            if is_retransmission {
                self.resend_new_view(sender, view, out);
            }
            return;
        }
        // Keep only each sender's highest view, so that a faulty sender cannot fill the memory.
        let known = self.view_changes.get(&sender);
        let known_view = known.map(|known| known.body().view);
        if known_view.is_some_and(|known_view| known_view > view) {
            return;
        }
        self.view_changes.insert(sender, change.clone());
        if !self.awaiting_new_view && known_view != Some(view) {
            // The sender may need this replica's VIEW-CHANGE for a quorum, so reset the backoff.
            self.backoff_count = 0;
        }
        self.check_view_change_quorums(out);
    }

    /// Acts on the VIEW-CHANGEs received so far.
    ///
    /// If f + 1 replicas ask for higher views, this replica joins them. With a quorum for its own
    /// view, the new primary sends NEW-VIEW (section 4.4), and a backup starts its timer for that
    /// message (section 4.5.2).
    fn check_view_change_quorums(&mut self, out: &mut Out<Pbft>) {
        let requested = self.requested_views();
        if let Some(view) = self.view_to_join(requested) {
            out.record_rule(rules::JOIN, view_label(view));
            self.start_view_change(view, Trigger::Join, out);
            return;
        }
        if self.active {
            return;
        }
        let RequestedViews {
            for_this_view,
            for_higher_views,
            ..
        } = requested;
        if for_this_view >= self.quorum() {
            self.view_with_quorum = Some(self.view);
        }
        if for_this_view >= self.quorum() && self.is_primary() {
            self.send_new_view(out);
        } else if for_this_view + for_higher_views >= self.quorum() && !self.awaiting_new_view {
            // Unlike in the paper, higher views count too. Otherwise a replica that moved ahead
            // while its messages were lost would leave the others short of a quorum forever.
            self.start_new_view_timer(out);
        }
    }

    /// Returns the smallest higher view, if f + 1 replicas ask for higher views (section 4.5.2).
    ///
    /// At least one of those replicas is correct, so this replica need not wait for its own timer.
    /// The faulty replicas alone are too few to force a view change.
    fn view_to_join(&self, requested: RequestedViews) -> Option<u32> {
        let count = requested.for_higher_views;
        if count == 0 {
            return None;
        }
        let smallest = requested.smallest_higher_view;
        let needed = self.context.quorums.weak();
        let joins = count >= needed
            || skips!(
                self.context,
                flaw::JOINS_ONE,
                [view = smallest, count, needed]
            );
        joins.then_some(smallest)
    }

    /// Counts the replicas by the highest view that each has asked for. This runs for each of a
    /// view change's n² messages, so one pass computes all the counts.
    fn requested_views(&self) -> RequestedViews {
        let mut requested = RequestedViews {
            for_this_view: 0,
            for_higher_views: 0,
            smallest_higher_view: u32::MAX,
        };
        for change in self.view_changes.values() {
            let view = change.body().view;
            requested.for_this_view += u32::from(view == self.view);
            if view > self.view {
                requested.for_higher_views += 1;
                requested.smallest_higher_view = view.min(requested.smallest_higher_view);
            }
        }
        requested
    }
}

/// How many replicas ask for a replica's own view, and how many for higher views.
#[derive(Clone, Copy)]
struct RequestedViews {
    for_this_view: u32,
    for_higher_views: u32,
    /// The smallest of the higher views, or `u32::MAX` if no replica asks for one.
    smallest_higher_view: u32,
}

/// Retransmission.
impl Replica {
    /// Retransmits VIEW-CHANGE, in case that message or the NEW-VIEW was lost. If a request is
    /// pending, also requests state, because the other replicas may have stayed in the old view.
    pub(crate) fn retransmit_view_change(&mut self, out: &mut Out<Pbft>) {
        if skips!(self.context, flaw::NEVER_REPEATS, [view = self.view]) {
            return;
        }
        // Loss is not the likely cause if a quorum has been heard, or if requests still execute.
        // Then only the 1st, 2nd, 4th, 8th… expiry sends the message.
        let backs_off = self.awaiting_new_view || self.view_change_attempts == 0;
        if backs_off {
            self.backoff_count += 1;
        }
        if !backs_off || self.backoff_count.is_power_of_two() {
            out.record_rule(rules::REPEAT, self.label(0, 0));
            if let Some(own_view_change) = self.view_changes.get(&self.id()) {
                out.multicast(Msg::ViewChange(own_view_change.clone()));
            }
        }
        if !self.pending.is_empty() {
            self.request_state(out);
        }
        out.set_timer(Timer::Retransmit, self.context.settings.view_timeout);
    }

    /// Records a late VIEW-CHANGE, and returns whether it was seen before. A retransmission means
    /// that the sender missed the NEW-VIEW; a first copy may only be slow.
    fn record_late_view_change(&mut self, sender: NodeId, view: u32) -> bool {
        let new_view = self.new_view.as_ref().map(Signed::body);
        let is_in_new_view = new_view.is_some_and(|new_view| {
            new_view.view == view && new_view.changes.iter().any(|change| change.by() == sender)
        });
        if is_in_new_view || self.late_view_changes.contains(&(sender, view)) {
            return true;
        }
        self.late_view_changes.retain(|(other, _)| *other != sender);
        self.late_view_changes.push((sender, view));
        false
    }

    /// Resends NEW-VIEW to a replica that missed it, if this replica is the primary.
    ///
    /// Until a carried-over proposal is prepared, the first copies may still be queued on the
    /// primary's uplink. The primary then lets a few rounds of retransmissions pass, because more
    /// copies would delay its proposals.
    fn resend_new_view(&mut self, to: NodeId, view: u32, out: &mut Out<Pbft>) {
        let Some(new_view) = self.new_view.as_ref().filter(|_| self.is_primary()) else {
            return;
        };
        let first_proposal = new_view.body().proposals.first();
        let first_slot = first_proposal.and_then(|proposal| self.log.get(proposal.sequence));
        let may_be_queued = first_slot.is_some_and(|slot| slot.stage < Stage::Prepared);
        if may_be_queued && self.backoff_count < PATIENT_ROUNDS * self.context.quorums.n {
            self.backoff_count += 1;
            return;
        }
        out.record_rule(rules::RESEND_VIEW, view_label(view));
        out.send(to, Msg::NewView(new_view.clone()));
    }
}

#[cfg(test)]
mod tests;
