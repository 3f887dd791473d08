//! How steps and messages are encoded in the labels of the trace.

use quorumscope_engine::base::rng::mix;
use quorumscope_engine::model::protocol::{Claim, Label, NodeId};

/// An event, as traces and checkers see it.
pub(crate) struct StampedEvent {
    pub(crate) lamport: u32,
    /// Its number among the events of its node, from 1.
    pub(crate) number: u64,
    /// For a receive event: the sender, and the number of its send event.
    pub(crate) send: Option<(NodeId, u32)>,
    pub(crate) vector_hash: u32,
}

impl StampedEvent {
    /// Packs it for traces and checkers.
    pub(crate) fn claim(self, stage: u8) -> Claim {
        let packed =
            |(from, number): (NodeId, u32)| u64::from(from.0 + 1) << 32 | u64::from(number);
        Claim::Reached {
            stage,
            label: Label {
                view: self.lamport,
                sequence: self.number,
                digest: self.send.map_or(0, packed),
            },
            votes: self.vector_hash,
        }
    }

    /// The inverse of [`Self::claim`].
    pub(crate) fn in_claim(claim: &Claim) -> Option<Self> {
        let Claim::Reached { label, votes, .. } = *claim else {
            return None;
        };
        let sender = (label.digest >> 32).checked_sub(1);
        Some(Self {
            lamport: label.view,
            number: label.sequence,
            send: sender.map(|from| (NodeId(from as u16), label.digest as u32)),
            vector_hash: votes,
        })
    }
}

/// A hash by which the checker compares vector clocks.
pub(crate) fn hash_vector(vector: &[u32]) -> u32 {
    vector
        .iter()
        .fold(1, |hash, count| mix(hash ^ u64::from(*count))) as u32
}
