//! Turns a violated property into short facts, which the stage shows beside the miners involved.

use crate::spec::properties;
use quorumscope_engine::declarations::facts::{Facts, Violation, fact};
use quorumscope_engine::t;

/// Returns the facts of a violation: a miner confirmed a block, but then dropped it, or another
/// miner confirmed a different one.
pub(crate) fn for_violation(violation: &Violation<'_>) -> Option<Facts> {
    let node = violation.node(0)?;
    let confirmed = |node, block: &str| fact(node, t!("confirmed {block}", block)).or(block);
    let first = confirmed(node, violation.value(0)?);
    Some(first.but(match violation.property {
        properties::name::FINALITY => fact(node, t!("dropped it")),
        _ => confirmed(violation.node(1)?, violation.value(1)?),
    }))
}
