//! A panel beside the ordinary stage that shows what one node knows, or the logs of all servers.

use super::{ChainDiagram, LogGrid, VoteTable};
use crate::drawing::stage::Hue;
use crate::model::protocol::NodeId;
use crate::world::World;

/// A function that builds the panel for one of the given servers: the first, unless another has
/// more to show. It is called for every frame, so it must not read the whole history.
pub type BuildPanel<T> = fn(&dyn World, &[NodeId]) -> Option<T>;

/// A system's panel beside the stage. Unlike an [`Illustration`](super::Illustration), a panel
/// leaves the drawing of the nodes to the stage, and is also shown in a single node's view.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum NodePanel {
    /// The votes that a node holds.
    Votes(BuildPanel<VoteTable>),
    /// The blocks that a node knows.
    Chain(BuildPanel<ChainDiagram>),
    /// The logs of the given servers. The grid must not depend on any other server, since a single
    /// node's view asks only for that node.
    Logs(fn(&dyn World, &[NodeId]) -> LogGrid),
}

/// A value that is proposed or voted for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct NamedValue {
    /// The name of the value on cards and messages, such as `m3`.
    pub name: String,
    /// The colour of the value, which is used unless values conflict.
    pub hue: Hue,
}

impl NamedValue {
    /// Creates a value with the given name and colour.
    #[must_use]
    pub const fn new(name: String, hue: Hue) -> Self {
        Self { name, hue }
    }
}
