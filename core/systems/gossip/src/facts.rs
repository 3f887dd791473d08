//! Turns a violated property into short facts, which the stage shows beside the nodes involved.

use crate::node::Node;
use crate::spec::properties;
use quorumscope_engine::declarations::facts::{Facts, Violation, fact};
use quorumscope_engine::t;

/// Returns the facts that contradict each other in a violation, such as the values of two diverged
/// replicas. Returns `None` if the violation lacks the details.
pub(crate) fn for_violation(violation: &Violation<'_>) -> Option<Facts> {
    let node = violation.node(0)?;
    let has = |node, value: &str| fact(node, t!("has {value}", value)).or(value);
    Some(match violation.property {
        properties::name::STRONG_CONVERGENCE => {
            has(node, violation.value(0)?).but(has(violation.node(1)?, violation.value(1)?))
        }
        properties::name::EVENTUAL_DELIVERY => {
            // Eventual delivery is checked at the end of the run, so the nodes' current states
            // still show the missed update.
            let world = violation.world;
            let nodes = violation.world.node_states::<Node>()?;
            let live = nodes
                .iter()
                .filter(|node| world.node_status(node.context.id()).up);
            let best_informed = live.max_by_key(|replica| replica.state.seen.len())?;
            let id = nodes[node.index()]
                .state
                .missing_from(&best_informed.state)?
                .to_string();
            let saw_it = fact(best_informed.context.id(), t!("saw update {id}", id));
            saw_it
                .or(id)
                .but(fact(node, t!("never saw it")).or(t!("missing")))
        }
        _ => {
            let value = violation.value(1)?;
            let expected = fact(node, t!("its updates give {value}", value)).or(value);
            expected.but(has(node, violation.value(0)?))
        }
    })
}
