//! The claims that a node makes about itself, and the commands that an operator gives to a cluster.
//!
//! The engine cannot look inside a protocol's state. A node therefore reports each important
//! change, such as executing a value or starting a round, as a [`Claim`]. The property checkers and
//! the narration both work from these claims.

use super::label::Label;
use super::node::NodeId;
use super::operation::Op;
use crate::base::time::Span;
use smallvec::SmallVec;
use std::rc::Rc;

/// A fact that a node asserts about itself. Checkers evaluate the claims of correct nodes.
///
/// Narration is generated from claims, so each claim carries all the data that its sentence needs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Claim {
    /// A log slot reached a protocol state, such as prepared or committed, at this node.
    Reached {
        /// Index into [`Spec::stages`](crate::model::spec::Spec::stages).
        stage: u8,
        /// The slot, and the value there.
        label: Label,
        /// How many nodes voted for the value, including this node.
        votes: u32,
    },
    /// The node executed the value at a slot. An empty `ops` is a no-op.
    Applied {
        /// The round in which the value was decided, its slot and its digest.
        label: Label,
        /// What was executed, in order.
        ops: Rc<[Op]>,
        /// The results, in the same order.
        results: Results,
    },
    /// The node installed the state at a slot by state transfer, instead of executing up to that
    /// slot.
    StateTransferred {
        /// Last slot that the state contains, and the state's digest.
        label: Label,
    },
    /// The node lost its executions after a slot.
    RolledBack {
        /// The last slot that the node retains.
        to: u64,
    },
    /// The node abandoned its round and requested a later round, as in a view change.
    RoundChangeRequested {
        /// The requested round.
        round: u32,
        /// Whether the node's own timer expired. Otherwise the node joined other nodes.
        timed_out: bool,
    },
    /// The node started a new round (view or term).
    Entered {
        /// The round.
        round: u32,
        /// The leader as far as the node knows, if any.
        leader: Option<NodeId>,
    },
    /// The client accepted the result of its own request.
    Answered {
        /// The operation.
        op: Op,
        /// The accepted result.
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
        /// Whether the client used a fallback response. Otherwise the client gave up.
        degraded: bool,
    },
    /// The node processed an operation.
    Worked {
        /// The operation.
        op: Op,
    },
    /// The node set its clock. The readings are in microseconds.
    SetClock {
        /// The clock's value before the adjustment.
        before: i64,
        /// The clock's value after the adjustment.
        after: i64,
        /// The error bound of the new reading, if the node knows it.
        within: Option<Span>,
    },
    /// The node started or stopped suspecting another node.
    Suspects {
        /// The suspected node.
        node: NodeId,
        /// True if the suspicion starts, false if it ends.
        on: bool,
    },
    /// The node voted for a leader.
    Voted {
        /// The round of the election.
        round: u32,
        /// The candidate that got the vote.
        candidate: NodeId,
    },
    /// The node truncated its log from a slot on.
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
