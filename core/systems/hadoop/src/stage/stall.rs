//! The alert that explains why a job is stalled.
//!
//! The alert uses the true state of the run, which no single node knows. The possible causes are
//! tried in turn: no usable NameNode, lost metadata, no reachable DataNode, no journal quorum, an
//! unreadable block, and an unreachable DataNode that is not yet declared dead.

use super::super::client::{Step, Workflow};
use super::super::message::PENDING;
use super::super::namenode::NameNode;
use super::super::namenode::journal::{JOURNALS, QUORUM};
use super::super::names::{Block, operation_id};
use super::super::spec::Standby;
use super::super::{DATANODES, Hadoop};
use super::{MAX_ITEMS, Run, block_name, is_up, namenodes};
use quorumscope_engine::drawing::stage::Text;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;

/// Returns the cause of the first stalled job among the first few waiting clients, if any.
pub(super) fn alert(run: &Run<'_>) -> Option<Text> {
    let membership = run.membership();
    let clients = (membership.servers()..membership.total()).map(NodeId);
    let waiting = clients.filter_map(|node| match run.node(node) {
        Hadoop::Client(client) if is_up(run, node) => Some((node, client.workflows.first()?)),
        _ => None,
    });
    waiting
        .take(4)
        .find_map(|(node, job)| cause(run, node, job))
}

fn stalled(cause: &str, short: &str) -> Text {
    Text::from(cause).or(t!("Stalled: {cause}", cause = short))
}

/// Returns whether a request from one node would get a response from another.
fn reaches(run: &Run<'_>, from: NodeId, to: NodeId) -> bool {
    let world = run.world;
    let status = run.world.node_status(to);
    let is_cut = world.is_link_down(from, to) || world.is_link_down(to, from);
    status.up && !world.is_paused(to) && (from == to || !(status.silent || is_cut))
}

/// Returns the alert for a client's job, or `None` if nothing is known to block the job.
fn cause(run: &Run<'_>, client: NodeId, job: &Workflow) -> Option<Text> {
    // Reading needs only the DataNodes, so no state of the NameNode can stall it.
    if matches!(job.step, Step::Reading { .. }) {
        return None;
    }
    let active =
        || namenodes(run).filter(|(node, namenode)| namenode.is_active() && is_up(run, *node));
    let reached = active().filter(|(node, _)| reaches(run, client, *node));
    let Some((node, namenode)) = reached.last() else {
        if active().next().is_some() {
            let client = run.membership().name(client);
            let cause = t!("{Client} cannot reach the active NameNode", client);
            return Some(stalled(&cause, t!("NameNode unreachable")));
        }
        return if namenodes(run).any(|(node, _)| is_up(run, node)) {
            Some(stalled(
                t!("No NameNode is active until the standby takes over"),
                t!("no active NameNode"),
            ))
        } else {
            Some(stalled(t!("The NameNode is down"), t!("NameNode down")))
        };
    };
    // The client reaches an active NameNode, so look for what keeps that NameNode from serving the
    // job.
    if namenode.safe_mode {
        return Some(stalled(t!("The NameNode is in safe mode"), t!("safe mode")));
    }
    if namenode.namespace.input_len(operation_id(job.op)) < job.block_index as usize {
        return Some(stalled(
            t!("The NameNode has lost the file's metadata"),
            t!("metadata lost"),
        ));
    }
    let datanodes = || run.membership().nodes_of(DATANODES).map(NodeId);
    if !datanodes().any(|datanode| reaches(run, node, datanode)) {
        return Some(stalled(
            t!("The NameNode cannot reach any DataNode"),
            t!("no DataNode"),
        ));
    }
    if namenode.context.settings.standby == Standby::Quorum
        && namenode.journal.has_pending_responses()
    {
        let journals = datanodes().take(JOURNALS.into());
        let count = journals
            .filter(|journal| reaches(run, node, *journal))
            .count();
        if count < QUORUM {
            let cause = t!(
                "Only {count} of 3 JournalNodes {count:is|are} reachable, but a quorum needs 2",
                count
            );
            return Some(stalled(&cause, t!("no journal quorum")));
        }
    }
    if let Some(alert) = unreadable_block(run, namenode, job) {
        return Some(alert);
    }
    let awaited = awaited_datanode(run, node, namenode)?;
    let name = run.membership().name(awaited);
    let node = run.membership().short(awaited);
    let cause = t!(
        "The job waits for {name}, which is not yet declared dead",
        name
    );
    Some(stalled(&cause, &t!("waiting for {node}", node)))
}

