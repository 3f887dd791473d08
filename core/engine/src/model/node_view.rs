//! Observable node state: a cheap summary of every node, and full details of one.
//!
//! Both use generic rounds, slots and stages. A system's own terms for them are in its
//! [`Spec`](crate::model::spec::Spec).

use crate::base::time::Span;
use crate::model::protocol::{NodeId, Op};
use serde::Serialize;

/// The state that the UI shows for all nodes at once; cheap to compute.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct NodeSummary {
    /// Whether it is currently a leader.
    pub leads: bool,
    /// Its phase in the system's own terms, such as `prepared`; `idle` if none.
    pub phase: &'static str,
    /// The node's current round (view or term), or the one that it is changing to; 0 if the
    /// protocol has no rounds.
    pub round: u32,
    /// The slot it is working on; 0 when idle.
    pub slot: u64,
    /// The matching votes collected for its next step; `None` if it needs none.
    pub votes: Option<Votes>,
    /// Its last completed slot; for a client, the number of answered requests.
    pub done: u64,
    /// The digest of its state: equal states, equal digests.
    pub state: u64,
    /// Whether it knows that it lags behind other nodes.
    pub behind: bool,
    /// The node that it believes to be the leader, if any.
    pub leader: Option<NodeId>,
    /// The node that it currently suspects and waits to have replaced, if any.
    pub suspects: Option<NodeId>,
    /// Its queue length: work not yet started; for a client, outstanding requests.
    pub waiting: u32,
    /// The total service time of its queued and running work, at normal speed.
    pub work: Span,
}

/// A node's progress towards a quorum of matching votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Votes {
    /// The message kind that carries them, by name; also the name of their row in a [`LogSlot`].
    pub kind: &'static str,
    /// The number of votes received.
    pub held: u32,
    /// How many it needs.
    pub needed: u32,
}

/// The full observable state of one node.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct NodeDetails {
    /// Its summary.
    #[serde(rename = "sketch")]
    pub summary: NodeSummary,
    /// Its log by slot, oldest first.
    pub log: Vec<LogSlot>,
    /// Its pending operations, by name.
    pub waiting: Vec<String>,
    /// Further state as name-value pairs, in display order.
    pub facts: StateFields,
    /// The replication progress of its followers, if it is a leader that tracks it.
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

/// A numeric entry of [`StateFields`].
#[must_use]
#[inline(never)]
pub fn counted(name: &'static str, count: u64) -> (&'static str, String) {
    (name, count.to_string())
}

/// The names of pending operations. Takes a `dyn` iterator so that it is compiled only once.
#[must_use]
pub fn op_names(ops: &mut dyn Iterator<Item = Op>) -> Vec<String> {
    ops.map(|op| op.to_string()).collect()
}

/// One log slot at one node.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct LogSlot {
    /// The slot.
    pub slot: u64,
    /// The slot's display name, if its number is not meaningful: a file, a key.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The round of the accepted value.
    pub round: u32,
    /// An index into [`Spec::stages`](crate::model::spec::Spec::stages); `None` until a
    /// value is accepted.
    pub stage: Option<u8>,
    /// The elapsed fraction of its lifetime, in thousandths, if it expires.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub age: Option<u16>,
    /// Inter-arrival statistics for the node that this slot monitors, if they are measured.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[serde(rename = "rhythm")]
    pub arrival_stats: Option<ArrivalStats>,
    /// The digest of the accepted value, if any.
    pub digest: Option<u64>,
    /// The value's name; `None` until one is accepted, `null` for a value without operations.
    pub value: Option<String>,
    /// Votes by row, such as `prepare` and `commit`: who, and for which digest.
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

/// The name of a value: its operations, or `null`.
#[must_use]
pub fn value_name(ops: &[Op]) -> String {
    if ops.is_empty() {
        return "null".into();
    }
    let names: Vec<String> = ops.iter().map(ToString::to_string).collect();
    names.join(",")
}
