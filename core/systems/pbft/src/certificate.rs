//! Defines certificates, with which a replica proves to others that enough replicas have voted for
//! something.
//!
//! pBFT has three kinds. A [`Prepared`] certificate carries a request across a view change. A
//! [`Committed`] certificate lets a lagging replica adopt a request whose votes it missed. A
//! [`CheckpointProof`] shows that a quorum has reached the same state.
//!
//! The simulator computes no real signatures. A certificate holds a set of `Voters` instead, which
//! is built from authenticated senders and so cannot be forged. A Byzantine replica can still send
//! a certificate with too few votes, so receivers check it with `is_valid`. Q is the quorum size
//! throughout.

use super::message::{Batch, digest, hex};
use super::replica::primary;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::base::quorum::Quorums;
use quorumscope_engine::model::protocol::{Label, Voters, value_name};
use serde_json::Value;
use std::rc::Rc;

/// A proposal and the replicas that voted for it. The value is immutable, so logs, messages and
/// simulation snapshots can share it.
#[derive(Debug)]
struct Votes {
    label: Label,
    /// The requests that the digest stands for, kept for observers. A replica executes only batches
    /// from `Slot::batches`.
    batch: Batch,
    voters: Voters,
}

impl Votes {
    fn new(label: Label, batch: Batch, voters: &Voters) -> Rc<Self> {
        let voters = voters.clone();
        Rc::new(Self {
            label,
            batch,
            voters,
        })
    }
}

/// Proof that a proposal was prepared: Q - 1 PREPAREs from backups (section 4.2).
#[derive(Clone, Debug)]
pub struct Prepared(Rc<Votes>);

impl Prepared {
    /// Builds a certificate from the PREPAREs in a replica's log.
    pub(super) fn new(label: Label, batch: Batch, voters: &Voters) -> Self {
        Self(Votes::new(label, batch, voters))
    }

    /// Returns the view, sequence number and digest that the votes are for.
    pub(super) fn label(&self) -> Label {
        self.0.label
    }

    pub(super) fn batch(&self) -> &Batch {
        &self.0.batch
    }

    pub(super) fn voters(&self) -> &Voters {
        &self.0.voters
    }

    /// Returns whether the certificate has fewer than Q - 1 votes.
    pub(super) fn lacks_votes(&self, quorums: Quorums) -> bool {
        self.0.voters.count() < quorums.prepares()
    }

    /// Returns whether Q - 1 backups voted, the primary did not, and the digest matches the batch.
    pub(super) fn is_valid(&self, quorums: Quorums) -> bool {
        !self.lacks_votes(quorums)
            && !self
                .0
                .voters
                .contains(primary(self.0.label.view, quorums.n))
            && digest(&self.0.batch) == self.0.label.digest
    }

    pub(super) fn describe(&self) -> Value {
        describe(&self.0)
    }
}

/// Proof that a proposal was committed: Q COMMITs.
#[derive(Clone, Debug)]
pub struct Committed(Rc<Votes>);

impl Committed {
    pub(super) fn new(label: Label, batch: Batch, voters: &Voters) -> Self {
        Self(Votes::new(label, batch, voters))
    }

    pub(super) fn label(&self) -> Label {
        self.0.label
    }

    pub(super) fn batch(&self) -> &Batch {
        &self.0.batch
    }

    pub(super) fn voters(&self) -> &Voters {
        &self.0.voters
    }

    /// Returns whether a quorum voted and the digest matches the batch.
    pub(super) fn is_valid(&self, quorums: Quorums) -> bool {
        self.0.voters.count() >= quorums.quorum && digest(&self.0.batch) == self.0.label.digest
    }

    pub(super) fn describe(&self) -> Value {
        describe(&self.0)
    }
}

/// Proof that a checkpoint is stable: Q matching CHECKPOINTs. The initial checkpoint, at sequence
/// number 0, needs no votes.
#[derive(Clone, Debug, Default)]
pub struct CheckpointProof {
    sequence: u64,
    digest: u64,
    voters: Voters,
}

