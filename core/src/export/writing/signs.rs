//! The signs of a stretch in words, for pictures and texts.

use super::arrows;
use crate::analysis::operations::Operations;
use crate::analysis::space_time::{self, Kind};
use crate::engine::base::time::Time;
use crate::engine::model::protocol::NodeId;
use crate::engine::trace::Event;
use crate::engine::world::World;
use crate::export::Stretch;

/// One sign, in words.
#[derive(Clone, Debug)]
pub(crate) struct Sign {
    pub(crate) at: Time,
    /// Where; `None` for what concerns all nodes.
    pub(crate) node: Option<NodeId>,
    pub(crate) kind: Kind,
    /// In a word or a number, for pictures.
    pub(crate) word: String,
    /// In a few words.
    pub(crate) says: String,
}

/// The signs of a stretch, in the order of their events.
pub(crate) fn of(world: &dyn World, stretch: Stretch) -> Vec<Sign> {
    let events = arrows::events(world, stretch).iter();
    events.filter_map(|event| sign(world, event)).collect()
}

/// The sign that an event is worth.
pub(crate) fn sign(world: &dyn World, event: &Event) -> Option<Sign> {
    let scenario = world.scenario();
    let sign = space_time::Sign::of(event, scenario)?;
    let (word, says) = space_time::words(event, scenario, world.properties())?;
    let names = Operations::of(world);
    Some(Sign {
        at: sign.at,
        node: sign.node,
        kind: sign.kind,
        word: names.compact(&word),
        says: names.resolve(&says),
    })
}
