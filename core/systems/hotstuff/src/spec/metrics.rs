//! The metrics that are measured in a run of HotStuff.

use crate::Node;
use crate::block::Block;
use crate::replica::Replica;
use crate::replica::history::is_in;
use quorumscope_engine::declarations::metric::{
    ANSWERED, ASKED, AVAILABILITY, BYTES_PER_ANSWER, CULPRITS, DROPPED, LATENCY_MEAN, LATENCY_P50,
    LATENCY_P90, LATENCY_P99, MESSAGES_PER_ANSWER, Metric, PROCESSOR_UTILIZATION, THROUGHPUT,
    UPLINK_UTILIZATION, Unit,
};
use quorumscope_engine::world::World;
use std::collections::BTreeSet;
use std::rc::Rc;

/// All metrics, in the order in which reports list them.
pub(crate) const ALL: &[&Metric] = &[
    &ASKED,
    &ANSWERED,
    &THROUGHPUT,
    &LATENCY_MEAN,
    &LATENCY_P50,
    &LATENCY_P90,
    &LATENCY_P99,
    &MESSAGES_PER_ANSWER,
    &DROPPED,
    &AVAILABILITY,
    &CULPRITS,
    &ORPHANED,
    &PROCESSOR_UTILIZATION,
    &UPLINK_UTILIZATION,
    &BYTES_PER_ANSWER,
];

const ORPHANED: Metric = Metric::new("orphaned", Unit::Count, orphaned)
    .title("Orphaned blocks")
    .description(
        "Blocks that some replica has seen, and that conflict with a block that a correct replica \
         has committed.",
    );

/// Counts the blocks that some replica has seen, and that conflict with the log of a correct
/// replica.
fn orphaned(world: &dyn World) -> Option<f64> {
    let nodes = world.node_states::<Node>()?;
    let replicas = || nodes.iter().filter_map(Node::replica);
    // Find the logs that no other log extends. There is only one, unless there is a fork.
    let mut logs: Vec<&Replica> = Vec::new();
    let extends = |longer: &Replica, shorter: &Replica| {
        shorter.log.last().is_none_or(|tip| is_in(&longer.log, tip))
    };
    for replica in replicas().filter(|replica| world.node_status(replica.id()).honest) {
        if replica.executed() > 0 && !logs.iter().any(|log| extends(log, replica)) {
            logs.retain(|log| !extends(replica, log));
            logs.push(replica);
        }
    }
    // Count each conflicting block once, however many replicas have seen it.
    let mut counted_ids = BTreeSet::new();
    let mut count = 0;
    for history in replicas().map(|replica| &replica.history) {
        let recent = history.recent.iter().map(|seen| &seen.block);
        for block in recent.chain(history.strays.iter()) {
            let is_new = counted_ids.insert(block.id);
            count += u32::from(is_new && logs.iter().any(|log| conflicts(log, block)));
        }
    }
    Some(count.into())
}

/// Returns whether a block neither is in a replica's log nor extends it. The log must not be empty.
fn conflicts(replica: &Replica, block: &Rc<Block>) -> bool {
    // A block above the log is judged by its ancestor at the height of the log's tip.
    let lowest = block.branch_above(replica.executed() - 1).last();
    !is_in(&replica.log, lowest.unwrap_or(block))
}
