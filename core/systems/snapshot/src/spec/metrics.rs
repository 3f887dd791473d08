//! The metrics of a run with snapshots, such as the recorded total and the time that a snapshot
//! takes. All are read from the conservation checker.

use super::properties::{Assembled, Conservation};
use quorumscope_engine::declarations::metric::{Metric, Unit};
use quorumscope_engine::world::World;

pub(crate) const ALL: &[&Metric] = &[
    &Metric::new("total", Unit::Count, |world| {
        Some(world.checker::<Conservation>()?.total as f64)
    })
    .title("Total money")
    .description("The sum of the initial balances."),
    &Metric::new("snapshots", Unit::Count, |world| {
        Some(world.checker::<Conservation>()?.complete().count() as f64)
    })
    .title("Complete snapshots")
    .description("Snapshots for which every node has finished recording."),
    &Metric::new("recorded_total", Unit::Count, |world| {
        first(world).map(|snapshot| (snapshot.in_balances + snapshot.in_channels) as f64)
    })
    .title("Recorded total")
    .description("The balances and channel states of snapshot 1 together, once it is complete."),
    &Metric::new("recorded_in_channels", Unit::Count, |world| {
        Some(first(world)?.in_channels as f64)
    })
    .title("Recorded in channels")
    .description("The money in the channel states of snapshot 1, once it is complete."),
    &Metric::new("duration_ms", Unit::Ms, |world| {
        first(world).and_then(|snapshot| Some(snapshot.ended?.since(snapshot.began).ms()))
    })
    .title("Snapshot duration")
    .description("The time from the first recording of snapshot 1 until it is complete."),
];

/// Returns snapshot 1, if it is complete.
fn first(world: &dyn World) -> Option<&Assembled> {
    let snapshot = world.checker::<Conservation>()?.snapshots.get(&1);
    snapshot.filter(|snapshot| snapshot.ended.is_some())
}
