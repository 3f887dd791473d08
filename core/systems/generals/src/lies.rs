//! Implements the lies of a traitor.
//!
//! A traitor runs the same code as a loyal general, and these functions replace the messages that
//! he sends. An oral order can be changed freely. A signed order can be changed only if all of its
//! signers are traitors, because a loyal general's signature cannot be forged.

use super::General;
use super::algorithms::signed::countersign;
use super::order::{Msg, Order, SignatureChain};
use super::path::Path;
use quorumscope_engine::model::protocol::NodeId;

/// Returns a dummy message for a traitor to falsify where a loyal general would send nothing. An
/// empty signature list marks the dummy, which is never sent unchanged.
pub(super) fn placeholder(order: Order, round: u32, sender: NodeId) -> Msg {
    Msg {
        order,
        round,
        path: Path::of(sender),
        signatures: Some(SignatureChain::from([])),
    }
}

fn is_placeholder(msg: &Msg) -> bool {
    msg.signatures
        .as_ref()
        .is_some_and(|signatures| signatures.is_empty())
}

/// Returns the messages that a traitor sends to `to` instead of `msg`, for the lie called `name`.
///
/// The meaning of `bits` depends on the lie: random bits, a round, or a set of orders. The
/// `accomplices` are the traitors, who share their signing keys.
pub(super) fn lie(
    name: &str,
    msg: &Msg,
    to: NodeId,
    bits: u64,
    accomplices: &[&General],
) -> Vec<Msg> {
    let either = |attack: bool| {
        if attack {
            Order::Attack
        } else {
            Order::Retreat
        }
    };
    // Bit i of the mask selects `Order::ALL[i]`, so `0b11` means ATTACK and RETREAT.
    let several = |mask: u64| {
        let orders = Order::ALL.into_iter();
        let listed = orders.filter(|order| mask >> order.index() & 1 == 1);
        listed
            .filter_map(|order| with_order(order, msg, accomplices))
            .collect()
    };
    let order = match name {
        // A message that would not be sent cannot be flipped.
        "flip" | "late-flip" if is_placeholder(msg) => return Vec::new(),
        "flip" => msg.order.other().into(),
        "late-flip" if u64::from(msg.round) >= bits => msg.order.other().into(),
        "random" => either(bits & 1 == 1),
        "split" => either(to.0 & 1 == 1),
        "both" => return several(0b11),
        "several" => return several(bits),
        name => Order::named(name).unwrap_or(msg.order),
    };
    // If the lie needs a loyal general's signature, send the genuine message.
    vec![with_order(order, msg, accomplices).unwrap_or_else(|| msg.clone())]
}

/// Returns `msg` with the order named `choice`, or `None` if that order is unknown, changes nothing
/// or cannot be signed.
pub(super) fn alternative(choice: &str, msg: &Msg, accomplices: &[&General]) -> Option<Msg> {
    let order = Order::named(choice)?;
    let new_order = (order != msg.order || is_placeholder(msg)).then_some(order)?;
    with_order(new_order, msg, accomplices)
}

/// Returns the message with another order, or `None` if that needs a loyal general's signature.
fn with_order(order: Order, msg: &Msg, accomplices: &[&General]) -> Option<Msg> {
    if is_placeholder(msg) {
        return Some(Msg {
            order,
            signatures: None,
            ..msg.clone()
        });
    }
    if order == msg.order {
        return Some(msg.clone());
    }
    let signatures = match &msg.signatures {
        None => None,
        Some(genuine) => Some(re_sign(order, genuine, accomplices)?),
    };
    Some(Msg {
        order,
        signatures,
        ..msg.clone()
    })
}

/// Signs another order with the same chain of signers, who must all be traitors.
fn re_sign(
    order: Order,
    genuine: &SignatureChain,
    accomplices: &[&General],
) -> Option<SignatureChain> {
    let mut signatures: SignatureChain = SignatureChain::from([]);
    for signature in genuine.iter() {
        let mut accomplices = accomplices.iter();
        let accomplice =
            accomplices.find(|accomplice| accomplice.context.id() == signature.by())?;
        signatures = countersign(order, &signatures, &accomplice.context);
    }
    Some(signatures)
}
