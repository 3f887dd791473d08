//! Turns a violated property into short facts, which the stage shows beside the processes involved.

use crate::spec::properties;
use quorumscope_engine::declarations::facts::{Facts, Violation, common};

/// Returns the facts of a violation of validity, or `None` for any other property.
pub(crate) fn for_violation(violation: &Violation<'_>) -> Option<Facts> {
    match violation.property {
        properties::name::VALIDITY => common::not_unanimous(violation),
        _ => None,
    }
}
