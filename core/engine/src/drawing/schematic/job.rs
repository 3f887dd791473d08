//! The data flow of a word count: blocks, map tasks, the shuffle, reduce tasks and the result.

use crate::drawing::stage::Text;
use crate::model::protocol::NodeId;

/// A list of words with their counts. Each word is an index into [`Job::words`].
pub type Counts = Vec<(usize, u32)>;

/// The current job of the only client.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Job {
    /// The distinct words of the input.
    pub words: Vec<&'static str>,
    /// The blocks of the input. Each is processed by the map task with the same index.
    pub blocks: Vec<InputBlock>,
    /// The number of reduce tasks.
    pub reduces: usize,
    /// The target number of replicas of a block.
    pub replication: usize,
    /// A note on anything unusual about each NameNode. The NameNodes have the lowest node IDs.
    pub masters: Vec<Text>,
    /// The DataNodes, whose IDs follow those of the NameNodes.
    pub workers: Vec<Worker>,
    /// All attempts at tasks, in the order in which they began.
    pub tasks: Vec<TaskAttempt>,
    /// Whether the client has yet to store its file.
    pub is_storing: bool,
    /// The counts that the client has read.
    pub result: Counts,
    /// The data that each message in flight carries, if any.
    pub cargo: Vec<Option<Cargo>>,
}

impl Job {
    /// The maximum number of blocks that are drawn.
    pub const MAX_BLOCKS: u32 = 12;
    /// The maximum number of distinct words that are drawn.
    pub const MAX_WORDS: usize = 32;
}

/// A block of the input.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct InputBlock {
    /// The name of the block, once it has one.
    pub name: String,
    /// The words of the block in order, if it has only a few.
    pub text: Vec<usize>,
    /// How often each word occurs in the block.
    pub counts: Counts,
}

/// A DataNode.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Worker {
    /// The input blocks on the node's disk.
    pub replicas: Vec<Replica>,
    /// The node's rack, or anything unusual about the node.
    pub note: Text,
}

/// A copy of an input block.
#[derive(Clone, Copy, Debug, Default)]
#[non_exhaustive]
pub struct Replica {
    /// The index of the block.
    pub block: usize,
    /// Whether the copy's checksum no longer matches.
    pub is_corrupted: bool,
}

/// An attempt at a task.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct TaskAttempt {
    /// The DataNode that runs the attempt.
    pub node: NodeId,
    /// Whether this is a reduce task rather than a map task.
    pub is_reduce: bool,
    /// The index of the task within its phase.
    pub number: usize,
    /// The name of the task, such as `map 2`.
    pub name: String,
    /// How far the attempt has come.
    pub state: TaskState,
    /// The words that the task counts, with their counts so far.
    pub counts: Counts,
    /// The DataNode from whose disk a map task has read its block.
    pub source: Option<NodeId>,
    /// What a reduce task has fetched, each with the index of the map attempt that produced it.
    pub inputs: Vec<(usize, Counts)>,
}

/// How far an attempt has come.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
#[non_exhaustive]
pub enum TaskState {
    /// The attempt is running, and this fraction is done.
    Running(f32),
    /// The attempt has finished, and its output exists.
    Done,
    /// The attempt was stopped, or its output is gone.
    #[default]
    Lost,
}

/// The data in a message.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Cargo {
    /// The words in the message. A request for a map task's output has none.
    pub counts: Counts,
    /// In the shuffle, the indices of the map attempt and the reduce attempt.
    pub between: Option<(usize, usize)>,
}
