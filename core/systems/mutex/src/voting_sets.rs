//! The voting sets of Maekawa's algorithm.
//!
//! Mutual exclusion requires any two sets to share a node. By default the nodes form a grid, and a
//! node's set is its row and its column. The setting `voting_sets` can list other sets instead.

use quorumscope_engine::model::parameter::{Args, ValidationError};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::t;
use std::rc::Rc;

pub(crate) const SETTING: &str = "voting_sets";

/// Returns the width of the default grid: ⌈√n⌉.
pub(crate) const fn columns(nodes: u16) -> u16 {
    nodes.saturating_sub(1).isqrt() + 1
}

/// Returns the nodes in the row and in the column of `node` in the default grid.
pub(crate) fn lines(node: NodeId, nodes: u16) -> [Vec<NodeId>; 2] {
    let width = columns(nodes);
    let row_start = node.0 - node.0 % width;
    let column = node.0 % width;
    [
        (row_start..nodes.min(row_start + width))
            .map(NodeId)
            .collect(),
        (column..nodes).step_by(width.into()).map(NodeId).collect(),
    ]
}

/// Returns the other members of a node's voting set, in ascending order.
pub(crate) fn others(args: &Args, node: NodeId, nodes: u16) -> Rc<[NodeId]> {
    let listed = args.groups(SETTING).get(node.index()).cloned();
    let set = listed.unwrap_or_else(|| lines(node, nodes).concat());
    (0..nodes)
        .map(NodeId)
        .filter(|voter| *voter != node && set.contains(voter))
        .collect()
}

/// Checks the sets that the user has listed. Each node needs a set that includes the node itself,
/// and any two sets must intersect.
pub(crate) fn check(args: &Args, membership: &Membership) -> Result<(), ValidationError> {
    let refuse = |message: String| Err(ValidationError::new(SETTING, message));
    let sets = args.groups(SETTING);
    let count = membership.total();
    if !sets.is_empty() && sets.len() != usize::from(count) {
        return refuse(t!("must have one list for each node: {count}", count));
    }
    let owned = || (0..count).map(NodeId).zip(sets);
    if let Some((owner, _)) = owned().find(|(owner, set)| !set.contains(owner)) {
        let node = membership.name(owner);
        return refuse(t!("must include {node} in its own set", node));
    }
    for (owner, set) in owned() {
        if let Some((other, _)) =
            owned().find(|(_, other)| !other.iter().any(|voter| set.contains(voter)))
        {
            let [first_name, second_name] = [owner, other].map(|node| membership.name(node));
            return refuse(t!(
                "must all intersect, but the sets of {some} and {last} share no node",
                some = first_name,
                last = second_name
            ));
        }
    }
    Ok(())
}
