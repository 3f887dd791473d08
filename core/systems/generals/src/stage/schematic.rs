//! Draws arrows for what the traitors have told whom, as in the figures by Lamport, Shostak and
//! Pease.
//!
//! The orders of loyal generals need no arrows, because the slots of their recipients show them.

use super::Run;
use super::received::told_orally;
use crate::AlgorithmState;
use quorumscope_engine::drawing::schematic::Arrows;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::{EventKind, event_index};
use quorumscope_engine::world::{InFlight, World};

/// Returns the traitors' orders that have arrived: for oral messages the order and its first relay,
/// and for phase king the values of the present round.
pub(crate) fn build(world: &dyn World, _: &[InFlight]) -> Option<Arrows> {
    let run = Run::of(world)?;
    let generals = (0..run.membership().total()).map(NodeId);
    let is_traitor = |node: NodeId| !world.node_status(node).honest;
    let mut arrows = Arrows::default();
    for to in generals.clone().filter(|node| !is_traitor(*node)) {
        let general = run.node(to);
        let received = match &general.state {
            AlgorithmState::Oral(_) if general.is_commander() => Vec::new(),
            AlgorithmState::Oral(tree) => told_orally(general, tree).collect(),
            AlgorithmState::King(state) => Vec::from_iter(
                generals
                    .clone()
                    .map(|from| (from, state.received_from(from))),
            ),
            AlgorithmState::Signed(_) if general.context.settings.interactive_consistency => {
                return None;
            }
            AlgorithmState::Signed(_) => return Some(delivered(world)),
        };
        for (from, order) in received.into_iter().filter(|(from, _)| is_traitor(*from)) {
            arrows
                .received
                .extend(order.map(|order| (from, to, order.kind())));
        }
    }
    Some(arrows)
}

/// Returns all signed orders that have arrived from a traitor, also at an accomplice. A general keeps
/// only new ones, so they come from the log, which is short: he relays each order once.
fn delivered(world: &dyn World) -> Arrows {
    let mut arrows = Arrows::default();
    let events = &world.event_log().events;
    for event in &events[..event_index(events, world.events())] {
        if let EventKind::Delivered(message) = event.kind {
            let arrow = (message.from, message.to, message.kind);
            if !world.node_status(message.from).honest && !arrows.received.contains(&arrow) {
                arrows.received.push(arrow);
            }
        }
    }
    arrows
}
