//! The textbook failure models of nodes and networks, each with a script action that causes it.
//!
//! The classes are those of Cristian, *Understanding fault-tolerant distributed systems*, CACM
//! 1991, and Tanenbaum & van Steen, *Distributed systems*, chapter 8. An omission has three causes.

#![expect(deprecated, reason = "each class still has an `order`")]

use crate::model::knob::NodeFilter;
use crate::model::membership::Membership;
use crate::model::protocol::NodeId;
use crate::model::spec::Spec;
use serde_json::{Value, json};

/// One class of failure.
pub struct Failure {
    /// Its name in textbooks.
    pub title: &'static str,
    /// A description of the failure.
    #[doc(alias = "description")]
    pub says: &'static str,
    /// How other nodes can distinguish it from the other classes, if at all.
    #[doc(alias = "detection")]
    pub told_apart: &'static str,
    /// A script action that causes it at a node; `None` if the system cannot fail this way.
    #[doc(alias = "action")]
    #[deprecated = "its strength fits no particular run: write the script action instead"]
    pub order: fn(NodeId, &Membership, &Spec) -> Option<Value>,
}

/// All classes, from the mildest to the most severe.
pub const ALL: &[Failure] = &[
    FAIL_STOP,
    FAIL_RESTART,
    FAIL_SILENT,
    ROUTER_QUEUE,
    CORRUPTION,
    RECEIVE_BUFFER,
    TIMING,
    PARTITION,
    BYZANTINE,
];

#[doc(hidden)]
pub const FAIL_STOP: Failure = Failure {
    title: "Crash (fail-stop)",
    says: "A node crashes and stays down.",
    told_apart: "Other nodes see only that its messages stop. In an asynchronous network, they cannot \
        distinguish it from a slow node.",
    order: |node, _, _| Some(json!({ "do": "crash", "node": node.0 })),
};

#[doc(hidden)]
pub const FAIL_RESTART: Failure = Failure {
    title: "Fail-restart",
    says: "A node crashes and restarts from the state on its disk.",
    told_apart: "Its messages resume, but its state may be stale. Other nodes cannot see which state it lost.",
    order: |node, _, _| Some(json!({ "do": "restart", "node": node.0 })),
};

#[doc(hidden)]
pub const FAIL_SILENT: Failure = Failure {
    title: "Fail-silent",
    says: "A node keeps running, but sends nothing.",
    told_apart: "Other nodes cannot distinguish this from a crash.",
    order: |node, _, _| Some(json!({ "do": "silence", "node": node.0 })),
};

#[doc(hidden)]
pub const ROUTER_QUEUE: Failure = Failure {
    title: "Omission: router queue full",
    says: "Some of a node's outgoing messages are lost because its router's queue overflows.",
    told_apart: "Other messages still arrive, so it is not a crash. Recipients cannot tell what caused an omission.",
    order: |node, _, _| Some(omission(node, "router-queue-overflow", "send")),
};

#[doc(hidden)]
pub const CORRUPTION: Failure = Failure {
    title: "Omission: message corrupted",
    says: "Some of a node's outgoing messages are corrupted in transit and discarded.",
    told_apart: "The recipient's checksum detects the corruption. To the protocol it is a lost message.",
    order: |node, _, _| Some(omission(node, "corruption", "send")),
};

#[doc(hidden)]
pub const RECEIVE_BUFFER: Failure = Failure {
    title: "Omission: receive buffer full",
    says: "Some of a node's incoming messages are lost because its receive buffer overflows.",
    told_apart: "The sender cannot distinguish this from a loss in transit.",
    order: |node, _, _| Some(omission(node, "receive-buffer-overflow", "receive")),
};

#[doc(hidden)]
pub const TIMING: Failure = Failure {
    title: "Timing failure",
    says: "A node responds correctly, but too late.",
    told_apart: "Its messages arrive eventually. Until they do, it is indistinguishable from a crash.",
    order: |node, _, _| Some(json!({ "do": "slow", "from": node.0, "extra_ms": LATE_MS })),
};

#[doc(hidden)]
pub const PARTITION: Failure = Failure {
    title: "Network partition",
    says: "The network splits into subnetworks that cannot communicate. The nodes in each keep running.",
    told_apart: "To each side, the other appears to have crashed, until the partition heals.",
    order: partition,
};

#[doc(hidden)]
pub const BYZANTINE: Failure = Failure {
    title: "Byzantine failure",
    says: "A node behaves arbitrarily, or even maliciously.",
    told_apart: "If messages are signed, two conflicting ones prove it. A node that received only one of \
        them cannot tell.",
    order: byzantine,
};

/// The added latency of a timing failure.
const LATE_MS: u64 = 1_000;
/// The fraction of messages that an omission loses, in thousandths.
const LOSS_PER_MILLE: u64 = 300;

fn omission(node: NodeId, cause: &str, direction: &str) -> Value {
    json!({ "do": "omit", "node": node.0, "cause": cause, "direction": direction,
        "per_mille": LOSS_PER_MILLE })
}

/// Splits the servers into two halves.
fn partition(_: NodeId, membership: &Membership, _: &Spec) -> Option<Value> {
    let all: Vec<u16> = membership
        .matching(NodeFilter::Serving)
        .map(|node| node.0)
        .collect();
    let (left, right) = all.split_at(all.len() / 2);
    let split = !left.is_empty() && !right.is_empty();
    split.then(|| json!({ "do": "partition", "groups": [left, right] }))
}

/// Makes the first server Byzantine, if the system allows it. That is the leader, if there is one.
fn byzantine(_: NodeId, membership: &Membership, spec: &Spec) -> Option<Value> {
    let node = membership.matching(NodeFilter::Serving).next()?;
    let all = spec.behaviours;
    let lies = all.iter().find(|one| one.by == NodeFilter::Serving);
    let worst = lies.or(all.last())?;
    Some(json!({ "do": "corrupt", "node": node.0, "behaviour": worst.name }))
}
