//! The messages between clients, NameNodes and DataNodes.
//!
//! The messages fall into four groups: writing and reading blocks, monitoring DataNodes, running
//! jobs, and replicating the edit log. A name in camel case, such as `addBlock`, is that of the
//! corresponding call in HDFS.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

use super::content::{Content, Counts};
use super::ledger::Entry;
use super::names::{
    Attempt, Block, File, Job, OperationId, block_label, epoch_label, operation_id,
    operation_label, task_label,
};
use super::word_counts::WordCounts;
use crate::kinds::index;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{Label, Message, NodeId, Op};
use serde_json::{Value, json};
use std::rc::Rc;

/// An ordered list of nodes.
pub type Nodes = Rc<[NodeId]>;

/// The placeholder output location of an unfinished map. It is the first NameNode's ID, which is
/// safe because a NameNode never holds map output.
pub(super) const PENDING: NodeId = NodeId(0);

/// A message between two nodes of a Hadoop cluster.
#[derive(Clone, Debug)]
pub enum Msg {
    /// `addBlock`: requests the next block of a file [1].
    AddBlock {
        /// The file to extend.
        file: File,
        /// The block's index in the file.
        block_index: u32,
        /// The number of the write attempt.
        attempt: u32,
        /// DataNodes to exclude because they timed out.
        excluded: Nodes,
    },
    /// The addBlock reply, with the write pipeline.
    AddBlockReply {
        /// The file that is extended.
        file: File,
        /// The block's index in the file.
        block_index: u32,
        /// The write attempt of the request.
        attempt: u32,
        /// The ID of the allocated block.
        block: Block,
        /// The DataNodes, in pipeline order.
        nodes: Nodes,
    },
    /// writeBlock: a block passes along its pipeline.
    Block {
        /// The block to store.
        block: Block,
        /// The DataNodes, in pipeline order.
        nodes: Nodes,
        /// The recipient's index in the pipeline.
        pipeline_index: u8,
        /// The block's data.
        content: Rc<Content>,
        /// Whether the sender expects an acknowledgement; false for re-replication.
        needs_ack: bool,
    },
    /// The sender and the DataNodes downstream have stored a block.
    Ack {
        /// The block that was stored.
        block: Block,
    },
    /// blockReceived: a DataNode reports a new replica to the NameNode.
    BlockReceived {
        /// The block of the new replica.
        block: Block,
        /// A sequence number, for deduplication.
        sequence: u32,
    },
    /// A client asks the NameNode to close its input file.
    Complete {
        /// The operation that wrote the file.
        op_id: OperationId,
    },
    /// The NameNode confirms that the file is closed.
    Completed {
        /// The operation that wrote the file.
        op_id: OperationId,
    },
    /// A DataNode registers with its block report.
    BlockReport {
        /// The DataNode's incarnation, which is the number of times that it has started.
        incarnation: u32,
        /// The blocks on the DataNode's disk.
        blocks: Rc<[Block]>,
    },
    /// The NameNode asks an unknown or dead DataNode to register again [6].
    RegisterAgain,
    /// A DataNode's heartbeat, which also makes up for lost reports [4].
    Heartbeat {
        /// The DataNode's incarnation, which is the number of times that it has started.
        incarnation: u32,
        /// The DataNode's current tasks and blocks.
        beat: Rc<HeartbeatStatus>,
    },
    /// Tells a DataNode to copy a block to another [5].
    Replicate {
        /// The block to copy.
        block: Block,
        /// The DataNode that is to receive the copy.
        to: NodeId,
    },
    /// Tells a DataNode to delete a replica.
    Delete {
        /// The block whose replica is to be deleted.
        block: Block,
        /// A sequence number, for deduplication.
        sequence: u32,
    },
    /// reportBadBlocks: a reader found a checksum mismatch [8].
    ReportBadBlocks {
        /// The block that failed its checksum.
        block: Block,
        /// The DataNode with the corrupt replica.
        at: NodeId,
    },
    /// Submits a word count job.
    Submit {
        /// The client's operation.
        op: Op,
        /// The number of the submission.
        submission: u32,
    },
    /// Launches a task attempt on a DataNode [20].
    Assign {
        /// The attempt to launch.
        attempt: Attempt,
        /// The task's input.
        input: Input,
        /// The jobs that are still running. The map outputs of all other jobs can be deleted.
        jobs: Rc<[Job]>,
    },
    /// A map has finished, and its partitions are on the DataNode's local disk [21].
    MapDone {
        /// The map attempt that has finished.
        attempt: Attempt,
    },
    /// A map could not read any replica of its block.
    MapFailed {
        /// The map attempt that has failed.
        attempt: Attempt,
    },
    /// A reduce asks for its partition of a map's output [22].
    Fetch {
        /// The reduce attempt that asks.
        attempt: Attempt,
        /// The index of the map task.
        map: u32,
    },
    /// The reply to a fetch. Words of a user's text do not fit [`Counts`], and travel in a
    /// [`Msg::Data`] that reports this message kind.
    Partition {
        /// The reduce attempt that asked.
        attempt: Attempt,
        /// The index of the map task.
        map: u32,
        /// The words of this partition.
        counts: Counts,
    },
    /// A reduce could not fetch a map output [24].
    FetchFailed {
        /// The reduce attempt whose fetch failed.
        attempt: Attempt,
        /// The index of the map task.
        map: u32,
        /// The DataNode that did not respond.
        asked: NodeId,
    },
    /// The new location of a map output [23].
    OutputLocation {
        /// The job to which the map belongs.
        job: Job,
        /// The index of the map task.
        map: u32,
        /// The DataNode that now holds the output.
        to: NodeId,
    },
    /// A reduce has finished, and has stored its output as a block.
    ReduceDone {
        /// The reduce attempt that has finished.
        attempt: Attempt,
        /// The block that holds the output.
        block: Block,
    },
    /// Kills an attempt that is no longer needed [25].
    Kill {
        /// The attempt to stop.
        attempt: Attempt,
    },
    /// The NameNode tells a client that its job is complete.
    Finished {
        /// The client's operation.
        op_id: OperationId,
    },
    /// `getBlockLocations`: a client asks where its job's output is stored.
    GetBlockLocations {
        /// The client's operation.
        op_id: OperationId,
    },
    /// The getBlockLocations reply.
    BlockLocations {
        /// The client's operation.
        op_id: OperationId,
        /// Each block with its replica locations.
        blocks: Rc<[(Block, Nodes)]>,
    },
    /// readBlock: requests a block from a DataNode.
    Read {
        /// The block to read.
        block: Block,
    },
    /// The reply to readBlock.
    Data {
        /// The block that was read.
        block: Block,
        /// The block's data.
        content: Rc<Content>,
    },
    /// Edits from the active NameNode [31, 32]. Without entries, the message is a heartbeat.
    Edit {
        /// The sender's epoch.
        epoch: u32,
        /// The number of edits that precede `entries` in the log.
        after: u32,
        /// The edits.
        entries: Rc<[Entry]>,
    },
    /// Acknowledges edits.
    EditAck {
        /// The highest epoch that the sender has seen.
        epoch: u32,
        /// The number of edits that the sender has stored.
        have: u32,
    },
    /// `newEpoch`: fences older NameNodes at the JournalNodes [32].
    NewEpoch {
        /// The proposed epoch.
        epoch: u32,
    },
    /// A JournalNode promises to reject older epochs.
    NewEpochReply {
        /// The epoch that the JournalNode has accepted.
        epoch: u32,
        /// The JournalNode's whole edit log.
        log: Rc<Vec<Entry>>,
    },
}

