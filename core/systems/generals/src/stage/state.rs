//! Writes the state of a general as JSON for reports: what he received, and what he decided.

use super::super::algorithms::oral::Tree;
use super::super::algorithms::phase_king;
use super::super::algorithms::signed::Orders;
use super::super::order::Order;
use super::super::{AlgorithmState, General};
use super::Run;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{NodeId, Signed};
use serde_json::Value;

pub(super) fn state(run: &Run<'_>, node: NodeId) -> Value {
    let general = run.node(node);
    let settings = &general.context.settings;
    let kings = matches!(general.state, AlgorithmState::King(_));
    let has_initial_value = settings.interactive_consistency
        || node == NodeId(0)
        || settings.initial_attackers.is_some();
    let own = has_initial_value.then(|| settings.order_of(node).name());
    let mut state = object!({
        "round": general.round,
        "commander": (!kings || settings.initial_attackers.is_none()).then_some(general.commander),
        "initial_value": own,
        "decision": decision(general, general.commander),
    });
    match &general.state {
        AlgorithmState::Oral(_) if general.is_commander() => {
            state["received"] = Value::Array(Vec::new());
        }
        AlgorithmState::Oral(tree) => state["received"] = received(tree),
        AlgorithmState::Signed(orders) => state["signed_orders"] = signed(orders),
        AlgorithmState::King(phase_king) => {
            state["phases"] = phase_king
                .phases
                .iter()
                .zip(0..)
                .map(|(result, king)| phase(result, king))
                .collect();
        }
    }
    if settings.interactive_consistency {
        let entry = |commander| general.entry(commander).map(Order::name);
        state["vector"] = (0..run.membership().total())
            .map(NodeId)
            .map(entry)
            .collect();
    }
    state
}

fn decision(general: &General, commander: NodeId) -> Option<&'static str> {
    general.decision_under(commander).map(Order::name)
}

/// Lists the two top levels of the message tree, whose majority is the decision.
fn received(tree: &Tree) -> Value {
    let mut entries = Vec::new();
    for (level, told) in tree.received.iter().enumerate().take(2) {
        for (index, (path, told)) in tree.paths(level + 1).into_iter().zip(told).enumerate() {
            let resolved = tree.resolved[level].get(index);
            entries.push(object!({
                "path": Vec::from_iter(path.names()),
                "order": told.map(Order::name),
                "resolved": resolved.map(|verdict| verdict.order.name()),
            }));
        }
    }
    entries.into()
}

fn signed(orders: &Orders) -> Value {
    let seen = Order::ALL.into_iter().zip(&orders.seen);
    seen.filter_map(|(order, signatures)| {
        let signers: Vec<NodeId> = signatures.as_ref()?.iter().map(Signed::by).collect();
        Some(object!({ "order": order.name(), "signers": signers }))
    })
    .collect()
}

fn phase(phase: &phase_king::Phase, king: u16) -> Value {
    object!({
        "king": king,
        "value": phase.value.name(),
        "votes": phase.count,
        "strong_majority": phase.strong_majority,
    })
}
