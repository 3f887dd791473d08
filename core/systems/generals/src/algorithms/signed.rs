//! SM(m), the signed messages algorithm [20-22].
//!
//! An order is valid only with the signatures of the commander and of everyone who relayed it. A
//! lieutenant collects the valid orders, and signs and relays each new order that has at most m
//! signatures. In the end he obeys the only order that he has seen, or else retreats. Two different
//! signed orders prove that the commander is a traitor.
//!
//! Numbers in brackets refer to the rules in `docs/systems/generals.md`.

use crate::order::{Msg, Order, SignatureChain, SignedOrder};
use crate::path::Path;
use crate::{General, NodeContext, flaw, label, rules};
use quorumscope_engine::model::protocol::{NodeId, Out, Signed, To};
use quorumscope_engine::skips;
use std::rc::Rc;

/// The orders with the commander's signature that a lieutenant has received: V in the paper.
#[derive(Clone, Debug, Default)]
pub(crate) struct Orders {
    /// The signature chain of each order that he has received.
    pub(crate) seen: [Option<SignatureChain>; Order::ALL.len()],
    /// The orders to relay in the next round.
    to_relay: Vec<Order>,
}

impl Orders {
    /// Accepts a new order with a valid signature chain [20].
    pub(crate) fn receive(
        &mut self,
        order: Order,
        signatures: &SignatureChain,
        round: u32,
        commander: NodeId,
        context: &NodeContext,
        out: &mut Out<General>,
    ) {
        let Some(path) = verify_chain(order, signatures) else {
            return;
        };
        if path.first() != Some(commander) || path.has(context.id()) {
            return;
        }
        // An order with k signatures is accepted only until the end of round k.
        if path.len() < round as usize
            && !skips!(
                context,
                flaw::NO_DEADLINE,
                self.seen[order.index()].is_none(),
                [order = order.name(), round, count = path.len()]
            )
        {
            return out.record_rule(rules::LATE, label(round, path));
        }
        let known_chain = &mut self.seen[order.index()];
        if known_chain.is_some() {
            return;
        }
        *known_chain = Some(Rc::clone(signatures));
        if path.len() <= context.settings.m as usize {
            self.to_relay.push(order);
        }
        // A second signed order proves that the commander is a traitor.
        if self.seen.iter().flatten().count() == 2 {
            out.record_rule(rules::EXPOSE, label(0, Path::of(commander)));
        }
    }

    /// Signs each new order and sends it to all who have not signed it.
    pub(crate) fn relay(&mut self, round: u32, context: &NodeContext, out: &mut Out<General>) {
        for order in std::mem::take(&mut self.to_relay) {
            let Some(signatures) = &self.seen[order.index()] else {
                continue;
            };
            let signatures = countersign(order, signatures, context);
            let path = signatures
                .last()
                .map(|signature| signature.body().path)
                .unwrap_or_default();
            debug_assert!(
                signatures.len() <= context.settings.m as usize + 1,
                "a relayed order has at most m + 1 signatures"
            );
            let others = (0..context.membership.total()).map(NodeId);
            let to: Rc<[NodeId]> = others.filter(|node| !path.has(*node)).collect();
            if !to.is_empty() {
                let msg = Msg {
                    order,
                    round,
                    path,
                    signatures: Some(signatures),
                };
                out.send_to(To::These(to), msg);
            }
        }
    }

    /// Returns the paper's choice(V) and the size of V. The choice is the only order received, or
    /// RETREAT if there are none or several [22].
    pub(crate) fn choice(&self) -> (Order, u32) {
        let order_count = self.seen.iter().flatten().count() as u32;
        let only_order = Order::ALL
            .into_iter()
            .find(|order| order_count == 1 && self.seen[order.index()].is_some());
        (only_order.unwrap_or(Order::Retreat), order_count)
    }
}

/// Appends this general's signature to a chain.
pub(crate) fn countersign(
    order: Order,
    signatures: &[Signed<SignedOrder>],
    context: &NodeContext,
) -> SignatureChain {
    let path_so_far = signatures.last().map(|signature| signature.body().path);
    let path = path_so_far.unwrap_or_default().then(context.id());
    let own_signature = context.sign(SignedOrder { order, path });
    signatures.iter().cloned().chain([own_signature]).collect()
}

/// Verifies a signature chain, and returns its signers as a path.
///
/// Returns `None` unless the chain has at least one signer, the signers are distinct, and each
/// signed this order and the path up to himself.
fn verify_chain(order: Order, signatures: &SignatureChain) -> Option<Path> {
    let mut path = Path::default();
    for signature in signatures.iter() {
        if path.has(signature.by()) {
            return None;
        }
        path = path.then(signature.by());
        if *signature.body() != (SignedOrder { order, path }) {
            return None;
        }
    }
    (!path.is_empty()).then_some(path)
}
