//! The data flow of a word count: blocks, map tasks, the shuffle, reduce tasks and the result.

use crate::drawing::stage::Text;
use crate::model::protocol::NodeId;

/// Words by their index in [`Job::words`], each with a count.
pub type Counts = Vec<(usize, u32)>;

/// The current job of the only client.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Job {
    /// The distinct words of the input.
    pub words: Vec<&'static str>,
    /// The blocks of the input. Each has the map task of its index.
    pub blocks: Vec<InputBlock>,
    /// The number of reduce tasks.
    pub reduces: usize,
    /// The target number of replicas of a block.
    pub replication: usize,
    /// What is unusual about each NameNode. They are the first nodes.
    pub masters: Vec<Text>,
    /// The DataNodes, which follow them.
    pub workers: Vec<Worker>,
    /// All attempts at tasks, in the order in which they began.
    pub tasks: Vec<TaskAttempt>,
    /// Whether the client has yet to store its file.
    pub is_storing: bool,
    /// The counts that the client has read.
    pub result: Counts,
    /// What each message in flight carries, if that is data.
    pub cargo: Vec<Option<Cargo>>,
}

impl Job {
    /// The most blocks that are drawn.
    pub const MAX_BLOCKS: u32 = 12;
    /// The most distinct words that are drawn.
    pub const MAX_WORDS: usize = 32;
}

/// A block of the input.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct InputBlock {
    /// Its name, once it has one.
    pub name: String,
    /// Its words in order, if it has few.
    pub text: Vec<usize>,
    /// How often each word occurs in it.
    pub counts: Counts,
}

/// A DataNode.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Worker {
    /// The input blocks on its disk.
    pub replicas: Vec<Replica>,
    /// Its rack, or what is unusual about it.
    pub note: Text,
}

/// A copy of an input block.
#[derive(Clone, Copy, Debug, Default)]
#[non_exhaustive]
pub struct Replica {
    /// The index of the block.
    pub block: usize,
    /// Whether its checksum no longer matches.
    pub is_corrupted: bool,
}

/// An attempt at a task.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct TaskAttempt {
    /// Its DataNode.
    pub node: NodeId,
    /// Whether it reduces, or else maps.
    pub is_reduce: bool,
    /// Its index in its phase.
    pub number: usize,
    /// Its name, such as `map 2`.
    pub name: String,
    /// How far it is.
    pub state: TaskState,
    /// The words that it will count or has counted, with their counts so far.
    pub counts: Counts,
    /// The DataNode from whose disk a map task has read its block.
    pub source: Option<NodeId>,
    /// What a reduce task has fetched, by the index of the map attempt.
    pub inputs: Vec<(usize, Counts)>,
}

/// How far an attempt is.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
#[non_exhaustive]
pub enum TaskState {
    /// This fraction is done.
    Running(f32),
    /// Its output exists.
    Done,
    /// It was stopped, or its output is gone.
    #[default]
    Lost,
}

/// The data in a message.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Cargo {
    /// Its words; none in the request for a map's output.
    pub counts: Counts,
    /// In the shuffle, the indices of the map attempt and the reduce attempt.
    pub between: Option<(usize, usize)>,
}
