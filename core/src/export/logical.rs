//! What diagrams of logical time show, in the order of the trace: events, losses and faults.

use super::signs::{self, Sign};
use super::{Stretch, arrows, names};
use crate::protocol::Claim;
use crate::stamps::timeline::{Action, NodeEvent, Timeline};
use crate::stamps::written;
use crate::time::Time;
use crate::trace::{DropReason, Event, EventId, Transit, What};
use crate::world::World;

/// One thing in a diagram.
pub(super) enum Item<'a> {
    /// An event; with the copy that it receives, if it does.
    Event(&'a NodeEvent, Option<&'a Transit>),
    /// A copy of a message is lost.
    Loss(&'a Transit, DropReason),
    /// A fault, or a violated property.
    Sign(Sign),
}

/// An item with its record in the trace.
pub(super) struct Entry<'a> {
    pub(super) record: EventId,
    pub(super) at: Time,
    pub(super) item: Item<'a>,
}

/// The entries of a stretch.
pub(super) fn entries<'a>(
    world: &'a dyn World,
    timeline: &'a Timeline,
    stretch: Stretch,
) -> Vec<Entry<'a>> {
    let entry = |record: &'a Event| {
        Some(Entry {
            record: record.id,
            at: record.at,
            item: item(world, timeline, record)?,
        })
    };
    let records = arrows::events(world, stretch).iter();
    records.filter_map(entry).collect()
}

fn item<'a>(world: &dyn World, timeline: &'a Timeline, record: &'a Event) -> Option<Item<'a>> {
    let places_event = |index: u32| {
        let order = world.scenario().script.get(index as usize);
        order.is_some_and(|order| order.fault.name == "event")
    };
    Some(match (&record.what, timeline.started_by(record.id)) {
        (What::Delivered(transit), Some(event)) => Item::Event(event, Some(transit)),
        (_, Some(event)) => Item::Event(event, None),
        (What::Dropped(transit, reason), _) => Item::Loss(transit, *reason),
        (What::Claimed(Claim::Reached { .. }), _) => return None,
        (What::Ordered(index), _) if places_event(*index) => return None,
        _ => Item::Sign(signs::sign(world, record)?),
    })
}

/// The name of the message of which this is a copy.
pub(super) fn message<'a>(timeline: &'a Timeline, transit: &Transit) -> &'a str {
    let send = timeline.send_of(transit.message);
    send.map_or("", |send| &send.message)
}

/// The timestamps of an event: `L=2 [2,0,0]`.
pub(super) fn stamps(event: &NodeEvent) -> String {
    format!("L={} {}", event.lamport, written(&event.vector))
}

/// What an event does: `b: sends m1 to n1`. Names from the script go through `escape`.
pub(super) fn words(world: &dyn World, event: &NodeEvent, escape: fn(&str) -> String) -> String {
    let message = escape(&event.message);
    let does = match &event.action {
        Action::Local => "local event".into(),
        Action::Send(to) => {
            let to: Vec<String> = to.iter().map(|node| names::short(world, *node)).collect();
            format!("sends {message} to {}", to.join(", "))
        }
        Action::Receive(from) => format!("receives {message} from {}", names::short(world, *from)),
    };
    match event.name {
        Some(name) => format!("{}: {does}", escape(name)),
        None => does,
    }
}
