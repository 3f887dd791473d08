//! The state of a node as observers see it.
//!
//! A protocol's own state is private, so each node describes itself with the types here. A
//! [`NodeSummary`] is cheap enough to compute for all nodes at once. [`NodeDetails`] adds the log
//! and the rest of the state, for one node at a time.
//!
//! Both types use the generic terms round, slot and stage, so that the same code can display every
//! system. A system's own words for these, such as "view" or "term", are in its
//! [`Spec`](crate::model::spec::Spec).

use crate::base::time::Span;
use crate::model::protocol::{NodeId, Op};
use serde::Serialize;

/// The state that the UI shows for all nodes at once; cheap to compute.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct NodeSummary {
    /// Whether the node is currently a leader.
    pub leads: bool,
    /// The node's phase in the system's own terms, such as `prepared`, or `idle` if it has none.
    pub phase: &'static str,
    /// The node's current round (view or term), or the one that it is changing to; 0 if the
    /// protocol has no rounds.
    pub round: u32,
    /// The slot on which the node is working, or 0 when it is idle.
    pub slot: u64,
    /// The matching votes that the node has collected for its next step, or `None` if it needs
    /// none.
    pub votes: Option<Votes>,
    /// The last slot that the node has completed. For a client, this is the number of answered
    /// requests.
    pub done: u64,
    /// The digest of the node's state. Equal states have equal digests.
    pub state: u64,
    /// Whether the node knows that it lags behind other nodes.
    pub behind: bool,
    /// The leader as far as this node knows, if any.
    pub leader: Option<NodeId>,
    /// The node that this node currently suspects and waits to have replaced, if any.
    pub suspects: Option<NodeId>,
    /// The number of pieces of work that the node has not started yet. For a client, this is the
    /// number of outstanding requests.
    pub waiting: u32,
    /// The total service time of the node's queued and running work, at normal speed.
    pub work: Span,
}

/// A node's progress towards a quorum of matching votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Votes {
    /// The name of the message kind that carries the votes, which is also the name of their row in
    /// a [`LogSlot`].
    pub kind: &'static str,
    /// The number of votes received.
    pub held: u32,
    /// The number of votes that make a quorum.
    pub needed: u32,
}

/// The full observable state of one node.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct NodeDetails {
    /// The node's summary.
    #[serde(rename = "sketch")]
    pub summary: NodeSummary,
    /// The slots of the node's log, oldest first.
    pub log: Vec<LogSlot>,
    /// The names of the node's pending operations.
    pub waiting: Vec<String>,
    /// Further state as name-value pairs, in display order.
    pub facts: StateFields,
    /// The replication progress of each follower, if the node is a leader that tracks this.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[serde(rename = "knows")]
    pub follower_progress: Vec<FollowerProgress>,
}

/// A node's state other than its log, as name-value pairs in reading order.
pub type StateFields = Vec<(&'static str, String)>;

/// A leader's record of one follower's replication progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct FollowerProgress {
    /// The follower.
    pub node: NodeId,
    /// The last slot known to be replicated on the peer (Raft's `matchIndex`).
    #[serde(rename = "has")]
    pub match_index: u64,
    /// The next slot to send to the peer (Raft's `nextIndex`).
    pub next: u64,
}

impl NodeDetails {
    /// Looks up an entry of `facts` by name.
    #[must_use]
    pub fn fact(&self, name: &str) -> Option<&str> {
        fact(&self.facts, name)
    }
}

/// Looks up an entry of `facts` by name.
#[must_use]
pub fn fact<'a>(facts: &'a [(&'static str, String)], name: &str) -> Option<&'a str> {
    let found = facts.iter().find(|(fact, _)| *fact == name);
    found.map(|(_, value)| value.as_str())
}

/// Returns an entry of [`StateFields`] that holds a number.
#[must_use]
#[inline(never)]
pub fn counted(name: &'static str, count: u64) -> (&'static str, String) {
    (name, count.to_string())
}

/// Returns the names of pending operations. The iterator is `dyn` so that this function is compiled
/// only once.
#[must_use]
pub fn op_names(ops: &mut dyn Iterator<Item = Op>) -> Vec<String> {
    ops.map(|op| op.to_string()).collect()
}

/// The state of one slot in a node's log.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct LogSlot {
    /// The number of the slot.
    pub slot: u64,
    /// The slot's display name, such as a file or a key, if its number has no meaning.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The round of the accepted value.
    pub round: u32,
    /// An index into [`Spec::stages`](crate::model::spec::Spec::stages); `None` until a
    /// value is accepted.
    pub stage: Option<u8>,
    /// The elapsed fraction of the slot's lifetime, in thousandths, if the slot expires.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub age: Option<u16>,
    /// Inter-arrival statistics for the node that this slot monitors, if they are measured.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[serde(rename = "rhythm")]
    pub arrival_stats: Option<ArrivalStats>,
    /// The digest of the accepted value, if any.
    pub digest: Option<u64>,
    /// The name of the accepted value, if any. A value without operations is named `null`.
    pub value: Option<String>,
    /// The votes in rows such as `prepare` and `commit`. Each vote is a voter and the digest for
    /// which it voted.
    pub votes: Vec<(&'static str, Vec<(NodeId, u64)>)>,
}

/// Inter-arrival statistics of messages, such as heartbeats.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct ArrivalStats {
    /// The mean interval, in microseconds.
    pub mean: f64,
    /// The standard deviation of the intervals, in microseconds.
    pub sigma: f64,
    /// The last arrival on the monotonic clock, in microseconds.
    pub last: i64,
}

/// Returns the name of a value, which lists its operations, or is `null` if there are none.
#[must_use]
pub fn value_name(ops: &[Op]) -> String {
    if ops.is_empty() {
        return "null".into();
    }
    let names: Vec<String> = ops.iter().map(ToString::to_string).collect();
    names.join(",")
}
