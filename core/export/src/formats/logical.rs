//! Reads the diagram items of the system `logical` from its trace, in trace order: events, message
//! losses and faults.
//!
//! In this system, the script places local, send and receive events one by one, to teach logical
//! clocks. Each such event spans several trace records, and becomes a single item here.

use crate::Stretch;
use crate::writing::signs::{self, Sign};
use crate::writing::{arrows, names};
use quorumscope_engine::analysis::logical_time::timeline::{Action, LogicalTimeline, NodeEvent};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::names as fault_names;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::trace::{Event, EventId, EventKind, Transit};
use quorumscope_engine::world::World;

/// An element of a diagram.
pub(crate) enum Item<'a> {
    /// An event, with the message that it receives, if any.
    Event(&'a NodeEvent, Option<&'a Transit>),
    /// A message to one recipient is lost.
    Loss(&'a Transit),
    /// A fault, or a violated property.
    Sign(Sign),
}

/// An item with its record in the trace.
pub(crate) struct TracedItem<'a> {
    pub(crate) record: EventId,
    pub(crate) at: Time,
    pub(crate) item: Item<'a>,
}

/// Returns the logical timeline of a run. Fails if the system has none, for the formats that
/// require it.
pub(crate) fn timeline(world: &dyn World) -> Result<LogicalTimeline, Problem> {
    LogicalTimeline::of(world)?.ok_or_else(|| {
        let message = format!(
            "is for the system \"logical\", and this run is of \"{}\": use svg-stamps or shiviz",
            world.scenario().spec.name
        );
        Problem::new("format", message)
    })
}

/// Returns the items in a time range, in trace order.
pub(crate) fn entries<'a>(
    world: &'a dyn World,
    timeline: &'a LogicalTimeline,
    stretch: Stretch,
) -> Vec<TracedItem<'a>> {
    let entry = |record: &'a Event| {
        Some(TracedItem {
            record: record.id,
            at: record.at,
            item: item(world, timeline, record)?,
        })
    };
    let records = arrows::events(world, stretch).iter();
    records.filter_map(entry).collect()
}

/// Converts a trace record to an item, or returns `None` if the record is not drawn by itself.
fn item<'a>(
    world: &dyn World,
    timeline: &'a LogicalTimeline,
    record: &'a Event,
) -> Option<Item<'a>> {
    let places_event = |index: u32| {
        let action = world.scenario().script.get(index as usize);
        action.is_some_and(|action| action.fault.name == fault_names::EVENT)
    };
    Some(match (&record.kind, timeline.started_by(record.id)) {
        (EventKind::Delivered(transit), Some(event)) => Item::Event(event, Some(transit)),
        (_, Some(event)) => Item::Event(event, None),
        (EventKind::Dropped(transit, _), _) => Item::Loss(transit),
        (EventKind::Claimed(Claim::Reached { .. }), _) => return None,
        (EventKind::ActionStarted(index), _) if places_event(*index) => return None,
        _ => Item::Sign(signs::sign(world, record)?),
    })
}

/// Returns the name of a message in transit, such as `m1`.
pub(crate) fn message<'a>(timeline: &'a LogicalTimeline, transit: &Transit) -> &'a str {
    let send = timeline.send_of(transit.message);
    send.map_or("", |send| &send.message)
}

/// Describes an event with its name, as in `b: sends m1 to n1`.
pub(crate) fn words(world: &dyn World, event: &NodeEvent) -> String {
    let description = action(event, &|node| names::brief(world, node));
    match event.name {
        Some(name) => format!("{name}: {description}"),
        None => description,
    }
}

/// Describes what an event does, as in `sends m1 to n1`. `name` formats a node.
pub(crate) fn action(event: &NodeEvent, name: &dyn Fn(NodeId) -> String) -> String {
    let peers = event.peers().iter().map(|node| name(*node));
    let message = &event.message;
    let peers = Vec::from_iter(peers).join(", ");
    match event.action {
        Action::Local => "local event".into(),
        Action::Send(_) => format!("sends {message} to {peers}"),
        Action::Receive(_) => format!("receives {message} from {peers}"),
    }
}
