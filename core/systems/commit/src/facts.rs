//! Turns a violation of an atomic commit property into short facts, which the stage shows beside
//! the nodes involved.

use crate::spec::properties;
use quorumscope_engine::declarations::facts::{Facts, Violation, common, fact};
use quorumscope_engine::t;

/// Returns the facts of a violation, or `None` if this system has no facts of its own for the
/// property.
pub(crate) fn for_violation(violation: &Violation<'_>) -> Option<Facts> {
    let node = violation.node(0)?;
    Some(match violation.property {
        properties::name::STABILITY => {
            let first = t(violation.value(0)?);
            let second = t(violation.value(1)?);
            fact(node, first).but(fact(node, t!("then {value}", value = second)).or(second))
        }
        properties::name::VALIDITY => {
            let missing = fact(violation.last_node()?, t!("had not voted yes")).or(t!("no yes"));
            missing.and(fact(node, t!("committed")))
        }
        properties::name::TERMINATION => common::undecided(violation)?,
        properties::name::NON_TRIVIALITY => fact(node, t!("aborted without a reason"))
            .or(t!("aborted"))
            .alone(),
        _ => return None,
    })
}
