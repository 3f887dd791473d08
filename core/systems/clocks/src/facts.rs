//! Turns a violation of a clock property into short facts, which the stage shows beside the nodes
//! involved.

use crate::spec::properties;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::facts::{Fact, Facts, Violation, fact};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::t;

/// Returns the facts of a violation, such as a clock's error and its error bound. Returns `None`
/// unless setting a clock caused the violation.
pub(crate) fn for_violation(violation: &Violation<'_>) -> Option<Facts> {
    let (
        node,
        &Claim::SetClock {
            before,
            after,
            within,
        },
    ) = violation.cause()?
    else {
        return None;
    };
    let now = violation.witness.at;
    Some(match violation.property {
        properties::name::BOUND => {
            let bound = fact(node, t!("error bound {within}", within = within?));
            bound
                .or(format!("±{}", within?))
                .and(error(node, after, now))
        }
        properties::name::MONOTONIC => {
            let [before, after] = [before, after].map(|reading| signed(reading, ""));
            let reading_before = fact(node, t!("clock at {time}", time = before)).or(before);
            reading_before.and(fact(node, t!("then at {time}", time = after)).or(after))
        }
        _ => {
            // The skew is too large. Look up the step of the other clock.
            let other = violation.node(1)?;
            let other_error = violation.claims().find_map(|(event, claim)| match claim {
                Claim::SetClock { after, .. } if event.node == other => {
                    Some(error(other, *after, event.at))
                }
                _ => None,
            });
            other_error?.but(error(node, after, now))
        }
    })
}

/// Returns a fact that states the error of a clock that was set to `reading` at the true time `at`.
fn error(node: NodeId, reading: i64, at: Time) -> Fact {
    let off = signed(reading - at.0.cast_signed(), "+");
    fact(node, t!("clock error {off}", off)).or(off)
}

/// Formats a signed number of microseconds. `plus` is the prefix for a number that is not negative.
fn signed(micros: i64, plus: &str) -> String {
    let sign = if micros < 0 { "−" } else { plus };
    format!("{sign}{}", Span(micros.unsigned_abs()))
}
