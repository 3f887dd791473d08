//! The metrics of a run with snapshots.

use super::properties::{Assembled, Conservation};
use quorumscope_engine::declarations::metric::{Metric, Unit};
use quorumscope_engine::world::World;

pub(crate) const ALL: &[&Metric] = &[
    &Metric {
        name: "total",
        title: "Total money",
        says: "The sum of the initial balances.",
        unit: Unit::Count,
        measure: |world| Some(world.checker::<Conservation>()?.total as f64),
    },
    &Metric {
        name: "snapshots",
        title: "Complete snapshots",
        says: "Snapshots for which every node has finished recording.",
        unit: Unit::Count,
        measure: |world| Some(world.checker::<Conservation>()?.complete().count() as f64),
    },
    &Metric {
        name: "recorded_total",
        title: "Recorded total",
        says: "The balances and channel states of snapshot 1 together, once it is complete.",
        unit: Unit::Count,
        measure: |world| first(world).map(|it| (it.in_balances + it.in_channels) as f64),
    },
    &Metric {
        name: "recorded_in_channels",
        title: "Recorded in channels",
        says: "The money in the channel states of snapshot 1, once it is complete.",
        unit: Unit::Count,
        measure: |world| Some(first(world)?.in_channels as f64),
    },
    &Metric {
        name: "duration_ms",
        title: "Snapshot duration",
        says: "The time from the first recording of snapshot 1 until it is complete.",
        unit: Unit::Ms,
        measure: |world| first(world).and_then(|it| Some(it.ended?.since(it.began).ms())),
    },
];

/// Snapshot 1, if it is complete.
fn first(world: &dyn World) -> Option<&Assembled> {
    let snapshot = world.checker::<Conservation>()?.snapshots.get(&1);
    snapshot.filter(|it| it.ended.is_some())
}