/// A task's input.
#[derive(Clone, Debug)]
pub enum Input {
    /// The input block of a map.
    Map {
        /// The block whose words the map counts.
        block: Block,
        /// The DataNodes that hold a replica of the block.
        holders: Nodes,
    },
    /// The input of a reduce: the location of each map's output.
    Reduce {
        /// The DataNode that holds each output, indexed by map task.
        sources: Nodes,
    },
}

/// The contents of a heartbeat.
#[derive(Clone, Debug, Default)]
pub struct HeartbeatStatus {
    /// The heartbeat's sequence number since the DataNode started, which lets the NameNode ignore
    /// stale heartbeats.
    pub number: u32,
    /// The running attempts, with their progress in tenths.
    pub running: Vec<(Attempt, u8)>,
    /// The completed attempts, each with its output block if it is a reduce.
    pub done: Rc<Vec<(Attempt, Block)>>,
    /// The stored blocks. Successive heartbeats share one list until the blocks change.
    pub blocks: Rc<[Block]>,
}

impl Msg {
    /// Builds the message that brings a reduce its partition of a map's output.
    pub(super) fn partition(attempt: Attempt, map: u32, words: WordCounts) -> Self {
        if words.from_text.is_empty() {
            let counts = words.generated;
            return Self::Partition {
                attempt,
                map,
                counts,
            };
        }
        let mut content = Content::new(words);
        Rc::make_mut(&mut content).partition = Some((attempt, map));
        Self::Data { block: 0, content }
    }

