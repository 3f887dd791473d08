//! The metrics of a run of atomic commit.

use super::properties::Termination;
use crate::Phase;
use quorumscope_engine::declarations::metric::{Metric, Unit};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;

pub(crate) const ALL: &[&Metric] = &[
    &Metric {
        name: "committed",
        title: "Committed",
        says: "Participants that have committed.",
        unit: Unit::Count,
        measure: |world| Some(among(world, &[Phase::Committed]).count() as f64),
    },
    &Metric {
        name: "aborted",
        title: "Aborted",
        says: "Participants that have aborted.",
        unit: Unit::Count,
        measure: |world| Some(among(world, &[Phase::Aborted]).count() as f64),
    },
    &Metric {
        name: "in_doubt",
        title: "In doubt",
        says: "Participants that are up, have voted yes, and do not know the decision.",
        unit: Unit::Count,
        measure: |world| {
            let in_doubt = among(world, &[Phase::Prepared, Phase::Precommitted]);
            Some(in_doubt.filter(|node| world.node_status(*node).up).count() as f64)
        },
    },
    &Metric {
        name: "last_decision_ms",
        title: "Last decision",
        says: "The time of the latest decision of a participant.",
        unit: Unit::Ms,
        measure: |world| Some(world.checker::<Termination>()?.last_decision?.ms()),
    },
];

/// The participants that are in one of these phases.
fn among<'a>(world: &'a dyn World, phases: &'a [Phase]) -> impl Iterator<Item = NodeId> + 'a {
    let participants = world.scenario().cast.nodes_of(1).map(NodeId);
    participants.filter(|node| {
        phases
            .iter()
            .any(|it| it.name() == world.sketch(*node).phase)
    })
}