/// Returns the alert for a block that the job needs and that no DataNode can supply.
fn unreadable_block(run: &Run<'_>, namenode: &NameNode, job: &Workflow) -> Option<Text> {
    let missing = missing_block(namenode, job);
    let block = missing.or_else(|| corrupted_block(run, namenode, job))?;
    // Blocks are numbered across all jobs, so the number alone does not say which one it is.
    let input = namenode.namespace.input(operation_id(job.op));
    let task = input.and_then(|blocks| blocks.iter().position(|input_block| *input_block == block));
    Some(match missing {
        Some(_) => stalled(
            &match task {
                Some(task) => t!(
                    "Block {block}, the input of map {task}, has no live replica",
                    block,
                    task = task + 1
                ),
                None => t!("Block {block} has no live replica", block),
            },
            &t!("{block} is missing", block = block_name(block)),
        ),
        None => stalled(
            &t!("Block {block} has no intact replica", block),
            &t!("{block} is corrupted", block = block_name(block)),
        ),
    })
}

/// Returns a block without replicas that stalls the job: an output block, or an input block if no
/// pending map can run.
fn missing_block(namenode: &NameNode, job: &Workflow) -> Option<Block> {
    let missing = |block: &Block| namenode.replicas.count(*block) == 0;
    let op_id = operation_id(job.op);
    if let Some(output) = namenode.namespace.result(op_id) {
        return output.iter().copied().filter(missing).max();
    }
    let job_state = namenode
        .jobs
        .iter()
        .find(|job_state| job_state.id.op_id == op_id)?;
    let pending = || job_state.phases[0].pending.iter().take(MAX_ITEMS);
    let blocks = || pending().map(|task| job_state.input[task as usize]);
    blocks()
        .max()
        .filter(|_| blocks().all(|block| missing(&block)))
}

/// Returns an input block that a reader has reported, and that is corrupted wherever it is stored.
fn corrupted_block(run: &Run<'_>, namenode: &NameNode, job: &Workflow) -> Option<Block> {
    let input = namenode.namespace.input(operation_id(job.op))?;
    // A report proves nothing: the block may have been corrupted on its way to the reader.
    let has_intact_replica = |block: Block| {
        run.nodes.iter().any(|node| match node {
            Hadoop::DataNode(datanode) => datanode
                .disk
                .get(block)
                .is_some_and(|content| content.is_intact()),
            _ => false,
        })
    };
    let reported = namenode.replicas.corrupt.iter().map(|(block, _)| *block);
    reported.take(MAX_ITEMS).find(|block| {
        input.iter().any(|input_block| input_block == block) && !has_intact_replica(*block)
    })
}

/// Returns an unreachable DataNode that has tasks or map outputs, provided that no other task can
/// advance.
fn awaited_datanode(run: &Run<'_>, namenode: NodeId, state: &NameNode) -> Option<NodeId> {
    let mut awaited = None;
    for node in state.datanodes.all() {
        let info = state.datanodes.info(node)?;
        if !reaches(run, namenode, node) {
            awaited = awaited.or(info.all_attempts().next().map(|_| node));
        // A reachable DataNode has a task that can still advance, so the job is not stalled.
        } else if info.running() > blocked_reduces(run, node) {
            return None;
        }
    }
    awaited.filter(|_| !state.jobs.is_empty())
}

/// Counts the reduces of a DataNode that lack only map outputs which they cannot fetch.
fn blocked_reduces(run: &Run<'_>, node: NodeId) -> usize {
    let Hadoop::DataNode(datanode) = run.node(node) else {
        return 0;
    };
    let blocked = datanode.reduces.iter().filter(|reduce| {
        let mut missing = reduce.missing.iter().take(MAX_ITEMS);
        let is_unfetchable = |map: &u64| {
            let source = reduce.sources[*map as usize];
            source == PENDING || !reaches(run, node, source)
        };
        !reduce.missing.is_empty() && missing.all(is_unfetchable)
    });
    blocked.count()
}
