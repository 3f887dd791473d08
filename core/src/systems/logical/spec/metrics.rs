//! What is measured of logical time: how many pairs of events have an order.

use crate::metric::{Metric, Unit};
use crate::portrait::Cell;
use crate::protocol::NodeId;
use crate::world::World;

/// In the order of reports.
pub(in crate::systems::logical) const ALL: &[&Metric] = &[&EVENTS, &ORDERED, &CONCURRENT, &MISLED];

/// More events than this are not compared pair by pair.
const MOST: usize = 600;

/// How many events there are, how many pairs of them have an order, how many have none, and how many
/// of those have different numbers all the same.
pub(in crate::systems::logical) fn pairs(world: &dyn World) -> [usize; 4] {
    let nodes = (0..world.scenario().cast.total()).map(NodeId);
    let logs = nodes.map(|node| (node, world.portrait(node).log));
    let all: Vec<(NodeId, Cell)> = logs
        .flat_map(|(node, log)| log.into_iter().map(move |cell| (node, cell)))
        .take(MOST)
        .collect();
    let knows = |(_, of): &(NodeId, Cell), (node, cell): &(NodeId, Cell)| {
        let (_, known) = &of.votes[0];
        known[node.index()].1 >= cell.slot
    };
    let mut counts = [all.len(), 0, 0, 0];
    for (place, one) in all.iter().enumerate() {
        for other in &all[..place] {
            if knows(one, other) || knows(other, one) {
                counts[1] += 1;
            } else {
                counts[2] += 1;
                counts[3] += usize::from(one.1.round != other.1.round);
            }
        }
    }
    counts
}

const fn metric(
    name: &'static str,
    title: &'static str,
    says: &'static str,
    measure: fn(&dyn World) -> Option<f64>,
) -> Metric {
    Metric {
        name,
        title,
        says,
        unit: Unit::Count,
        measure,
    }
}

const EVENTS: Metric = metric(
    "events",
    "Events",
    "Local, send and receive events at all nodes.",
    |world| Some(pairs(world)[0] as f64),
);
const ORDERED: Metric = metric(
    "ordered",
    "Causally ordered pairs",
    "Pairs of events one of which happened before the other.",
    |world| Some(pairs(world)[1] as f64),
);
const CONCURRENT: Metric = metric(
    "concurrent",
    "Concurrent pairs",
    "Pairs of events neither of which happened before the other.",
    |world| Some(pairs(world)[2] as f64),
);
const MISLED: Metric = metric(
    "misleading",
    "Falsely ordered pairs",
    "Concurrent pairs with different Lamport timestamps: these timestamps cannot detect concurrency.",
    |world| Some(pairs(world)[3] as f64),
);
