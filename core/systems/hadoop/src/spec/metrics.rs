//! The metrics that are measured in a run of Hadoop.

use super::super::{DATANODES, STANDBYS};
use quorumscope_engine::declarations::metric::{ANSWERED, ASKED, DROPPED, Metric, Unit};
use quorumscope_engine::model::node_view;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use std::ops::Range;

/// All metrics, in report order.
pub(crate) const ALL: &[&Metric] = &[
    &ASKED, &ANSWERED, &WRITTEN, &FINISHED, &SHOWN, &TASKS, &AGAIN, &BACKUPS, &REMOTE, &DEAD,
    &COPIES, &SHORT, &DROPPED,
];

/// Declares a metric for the mean time from a request to a milestone, which clients report as
/// `$fact`.
macro_rules! course {
    ($id:ident, $name:literal, $title:literal, $says:literal, $fact:literal) => {
        pub(crate) const $id: Metric = Metric::new($name, Unit::Ms, |world| mean_of(world, $fact))
            .title($title)
            .description($says);
    };
}

course!(
    WRITTEN,
    "written_ms",
    "Input write time",
    "Mean time from a client's request until its input file is written.",
    "written after, µs"
);
course!(
    FINISHED,
    "finished_ms",
    "Job completion time",
    "Mean time from a client's request until it learns that its job has finished.",
    "counted after, µs"
);
course!(
    SHOWN,
    "shown_ms",
    "End-to-end time",
    "Mean time from a client's request until it has read the job's output.",
    "shown after, µs"
);

/// Declares a metric that sums the counter `$fact` over the NameNodes.
macro_rules! counted {
    ($id:ident, $name:literal, $title:literal, $says:literal, $fact:literal) => {
        pub(crate) const $id: Metric = Metric::new($name, Unit::Count, |world| {
            Some(sum_of(world, namenodes(world), $fact))
        })
        .title($title)
        .description($says);
    };
}

counted!(
    TASKS,
    "tasks",
    "Completed tasks",
    "Map and reduce tasks whose output was accepted, including re-executions.",
    "tasks that count"
);
counted!(
    AGAIN,
    "attempts_again",
    "Extra task attempts",
    "Task attempts beyond the first of each task.",
    "tasks run again"
);
counted!(
    BACKUPS,
    "backups",
    "Speculative attempts",
    "Second attempts launched for slow tasks by speculative execution.",
    "backups"
);
counted!(
    REMOTE,
    "remote_maps",
    "Non-local map tasks",
    "Map tasks without data locality: they read their block from another DataNode.",
    "maps away from their block"
);
counted!(
    DEAD,
    "taken_for_dead",
    "Declared dead",
    "How often a NameNode declared a DataNode dead.",
    "taken for dead"
);
counted!(
    SHORT,
    "short_blocks",
    "Under-replicated blocks",
    "Blocks with fewer replicas than the replication factor, as far as the NameNodes know.",
    "blocks short of copies"
);

pub(crate) const COPIES: Metric = Metric::new("copies", Unit::Count, |world| {
    let datanodes = world.scenario().membership.nodes_of(DATANODES);
    Some(sum_of(world, datanodes, "blocks"))
})
.title("Replicas on disk")
.description("Block replicas on the disks of all DataNodes, including crashed ones.");

/// Returns the IDs of the NameNode and its standby.
fn namenodes(world: &dyn World) -> Range<u16> {
    0..world.scenario().membership.nodes_of(STANDBYS).end
}

/// Returns the sum of a named counter over `nodes`.
fn sum_of(world: &dyn World, nodes: Range<u16>, name: &str) -> f64 {
    let facts = nodes.map(|node| fact(world, NodeId(node), name));
    facts.flatten().sum()
}

/// Returns the mean of a duration that clients report, in milliseconds.
fn mean_of(world: &dyn World, name: &str) -> Option<f64> {
    let membership = world.scenario().membership;
    let clients = membership.servers()..membership.total();
    let values: Vec<f64> = clients
        .filter_map(|node| fact(world, NodeId(node), name))
        .collect();
    (!values.is_empty()).then(|| values.iter().sum::<f64>() / values.len() as f64 / 1000.0)
}

fn fact(world: &dyn World, node: NodeId, name: &str) -> Option<f64> {
    let facts = world.facts(node);
    Some(node_view::fact(&facts, name)?.parse::<u64>().ok()? as f64)
}
