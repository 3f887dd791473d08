//! Words the outcome of a run, for the caption that appears when playback pauses at the result.

use super::{Order, Run, is_loyal, settings};
use crate::spec::faulty::is_faulty;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{t, text};

/// Says which loyal generals decided on which order, or which vector they share.
pub(crate) fn conclusion(run: &Run<'_>) -> Option<String> {
    if let Some((who, vector)) = crate::spec::vector::agreed(run.world) {
        let fields = Fields::new(run.membership()).nodes("who", &who);
        let template = text!("{Who} {who:holds the|hold the same} vector: {vector}");
        return Some(say(template, &fields.text("vector", vector)).text);
    }
    // If each general commands in turn, only the decisions under the latest commander count.
    let commanders = run.nodes.iter().flat_map(|node| node.decisions.last());
    let commander = commanders.map(|(commander, ..)| *commander).max();
    let obeying = |order: Order| -> Vec<NodeId> {
        let obeys = |node: &NodeId| {
            let latest = run.node(*node).decisions.last();
            is_loyal(run, *node)
                && latest
                    .is_some_and(|decision| (Some(decision.0), decision.1) == (commander, order))
        };
        (0..run.membership().total())
            .map(NodeId)
            .filter(obeys)
            .collect()
    };
    // A camp is the group of loyal generals who obey the same order.
    let mut camps = Order::ALL
        .map(|order| (order, obeying(order)))
        .into_iter()
        .filter(|(_, who)| !who.is_empty());
    let mut fields = Fields::new(run.membership());
    for placeholders in [("order", "who"), ("second", "others"), ("third", "rest")] {
        if let Some((order, who)) = camps.next() {
            fields = fields
                .text(placeholders.0, order.name())
                .nodes(placeholders.1, &who);
        }
    }
    let template = match (
        Order::ALL.iter().all(|order| obeying(*order).is_empty()),
        settings(run).interactive_consistency,
    ) {
        (true, _) => text!("No loyal general has decided"),
        (_, false) => {
            text!("{Who} decided on {order}[, but {others} on {second}][, and {rest} on {third}]")
        }
        (_, true) => text!(
            "Under the last commander, {who} decided on {order}[, but {others} on {second}][, and {rest} on {third}]"
        ),
    };
    let outcome = say(template, &fields).text;
    Some(
        if is_excused_commander(run, commander.unwrap_or(NodeId(0))) {
            format!("{outcome}. {}", t!("The commander counts as faulty"))
        } else {
            outcome
        },
    )
}

/// Returns whether a commander looks correct on the stage but counts as faulty, so that nobody has
/// to obey him.
fn is_excused_commander(run: &Run<'_>, commander: NodeId) -> bool {
    let settings = settings(run);
    let has_commander = settings.interactive_consistency || settings.initial_attackers.is_none();
    let status = run.world.node_status(commander);
    has_commander && status.honest && status.up && is_faulty(run.world, commander)
}
