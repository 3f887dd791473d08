//! Turns a violated property into short facts, which the stage shows beside the nodes involved.

use crate::spec::properties;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::facts::{Facts, Violation, fact};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::t;

/// Returns the facts of a violation, such as two nodes that were in the critical section together.
/// Returns `None` if the violation lacks the details.
pub(crate) fn for_violation(violation: &Violation<'_>) -> Option<Facts> {
    let first_node = violation.node(0)?;
    let last_node = violation.last_node()?;
    Some(match violation.property {
        properties::name::MUTUAL_EXCLUSION => {
            // The facts stay on the stage after both nodes have left the critical section, so each
            // fact gives the time.
            let time = duration(violation.witness.at.since(Time::ZERO));
            let inside = fact(first_node, t!("still inside at {time}", time));
            let entered = fact(last_node, t!("entered at {time}", time));
            inside.or(t!("inside")).and(entered.or(t!("inside")))
        }
        properties::name::FAIRNESS => {
            let asked = fact(
                last_node,
                t!("asked first, with {value}", value = violation.value(1)?),
            );
            let entered = t!("entered first, with {value}", value = violation.value(0)?);
            asked
                .or(t!("asked first"))
                .but(fact(first_node, entered).or(t!("entered first")))
        }
        properties::name::FENCED_WRITES => {
            let highest = violation.value(0)?;
            let token = violation.value(1)?;
            let accepted =
                fact(first_node, t!("accepted token {token}", token = highest)).or(highest);
            accepted.and(fact(first_node, t!("then token {token}", token)).or(token))
        }
        _ => violation.at_each(t!("waits forever"))?,
    })
}
