//! Finds a fork in the logs: two quorums of signatures for different values at one sequence number.

use super::tables::{Chip, Reader};
use quorumscope_engine::audit::{Receipt, Servers, Statement};
use std::collections::BTreeMap;

/// The signatures for one value.
#[derive(Clone, Debug, PartialEq)]
pub struct Quorum {
    /// The kind, view and sequence number of the votes.
    pub heading: String,
    /// The value.
    pub value: Chip,
    /// The servers that signed the votes.
    pub signers: Servers,
}

/// Two quorums that decide differently.
#[derive(Clone, Debug, PartialEq)]
pub struct Fork(pub [Quorum; 2]);

impl Fork {
    /// Returns the nodes that are in both quorums.
    #[must_use]
    pub fn overlap(&self) -> Servers {
        self.0[0].signers & self.0[1].signers
    }
}

/// Returns the fork at the lowest position, if there is one. `settles` gives the position that a
/// vote decides, or `None` for other statements.
pub(super) fn find(
    reader: &Reader<'_>,
    receipts: &[Receipt],
    settles: fn(&Statement) -> Option<u64>,
) -> Option<Fork> {
    // Collect the signers of each position, view and value.
    let mut votes = BTreeMap::<[u64; 3], (&Statement, Servers)>::new();
    for (vote, position) in receipts
        .iter()
        .filter_map(|receipt| Some((&receipt.statement, settles(&receipt.statement)?)))
    {
        let key = [position, vote.view.into(), vote.value];
        let (_, signers) = votes.entry(key).or_insert((vote, Servers::NONE));
        *signers = *signers | Servers::of(vote.signer);
    }
    let quorum_size = reader.world.scenario().votes().quorum;
    let quorums = Vec::from_iter(
        votes
            .into_values()
            .filter(|tally| tally.1.len() >= quorum_size),
    );
    // The quorums are sorted by position, so a fork shows as two neighbours with the same position
    // and different values.
    let mut pairs = quorums.iter().zip(quorums.iter().skip(1));
    let (one, other) = pairs.find(|((one, _), (other, _))| {
        settles(one) == settles(other) && one.value != other.value
    })?;
    let mut sides = [one, other].map(|(vote, signers)| Quorum {
        heading: reader.heading(vote),
        value: reader.chip(vote, false),
        signers: *signers,
    });
    // Keep the order of the two values, but give them the first two colours and shapes.
    if sides[0].value.place > sides[1].value.place {
        sides.reverse();
    }
    (sides[0].value.place, sides[1].value.place) = (0, 1);
    Some(Fork(sides))
}