impl CheckpointProof {
    pub(super) fn new(sequence: u64, digest: u64, voters: &Voters) -> Self {
        Self {
            sequence,
            digest,
            voters: voters.clone(),
        }
    }

    /// Returns the sequence number of the checkpoint.
    #[must_use]
    pub const fn sequence(&self) -> u64 {
        self.sequence
    }

    /// Returns the digest of the checkpointed state.
    #[must_use]
    pub const fn digest(&self) -> u64 {
        self.digest
    }

    pub(super) const fn voters(&self) -> &Voters {
        &self.voters
    }

    pub(super) const fn is_valid(&self, quorums: Quorums) -> bool {
        self.sequence == 0 || self.voters.count() >= quorums.quorum
    }

    pub(super) fn describe(&self) -> Value {
        object!({ "sequence": self.sequence, "state": hex(self.digest),
            "voters": self.voters.iter().collect::<Vec<_>>() })
    }
}

/// Returns a certificate's contents as JSON, for display.
fn describe(votes: &Votes) -> Value {
    let Votes {
        label,
        batch,
        voters,
    } = votes;
    object!({ "view": label.view, "sequence": label.sequence, "digest": hex(label.digest),
        "value": value_name(batch), "voters": voters.iter().collect::<Vec<_>>() })
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_engine::model::protocol::{AuthenticatedSender, NodeId, Op};
    use serde_json::json;
    use std::rc::Rc;

    const FOUR: Quorums = Quorums::byzantine(4);

    fn voters(ids: &[u16]) -> Voters {
        let mut voters = Voters::default();
        for id in ids {
            voters.insert(AuthenticatedSender::forged(NodeId(*id)));
        }
        voters
    }

    fn batch() -> Batch {
        let op = Op::plain(NodeId(4), 1, false);
        Rc::new([op])
    }

    fn label() -> Label {
        Label {
            view: 1,
            sequence: 3,
            digest: digest(&batch()),
        }
    }

    fn mislabelled() -> Label {
        Label {
            digest: 7,
            ..label()
        }
    }

    #[test]
    fn a_prepared_certificate_needs_q_minus_1_backups_and_the_batch_of_its_digest() {
        let is_valid =
            |label, ids: &[u16]| Prepared::new(label, batch(), &voters(ids)).is_valid(FOUR);
        assert!(is_valid(label(), &[2, 3]));
        assert!(!is_valid(label(), &[2]), "one vote is too few");
        assert!(
            !is_valid(label(), &[1, 2, 3]),
            "the primary of view 1 sends no PREPARE"
        );
        assert!(!is_valid(mislabelled(), &[2, 3]), "another batch");
    }

    #[test]
    fn a_committed_certificate_needs_q_votes_and_the_batch_of_its_digest() {
        let is_valid =
            |label, ids: &[u16]| Committed::new(label, batch(), &voters(ids)).is_valid(FOUR);
        assert!(is_valid(label(), &[0, 1, 2]));
        assert!(!is_valid(label(), &[0, 1]), "two votes are too few");
        assert!(!is_valid(mislabelled(), &[0, 1, 2]), "another batch");
    }

    #[test]
    fn a_checkpoint_needs_q_votes_but_the_first() {
        let is_valid = |at, ids: &[u16]| CheckpointProof::new(at, 7, &voters(ids)).is_valid(FOUR);
        assert!(is_valid(0, &[]));
        assert!(is_valid(10, &[1, 2, 3]));
        assert!(!is_valid(10, &[1, 2]));
    }

    #[test]
    fn a_certificate_shows_who_voted_for_what() {
        let shown = Prepared::new(label(), batch(), &voters(&[2, 3])).describe();
        assert_eq!(shown["value"], "c4#1");
        assert_eq!(shown["voters"], json!([2, 3]));
        let shown = Committed::new(label(), batch(), &voters(&[0, 1, 2])).describe();
        assert_eq!(shown["sequence"], 3);
        let shown = CheckpointProof::new(10, 7, &voters(&[1, 2, 3])).describe();
        assert_eq!(shown["voters"], json!([1, 2, 3]));
    }
}
