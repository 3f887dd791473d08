//! The facts of a violation, which the stage shows at their nodes.

use crate::spec::properties;
use quorumscope_engine::declarations::facts::{Facts, Violation, common, fact};
use quorumscope_engine::t;

/// The facts of a violation of any property.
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
