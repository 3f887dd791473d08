//! A panel beside the ordinary stage that shows what one node knows, or the logs of all servers.

use super::{ChainDiagram, LogGrid, VoteTable};
use crate::drawing::stage::Hue;
use crate::model::protocol::NodeId;
use crate::world::World;

/// Builds the panel of one of these servers: the first, unless another has more to show. It is
/// called in every frame, so it must not read the whole history.
pub type BuildPanel<T> = fn(&dyn World, &[NodeId]) -> Option<T>;

/// A system's panel. Unlike an [`Illustration`](super::Illustration), it leaves the nodes to the
/// stage, and is also shown in a single node's view.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum NodePanel {
    /// The votes that a node holds.
    Votes(BuildPanel<VoteTable>),
    /// The blocks that a node knows.
    Chain(BuildPanel<ChainDiagram>),
    /// The logs of these servers. The grid must depend on no other server, since a single node's
    /// view asks only for that node.
    Logs(fn(&dyn World, &[NodeId]) -> LogGrid),
}

/// A value that is proposed or voted for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct NamedValue {
    /// Its name on cards and messages: `m3`.
    pub name: String,
    /// Its colour, unless values conflict.
    pub hue: Hue,
}

impl NamedValue {
    /// A value with this name and colour.
    #[must_use]
    pub const fn new(name: String, hue: Hue) -> Self {
        Self { name, hue }
    }
}
