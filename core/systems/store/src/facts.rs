//! Breaks a violation down into short facts, which the stage shows beside the nodes concerned. For
//! example, a client "wrote" a value, but a replica "does not store it".

use crate::spec::{properties, stores};
use quorumscope_engine::declarations::facts::{Facts, Violation, common, fact};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;

/// Returns the facts to show for a violation of any of the store's properties.
pub(crate) fn for_violation(violation: &Violation<'_>) -> Option<Facts> {
    let lacks = |node| fact(node, t!("does not store it")).or(t!("missing"));
    match violation.property {
        properties::name::KEPT => {
            let world = violation.world;
            let write = violation.op(0)?;
            // Only the replicas of the highest epoch count.
            let replicas = (0..world.scenario().servers()).rev().map(NodeId);
            let current = replicas.max_by_key(|replica| world.summary(*replica).round)?;
            let value = violation.op_name(write);
            let written = fact(write.client, t!("wrote {value}", value)).or(value);
            Some(written.but(lacks(current)))
        }
        properties::name::CONVERGES => {
            let write = violation.op(0)?;
            let mut nodes = [violation.node(0)?, violation.node(1)?];
            // Put the replica that stores the write first.
            if !stores(violation.world, nodes[0], (write.client, write.number))? {
                nodes.reverse();
            }
            let value = violation.op_name(write);
            let stored = fact(nodes[0], t!("stores {value}", value)).or(value);
            Some(stored.but(lacks(nodes[1])))
        }
        properties::name::AVAILABLE => common::unanswered(violation),
        _ => common::facts(violation),
    }
}
