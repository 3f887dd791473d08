//! What a node says of itself, and what those who run a cluster say to it.

use super::{Label, NodeId, Op};
use crate::engine::base::time::Span;
use smallvec::SmallVec;
use std::rc::Rc;

/// A fact about itself that a node asserts; promises judge the honest ones.
///
/// What is told of a run is told from these, so each carries all that its sentence needs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Claim {
    /// It got so far with a slot.
    Reached {
        /// Index into [`Spec::stages`](crate::engine::model::spec::Spec::stages).
        stage: u8,
        /// The slot, and the value there.
        label: Label,
        /// How many nodes vouch for it, itself included.
        votes: u32,
    },
    /// It executed the value at a slot: no operations means null.
    Applied {
        /// Round in which it was decided, slot, digest.
        label: Label,
        /// What was executed, in order.
        ops: Rc<[Op]>,
        /// The results, in the same order.
        results: Results,
    },
    /// It took over the state at a slot instead of executing up to it.
    TookOver {
        /// Last slot that the state contains, and the state's digest.
        label: Label,
    },
    /// It has lost what it executed after this slot.
    RolledBack {
        /// The last slot that still stands.
        to: u64,
    },
    /// It gave up its round for this later one.
    GaveUp {
        /// The round that it asks for.
        round: u32,
        /// Whether its own time ran out; else it joined others.
        alone: bool,
    },
    /// It works in this round now.
    Entered {
        /// The round.
        round: u32,
        /// Whom it takes for its leader, if there is one.
        leader: Option<NodeId>,
    },
    /// It accepted the result of an operation that it asked for.
    Answered {
        /// The operation.
        op: Op,
        /// The result it accepted.
        result: u64,
        /// How many nodes gave it that result.
        by: u32,
        /// Whether they may have given it before the operation is executed for good.
        early: bool,
    },
    /// It is done with an operation that it asked for, without its answer.
    Failed {
        /// The operation.
        op: Op,
        /// Whether it took a default in place of the answer; else it gave up.
        degraded: bool,
    },
    /// It did the work of an operation.
    Worked {
        /// The operation.
        op: Op,
    },
    /// It sets its clock, which counts microseconds.
    SetClock {
        /// What it read before.
        before: i64,
        /// What it reads now.
        after: i64,
        /// How far off it may be then, if the node knows.
        within: Option<Span>,
    },
    /// It takes a node for faulty from now on, or no longer.
    Suspects {
        /// The node.
        node: NodeId,
        /// Whether it suspects it.
        on: bool,
    },
    /// It votes for a leader.
    Voted {
        /// The round that is to be led.
        round: u32,
        /// For whom.
        candidate: NodeId,
    },
    /// It deletes what it had from a slot on.
    Erased {
        /// Round, slot and digest of the first that goes.
        label: Label,
    },
}

/// The results of operations that were executed together; a single one takes no memory of its own.
pub type Results = SmallVec<[u64; 1]>;

/// What those who run a cluster tell its leader to do with it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// To let this node lead in its place.
    HandOver(NodeId),
    /// To go on with these members.
    Members(Rc<[NodeId]>),
}
