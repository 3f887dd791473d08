//! The state of each node in reports: replicas and jobs, disks and tasks, word counts.

use super::super::client::Client;
use super::super::datanode::{DataNode, TASK_STEPS};
use super::super::namenode::NameNode;
use super::super::namenode::datanodes::rack;
use super::super::names::{Attempt, Block};
use super::super::{DATANODES, Hadoop};
use super::Run;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::NodeId;
use serde_json::Value;

pub(super) fn state(run: &Run<'_>, node: NodeId) -> Value {
    match run.node(node) {
        Hadoop::NameNode(namenode) => namenode_state(namenode),
        Hadoop::DataNode(datanode) => datanode_state(node, datanode),
        Hadoop::Client(state) => client(state),
    }
}

fn namenode_state(namenode: &NameNode) -> Value {
    let replicas = |block: Block| {
        let nodes: Vec<NodeId> = namenode.replicas.holders(block).collect();
        // Holders are sorted by node ID and thus by rack, so `dedup` removes all duplicates.
        let mut racks: Vec<u32> = nodes
            .iter()
            .map(|node| namenode.datanodes.rack(*node) + 1)
            .collect();
        racks.dedup();
        object!({ "block": block, "replicas": nodes, "racks": racks })
    };
    let is_listed = |block: &Block| {
        namenode.replicas.count(*block) > 0 || namenode.namespace.is_complete(*block)
    };
    let blocks: Vec<Value> = (1..namenode.namespace.next_block_id())
        .filter(is_listed)
        .map(replicas)
        .collect();
    let jobs = namenode.jobs.iter().map(|job| {
        let [maps, reduces] = &job.phases;
        object!({ "client": job.client, "maps": maps.tasks.len(), "maps_done": maps.done,
            "reduces": reduces.tasks.len(), "reduces_done": reduces.done })
    });
    let live = namenode
        .datanodes
        .all()
        .filter(|node| namenode.datanodes.is_live(*node));
    object!({
        "active": namenode.is_active(),
        "epoch": namenode.journal.epoch(),
        "safe_mode": namenode.safe_mode,
        "edit_log_entries": namenode.journal.log().len(),
        "live_datanodes": live.collect::<Vec<_>>(),
        "blocks": blocks,
        "under_replicated_blocks": namenode.replicas.under_replicated(),
        "jobs": jobs.collect::<Vec<_>>(),
    })
}

fn datanode_state(node: NodeId, datanode: &DataNode) -> Value {
    let task = |attempt: Attempt, tenths: u8| {
        object!({ "type": if attempt.reduce { "reduce" } else { "map" }, "task": attempt.task + 1,
            "attempt": attempt.number, "progress": f64::from(tenths) / f64::from(TASK_STEPS) })
    };
    let maps = datanode
        .maps
        .iter()
        .map(|map| task(map.attempt, map.tenths));
    let reduces = datanode
        .reduces
        .iter()
        .map(|reduce| task(reduce.attempt, reduce.tenths));
    let blocks = datanode.disk.iter().map(|(block, _)| *block);
    let corrupted = datanode
        .disk
        .iter()
        .filter(|(_, content)| !content.is_intact());
    let all = datanode.context.membership.nodes_of(DATANODES);
    object!({
        "rack": rack(node.0 - all.start, all.len() as u32, datanode.context.settings.racks) + 1,
        "blocks": blocks.collect::<Vec<_>>(),
        "corrupted_blocks": corrupted.map(|(block, _)| *block).collect::<Vec<_>>(),
        "running_tasks": maps.chain(reduces).collect::<Vec<_>>(),
        "completed_tasks": datanode.summary().done,
    })
}

fn client(client: &Client) -> Value {
    object!({
        "completed_jobs": client.summary().done,
        "pending_jobs": client.workflows.len(),
        "word_counts": client.last_result.as_ref().map(|(_, counts)| counts.to_value()),
    })
}
