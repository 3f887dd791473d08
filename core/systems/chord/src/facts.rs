//! Turns a violation of a Chord property into short facts, which the stage shows beside the nodes
//! involved.

use crate::circle::Peers;
use crate::message::key_in;
use crate::spec::connected::Connected;
use crate::spec::{names, properties};
use quorumscope_engine::declarations::facts::{Facts, Violation, fact};
use quorumscope_engine::t;

/// Returns the facts of a wrong lookup, a wrong pointer or a broken ring.
pub(crate) fn for_violation(violation: &Violation<'_>) -> Option<Facts> {
    let node = violation.node(0)?;
    let checker = violation.world.checker::<Connected>()?;
    match violation.property {
        properties::name::CORRECT_LOOKUP => {
            let key = key_in(violation.cause_label()?.1);
            let answer = t!("was told {some}", some = violation.value(0)?);
            let owner = fact(violation.last_node()?, t!("owned key {key}", key));
            Some(
                owner
                    .or(format!("K{key}"))
                    .but(fact(node, answer).or(t!("misled"))),
            )
        }
        properties::name::IDEAL_RING => wrong_pointer(violation, checker),
        _ => {
            // The ring is broken. Contrast this node's cycle with a second cycle, if there is one.
            let member = |node, count: usize| fact(node, t!("in a ring of {count}", count));
            let mut cycles = checker.cycles.iter();
            let other = cycles.find(|cycle| cycle.iter().all(|peer| peer.node != node));
            let own_ring = member(node, violation.witness.nodes.len());
            Some(match other {
                Some(other) => member(other.first()?.node, other.len()).and(own_ring),
                None if checker.cycles.is_empty() => fact(node, t!("no live successor")).alone(),
                None => fact(node, t!("ring out of order")).alone(),
            })
        }
    }
}

/// Contrasts a member's wrong successor list or predecessor with that of the ideal ring. The
/// comparison uses the present state of the run.
fn wrong_pointer(violation: &Violation<'_>, checker: &Connected) -> Option<Facts> {
    let node = violation.node(0)?;
    let ring = &checker.ring;
    let membership = &violation.world.scenario().membership;
    let id = ring.settings.peer(node).id;
    let pointers = ring.pointers(node);
    let ideal: Peers = ring
        .live
        .successors(id)
        .take(ring.settings.successors)
        .collect();
    let (actual, nodes) = match pointers.predecessor {
        _ if pointers.successors != ideal => {
            let nodes = names(membership, &pointers.successors);
            (
                fact(node, t!("successors {some}", some = nodes)).or(nodes),
                names(membership, &ideal),
            )
        }
        predecessor => {
            let text = match predecessor {
                Some(peer) => t!("predecessor {node}", node = violation.name(peer.node)),
                None => t!("no predecessor").into(),
            };
            (
                fact(node, text),
                violation.name(ring.live.predecessor(id)?.node),
            )
        }
    };
    Some(actual.but(fact(node, t!("should be {some}", some = nodes)).or(nodes)))
}
