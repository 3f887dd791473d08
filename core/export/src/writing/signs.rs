//! Event markers with their labels, for exported diagrams.

use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::analysis::space_time::{self, MarkerKind};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::Event;
use quorumscope_engine::world::World;

/// A marker with its texts.
#[derive(Clone, Debug)]
pub(crate) struct Sign {
    pub(crate) at: Time,
    /// The node at which the marker stands, or `None` if it concerns all nodes.
    pub(crate) node: Option<NodeId>,
    pub(crate) kind: MarkerKind,
    /// A label of one word or number.
    pub(crate) word: String,
    /// A short description.
    pub(crate) description: String,
}

/// Returns the marker for an event, if it has one.
pub(crate) fn sign(world: &dyn World, event: &Event) -> Option<Sign> {
    let scenario = world.scenario();
    let sign = space_time::Marker::of(event, scenario)?;
    let (word, description) = space_time::marker_texts(event, scenario, world.properties())?;
    let names = Operations::of(world);
    Some(Sign {
        at: sign.at,
        node: sign.node,
        kind: sign.kind,
        word: names.compact(&word),
        description: names.resolve(&description),
    })
}
