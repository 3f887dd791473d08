//! How a traitor falsifies orders without forging a loyal general's signature.

use super::General;
use super::algorithms::signed::sealed;
use super::order::{Msg, Order, Seals};
use super::path::Path;
use quorumscope_engine::model::protocol::NodeId;

/// Stands for a message that a loyal general would not send. Its empty list of signatures marks it,
/// and it is never sent as it is.
pub(super) fn blank(order: Order, round: u32, sender: NodeId) -> Msg {
    Msg {
        order,
        round,
        path: Path::of(sender),
        seals: Some(Seals::from([])),
    }
}

fn is_blank(msg: &Msg) -> bool {
    msg.seals.as_ref().is_some_and(|seals| seals.is_empty())
}

/// What a traitor sends in place of `msg`; fellow traitors lend him their seals.
pub(super) fn lie(
    name: &str,
    msg: &Msg,
    (to, bits): (NodeId, u64),
    fellows: &[&General],
) -> Vec<Msg> {
    let either = |attack: bool| {
        if attack {
            Order::Attack
        } else {
            Order::Retreat
        }
    };
    let several = |mask: u64| {
        let all = Order::ALL.into_iter();
        let listed = all.filter(|order| mask >> order.index() & 1 == 1);
        listed
            .filter_map(|order| said(order, msg, fellows))
            .collect()
    };
    let order = match name {
        // Silence has no opposite.
        "flip" | "late-flip" if is_blank(msg) => return Vec::new(),
        "flip" => msg.order.other().into(),
        "late-flip" if u64::from(msg.round) >= bits => msg.order.other().into(),
        "random" => either(bits & 1 == 1),
        "split" => either(to.0 & 1 == 1),
        "both" => return several(0b11),
        "several" => return several(bits),
        name => Order::named(name).unwrap_or(msg.order),
    };
    // What he cannot make others believe he does not try.
    vec![said(order, msg, fellows).unwrap_or_else(|| msg.clone())]
}

/// Another message that he could send in place of `msg`, by the name of the choice.
pub(super) fn alternative(choice: &str, msg: &Msg, fellows: &[&General]) -> Option<Msg> {
    let order = Order::named(choice)?;
    let other = (order != msg.order || is_blank(msg)).then_some(order)?;
    said(other, msg, fellows)
}

/// The same message with this order; nothing if a seal on it would have to be forged.
fn said(order: Order, msg: &Msg, fellows: &[&General]) -> Option<Msg> {
    if is_blank(msg) {
        return Some(Msg {
            order,
            seals: None,
            ..msg.clone()
        });
    }
    if order == msg.order {
        return Some(msg.clone());
    }
    let seals = match &msg.seals {
        None => None,
        Some(genuine) => Some(forged(order, genuine, fellows)?),
    };
    Some(Msg {
        order,
        seals,
        ..msg.clone()
    })
}

/// The seals of the same generals under another order: each must be a traitor.
fn forged(order: Order, genuine: &Seals, fellows: &[&General]) -> Option<Seals> {
    let mut seals: Seals = Seals::from([]);
    for seal in genuine.iter() {
        let mut fellows = fellows.iter();
        let fellow = fellows.find(|fellow| fellow.context.id() == seal.by())?;
        seals = sealed(order, &seals, &fellow.context);
    }
    Some(seals)
}
