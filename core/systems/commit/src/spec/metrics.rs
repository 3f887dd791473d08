//! The metrics of a run of atomic commit.

use super::properties::Termination;
use crate::Phase;
use quorumscope_engine::declarations::metric::{Metric, Unit};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;

pub(crate) const ALL: &[&Metric] = &[
    &Metric::new("committed", Unit::Count, |world| {
        Some(among(world, &[Phase::Committed]).count() as f64)
    })
    .title("Committed")
    .description("Participants that have committed."),
    &Metric::new("aborted", Unit::Count, |world| {
        Some(among(world, &[Phase::Aborted]).count() as f64)
    })
    .title("Aborted")
    .description("Participants that have aborted."),
    &Metric::new("in_doubt", Unit::Count, |world| {
        let in_doubt = among(world, &[Phase::Prepared, Phase::Precommitted]);
        Some(in_doubt.filter(|node| world.node_status(*node).up).count() as f64)
    })
    .title("In doubt")
    .description("Participants that are up, have voted yes, and do not know the decision."),
    &Metric::new("last_decision_ms", Unit::Ms, |world| {
        Some(world.checker::<Termination>()?.last_decision?.ms())
    })
    .title("Last decision")
    .description("The time of the latest decision of a participant."),
];

/// Returns the participants that are in one of these phases.
fn among<'a>(world: &'a dyn World, phases: &'a [Phase]) -> impl Iterator<Item = NodeId> + 'a {
    let participants = world.scenario().membership.nodes_of(1).map(NodeId);
    participants.filter(|node| {
        phases
            .iter()
            .any(|phase| phase.name() == world.summary(*node).phase)
    })
}
