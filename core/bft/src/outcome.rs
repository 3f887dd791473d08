//! The arguments that explain a run: why a second value was not decided, why it was, and which check
//! made a lie harmless.

pub mod contest;
pub mod fork;
pub mod guards;

use quorumscope_engine::model::protocol::NodeId;

/// One of two conflicting values, with the servers that voted for it.
#[derive(Clone, Debug)]
pub struct Side {
    /// Its rank among conflicting values, which gives it its colour; see `Values::name`.
    pub rank: u64,
    /// Its name on the stage.
    pub name: String,
    /// Its voters, in ascending order.
    pub voters: Vec<NodeId>,
}
