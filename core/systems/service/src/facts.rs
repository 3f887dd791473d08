//! Describes a property violation as short facts, which the stage shows beside the nodes involved.

use crate::spec::properties;
use quorumscope_engine::declarations::facts::{Facts, Violation, fact};
use quorumscope_engine::drawing::stage::Text;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::t;

/// Returns the facts that explain a violation of any of the service's properties.
pub(crate) fn for_violation(violation: &Violation<'_>) -> Option<Facts> {
    match violation.property {
        properties::name::ONCE => {
            let node = violation.node(0)?;
            let op = violation.op_name(violation.op(0)?);
            let again = fact(node, t!("completed it again")).or(t!("again"));
            Some(fact(node, t!("completed {op}", op)).or(op).and(again))
        }
        properties::name::DONE_ONCE => processed_twice(violation),
        properties::name::RECOVERY => {
            let text = Text::from(t!("requests still failed after the faults"));
            violation.at_each(text.or(t!("no recovery")))
        }
        properties::name::NO_SINGLE_POINT => {
            let crashed = fact(violation.node(0)?, t!("single point of failure"));
            Some(crashed.or(t!("single point")).alone())
        }
        _ => {
            let client = NodeId(violation.world.scenario().membership.servers());
            Some(fact(client, t!("the requests do not add up")).alone())
        }
    }
}

/// Returns the facts of a request that was processed twice. With fan-out, every server processes
/// each request, so earlier work by the same server is cited if there is any.
fn processed_twice(violation: &Violation<'_>) -> Option<Facts> {
    let node = violation.node(0)?;
    let repeated = violation.op(0)?;
    let earlier = violation.claims().filter(|(_, claim)| {
        matches!(claim, Claim::Worked { op } if (op.client, op.number) == (repeated.client, repeated.number))
    });
    let servers = Vec::from_iter(earlier.map(|claim| claim.0.node));
    let earlier_server = *(servers.iter().find(|server| **server == node)).or(servers.last())?;
    let op = violation.op_name(repeated);
    let again = fact(node, t!("processed it again")).or(t!("again"));
    Some(
        fact(earlier_server, t!("processed {op}", op))
            .or(op)
            .and(again),
    )
}
