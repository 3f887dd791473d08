//! Builds the marks of a diagram. A mark is something that happens at a node, with its label and
//! its logical timestamps.

use crate::Stretch;
use crate::formats::logical::{self, Item};
use crate::writing::arrows;
use crate::writing::signs::{self, Sign};
use quorumscope_engine::analysis::causality::cone;
use quorumscope_engine::analysis::logical_time::timeline::{
    Action, LogicalTimeline, evicted_error,
};
use quorumscope_engine::analysis::logical_time::{LogicalTime, format_vector};
use quorumscope_engine::analysis::space_time::{MarkerKind, stage_label};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::trace::{Event, EventId, EventKind};
use quorumscope_engine::world::World;

/// With more nodes than this, vector clocks are too long to print.
const MAX_NODES: usize = 10;
/// More timestamps than this are unreadable.
const MAX_TIMESTAMPS: usize = 400;

/// What a mark stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum MarkKind {
    /// A scripted local event. Scripted sends and receives have the next two kinds.
    Local,
    Send,
    Receive,
    /// Any other event with timestamps.
    Stamped,
    Sign(MarkerKind),
}

/// The logical time of an event.
pub(crate) struct Timestamps {
    pub(crate) lamport: u32,
    /// The vector clock as text, or an empty string if there are too many nodes.
    pub(crate) vector: String,
}

/// Something that happens at a node, or at all of them.
pub(crate) struct Mark {
    pub(crate) event: EventId,
    pub(crate) at: Time,
    pub(crate) node: Option<NodeId>,
    pub(crate) kind: MarkKind,
    /// The word or two beside the mark, or an empty string if its symbol says enough.
    pub(crate) label: String,
    /// A short description, for formats that have no symbols.
    pub(crate) description: String,
    pub(crate) timestamps: Option<Timestamps>,
    /// Whether the mark begins (`true`) or ends (`false`) a stay in the critical section. The
    /// stay's bar resets this when it claims the mark.
    pub(super) bounds_stay: Option<bool>,
}

impl Mark {
    fn plain(event: EventId, at: Time, node: Option<NodeId>, kind: MarkKind) -> Self {
        Self {
            event,
            at,
            node,
            kind,
            label: String::new(),
            description: String::new(),
            timestamps: None,
            bounds_stay: None,
        }
    }

    fn of_sign(event: EventId, sign: Sign) -> Self {
        Self {
            label: match sign.kind {
                MarkerKind::Timeout => String::new(),
                _ => sign.word,
            },
            description: sign.description,
            ..Self::plain(event, sign.at, sign.node, MarkKind::Sign(sign.kind))
        }
    }

    fn of(world: &dyn World, event: &Event) -> Option<Self> {
        let sign = signs::sign(world, event)?;
        let scenario = world.scenario();
        let name = sign.kind.name();
        let mut mark = Self::of_sign(event.id, sign);
        if let EventKind::Claimed(Claim::Reached { stage, .. }) = event.kind {
            if stage_label(event, scenario).is_none() {
                // Only the system knows what the numbers in the claim mean.
                (mark.label, mark.description) = (String::new(), name);
            }
            let stays = scenario.spec.stays;
            let stays = stays.filter(|stay| [stay.enter, stay.exit].contains(&stage));
            mark.bounds_stay = stays.map(|stay| stay.enter == stage);
        }
        Some(mark)
    }

    /// Returns whether the mark is a protocol step that has no label on the page either.
    pub(crate) const fn is_minor(&self) -> bool {
        matches!(self.kind, MarkKind::Sign(kind) if !kind.notable()) && self.label.is_empty()
    }
}

/// Returns the marks in a time range, in the order of their events.
pub(super) fn marks_in(
    world: &dyn World,
    timeline: Option<&LogicalTimeline>,
    stretch: Stretch,
) -> Vec<Mark> {
    let Some(timeline) = timeline else {
        let events = arrows::events(world, stretch).iter();
        return events.filter_map(|event| Mark::of(world, event)).collect();
    };
    let entries = logical::entries(world, timeline, stretch).into_iter();
    let marks = entries.filter_map(|entry| match entry.item {
        Item::Event(event, _) => {
            let kind = match event.action {
                Action::Local => MarkKind::Local,
                Action::Send(_) => MarkKind::Send,
                Action::Receive(_) => MarkKind::Receive,
            };
            Some(Mark {
                label: event.name.unwrap_or_default().into(),
                description: logical::words(world, event),
                timestamps: Some(Timestamps {
                    lamport: event.lamport,
                    vector: format_vector(&event.vector),
                }),
                ..Mark::plain(entry.record, entry.at, Some(event.node), kind)
            })
        }
        Item::Sign(sign) => Some(Mark::of_sign(entry.record, sign)),
        Item::Loss(..) => None,
    });
    marks.collect()
}

/// Adds the timestamps that the page computes for a system without clocks of its own.
pub(super) fn add_timestamps(
    world: &dyn World,
    stretch: Stretch,
    marks: &mut Vec<Mark>,
) -> Result<(), Problem> {
    let from = Time::ZERO;
    let events = arrows::events(world, Stretch { from, ..stretch });
    let nodes = world.nodes();
    let mut stamps = LogicalTime::default();
    stamps.update(events, nodes);
    if !stamps.is_complete() {
        return Err(evicted_error());
    }
    let stamped = (0..nodes as u16).map(NodeId).flat_map(|node| {
        let node_stamps = stamps.within(node, stretch.from, stretch.to).iter();
        node_stamps.map(move |stamp| (node, stamp))
    });
    let instants = Vec::from_iter(stamped.clone().map(|(_, stamp)| stamp.at));
    crate::at_most(MAX_TIMESTAMPS, "node events", &instants, stretch)?;
    for (node, stamp) in stamped {
        let causal_past = (nodes <= MAX_NODES).then(|| cone(events, stamp.event, nodes));
        let vector = causal_past
            .flatten()
            .map(|past| format_vector(&stamps.vector(&past)));
        // Attach the timestamps to the event's mark at this node, and insert a plain mark if there
        // is none.
        let mut index = marks.partition_point(|mark| mark.event < stamp.event);
        let is_same = |mark: &Mark| (mark.event, mark.node) == (stamp.event, Some(node));
        if !marks.get(index).is_some_and(is_same) {
            index = marks.partition_point(|mark| mark.event <= stamp.event);
            let mark = Mark::plain(stamp.event, stamp.at, Some(node), MarkKind::Stamped);
            marks.insert(index, mark);
        }
        marks[index].timestamps = Some(Timestamps {
            lamport: stamp.number,
            vector: vector.unwrap_or_default(),
        });
    }
    Ok(())
}

impl std::fmt::Display for Timestamps {
    /// Writes `L=2 [2,0,0]`.
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(out, "L={} {}", self.lamport, self.vector)
    }
}
