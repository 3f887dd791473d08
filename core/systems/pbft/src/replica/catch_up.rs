//! Lets a replica that has fallen behind catch up (sections 4.3, 4.4).
//!
//! A message that arrives early, for a later view or above the high watermark, is buffered and
//! retried later. If there is evidence that other replicas are ahead (`is_behind`), the replica
//! starts a timer, and then asks one peer after another for what it lacks. The answer carries
//! certificates, so the replica need not trust the peer.
//!
//! The paper only says that a replica obtains a missing request or checkpoint from another, and
//! checks it against its proof. The messages STATE-REQUEST and STATE-REPLY, and their timing, are
//! this implementation's own.

use super::Replica;
use super::checkpoint::StableCheckpoint;
use super::log::Slot;
use crate::message::{Msg, Progress, StateReply};
use crate::{Pbft, Timer, flaw, rules};
use quorumscope_engine::base::sorted::distinct;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{AuthenticatedSender, Claim, Label, NodeId, Out};
use quorumscope_engine::skips;
use std::rc::Rc;

impl Replica {
    /// Buffers a message of a future view or above the high watermark, up to a limit per sender.
    pub(crate) fn buffer_message(
        &mut self,
        from: AuthenticatedSender,
        msg: &Msg,
        label: &Label,
        out: &mut Out<Pbft>,
    ) {
        let is_for_future_view =
            label.view > self.view || (label.view == self.view && !self.active);
        let is_in_next_window = label.view == self.view
            && label.sequence > self.log.high_watermark()
            && label.sequence <= self.log.horizon();
        if !(is_for_future_view || is_in_next_window) || !self.is_replica(from.sender()) {
            return;
        }
        // Allow one message of each phase for a whole window, so that a faulty sender cannot fill
        // the memory.
        let limit = 3 * self.context.settings.window as usize;
        let from_sender = self.buffered.iter().filter(|(sender, _)| *sender == from);
        if from_sender.count() < limit {
            self.buffered.push((from, msg.clone()));
            self.update_catch_up_timer(out);
        }
    }

    /// Retries buffered messages after entering a view or advancing the watermarks.
    pub(crate) fn process_buffered(&mut self, out: &mut Out<Pbft>) {
        for (from, msg) in std::mem::take(&mut self.buffered) {
            self.receive(from, &msg, out);
        }
        self.update_catch_up_timer(out);
    }

    /// Retries buffered messages after the watermarks have advanced. The loop is needed because
    /// those messages may advance the watermarks again.
    #[cold]
    pub(crate) fn on_window_advanced(&mut self, out: &mut Out<Pbft>) {
        while std::mem::take(&mut self.window_advanced) && !self.buffered.is_empty() {
            self.process_buffered(out);
        }
    }

    /// Starts or cancels the catch-up timer, so that it runs exactly while this replica is behind.
    pub(crate) fn update_catch_up_timer(&mut self, out: &mut Out<Pbft>) {
        let is_behind = self.is_behind();
        if is_behind && !self.catch_up_timer_set {
            // The missing messages may only be late, so wait before asking. Half the timeout lets
            // the replica ask before it would suspect the primary.
            let half_timeout = Span(self.context.settings.view_timeout.0 / 2);
            out.set_timer(Timer::CatchUp, half_timeout);
        } else if !is_behind && self.catch_up_timer_set {
            out.cancel_timer(Timer::CatchUp);
            self.state_requests = 0;
        }
        self.catch_up_timer_set = is_behind;
    }

    /// Returns whether this replica is recovering from a restart, or has evidence that other
    /// replicas are ahead.
    pub(crate) fn is_behind(&self) -> bool {
        let executed = self.last_executed;
        let weak_quorum = self.context.quorums.weak();
        let unexecuted = self.log.after(executed);
        self.recovery_replies.is_some()
            || self.required_checkpoint > executed
            || self
                .checkpoints
                .has_weak_certificate_above(executed, weak_quorum)
            || self.others_ahead()
            || unexecuted.iter().any(|slot| self.shows_lag(slot))
    }

    /// Returns whether an unexecuted slot waits for an earlier slot, lacks its batch, or is being
    /// committed without this replica.
    #[inline]
    fn shows_lag(&self, slot: &Slot) -> bool {
        slot.committed.is_some()
            || slot.missing().is_some()
            || slot.commits.all().any(|(digest, voters)| {
                // Among f + 1 COMMITs for another digest, one is from a correct replica. The digest
                // accepted here can then never be prepared.
                let conflicts = slot.digest().is_some_and(|accepted| accepted != *digest);
                let needed = if conflicts {
                    self.context.quorums.weak()
                } else {
                    self.quorum()
                };
                voters.count() >= needed
            })
    }

    /// Returns whether f + 1 replicas have sent messages for a higher view, or above the high
    /// watermark.
    fn others_ahead(&self) -> bool {
        if self.buffered.is_empty() {
            return false;
        }
        let is_ahead = |msg: &Msg| match msg {
            Msg::PrePrepare(label, _) | Msg::Prepare(label) | Msg::Commit(label) => {
                label.view > self.view || label.sequence > self.log.high_watermark()
            }
            _ => false,
        };
        let early_messages = self.buffered.iter().filter(|(_, msg)| is_ahead(msg));
        let senders = distinct(early_messages.map(|(from, _)| from.sender().0.into()));
        senders as u32 >= self.context.quorums.weak()
    }

    /// Requests state from the next peer, if this replica is still behind.
    pub(crate) fn on_catch_up_timeout(&mut self, out: &mut Out<Pbft>) {
        self.catch_up_timer_set = false;
        if !self.is_behind() {
            return;
        }
        self.request_state(out);
        self.update_catch_up_timer(out);
    }

