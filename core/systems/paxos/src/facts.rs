//! Turns a violated property into short facts, which the stage shows beside the nodes involved.

use crate::spec::properties;
use quorumscope_engine::declarations::facts::{Facts, Violation, common, fact};
use quorumscope_engine::t;

/// Returns the facts of a violation, such as a value that was decided without a quorum. Returns
/// `None` if this system has no facts of its own for the violation.
pub(crate) fn for_violation(violation: &Violation<'_>) -> Option<Facts> {
    let node = violation.node(0)?;
    let value = |index| violation.value(index).map(t);
    let chose = |value: &str| fact(node, t!("had {value} chosen", value)).or(value);
    let text = match violation.property {
        "agreement" if violation.node(1).is_none() => {
            return Some(chose(value(0)?).but(chose(value(1)?)));
        }
        properties::name::VALIDITY => {
            t!("accepted {value}, which nobody proposed", value = value(0)?)
        }
        properties::name::LEARNED_CHOSEN => {
            t!("decided {value} without a quorum", value = value(0)?)
        }
        properties::name::PROGRESS => return common::undecided(violation),
        _ => return None,
    };
    Some(fact(node, text).or(value(0)?).alone())
}
