//! Describes a violation of agreement for the stage: one general attacks, but the other stays in
//! camp.

use quorumscope_engine::declarations::facts::{Facts, Violation, fact};
use quorumscope_engine::t;

pub(crate) fn for_violation(violation: &Violation<'_>) -> Option<Facts> {
    let attacker = fact(violation.node(0)?, t!("attacks"));
    Some(attacker.but(fact(violation.node(1)?, t!("stays"))))
}
