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
    let message = name(violation, 0)?;
    let order = |node, message: &str, second_message: &str| {
        fact(
            node,
            t!(
                "delivered {some} before {last}",
                some = message,
                last = second_message
            ),
        )
        .or(format!("{message}, {second_message}"))
    };
    let delivered = |node| fact(node, t!("delivered {some}", some = message)).or(&message);
    let never_delivered = fact(node, t!("never delivered it")).or(t!("missing"));
    // A violation of an order names two messages, and any other violation names one.
    Some(match (violation.property, name(violation, 1)) {
        (properties::name::FIFO, Some(second_message)) => {
            let sender = Id::in_label(violation.cause_label()?.1).origin();
            let sent = fact(
                sender,
                t!(
                    "sent {last} before {some}",
                    some = message,
                    last = second_message
                ),
            );
            (sent.or(format!("{second_message}, {message}"))).but(order(
                node,
                &message,
                &second_message,
            ))
        }
        (properties::name::CAUSAL, Some(second_message)) => {
            let sent = fact(
                other,
                t!(
                    "had {last}, then sent {some}",
                    some = message,
                    last = second_message
                ),
            );
            (sent.or(format!("{second_message} → {message}"))).but(order(
                node,
                &message,
                &second_message,
            ))
        }
        (_, Some(second_message)) => {
            order(other, &second_message, &message).but(order(node, &message, &second_message))
        }
        (properties::name::INTEGRITY, _) => {
            // Integrity fails through a duplicate, or through a message that was never broadcast.
            let id = Id::in_label(violation.cause_label()?.1);
            let mut node_deliveries = violation
                .reached(DELIVERED)
                .filter(|delivery| delivery.0.node == node);
            if node_deliveries.any(|delivery| Id::in_label(delivery.1) == id) {
                delivered(node).and(fact(node, t!("delivered it again")).or(t!("again")))
            } else {
                delivered(node).but(fact(id.origin(), t!("never broadcast it")).or(t!("not sent")))
            }
        }
        (properties::name::VALIDITY, _) => {
            (fact(other, t!("broadcast {some}", some = message)).or(&message)).but(never_delivered)
        }
        _ => delivered(other).but(never_delivered),
    })
}

/// Returns the display name of the broadcast that the violation's value at `index` identifies.
fn name(violation: &Violation<'_>, index: usize) -> Option<String> {
    let plain = violation.value(index)?;
    let mut broadcast_ids = violation
        .reached(BROADCAST)
        .map(|broadcast| Id::in_label(broadcast.1));
    let found = broadcast_ids.find(|id| id.plain() == plain);
    Some(found.map_or_else(|| plain.into(), Id::name))
}
