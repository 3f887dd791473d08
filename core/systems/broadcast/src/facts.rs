//! Turns a violation of a broadcast property into short facts, which the stage shows beside the
//! nodes involved.

use crate::message::Id;
use crate::spec::properties;
use crate::spec::stages::index::{BROADCAST, DELIVERED};
use quorumscope_engine::declarations::facts::{Facts, Violation, fact};
use quorumscope_engine::t;

/// Returns the conflicting facts of a violation, such as two nodes' opposite orders of delivery.
pub(crate) fn for_violation(violation: &Violation<'_>) -> Option<Facts> {
    let node = violation.node(0)?;
    let other = violation.last_node()?;
    let some = name(violation, 0)?;
    let order = |node, some: &str, last: &str| {
        fact(node, t!("delivered {some} before {last}", some, last)).or(format!("{some}, {last}"))
    };
    let delivered = |node| fact(node, t!("delivered {some}", some)).or(&some);
    let never = fact(node, t!("never delivered it")).or(t!("missing"));
    Some(match (violation.property, name(violation, 1)) {
        (properties::name::FIFO, Some(last)) => {
            let sender = Id::in_label(violation.cause_label()?.1).origin();
            let sent = fact(sender, t!("sent {last} before {some}", some, last));
            (sent.or(format!("{last}, {some}"))).but(order(node, &some, &last))
        }
        (properties::name::CAUSAL, Some(last)) => {
            let sent = fact(other, t!("had {last}, then sent {some}", some, last));
            (sent.or(format!("{last} → {some}"))).but(order(node, &some, &last))
        }
        (_, Some(last)) => order(other, &last, &some).but(order(node, &some, &last)),
        (properties::name::INTEGRITY, _) => {
            let id = Id::in_label(violation.cause_label()?.1);
            let mut earlier = violation
                .reached(DELIVERED)
                .filter(|delivery| delivery.0.node == node);
            if earlier.any(|delivery| Id::in_label(delivery.1) == id) {
                delivered(node).and(fact(node, t!("delivered it again")).or(t!("again")))
            } else {
                delivered(node).but(fact(id.origin(), t!("never broadcast it")).or(t!("not sent")))
            }
        }
        (properties::name::VALIDITY, _) => {
            (fact(other, t!("broadcast {some}", some)).or(&some)).but(never)
        }
        _ => delivered(other).but(never),
    })
}

/// Returns the display name of the broadcast that the violation's value at `index` identifies.
fn name(violation: &Violation<'_>, index: usize) -> Option<String> {
    let plain = violation.value(index)?;
    let mut sent = violation
        .reached(BROADCAST)
        .map(|broadcast| Id::in_label(broadcast.1));
    let found = sent.find(|id| id.plain() == plain);
    Some(found.map_or_else(|| plain.into(), Id::name))
}
