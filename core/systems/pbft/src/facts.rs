//! Labels the nodes that are involved in a violated property.
//!
//! A *fact* is a short text that the stage shows beside a node, such as "committed 3". A violation
//! is usually shown as two facts that contradict each other. Each fact can have a shorter
//! alternative, given with `or`. This module handles the properties that are specific to pBFT, and
//! leaves the rest to the shared `common::facts`.

use crate::spec::properties;
use quorumscope_engine::declarations::facts::{Facts, Violation, common, fact};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::t;

/// Returns the facts to show for a violation, or `None` if there are none to show.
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

/// Returns the facts for a commit that too few replicas had prepared: the replica that committed
/// and, if possible, a correct replica that had not prepared the request.
fn unprepared(violation: &Violation<'_>) -> Option<Facts> {
    let (node, committed) = violation.cause_label()?;
    let world = violation.world;
    let slot = committed.sequence;
    let text = t!("committed {slot}", slot);
    let claims = violation.claims().filter_map(|(event, claim)| match claim {
        Claim::Reached { label, .. } if *label == committed => Some(event.node),
        _ => None,
    });
    let prepared_replicas = Vec::from_iter(claims.chain([node]));
    let mut replicas = (0..world.scenario().servers()).map(NodeId);
    let unprepared_replica = replicas
        .find(|replica| world.node_status(*replica).honest && !prepared_replicas.contains(replica));
    // A missing claim proves that a replica had not prepared only if all events were recorded.
    Some(
        match unprepared_replica.filter(|_| violation.has_all_events()) {
            Some(other) => {
                let lacks = fact(other, t!("had not prepared it")).or(t!("unprepared"));
                fact(node, text).and(lacks)
            }
            None => {
                let why = t!("committed {slot}, which too few prepared", slot);
                fact(node, why).or(text).alone()
            }
        },
    )
}

/// Returns the fact that a replica was forced into a new view.
fn forced(violation: &Violation<'_>) -> Option<Facts> {
    let (node, Claim::RoundChangeRequested { round, .. } | Claim::Entered { round, .. }) =
        violation.cause()?
    else {
        return None;
    };
    let moved = fact(node, t!("forced into view {round}", round));
    Some(moved.or(t!("view {round}", round)).alone())
}
