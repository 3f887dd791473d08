//! Defines cluster configurations, and decides what counts as a quorum [38].
//!
//! A *configuration* is the set of servers that vote, and a quorum is normally a majority of that
//! set. While the membership changes by *joint consensus*, the old and the new set are both in
//! force. Every decision then needs a majority of each, so the two sets can never decide
//! separately.
//!
//! Numbers in brackets refer to the rules in `docs/systems/raft.md`.

use quorumscope_engine::base::rng::mix;
use quorumscope_engine::base::sorted::ascending;
use quorumscope_engine::model::protocol::NodeId;
use std::rc::Rc;

/// A cluster configuration, which has both the old and the new members during joint consensus.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Configuration {
    /// The members, or the old members during joint consensus.
    pub current: Rc<[NodeId]>,
    /// The new members, during joint consensus.
    pub next: Option<Rc<[NodeId]>>,
    /// A fixed quorum size that replaces the majority.
    pub quorum_override: Option<u32>,
}

impl Configuration {
    /// Returns the sets of members that each need a quorum: one normally, and two during joint
    /// consensus.
    pub(crate) fn groups(&self) -> impl Iterator<Item = &Rc<[NodeId]>> {
        std::iter::once(&self.current).chain(&self.next)
    }

    /// Returns the members of the old and the new configuration, without duplicates.
    pub(crate) fn all(&self) -> Vec<NodeId> {
        let mut all = self.current.to_vec();
        let next = self.next.iter().flat_map(|next| next.iter());
        all.extend(next.filter(|node| !self.current.contains(node)));
        all
    }

    pub(crate) fn contains(&self, node: NodeId) -> bool {
        // Fast path: in the initial configuration, a member's position is its ID.
        self.current.get(node.index()) == Some(&node)
            || self.groups().any(|group| group.contains(&node))
    }

    /// Returns the size of a majority of `group`, unless a fixed quorum size overrides it.
    pub(crate) fn quorum_size(&self, group: &[NodeId]) -> usize {
        let majority = group.len() / 2 + 1;
        self.quorum_override.map_or(majority, |quorum_override| {
            (quorum_override as usize).clamp(1, group.len().max(1))
        })
    }

    /// Returns the quorum size of the current members.
    pub(crate) fn quorum(&self) -> u32 {
        self.quorum_size(&self.current) as u32
    }

    /// Returns whether the members that satisfy `predicate` form a quorum. During joint consensus,
    /// they must do so in both configurations.
    pub(crate) fn has_quorum(&self, predicate: impl Fn(NodeId) -> bool) -> bool {
        self.groups().all(|group| {
            let count = group.iter().filter(|node| predicate(**node)).count();
            count >= self.quorum_size(group)
        })
    }

    /// Returns the highest value, such as a match index, that a quorum has reached. During joint
    /// consensus, a quorum of both configurations must have reached it.
    pub(crate) fn quorum_value(&self, number: impl Fn(NodeId) -> u64) -> u64 {
        let of = |group: &Rc<[NodeId]>| {
            let values = ascending(group.iter().map(|node| number(*node)));
            // With a quorum size of q, the q-th highest value is the highest that a quorum has
            // reached.
            values
                .get(values.len().checked_sub(self.quorum_size(group))?)
                .copied()
        };
        self.groups().filter_map(of).min().unwrap_or(0)
    }

    pub(crate) fn digest(&self) -> u64 {
        let fold = |digest, node: &NodeId| mix(digest ^ mix(u64::from(node.0) + 1));
        self.groups()
            .fold(1, |digest, group| mix(group.iter().fold(digest, fold)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn members(current: &[u16], next: Option<&[u16]>) -> Configuration {
        let nodes = |ids: &[u16]| ids.iter().copied().map(NodeId).collect();
        Configuration {
            current: nodes(current),
            next: next.map(nodes),
            quorum_override: None,
        }
    }

    #[test]
    fn quorum_index_is_the_highest_on_a_majority() {
        let reached = [9, 7, 5, 3, 1];
        let of = |node: NodeId| reached[node.index()];
        for (count, highest) in [(1, 9), (2, 7), (3, 7), (4, 5), (5, 5)] {
            let all: Vec<u16> = (0..count).collect();
            assert_eq!(members(&all, None).quorum_value(of), highest, "of {count}");
        }
        // Joint consensus needs a majority of both groups (§6).
        assert_eq!(members(&[0, 1, 2], Some(&[2, 3, 4])).quorum_value(of), 3);
    }

    #[test]
    fn both_groups_need_a_majority_of_their_own() {
        let joint = members(&[0, 1, 2], Some(&[0, 3, 4]));
        assert!(!joint.has_quorum(|node| node.0 < 3));
        assert!(joint.has_quorum(|node| [0, 1, 3].contains(&node.0)));
        assert_eq!(joint.all().len(), 5);
    }
}
