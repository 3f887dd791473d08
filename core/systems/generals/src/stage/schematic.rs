//! The arrows of the figures by Lamport, Shostak and Pease: who has told whom which order.

use super::Run;
use crate::AlgorithmState;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::schematic::Arrows;
use quorumscope_engine::trace::{EventKind, event_index};
use quorumscope_engine::world::{InFlight, World};

/// Among more generals, single arrows cannot be followed.
const MAX_GENERALS: usize = 7;

/// Oral messages keep the order and its first relay. Phase king, in which all tell all in every
/// round, has no such figure.
pub(crate) fn build(world: &dyn World, _: &[InFlight]) -> Option<Arrows> {
    let run = Run::of(world).filter(|run| run.nodes.len() <= MAX_GENERALS)?;
    let (mut arrows, all) = (Arrows::default(), (0..run.membership().total()).map(NodeId));
    for (to, general) in all
        .clone()
        .zip(run.nodes)
        .filter(|(node, general)| *node != general.commander)
    {
        match &general.state {
            AlgorithmState::Oral(tree) => {
                let others = all
                    .clone()
                    .filter(|other| ![to, general.commander].contains(other));
                let told = [general.commander]
                    .into_iter()
                    .chain(others)
                    .zip(tree.received.iter().take(2).flatten());
                arrows
                    .received
                    .extend(told.filter_map(|(from, order)| Some((from, to, (*order)? as u8))));
            }
            AlgorithmState::Signed(_) if !general.context.settings.interactive_consistency => {
                return Some(delivered(world));
            }
            _ => return None,
        }
    }
    Some(arrows)
}

/// All signed orders that have arrived. A general keeps only new ones, so they come from the log,
/// which is short: he relays each order once.
fn delivered(world: &dyn World) -> Arrows {
    let (mut arrows, events) = (Arrows::default(), &world.event_log().events);
    for event in &events[..event_index(events, world.events())] {
        if let EventKind::Delivered(message) = event.kind {
            let arrow = (message.from, message.to, message.kind);
            if !arrows.received.contains(&arrow) {
                arrows.received.push(arrow);
            }
        }
    }
    arrows
}
