//! Schematics: pictures of a system's mechanism, such as its queues, that the stage shows in place
//! of cards.
//!
//! A system supplies the data without coordinates, and the page draws it. A system with a schematic
//! still needs its cards. They supply the names, and also serve screen readers, the inspector, and
//! runs that are too large for the schematic.

mod job;

pub use job::{Cargo, Counts, InputBlock, Job, Replica, TaskAttempt, TaskState, Worker};

use crate::base::time::{Span, Time};
use crate::drawing::stage::{Cell, Hue, Text};
use crate::model::protocol::NodeId;
use crate::world::{InFlight, World};

/// A function that builds a schematic from a run and its messages in flight, or returns `None` if
/// the schematic does not suit the scenario. It is called for every frame, so it must not read the
/// whole history.
pub type Build<T> = fn(&dyn World, &[InFlight]) -> Option<T>;

/// The kind of schematic that a system has, with the function that builds it.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Schematic {
    /// Requests on their way through queues to cores.
    Queues(Build<ServiceQueues>),
    /// Caches between their readers and an origin.
    Caches(Build<Caches>),
    /// The data flow of a MapReduce job.
    Job(Build<Job>),
    /// The quorums of a read and a write.
    Quorums(Build<QuorumOperation>),
    /// The values that Byzantine nodes have sent, as labelled spokes between the round nodes.
    Arrows(Build<Arrows>),
}

/// The machines of a service, and its clients' results.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct ServiceQueues {
    /// Every node except the clients, in order of ID.
    pub machines: Vec<ServiceMachine>,
    /// The results of each client.
    pub clients: Vec<ClientResults>,
    /// How many results are kept for each client.
    pub kept: usize,
    /// The links that are avoided, for example after failed health checks. The first node of each
    /// pair avoids the second.
    pub avoided: Vec<(NodeId, NodeId)>,
    /// Whether a client has repeated a request.
    pub has_retries: bool,
    /// The servers' outages, if they crash at random throughout the run. The schematic then shows a
    /// timeline instead of queues.
    pub uptime: Option<Uptime>,
}

/// When the servers of a service have been down, and when its clients noticed.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Uptime {
    /// The end of the run.
    pub until: Time,
    /// Each server, with the start and end of each of its outages. An ongoing outage ends at the
    /// present instant.
    pub servers: Vec<(NodeId, Vec<(Time, Time)>)>,
    /// Whether each of several servers has its own clients, so that none is a spare for another.
    pub are_separate: bool,
    /// The periods in which requests failed. Each request stands for the time until the next
    /// request.
    pub failures: Vec<(Time, Time)>,
    /// The period in which all requests have ended.
    pub observed: (Time, Time),
    /// The fraction of the ended requests that received a response or a fallback.
    pub availability: Option<f64>,
}

/// A node that forwards or processes requests.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct ServiceMachine {
    /// Whether work can wait at this machine.
    pub has_queue: bool,
    /// The colours of the oldest entries in the queue.
    pub waiting: Vec<Hue>,
    /// The length of the queue.
    pub length: usize,
    /// The capacity of the queue, if it is bounded.
    pub capacity: Option<usize>,
    /// For each core, the colour of its task and the fraction that is done, or `None` if the core
    /// is idle.
    pub cores: Vec<Option<(Hue, f32)>>,
    /// How many requests wait for the reply of another node.
    pub calls: usize,
    /// Whether an external provider runs the machine.
    pub is_external: bool,
    /// Anything unusual about the machine, such as `booting`.
    pub note: Text,
}

/// How the requests of a client have ended.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct ClientResults {
    /// The latest results, each with its time.
    pub latest: Vec<(Time, RequestEnding)>,
    /// How many requests have ended in total.
    pub count: usize,
}

/// How a request has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum RequestEnding {
    /// The request received a response.
    Served,
    /// The request received a fallback response.
    Fallback,
    /// The request received no response.
    Failed,
}

/// The data for a schematic of caches, which shows what their clients have read.
///
/// Node 0 is the origin, and each server's card must begin with the server's entries.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Caches {
    /// The latest reads of every client.
    pub reads: Vec<Read>,
    /// The latency of the slowest miss, which depends only on the network.
    pub scale: Span,
    /// Whether a server's entries need more than one line.
    pub has_many_keys: bool,
    /// How many keys there are.
    pub keys: usize,
}

/// A read that has ended.
#[derive(Clone, Copy, Debug, Default)]
#[non_exhaustive]
pub struct Read {
    /// The client that made the read.
    pub client: NodeId,
    /// When the read ended.
    pub at: Time,
    /// How long the read took.
    pub latency: Span,
    /// The colour of the version that the read returned, or `None` if it failed.
    pub version: Option<Hue>,
    /// Whether that version had been overwritten.
    pub is_stale: bool,
    /// The server that answered, if it is not the one that the client's link leads to.
    pub detour: Option<NodeId>,
}

/// The latest completed operation of a quorum store. A read is shown together with the write that
/// it must see.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct QuorumOperation {
    /// What each replica stores now.
    pub replicas: Vec<Vec<Cell>>,
    /// The replicas whose replies completed the read.
    pub read: Vec<NodeId>,
    /// The client that read.
    pub reader: NodeId,
    /// The version in each of those replies, while the client keeps them.
    pub replies: Vec<(NodeId, Cell)>,
    /// The replicas whose acknowledgements completed the write.
    pub written: Vec<NodeId>,
    /// The colour of the written version.
    pub version: Hue,
}

/// The messages of Byzantine nodes, which stay in the picture after they have arrived.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Arrows {
    /// The sender, the recipient and the kind of each message.
    pub received: Vec<(NodeId, NodeId, u8)>,
}