    /// Returns the reduce attempt, the map index and the counts, if this message carries a map
    /// output.
    pub(super) fn as_partition(&self) -> Option<(Attempt, u32, WordCounts)> {
        match self {
            Self::Partition {
                attempt,
                map,
                counts,
            } => Some((*attempt, *map, WordCounts::from(*counts))),
            Self::Data { content, .. } => {
                let (attempt, map) = content.partition?;
                Some((attempt, map, content.tally()))
            }
            _ => None,
        }
    }
}

impl Message for Msg {
    fn kind(&self) -> usize {
        usize::from(match self {
            Self::AddBlock { .. } => index::ALLOCATE,
            Self::AddBlockReply { .. } => index::PLACED,
            Self::Block { .. } => index::BLOCK,
            Self::Ack { .. } => index::ACK,
            Self::BlockReceived { .. } => index::RECEIVED,
            Self::Complete { .. } => index::COMPLETE,
            Self::Completed { .. } => index::COMPLETED,
            Self::Submit { .. } => index::SUBMIT,
            Self::Assign { .. } => index::ASSIGN,
            Self::MapDone { .. } => index::MAP_DONE,
            Self::MapFailed { .. } => index::MAP_FAILED,
            Self::Fetch { .. } => index::FETCH,
            Self::Partition { .. } => index::PARTITION,
            Self::FetchFailed { .. } => index::FETCH_FAILED,
            Self::OutputLocation { .. } => index::MOVED,
            Self::ReduceDone { .. } => index::REDUCE_DONE,
            Self::Kill { .. } => index::KILL,
            Self::Finished { .. } => index::FINISHED,
            Self::GetBlockLocations { .. } => index::LOCATE,
            Self::BlockLocations { .. } => index::LOCATED,
            Self::Read { .. } => index::READ,
            Self::Data { content, .. } => {
                if content.partition.is_some() {
                    index::PARTITION
                } else {
                    index::DATA
                }
            }
            Self::BlockReport { .. } => index::REGISTER,
            Self::RegisterAgain => index::REGISTER_AGAIN,
            Self::Heartbeat { .. } => index::HEARTBEAT,
            Self::Replicate { .. } => index::REPLICATE,
            Self::Delete { .. } => index::DELETE,
            Self::ReportBadBlocks { .. } => index::BAD_COPY,
            Self::Edit { .. } => index::EDIT,
            Self::EditAck { .. } => index::EDITED,
            Self::NewEpoch { .. } => index::EPOCH,
            Self::NewEpochReply { .. } => index::PROMISED,
        })
    }

    fn label(&self) -> Label {
        if let Self::Data { content, .. } = self
            && let Some((_, map)) = content.partition
        {
            return task_label(map);
        }
        match *self {
            Self::AddBlockReply { block, .. }
            | Self::Block { block, .. }
            | Self::Ack { block }
            | Self::BlockReceived { block, .. }
            | Self::Replicate { block, .. }
            | Self::Delete { block, .. }
            | Self::ReportBadBlocks { block, .. }
            | Self::Read { block }
            | Self::Data { block, .. } => block_label(block),
            Self::AddBlock { file, .. } => match file {
                File::Input(op_id) => operation_label(op_id),
                File::Output(attempt) => operation_label(attempt.job.op_id),
            },
            Self::Complete { op_id }
            | Self::Completed { op_id }
            | Self::Finished { op_id }
            | Self::GetBlockLocations { op_id }
            | Self::BlockLocations { op_id, .. } => operation_label(op_id),
            Self::Submit { op, .. } => operation_label(operation_id(op)),
            Self::Assign { attempt, .. }
            | Self::MapDone { attempt }
            | Self::MapFailed { attempt }
            | Self::ReduceDone { attempt, .. }
            | Self::Kill { attempt } => task_label(attempt.task),
            Self::Fetch { map, .. }
            | Self::Partition { map, .. }
            | Self::FetchFailed { map, .. }
            | Self::OutputLocation { map, .. } => task_label(map),
            Self::Edit { epoch, .. }
            | Self::EditAck { epoch, .. }
            | Self::NewEpoch { epoch }
            | Self::NewEpochReply { epoch, .. } => epoch_label(epoch),
            Self::BlockReport { .. } | Self::RegisterAgain | Self::Heartbeat { .. } => {
                Label::default()
            }
        }
    }

