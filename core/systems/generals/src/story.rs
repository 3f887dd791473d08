//! The words for the story of a failure.

use crate::{AlgorithmState, General};
use quorumscope_engine::declarations::cue::{Cue, Sign};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;

pub(crate) const CUES: &[Cue] = &[
    Cue::missing(
        unheard_commander,
        "No order from {node} reaches {who}, which counts as RETREAT.",
    ),
    Cue::detection(
        Sign::Rule("late"),
        "",
        "{Who} {who:ignores|ignore} a message that comes after its round.",
    ),
    Cue::detection(
        Sign::Rule("expose"),
        "",
        "{Who} {who:holds|hold} two conflicting orders with the commander's signature.",
    ),
];

/// The commander, if the first round of oral messages has ended without his order.
fn unheard_commander(world: &dyn World, node: NodeId) -> Option<NodeId> {
    let general: &General = world.node_states()?.get(node.index())?;
    let AlgorithmState::Oral(tree) = &general.state else {
        return None;
    };
    let is_lieutenant = !general.is_commander() && !general.context.settings.each;
    (is_lieutenant && tree.received.first()?.first()?.is_none()).then_some(general.commander)
}
