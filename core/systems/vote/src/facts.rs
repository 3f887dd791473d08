//! The facts of a violation, which the stage shows at their nodes.

use crate::spec::properties;
use quorumscope_engine::declarations::facts::{Facts, Violation, common};

/// The facts of a violation of any property.
pub(crate) fn for_violation(violation: &Violation<'_>) -> Option<Facts> {
    match violation.property {
        properties::name::VALIDITY => common::not_unanimous(violation),
        _ => None,
    }
}
