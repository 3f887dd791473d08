//! The metrics of a run of broadcast.

use super::properties::Integrity;
use quorumscope_engine::declarations::metric::{Metric, Unit};

pub(crate) const ALL: &[&Metric] = &[
    &Metric {
        name: "broadcasts",
        title: "Broadcasts",
        says: "Messages that nodes have broadcast.",
        unit: Unit::Count,
        measure: |world| Some(world.checker::<Integrity>()?.broadcasts as f64),
    },
    &Metric {
        name: "deliveries",
        title: "Deliveries",
        says: "Deliveries at all nodes together, those of a node's own messages included.",
        unit: Unit::Count,
        measure: |world| Some(world.checker::<Integrity>()?.deliveries as f64),
    },
    &Metric {
        name: "last_delivery_ms",
        title: "Last delivery",
        says: "The time of the latest delivery at any node.",
        unit: Unit::Ms,
        measure: |world| Some(world.checker::<Integrity>()?.last_delivery?.ms()),
    },
];
