//! Takes checkpoints, which let a replica discard the old part of its log (section 4.3).
//!
//! A replica may discard a request only once it can prove to others that the state after that
//! request is correct. At regular intervals, each replica therefore announces the digest of its
//! state. A checkpoint becomes *stable* when a quorum has announced the same digest. The stable
//! checkpoint also sets the *watermarks* h and H, between which the replica accepts sequence
//! numbers.
//!
//! `take_checkpoint` announces a state, `on_checkpoint` collects the votes, `try_stable` looks for
//! a quorum, and `advance_watermarks` discards the log.

use super::log::Tally;
use super::{LastReply, Replica};
use crate::certificate::CheckpointProof;
use crate::message::Msg;
use crate::{Pbft, rules};
use litemap::LiteMap;
use quorumscope_bft::service::Service;
use quorumscope_bft::store::Store;
use quorumscope_engine::base::rng::mix;
use quorumscope_engine::model::protocol::{AuthenticatedSender, NodeId, Out};
use std::rc::Rc;

/// The state of the service after a sequence number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Snapshot {
    /// The last sequence number that the state includes.
    pub sequence: u64,
    /// The hash chain of the executed writes.
    pub state: u64,
    /// The values of the keys.
    pub store: Store,
    /// The last reply to each client.
    pub last_replies: Vec<LastReply>,
}

impl Snapshot {
    /// Returns the state before any request is executed.
    pub(crate) fn initial(clients: usize) -> Self {
        Self {
            sequence: 0,
            state: 0,
            store: Store::default(),
            last_replies: vec![LastReply::default(); clients],
        }
    }

    /// Returns the digest that CHECKPOINT messages carry.
    #[must_use]
    pub fn digest(&self) -> u64 {
        let mut hash = mix(self.state ^ self.sequence);
        for reply in &self.last_replies {
            hash = mix(hash ^ u64::from(reply.number)) ^ reply.result;
        }
        self.store.digest(hash)
    }

    /// Puts a service into this state.
    pub(crate) fn restore(&self, service: &mut Service) {
        service.state = self.state;
        service.store.clone_from(&self.store);
        service.last_replies.clone_from(&self.last_replies);
    }
}

/// A state, with the proof that a quorum has reached it.
#[derive(Clone, Debug)]
pub(crate) struct StableCheckpoint {
    pub(crate) proof: CheckpointProof,
    pub(crate) snapshot: Rc<Snapshot>,
}

/// A replica's checkpoints, and the CHECKPOINT votes that it has received.
#[derive(Clone, Debug)]
pub(crate) struct Checkpoints {
    /// The last stable checkpoint whose state the replica has.
    pub(crate) stable: StableCheckpoint,
    /// The proof of the checkpoint at the low watermark. The replica may still lack that
    /// checkpoint's state.
    pub(crate) latest_proof: CheckpointProof,
    /// The replica's own checkpoints that are not stable yet, oldest first.
    unstable: Vec<Rc<Snapshot>>,
    /// The CHECKPOINTs for each sequence number, up to `Log::horizon`.
    votes: LiteMap<u64, Tally>,
    /// The sequence number and digest of each replica's highest vote above `Log::horizon`. One vote
    /// per replica is enough to reveal a lag, and keeps a faulty replica from filling the memory.
    far_votes: LiteMap<NodeId, (u64, u64)>,
}

impl Checkpoints {
    pub(crate) fn new(snapshot: Rc<Snapshot>) -> Self {
        Self {
            stable: StableCheckpoint {
                proof: CheckpointProof::default(),
                snapshot,
            },
            latest_proof: CheckpointProof::default(),
            unstable: Vec::new(),
            votes: LiteMap::new(),
            far_votes: LiteMap::new(),
        }
    }

    /// Returns a copy that has only the stable checkpoint.
    pub(crate) fn stable_only(&self) -> Self {
        Self {
            stable: self.stable.clone(),
            latest_proof: self.stable.proof.clone(),
            ..Self::new(self.stable.snapshot.clone())
        }
    }

    /// Returns the part that survives a restart: the stable checkpoint, and the unstable
    /// checkpoints up to `executed` with the replica's own votes.
    pub(crate) fn persisted(&self, executed: u64, replica: AuthenticatedSender) -> Self {
        let mut kept = self.stable_only();
        kept.latest_proof = self.latest_proof.clone();
        for snapshot in &self.unstable {
            if snapshot.sequence <= executed {
                kept.add_vote(snapshot.sequence, snapshot.digest(), replica);
                kept.unstable.push(snapshot.clone());
            }
        }
        kept
    }

    fn add_vote(&mut self, sequence: u64, digest: u64, voter: AuthenticatedSender) {
        self.votes.entry(sequence).or_default().add(digest, voter);
    }

    /// Returns whether at least `weak` (f + 1) replicas sent matching CHECKPOINTs for a sequence
    /// number above `executed`. At least one of them is correct, so that state really exists.
    pub(crate) fn has_weak_certificate_above(&self, executed: u64, weak: u32) -> bool {
        let has_near_certificate = self
            .votes
            .iter()
            .filter(|(sequence, _)| **sequence > executed)
            .flat_map(|(_, tally)| tally.all())
            .any(|(_, voters)| voters.count() >= weak);
        let is_far_certificate = |vote: &(u64, u64)| {
            let (sequence, _) = *vote;
            let matching = self.far_votes.values().filter(|other| *other == vote);
            sequence > executed && matching.count() >= weak as usize
        };
        has_near_certificate || self.far_votes.values().any(is_far_certificate)
    }

