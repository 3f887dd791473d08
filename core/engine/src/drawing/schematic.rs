//! Schematics: pictures of a system's mechanism, such as its queues, in place of its cards.
//!
//! A system supplies data without coordinates, and the page draws it. Names come from the cards,
//! which also serve screen readers, the inspector, and runs that are too large for the schematic.

mod job;

pub use job::{Cargo, Counts, InputBlock, Job, Replica, TaskAttempt, TaskState, Worker};

use crate::base::time::{Span, Time};
use crate::drawing::stage::{Cell, Hue, Text};
use crate::model::protocol::NodeId;
use crate::world::{InFlight, World};

/// Reads a schematic from a run and its messages in flight; `None` if it does not suit the
/// scenario. It is called in every frame, so it must not read the whole history.
pub type Build<T> = fn(&dyn World, &[InFlight]) -> Option<T>;

/// A system's kind of schematic.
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
    /// Every node but the clients, by ID.
    pub machines: Vec<ServiceMachine>,
    /// The results of each client.
    pub clients: Vec<ClientResults>,
    /// How many results of one client are kept.
    pub kept: usize,
    /// The links that their first node avoids, as after failed health checks.
    pub avoided: Vec<(NodeId, NodeId)>,
    /// Whether a client has repeated a request.
    pub has_retries: bool,
    /// Set if the servers crash at random throughout the run. Time is then drawn, and no queue.
    pub uptime: Option<Uptime>,
}

/// When the servers of a service were down so far, and when its clients noticed.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Uptime {
    /// The end of the run.
    pub until: Time,
    /// Each server, with the beginning and the end of its outages. The last may end now.
    pub servers: Vec<(NodeId, Vec<(Time, Time)>)>,
    /// Whether each of several servers has its own clients, so that none is a spare for another.
    pub are_separate: bool,
    /// The periods whose requests failed. A request stands for the time until the next one.
    pub failures: Vec<(Time, Time)>,
    /// The period whose requests have all ended.
    pub observed: (Time, Time),
    /// The fraction of the ended requests that got a response or a fallback.
    pub availability: Option<f64>,
}

/// A node that forwards or processes requests.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct ServiceMachine {
    /// Whether work can wait here.
    pub has_queue: bool,
    /// The colours of the oldest entries of its queue.
    pub waiting: Vec<Hue>,
    /// The length of its queue.
    pub length: usize,
    /// The places of its queue, if it is bounded.
    pub capacity: Option<usize>,
    /// For each busy core, the colour of its task and the fraction that is done.
    pub cores: Vec<Option<(Hue, f32)>>,
    /// How many requests wait for the reply of another node.
    pub calls: usize,
    /// Whether a provider runs it.
    pub is_external: bool,
    /// What is unusual about it, such as `booting`.
    pub note: Text,
}

/// How the requests of a client have ended.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct ClientResults {
    /// The latest, each with its time.
    pub latest: Vec<(Time, RequestEnding)>,
    /// How many have ended in all.
    pub count: usize,
}

/// How a request has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum RequestEnding {
    /// With a response.
    Served,
    /// With a fallback response.
    Fallback,
    /// Without a response.
    Failed,
}

/// What the clients of caches have read. Node 0 is the origin, and each server's card begins with
/// its entries.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Caches {
    /// The latest reads of every client.
    pub reads: Vec<Read>,
    /// The latency of the slowest miss. It depends only on the network.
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
    /// Its client.
    pub client: NodeId,
    /// When it ended.
    pub at: Time,
    /// How long it took.
    pub latency: Span,
    /// The colour of the version that it returned, unless it failed.
    pub version: Option<Hue>,
    /// Whether that version had been overwritten.
    pub is_stale: bool,
    /// The server that answered, if it is not the one that the client's link leads to.
    pub detour: Option<NodeId>,
}

/// The latest completed operation of a store. A read comes with the write that it must see.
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
    /// The sender, the recipient and the kind of each.
    pub received: Vec<(NodeId, NodeId, u8)>,
}
