//! The facts of a violation, which the stage shows at their nodes.

use crate::node::Node;
use crate::spec::properties;
use quorumscope_engine::declarations::facts::{Facts, Violation, fact};
use quorumscope_engine::t;

/// The facts of a violation of any property.
pub(crate) fn for_violation(violation: &Violation<'_>) -> Option<Facts> {
    let node = violation.node(0)?;
    let has = |node, value: &str| fact(node, t!("has {value}", value)).or(value);
    Some(match violation.property {
        properties::name::STRONG_CONVERGENCE => {
            has(node, violation.value(0)?).but(has(violation.node(1)?, violation.value(1)?))
        }
        properties::name::EVENTUAL_DELIVERY => {
            // It is checked on the present state.
            let world = violation.world;
            let nodes = violation.world.node_states::<Node>()?;
            let live = nodes
                .iter()
                .filter(|node| world.node_status(node.context.id()).up);
            let fullest = live.max_by_key(|it| it.state.seen.len())?;
            let id = nodes[node.index()]
                .state
                .missing_from(&fullest.state)?
                .to_string();
            let seen = fact(fullest.context.id(), t!("saw update {id}", id));
            seen.or(id)
                .but(fact(node, t!("never saw it")).or(t!("missing")))
        }
        _ => {
            let value = violation.value(1)?;
            let right = fact(node, t!("its updates give {value}", value)).or(value);
            right.but(has(node, violation.value(0)?))
        }
    })
}
