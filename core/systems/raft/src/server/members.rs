//! Cluster configurations and their majorities, including joint consensus [38].

use quorumscope_engine::base::rng::mix;
use quorumscope_engine::base::sorted::ascending;
use quorumscope_engine::model::protocol::NodeId;
use std::rc::Rc;

/// The servers of one configuration; of two, while one follows the other.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Members {
    /// Those who take part.
    pub now: Rc<[NodeId]>,
    /// Those who will, while both must agree.
    pub next: Option<Rc<[NodeId]>>,
    /// How many of a group are enough, if not more than half.
    pub enough: Option<u32>,
}

impl Members {
    pub(crate) fn groups(&self) -> impl Iterator<Item = &Rc<[NodeId]>> {
        std::iter::once(&self.now).chain(&self.next)
    }

    /// All who take part, once each.
    pub(crate) fn all(&self) -> Vec<NodeId> {
        let mut all = self.now.to_vec();
        let next = self.next.iter().flat_map(|next| next.iter());
        all.extend(next.filter(|node| !self.now.contains(node)));
        all
    }

    pub(crate) fn contains(&self, node: NodeId) -> bool {
        // Until members change, each stands at the place of its number.
        self.now.get(node.index()) == Some(&node)
            || self.groups().any(|group| group.contains(&node))
    }

    /// How many of a group are enough.
    pub(crate) fn needed(&self, group: &[NodeId]) -> usize {
        let half = group.len() / 2 + 1;
        self.enough.map_or(half, |enough| {
            (enough as usize).clamp(1, group.len().max(1))
        })
    }

    /// How many it takes of those who take part now.
    pub(crate) fn quorum(&self) -> u32 {
        self.needed(&self.now) as u32
    }

    /// Whether enough of each group say so.
    pub(crate) fn agree(&self, says: impl Fn(NodeId) -> bool) -> bool {
        self.groups().all(|group| {
            let count = group.iter().filter(|node| says(**node)).count();
            count >= self.needed(group)
        })
    }

    /// The highest number that enough of each group have reached.
    pub(crate) fn reached(&self, number: impl Fn(NodeId) -> u64) -> u64 {
        let of = |group: &Rc<[NodeId]>| {
            let all = ascending(group.iter().map(|node| number(*node)));
            all.get(all.len().checked_sub(self.needed(group))?).copied()
        };
        self.groups().filter_map(of).min().unwrap_or(0)
    }

    /// A digest of who takes part.
    pub(crate) fn digest(&self) -> u64 {
        let fold = |digest, node: &NodeId| mix(digest ^ mix(u64::from(node.0) + 1));
        self.groups()
            .fold(1, |digest, group| mix(group.iter().fold(digest, fold)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn members(now: &[u16], next: Option<&[u16]>) -> Members {
        let nodes = |ids: &[u16]| ids.iter().copied().map(NodeId).collect();
        Members {
            now: nodes(now),
            next: next.map(nodes),
            enough: None,
        }
    }

    #[test]
    fn the_highest_number_of_a_majority() {
        let reached = [9, 7, 5, 3, 1];
        let of = |node: NodeId| reached[node.index()];
        for (count, highest) in [(1, 9), (2, 7), (3, 7), (4, 5), (5, 5)] {
            let all: Vec<u16> = (0..count).collect();
            assert_eq!(members(&all, None).reached(of), highest, "of {count}");
        }
        // Both groups have to agree while one follows the other (§6).
        assert_eq!(members(&[0, 1, 2], Some(&[2, 3, 4])).reached(of), 3);
    }

    #[test]
    fn both_groups_need_a_majority_of_their_own() {
        let joint = members(&[0, 1, 2], Some(&[0, 3, 4]));
        assert!(!joint.agree(|node| node.0 < 3));
        assert!(joint.agree(|node| [0, 1, 3].contains(&node.0)));
        assert_eq!(joint.all().len(), 5);
    }
}
