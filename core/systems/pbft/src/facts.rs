//! The facts of a violation, which the stage shows at their nodes.

use crate::spec::properties;
use quorumscope_engine::declarations::facts::{Facts, Violation, common, fact};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::t;

/// The facts of a violation of any property.
pub(crate) fn for_violation(violation: &Violation<'_>) -> Option<Facts> {
    match violation.property {
        properties::name::COMMITTED_LOCAL => unprepared(violation),
        properties::name::UNMOVED => forced(violation),
        properties::name::READS if violation.world.scenario().stores_keys() => {
            common::stale_read(violation)
        }
        properties::name::READS => {
            let text = t!("got a newer state first");
            let newer = fact(violation.node(0)?, text).or(t!("newer"));
            let older = fact(violation.node(1)?, t!("read an older state")).or(t!("older"));
            Some(newer.but(older))
        }
        _ => common::facts(violation),
    }
}

/// A commit, and a correct replica that had not prepared that request.
fn unprepared(violation: &Violation<'_>) -> Option<Facts> {
    let (node, committed) = violation.cause_label()?;
    let world = violation.world;
    let slot = committed.sequence;
    let text = t!("committed {slot}", slot);
    let claims = violation.claims().filter_map(|(event, claim)| match claim {
        Claim::Reached { label, .. } if *label == committed => Some(event.node),
        _ => None,
    });
    let holders = Vec::from_iter(claims.chain([node]));
    let mut replicas = (0..world.scenario().servers()).map(NodeId);
    let lacking =
        replicas.find(|replica| world.node_status(*replica).honest && !holders.contains(replica));
    Some(match lacking.filter(|_| violation.has_all_events()) {
        Some(other) => {
            let lacks = fact(other, t!("had not prepared it")).or(t!("unprepared"));
            fact(node, text).and(lacks)
        }
        None => {
            let why = t!("committed {slot}, which too few prepared", slot);
            fact(node, why).or(text).alone()
        }
    })
}

fn forced(violation: &Violation<'_>) -> Option<Facts> {
    let (node, Claim::RoundChangeRequested { round, .. } | Claim::Entered { round, .. }) =
        violation.cause()?
    else {
        return None;
    };
    let moved = fact(node, t!("forced into view {round}", round));
    Some(moved.or(t!("view {round}", round)).alone())
}
