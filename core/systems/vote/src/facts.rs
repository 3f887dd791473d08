//! The facts of a violation, which the stage shows at their nodes.

use quorumscope_engine::declarations::facts::{Facts, Violation, common};

/// The facts of a violation of any property.
pub(crate) fn of(violation: &Violation<'_>) -> Option<Facts> {
    match violation.property {
        "validity" => common::not_unanimous(violation),
        _ => None,
    }
}
