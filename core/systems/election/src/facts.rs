//! Turns a violation of an election property into short facts, which the stage shows beside the
//! nodes involved.

use crate::node::Node;
use crate::spec::properties;
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::declarations::facts::{Facts, Violation, fact};
use quorumscope_engine::t;

/// Returns the conflicting facts: two nodes lead at once, or a node does not name the highest live
/// identifier as its leader.
pub(crate) fn for_violation(violation: &Violation<'_>) -> Option<Facts> {
    let world = violation.world;
    let first = violation.node(0)?;
    if violation.property == properties::ONE_LEADER.name {
        let second = fact(violation.node(1)?, t!("became leader too")).or(t!("leader"));
        return Some(fact(first, t!("was leader")).or(t!("leader")).and(second));
    }
    // Agreement is checked on the present state, so read the facts from the nodes themselves.
    let nodes = world.node_states::<Node>()?;
    let live = nodes
        .iter()
        .filter(|node| NodeCondition::of(world, node.context.id()).takes_part());
    let highest = live.max_by_key(|node| node.identifier)?.context.id();
    let mistaken = match nodes[first.index()].leader_identifier() {
        Some(id) => fact(first, t!("names {id} as leader", id)).or(t!("names {id}", id)),
        None => fact(first, t!("has no leader")),
    };
    Some(
        fact(highest, t!("highest live identifier"))
            .or(t!("highest"))
            .but(mistaken),
    )
}
