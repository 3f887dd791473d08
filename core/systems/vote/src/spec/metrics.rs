//! The metrics that are measured in a run of the FLP vote.

use quorumscope_engine::declarations::metric::{DROPPED, Metric, Unit};
use quorumscope_engine::model::protocol::NodeId;

/// The vote's metrics, in the order in which a run's report lists them.
pub(crate) const ALL: &[&Metric] = &[&ROUNDS, &DECIDED, &MESSAGES, &DROPPED];

const ROUNDS: Metric = Metric {
    name: "rounds",
    title: "Rounds",
    says: "The highest round that any process has started.",
    unit: Unit::Count,
    measure: |world| {
        let nodes = (0..world.scenario().cast.total()).map(NodeId);
        let rounds = nodes.map(|node| world.portrait(node).log.len());
        rounds.max().map(|rounds| rounds as f64)
    },
};

const DECIDED: Metric = Metric {
    name: "decided",
    title: "Decided",
    says: "Processes that have decided.",
    unit: Unit::Count,
    measure: |world| {
        let nodes = (0..world.scenario().cast.total()).map(NodeId);
        Some(nodes.filter(|node| world.sketch(*node).done > 0).count() as f64)
    },
};

const MESSAGES: Metric = Metric {
    name: "messages",
    title: "Messages",
    says: "Messages that were sent.",
    unit: Unit::Count,
    measure: |world| Some(world.stats().total_sent() as f64),
};
