//! Turns a violated property into short facts, which the stage shows beside the nodes involved.
//!
//! A wrong total alone does not say where the money went. For that violation, this module searches
//! the trace for the transfer that the snapshot miscounted.

use crate::message::{amount_in, sender_in, snapshot_in, transfers_in};
use crate::spec::stages::index::{IN_CHANNEL, RECEIVED, RECORDED};
use crate::spec::{money, properties};
use litemap::LiteMap;
use quorumscope_engine::declarations::facts::{Fact, Facts, Violation, fact};
use quorumscope_engine::drawing::stage::Text;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::shared::stages::claimed;
use quorumscope_engine::t;
use quorumscope_engine::trace::{EventKind, Recipients};

/// Returns the facts of a violation, such as a transfer that was sent after its sender recorded but
/// received before its recipient did.
pub(crate) fn for_violation(violation: &Violation<'_>) -> Option<Facts> {
    match violation.property {
        properties::name::CONSISTENT_CUT => {
            let sender = violation.node(0)?;
            let amount = violation.value(0)?;
            let received = fact(violation.node(1)?, t!("received it before recording"));
            Some(sent_late(sender, amount).but(received.or(t!("received"))))
        }
        properties::name::CONSERVATION => miscounted(violation).or_else(|| {
            let node = violation.cause()?.0;
            let amount = violation.value(0)?;
            let initial_total = violation.value(1)?;
            let total =
                fact(node, t!("all began with {value}", value = initial_total)).or(initial_total);
            Some(total.but(fact(node, t!("the snapshot has {some}", some = amount)).or(amount)))
        }),
        _ => violation.at_each(Text::from(t!("never finished recording")).or(t!("unfinished"))),
    }
}

fn sent_late(sender: NodeId, amount: &str) -> Fact {
    fact(sender, t!("sent {some} after recording", some = amount))
        .or(t!("sent {some}", some = amount))
}

/// A transfer, and how one snapshot has counted it.
struct Transfer {
    to: NodeId,
    amount: u64,
    /// Whether the amount had left the balance that the sender recorded.
    is_debited: bool,
    /// The number of times that the recipient recorded the transfer, in its balance or in a
    /// channel.
    credits: u32,
}

/// Finds a transfer that the snapshot has lost or counted twice, and returns the facts about it.
///
/// A transfer is counted correctly if it is credited once when it was debited, and not at all
/// otherwise. Returns `None` if all are correct, or if part of the trace is unavailable.
fn miscounted(violation: &Violation<'_>) -> Option<Facts> {
    let id = snapshot_in(
        violation
            .cause_label()
            .filter(|_| violation.has_all_events())?
            .1,
    );
    let mut has_recorded = vec![false; violation.world.nodes()];
    // Transfers are keyed by sender and serial number. `received` is the key of the last receipt,
    // because the claim that records a transfer in a channel directly follows its receipt.
    let mut transfers = LiteMap::<(NodeId, u64), Transfer>::new();
    let mut received = None;
    for event in violation.events() {
        let has_recorded = &mut has_recorded[event.node.index()];
        let claim = match &event.kind {
            &EventKind::Sent {
                label,
                to: Recipients::One(to),
                ..
            } if transfers_in(label) > 0 => {
                let amount = amount_in(label);
                let is_debited = !*has_recorded;
                let credits = 0;
                let transfer = Transfer {
                    to,
                    amount,
                    is_debited,
                    credits,
                };
                transfers.insert((event.node, transfers_in(label)), transfer);
                continue;
            }
            EventKind::Claimed(claim) => claimed(claim),
            _ => continue,
        };
        // A transfer is credited if it arrives before its recipient records, or if it is recorded
        // in a channel.
        let is_credit = match claim {
            Some((RECORDED, label)) => {
                *has_recorded |= snapshot_in(label) == id;
                false
            }
            Some((RECEIVED, label)) => {
                received = Some((sender_in(label), transfers_in(label)));
                !*has_recorded
            }
            Some((IN_CHANNEL, label)) => snapshot_in(label) == id,
            _ => false,
        };
        if let Some(transfer) = received.and_then(|key| transfers.get_mut(&key)) {
            transfer.credits += u32::from(is_credit);
        }
    }
    let mut entries = transfers.iter();
    let (&(from, _), transfer) =
        entries.find(|transfer| transfer.1.credits != u32::from(transfer.1.is_debited))?;
    let amount_text = money(transfer.amount);
    let sent = fact(from, t!("sent {some}", some = amount_text));
    Some(match (transfer.is_debited, transfer.credits) {
        (true, 0) => sent.but(fact(transfer.to, t!("never recorded it"))),
        (true, _) => sent.but(fact(transfer.to, t!("recorded twice"))),
        (false, _) => sent_late(from, &amount_text).but(fact(transfer.to, t!("recorded it too"))),
    })
}
