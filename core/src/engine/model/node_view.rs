//! What observers see of a node: a sketch of every one at once, a portrait of each in full.
//!
//! Both speak of rounds, slots and stages; what a system calls them stands in
//! its [`Spec`](crate::engine::model::spec::Spec).

use crate::engine::base::time::Span;
use crate::engine::model::protocol::{NodeId, Op};
use serde::Serialize;

/// What a screen shows of every node at once; cheap to make.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct NodeSummary {
    /// Whether it leads at present.
    pub leads: bool,
    /// What it is doing, in the system's word for it, such as `prepared`; `idle` if nothing.
    pub phase: &'static str,
    /// The round it is in, or moving to; 0 where there are none.
    pub round: u32,
    /// The slot it is working on; 0 when idle.
    pub slot: u64,
    /// The matching votes that it counts for its next step; none where it needs none.
    pub votes: Option<Votes>,
    /// The last slot that it is done with; for one that asks, its operations answered.
    pub done: u64,
    /// The digest of its state: equal states, equal digests.
    pub state: u64,
    /// Whether it knows that it lacks something that others have.
    pub behind: bool,
    /// Whom it takes for the leader, if there is one.
    pub leader: Option<NodeId>,
    /// Whom it takes for faulty at present, if anyone: it waits for another in that node's place.
    pub suspects: Option<NodeId>,
    /// How much waits at it: work that has not begun; for one that asks, operations without an end.
    pub waiting: u32,
    /// The work that waits at it or is under way there, at the usual speed.
    pub work: Span,
}

/// Matching votes, as far as a node has them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Votes {
    /// The kind of message that brings them, by name; also the name of their row in a [`Cell`].
    pub kind: &'static str,
    /// How many it has.
    pub held: u32,
    /// How many it takes.
    pub needed: u32,
}

/// All that an observer may see of one node.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct NodeDetails {
    /// The short form.
    pub sketch: NodeSummary,
    /// Its log by slot, oldest first.
    pub log: Vec<Cell>,
    /// Operations it waits for, by name.
    pub waiting: Vec<String>,
    /// Anything else, as name and value, in reading order.
    pub facts: Facts,
    /// How far it knows others to be, where it leads them by their logs.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub knows: Vec<Progress>,
}

/// What is known of a node beside its log, as name and value, in reading order.
pub type Facts = Vec<(&'static str, String)>;

/// How far one node knows another to be.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Progress {
    /// The other one.
    pub node: NodeId,
    /// The last slot that it is known to have.
    pub has: u64,
    /// The next slot that it will be sent.
    pub next: u64,
}

impl NodeDetails {
    /// The value of the fact of this name.
    #[must_use]
    pub fn fact(&self, name: &str) -> Option<&str> {
        fact(&self.facts, name)
    }
}

/// The value of the fact of this name.
#[must_use]
pub fn fact<'a>(facts: &'a [(&'static str, String)], name: &str) -> Option<&'a str> {
    let found = facts.iter().find(|(fact, _)| *fact == name);
    found.map(|(_, value)| value.as_str())
}

/// A number as a fact of a portrait.
#[must_use]
#[inline(never)]
pub fn counted(name: &'static str, count: u64) -> (&'static str, String) {
    (name, count.to_string())
}

/// The names of operations that wait; compiled once, however they are found.
#[must_use]
pub fn op_names(ops: &mut dyn Iterator<Item = Op>) -> Vec<String> {
    ops.map(|op| op.to_string()).collect()
}

/// One slot at one node.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Cell {
    /// The slot.
    pub slot: u64,
    /// What the slot is called, where its number says too little: a file, a key.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The round of what it accepted there.
    pub round: u32,
    /// How far it is: an index into [`Spec::stages`](crate::engine::model::spec::Spec::stages); none while it accepted nothing.
    pub stage: Option<u8>,
    /// How much of its time is over, in thousandths, where it counts for a time only.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub age: Option<u16>,
    /// How regularly the one it is about is heard, where that is measured.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rhythm: Option<ArrivalStats>,
    /// Digest of what it accepted, if it did.
    pub digest: Option<u64>,
    /// The value by name; `None` while it accepted nothing, `null` for a value without operations.
    pub value: Option<String>,
    /// Votes by row, such as `prepare` and `commit`: who, and for which digest.
    pub votes: Vec<(&'static str, Vec<(NodeId, u64)>)>,
}

/// How regularly something is heard.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct ArrivalStats {
    /// The mean gap, in microseconds.
    pub mean: f64,
    /// How much gaps vary: their standard deviation, in microseconds.
    pub sigma: f64,
    /// When it was heard last, by a clock that nobody sets, in microseconds.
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