    fn contents(&self) -> Value {
        match self {
            Self::AddBlock {
                block_index,
                attempt: submission,
                ..
            } => object!({ "place": block_index + 1, "try": submission }),
            Self::AddBlockReply { block, nodes, .. } => {
                object!({ "block": block, "workers": nodes })
            }
            Self::Block {
                block,
                nodes,
                pipeline_index: block_index,
                content,
                ..
            } => {
                let next = nodes
                    .get(usize::from(*block_index) + 1..)
                    .unwrap_or_default();
                object!({ "block": block, "then": next, "words": content.tally().to_value() })
            }
            Self::Data { block, content } => {
                let words = content.tally().to_value();
                match content.partition {
                    Some((_, map)) => object!({ "map": map + 1, "words": words }),
                    None => object!({ "block": block, "words": words }),
                }
            }
            Self::Ack { block }
            | Self::BlockReceived { block, .. }
            | Self::Delete { block, .. }
            | Self::Read { block } => object!({ "block": block }),
            Self::Replicate { block, to } => object!({ "block": block, "to": to }),
            Self::ReportBadBlocks { block, at } => object!({ "block": block, "at": at }),
            Self::BlockReport {
                incarnation,
                blocks,
            } => object!({ "starts": incarnation, "blocks": blocks }),
            Self::Heartbeat { incarnation, beat } => beat.contents(*incarnation),
            Self::Submit { op, submission } => object!({ "op": op.to_string(), "try": submission }),
            Self::Assign { attempt, input, .. } => assignment(attempt, input),
            Self::MapDone { attempt } | Self::MapFailed { attempt } | Self::Kill { attempt } => {
                task(attempt)
            }
            Self::ReduceDone { attempt, block } => {
                object!({ "task": task(attempt), "block": block })
            }
            Self::Fetch { attempt, map } => object!({ "for": task(attempt), "map": map + 1 }),
            Self::Partition { map, counts, .. } => {
                object!({ "map": map + 1, "words": WordCounts::from(*counts).to_value() })
            }
            Self::FetchFailed { map, asked, .. } => object!({ "map": map + 1, "asked": asked }),
            Self::OutputLocation { map, to, .. } => object!({ "map": map + 1, "to": to }),
            Self::BlockLocations { blocks, .. } => object!({ "blocks": blocks }),
            Self::Edit {
                epoch,
                after,
                entries,
            } => {
                object!({ "epoch": epoch, "after": after, "changes": entries.len() })
            }
            Self::EditAck { epoch, have } => object!({ "epoch": epoch, "written": have }),
            Self::NewEpoch { epoch } => object!({ "epoch": epoch }),
            Self::NewEpochReply { epoch, log } => object!({ "epoch": epoch, "changes": log.len() }),
            Self::Complete { .. }
            | Self::Completed { .. }
            | Self::Finished { .. }
            | Self::GetBlockLocations { .. }
            | Self::RegisterAgain => object!({}),
        }
    }

    /// Corrupts the block that a message carries. The block still arrives, and only its own
    /// checksum reveals the damage [8, 11].
    fn garbled(&self, bits: u64) -> Option<Self> {
        let mut corrupted = self.clone();
        match &mut corrupted {
            Self::Data { content, .. } if content.partition.is_some() => None,
            Self::Block { content, .. } | Self::Data { content, .. } => {
                *content = content.corrupted(bits);
                Some(corrupted)
            }
            _ => None,
        }
    }

    fn client(&self) -> Option<NodeId> {
        match self {
            Self::Submit { op, .. } => Some(op.client),
            _ => None,
        }
    }
}

impl HeartbeatStatus {
    fn contents(&self, incarnation: u32) -> Value {
        let running = self.running.iter().map(|(attempt, tenths)| {
            let mut value = task(attempt);
            value["tenths"] = json!(tenths);
            value
        });
        let done = self.done.iter().map(|(attempt, _)| task(attempt));
        object!({ "starts": incarnation, "running": running.collect::<Vec<_>>(),
            "done": done.collect::<Vec<_>>(), "blocks": self.blocks.len() })
    }
}

fn task(attempt: &Attempt) -> Value {
    let sort = if attempt.reduce { "reduce" } else { "map" };
    object!({ sort: attempt.task + 1, "attempt": attempt.number })
}

fn assignment(attempt: &Attempt, input: &Input) -> Value {
    let mut value = task(attempt);
    if let Input::Map { block, holders } = input {
        value["block"] = json!(block);
        value["at"] = json!(holders);
    }
    value
}
