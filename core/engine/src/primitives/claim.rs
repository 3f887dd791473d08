//! `Claim`, which a node reports to the property checkers, and operator commands to a cluster.

use super::label::Label;
use super::node::NodeId;
use super::operation::Op;
use crate::base::time::Span;
use smallvec::SmallVec;
use std::rc::Rc;

/// A fact that a node asserts about itself; checkers evaluate the claims of correct nodes.
///
/// Narration is generated from claims, so each carries all the data that its sentence needs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Claim {
    /// A log slot reached a protocol state, such as prepared or committed, at this node.
    Reached {
        /// Index into [`Spec::stages`](crate::model::spec::Spec::stages).
        stage: u8,
        /// The slot, and the value there.
        label: Label,
        /// How many nodes voted for it, itself included.
        votes: u32,
    },
    /// The node executed the value at a slot. An empty `ops` is a no-op.
    Applied {
        /// Round in which it was decided, slot, digest.
        label: Label,
        /// What was executed, in order.
        ops: Rc<[Op]>,
        /// The results, in the same order.
        results: Results,
    },
    /// It installed the state at a slot by state transfer, instead of executing up to it.
    StateTransferred {
        /// Last slot that the state contains, and the state's digest.
        label: Label,
    },
    /// The node lost its executions after a slot.
    RolledBack {
        /// The last slot that it retains.
        to: u64,
    },
    /// It abandoned its round and requested a later one, as in a view change.
    RoundChangeRequested {
        /// The requested round.
        round: u32,
        /// Whether its own timer expired; otherwise it joined other nodes.
        timed_out: bool,
    },
    /// The node started a new round (view or term).
    Entered {
        /// The round.
        round: u32,
        /// The node that it believes to be the leader, if any.
        leader: Option<NodeId>,
    },
    /// It accepted the result of its own request.
    Answered {
        /// The operation.
        op: Op,
        /// The result it accepted.
        result: u64,
        /// The number of matching replies.
        by: u32,
        /// Whether the replies may be tentative: sent before the operation was committed.
        early: bool,
    },
    /// The client ended its request without a response.
    Failed {
        /// The operation.
        op: Op,
        /// Whether it used a fallback response; otherwise it gave up.
        degraded: bool,
    },
    /// It processed an operation.
    Worked {
        /// The operation.
        op: Op,
    },
    /// It set its clock; readings are in microseconds.
    SetClock {
        /// The clock's value before the adjustment.
        before: i64,
        /// The clock's value after the adjustment.
        after: i64,
        /// The error bound of the new reading, if the node knows it.
        within: Option<Span>,
    },
    /// It started or stopped suspecting a node.
    Suspects {
        /// The node.
        node: NodeId,
        /// True if the suspicion starts, false if it ends.
        on: bool,
    },
    /// It votes for a leader.
    Voted {
        /// The round of the election.
        round: u32,
        /// The candidate that it votes for.
        candidate: NodeId,
    },
    /// It truncated its log from a slot on.
    Truncated {
        /// Round, slot and digest of the first deleted entry.
        label: Label,
    },
}

/// The results of a batch of operations; a single result needs no allocation.
pub type Results = SmallVec<u64, 1>;

/// An administrative command from the operator to the cluster's leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Transfer leadership to this node.
    TransferLeadership(NodeId),
    /// Change the membership to these nodes.
    Members(Rc<[NodeId]>),
}
