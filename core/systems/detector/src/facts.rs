//! The facts of a violation, which the stage shows at their nodes.

use crate::spec::properties;
use quorumscope_engine::declarations::facts::{Facts, Violation, fact};
use quorumscope_engine::t;

/// The facts of a violation of any property.
pub(crate) fn for_violation(violation: &Violation<'_>) -> Option<Facts> {
    let first = violation.node(0)?;
    let second = violation.node(1)?;
    if violation.property == properties::COMPLETENESS.name {
        let text = t!("does not suspect {node}", node = violation.name(first));
        return Some(fact(first, t!("crashed")).but(fact(second, text).or(t!("unaware"))));
    }
    let suspected = fact(first, t!("suspected {node}", node = violation.name(second)));
    Some(fact(second, t!("was alive")).but(suspected))
}
