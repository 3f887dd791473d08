//! Turns a violation of completeness or accuracy into short facts, which the stage shows beside the
//! two nodes involved.

use crate::spec::properties;
use quorumscope_engine::declarations::facts::{Facts, Violation, fact};
use quorumscope_engine::t;

/// Returns the conflicting facts: a node crashed but is not suspected, or was alive but was
/// suspected.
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