    /// Sends STATE-REQUEST to the next peer, round robin. This also keeps a replica current when no
    /// other joins its view change.
    pub(crate) fn request_state(&mut self, out: &mut Out<Pbft>) {
        let n = self.context.quorums.n;
        // The offset runs from 1 to n - 1, which skips this replica unless it is the only one.
        let peers = n.saturating_sub(1).max(1);
        let offset = 1 + self.state_requests % peers;
        let peer = (u32::from(self.id().0) + offset) % n;
        self.state_requests += 1;
        self.request_state_from(NodeId(peer as u16), out);
    }

    pub(crate) fn request_state_from(&self, peer: NodeId, out: &mut Out<Pbft>) {
        if skips!(self.context, flaw::NEVER_ASKS, [slot = self.last_executed]) {
            return;
        }
        out.record_rule(
            rules::BEHIND,
            self.label(self.last_executed, self.service.state),
        );
        out.send(peer, self.state_request());
    }

    /// Requests state from all replicas, after a restart.
    pub(crate) fn broadcast_state_request(&mut self, out: &mut Out<Pbft>) {
        out.record_rule(
            rules::BEHIND,
            self.label(self.last_executed, self.service.state),
        );
        out.multicast(self.state_request());
        if !self.active {
            self.retransmit_view_change(out);
        }
        // The restart has cancelled all timers.
        self.catch_up_timer_set = false;
        self.update_catch_up_timer(out);
    }

    fn state_request(&self) -> Msg {
        Msg::StateRequest(self.progress())
    }

    /// Describes how far this replica has got, for a STATE-REQUEST or STATUS.
    pub(crate) fn progress(&self) -> Progress {
        Progress {
            executed: self.last_executed,
            view: self.view,
            active: self.active,
            batches: Rc::new(self.inventory()),
        }
    }

    /// Replies with the stable checkpoint, commit certificates, batches and NEW-VIEW that the
    /// requester lacks.
    pub(crate) fn on_state_request(
        &self,
        from: AuthenticatedSender,
        requester: &Progress,
        out: &mut Out<Pbft>,
    ) {
        let StableCheckpoint { proof, snapshot } = &self.checkpoints.stable;
        let lacks_snapshot = proof.sequence() > requester.executed;
        let lacks_new_view = self.in_newer_view(requester);
        let later_slots = self.log.iter_after(requester.executed);
        let committed = later_slots.filter_map(|(_, slot)| slot.committed.clone());
        let reply = StateReply {
            stable: (proof.clone(), lacks_snapshot.then(|| snapshot.clone())),
            committed: committed.collect(),
            batches: self.batches_for(requester),
            new_view: self.new_view.clone().filter(|_| lacks_new_view),
        };
        out.record_rule(
            rules::RETRANSMIT,
            self.label(self.last_executed, self.service.state),
        );
        out.send(from.sender(), Msg::StateReply(Rc::new(reply)));
    }

    /// Returns whether this replica is active in a view that `other` has not entered.
    pub(crate) const fn in_newer_view(&self, other: &Progress) -> bool {
        self.active && (self.view > other.view || (self.view == other.view && !other.active))
    }

    /// Validates and applies the checkpoint, commit certificates and NEW-VIEW of a STATE-REPLY.
    /// Each part carries its own proof, so one sender is enough, even a faulty one.
    pub(crate) fn on_state_reply(
        &mut self,
        from: AuthenticatedSender,
        reply: &StateReply,
        out: &mut Out<Pbft>,
    ) {
        if let Some(repliers) = &mut self.recovery_replies {
            repliers.insert(from);
            if repliers.count() >= self.context.quorums.weak() {
                self.recovery_replies = None;
            }
        }
        // Apply the parts from oldest to newest: the checkpoint, the commits above it, and then the
        // view.
        self.install_checkpoint(reply, out);
        for certificate in &reply.committed {
            if !certificate.is_valid(self.context.quorums) {
                continue;
            }
            if let Some(slot) = self.log.slot(certificate.label().sequence) {
                slot.committed.get_or_insert_with(|| certificate.clone());
            }
        }
        self.store_fetched(&reply.batches, out);
        self.execute_ready(out);
        if let Some(new_view) = &reply.new_view {
            self.on_new_view(new_view, out);
        }
    }

    /// Adopts the stable checkpoint of a STATE-REPLY, if a quorum has certified its digest.
    fn install_checkpoint(&mut self, reply: &StateReply, out: &mut Out<Pbft>) {
        let (proof, snapshot) = &reply.stable;
        if proof.sequence() < self.log.low_watermark() || !proof.is_valid(self.context.quorums) {
            return;
        }
        // A replica that has already reached this state needs only the proof.
        if self.last_executed >= proof.sequence() {
            if let Some(own_snapshot) = self.matching_snapshot(proof) {
                self.make_stable(proof.clone(), own_snapshot, out);
            }
            return;
        }
        let Some(snapshot) = snapshot else {
            return;
        };
        // A faulty sender can attach a false snapshot to a valid proof.
        if snapshot.sequence != proof.sequence() || snapshot.digest() != proof.digest() {
            let label = self.label(snapshot.sequence, snapshot.digest());
            out.record_rule(rules::REFUSE_STATE, label);
            return;
        }
        let label = self.label(proof.sequence(), proof.digest());
        out.record_rule(rules::TRANSFERRED, label);
        self.last_executed = snapshot.sequence;
        snapshot.restore(&mut self.service);
        self.pending.retain(|op| self.service.is_unexecuted(*op));
        // Tell the checkers about the state transfer, because it skips executions.
        out.claim(Claim::StateTransferred { label });
        self.make_stable(proof.clone(), snapshot.clone(), out);
        self.view_change_attempts = 0;
        self.update_view_timer(out);
    }
}

#[cfg(test)]
mod tests;
