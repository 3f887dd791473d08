//! Packs an event's timestamps into the engine's generic `Claim`, and unpacks them again for
//! checkers and captions.

use quorumscope_engine::base::rng::mix;
use quorumscope_engine::model::protocol::{Claim, Label, NodeId};

/// An event with its timestamps, as the trace and the checkers see it.
pub(crate) struct StampedEvent {
    pub(crate) lamport: u32,
    /// The event's position among the events of its node, counted from 1.
    pub(crate) number: u64,
    /// For a receive event: the sender, and the number of its send event.
    pub(crate) send: Option<(NodeId, u32)>,
    pub(crate) vector_hash: u32,
}

impl StampedEvent {
    /// Packs the event into a claim that its node has reached `stage`.
    pub(crate) fn claim(self, stage: u8) -> Claim {
        // The sender is stored plus 1, so that a digest of 0 can mean that no message was received.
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

    /// Unpacks an event from a claim. This is the inverse of [`Self::claim`].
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

/// Hashes a vector clock, so that the checker can compare it with the true causal history.
pub(crate) fn hash_vector(vector: &[u32]) -> u32 {
    vector
        .iter()
        .fold(1, |hash, count| mix(hash ^ u64::from(*count))) as u32
}