    /// Discards snapshots and votes up to a new stable checkpoint.
    fn collect_garbage(&mut self, proof: CheckpointProof) {
        let sequence = proof.sequence();
        self.unstable
            .retain(|snapshot| snapshot.sequence > sequence);
        self.votes.retain(|voted, _| *voted > sequence);
        self.latest_proof = proof;
    }
}

impl Replica {
    /// Takes a checkpoint and multicasts CHECKPOINT(n, d, i), if the last executed number n is a
    /// multiple of the checkpoint interval.
    pub(crate) fn take_checkpoint(&mut self, out: &mut Out<Pbft>) {
        let sequence = self.last_executed;
        if !sequence.is_multiple_of(self.context.settings.checkpoint_interval) {
            return;
        }
        let snapshot = Snapshot {
            sequence,
            state: self.service.state,
            store: self.service.store.clone(),
            last_replies: self.service.last_replies.clone(),
        };
        let digest = snapshot.digest();
        self.checkpoints.unstable.push(Rc::new(snapshot));
        out.record_rule(rules::CHECKPOINT, self.label(sequence, digest));
        out.multicast(Msg::Checkpoint { sequence, digest });
        let own_signature = self.context.sender();
        self.checkpoints.add_vote(sequence, digest, own_signature);
        self.try_stable(sequence, digest, out);
    }

    /// Resends CHECKPOINT for unstable checkpoints. If those messages were lost, a full window
    /// would block the service forever.
    pub(crate) fn retransmit_checkpoints(&self, out: &mut Out<Pbft>) {
        for snapshot in &self.checkpoints.unstable {
            let sequence = snapshot.sequence;
            let digest = snapshot.digest();
            out.record_rule(rules::CHECKPOINT, self.label(sequence, digest));
            out.multicast(Msg::Checkpoint { sequence, digest });
        }
    }

    /// Logs a CHECKPOINT. Checkpoints belong to no view, so the vote also counts during a view
    /// change.
    pub(crate) fn on_checkpoint(
        &mut self,
        from: AuthenticatedSender,
        sequence: u64,
        digest: u64,
        out: &mut Out<Pbft>,
    ) {
        let interval = self.context.settings.checkpoint_interval;
        if sequence <= self.log.low_watermark()
            || !sequence.is_multiple_of(interval)
            || !self.is_replica(from.sender())
        {
            return;
        }
        if sequence > self.log.horizon() {
            let vote = self.checkpoints.far_votes.entry(from.sender()).or_default();
            *vote = (*vote).max((sequence, digest));
        } else {
            self.checkpoints.add_vote(sequence, digest, from);
            self.try_stable(sequence, digest, out);
        }
        // The sender is more than one checkpoint ahead, so this replica may be behind.
        if sequence > self.last_executed + interval {
            self.update_catch_up_timer(out);
        }
    }

    /// Makes a checkpoint stable once Q (the paper's 2f + 1) CHECKPOINTs match this replica's own
    /// snapshot. The matching votes become the checkpoint's proof.
    fn try_stable(&mut self, sequence: u64, digest: u64, out: &mut Out<Pbft>) {
        let tally = self.checkpoints.votes.get(&sequence);
        let Some(voters) = tally.and_then(|tally| tally.of(digest)) else {
            return;
        };
        if voters.count() < self.quorum() {
            return;
        }
        let proof = CheckpointProof::new(sequence, digest, voters);
        if self.last_executed < sequence {
            // Keep the log, because this replica may yet reach that state by itself.
            self.update_catch_up_timer(out);
        } else if let Some(snapshot) = self.matching_snapshot(&proof) {
            self.make_stable(proof, snapshot, out);
        }
    }

    /// Records a checkpoint as stable, and moves the watermarks to it.
    pub(crate) fn make_stable(
        &mut self,
        proof: CheckpointProof,
        snapshot: Rc<Snapshot>,
        out: &mut Out<Pbft>,
    ) {
        debug_assert!(
            snapshot.sequence == proof.sequence() && snapshot.digest() == proof.digest(),
            "a stable checkpoint matches its proof"
        );
        self.checkpoints.stable = StableCheckpoint {
            proof: proof.clone(),
            snapshot,
        };
        // No restart loses a stable checkpoint, so earlier writes are never undone.
        self.journal.clear();
        self.advance_watermarks(proof, out);
    }

    /// Discards the log and the older checkpoints up to a stable checkpoint, and moves the
    /// watermarks h and H.
    ///
    /// The watermarks move even if this replica lacks the checkpoint's state. The replica can then
    /// vote in a new view at once, and catch up meanwhile (section 4.4).
    pub(crate) fn advance_watermarks(&mut self, proof: CheckpointProof, out: &mut Out<Pbft>) {
        if proof.sequence() <= self.log.low_watermark() {
            return;
        }
        out.record_rule(rules::STABLE, self.label(proof.sequence(), proof.digest()));
        self.log.collect_garbage(proof.sequence());
        self.next_sequence = self.next_sequence.max(proof.sequence() + 1);
        self.checkpoints.collect_garbage(proof);
        self.window_advanced = true;
        // The primary may have been waiting at the old high watermark.
        self.propose_pending(out);
    }

    /// Returns this replica's own unstable checkpoint that matches `proof`, if there is one.
    pub(crate) fn matching_snapshot(&self, proof: &CheckpointProof) -> Option<Rc<Snapshot>> {
        let unstable = &self.checkpoints.unstable;
        let candidate = unstable
            .iter()
            .find(|snapshot| snapshot.sequence == proof.sequence())?;
        (candidate.digest() == proof.digest()).then(|| candidate.clone())
    }
}

#[cfg(test)]
mod tests;
