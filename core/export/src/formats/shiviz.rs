//! Exports a run for ShiViz, as a log with vector clocks. The log's first line is the regex that
//! parses it.
//!
//! Vector clocks count from the start of the time range, so a message sent before it carries no
//! clock. A system with scripted events has one entry per event.
//!
//! The scenario's title becomes the label of the execution. Its notes are appended to existing
//! entries, so that they add no events. Marks that are not an event of a node, such as a partition,
//! are appended in the same way.

use crate::diagram::{Diagram, MarkKind, Message};
use crate::writing::{arrows, names, text};
use crate::{Format, Stretch, Way, at_most};
use quorumscope_engine::analysis::logical_time::timeline::LogicalTimeline;
use quorumscope_engine::analysis::space_time::{Marker, MarkerKind};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::{Event, EventId, EventKind, MessageId, Recipients};
use quorumscope_engine::world::World;
use serde_json::Value;
use std::collections::BTreeMap;
use std::fmt::Write;

pub(crate) const SHIVIZ: Format = Format {
    name: "shiviz",
    title: "Log with vector clocks (ShiViz)",
    description: "For ShiViz and other tools that derive the happened-before relation from logs.",
    mime: "text/plain",
    extension: "log",
    write: Way::Whole(|world, stretch| write(world, stretch, false)),
};

pub(crate) const EXERCISE: Format = Format {
    name: "shiviz-exercise",
    write: Way::Whole(|world, stretch| write(world, stretch, true)),
    ..SHIVIZ
};

/// The first line: the regex that parses an entry.
const ENTRY: &str = "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)";
/// The second line, which is empty without a title: the regex that parses an execution's label.
const LABEL: &str = "=== (?<trace>.*) ===";
/// The maximum number of components in all vector clocks together.
const MOST: usize = 1_000_000;

type Clock = BTreeMap<NodeId, u64>;
/// An event of a node, with its vector clock and its description.
type LogEntry = (Time, NodeId, Clock, String);

/// The maximum number of recipients that are named individually in a multicast to a whole role.
const MAX_NAMED: u16 = 8;

fn write(world: &dyn World, stretch: Stretch, is_exercise: bool) -> Result<String, Problem> {
    let events = arrows::events(world, stretch).iter();
    let has_entry = |event: &&Event| {
        matches!(event.kind, EventKind::Sent { .. } | EventKind::Delivered(_))
            || Marker::of(event, world.scenario()).is_some()
    };
    let instants = Vec::from_iter(events.filter(has_entry).map(|event| event.at));
    at_most(MOST / world.nodes().max(1), "entries", &instants, stretch)?;
    let diagram = Diagram::of(world, stretch)?.concealed_if(is_exercise);
    // A mark either becomes an entry of its own, in `descriptions`, or a remark on another entry.
    let mut descriptions = BTreeMap::new();
    let mut remarks = Vec::new();
    for mark in &diagram.marks {
        let ms = mark.at.ms();
        let description = format!("{} at {ms} ms", mark.description);
        match (&mark.timestamps, mark.node) {
            (Some(stamps), _) => {
                descriptions.insert(mark.event, format!("{description}, {stamps}"))
            }
            (None, Some(_))
                if diagram.timeline.is_none()
                    && mark.kind != MarkKind::Sign(MarkerKind::Violated) =>
            {
                descriptions.insert(mark.event, description)
            }
            (None, node) => {
                let node = node.map(|node| names::brief(world, node) + ": ");
                remarks.push((mark.at, node.unwrap_or_default() + &description));
                None
            }
        };
    }
    for bar in &diagram.bars {
        let node = names::brief(world, bar.node);
        remarks.extend((bar.remark()).map(|remark| (bar.ends[0].0, format!("{node}: {remark}"))));
    }
    let notes = diagram.notes.iter();
    remarks.extend(notes.map(|note| (note.at, format!("note: {}", note.text))));
    remarks.sort_by_key(|(at, _)| *at);
    let entries = match &diagram.timeline {
        Some(timeline) => own_entries(&diagram, timeline, descriptions),
        None => entries(&diagram, descriptions),
    };
    Ok(log(&diagram, &entries, &remarks))
}

/// Returns the entries for sends, deliveries and the marks in `descriptions`, and computes their
/// vector clocks.
fn entries(diagram: &Diagram<'_>, mut descriptions: BTreeMap<EventId, String>) -> Vec<LogEntry> {
    let world = diagram.world;
    let mut by_id: BTreeMap<MessageId, &Message> = BTreeMap::new();
    for message in &diagram.messages {
        let transit = &message.arrow.transit;
        by_id.entry(transit.message).or_insert(message);
        if let Some(end) = message.end
            && message.arrow.lost.is_none()
        {
            let from = names::brief(world, transit.from);
            let ms = message.arrow.ended.ms();
            let description = format!("receives {} from {from} at {ms} ms", message.description());
            descriptions.insert(end, description);
        }
    }
    // Each entry advances its node's clock. A message carries its sender's clock, which the
    // recipient merges into its own.
    let mut clocks = vec![Clock::new(); world.nodes()];
    let mut clocks_in_transit: BTreeMap<MessageId, Clock> = BTreeMap::new();
    let mut entries = Vec::new();
    let node_of_mark = diagram
        .marks
        .iter()
        .filter_map(|mark| Some((mark.event, mark.node?)));
    let node_of_mark = BTreeMap::from_iter(node_of_mark);
    for event in arrows::events(world, diagram.stretch) {
        let description = match &event.kind {
            EventKind::Sent { message, to, .. } => by_id.get(message).map(|outgoing| {
                let to = recipients(world, event.node, to);
                let ms = event.at.ms();
                format!("sends {} to {to} at {ms} ms", outgoing.description())
            }),
            _ => descriptions.remove(&event.id),
        };
        let Some(description) = description else {
            continue;
        };
        let node = node_of_mark.get(&event.id).copied().unwrap_or(event.node);
        let clock = &mut clocks[node.index()];
        *clock.entry(node).or_default() += 1;
        match &event.kind {
            EventKind::Sent { message, .. } => {
                clocks_in_transit.insert(*message, clock.clone());
            }
            EventKind::Delivered(transit) => {
                for (node, count) in clocks_in_transit
                    .get(&transit.message)
                    .into_iter()
                    .flatten()
                {
                    let known = clock.entry(*node).or_default();
                    *known = (*known).max(*count);
                }
            }
            _ => {}
        }
        entries.push((event.at, node, clock.clone(), description));
    }
    entries
}

/// Names the recipients of a message, or only their role if it has many nodes.
fn recipients(world: &dyn World, from: NodeId, to: &Recipients) -> String {
    let membership = &world.scenario().membership;
    let nodes = match to {
        Recipients::One(node) => vec![*node],
        Recipients::These(nodes) => nodes.to_vec(),
        Recipients::Role { role, copies } => {
            let role_nodes = membership.nodes_of((*role).into());
            if *copies > MAX_NAMED {
                let other = if role_nodes.contains(&from.0) {
                    "other "
                } else {
                    ""
                };
                return format!("all {other}{}", to.plural(membership));
            }
            role_nodes
                .map(NodeId)
                .filter(|node| *node != from)
                .collect()
        }
    };
    Vec::from_iter(nodes.into_iter().map(|node| names::brief(world, node))).join(", ")
}

/// Returns the entries of a system with scripted events. ShiViz requires clocks that start at 1, so
/// the clocks count from the start of the range, and the whole run's timestamps go in the entry
/// text.
fn own_entries(
    diagram: &Diagram<'_>,
    timeline: &LogicalTimeline,
    mut descriptions: BTreeMap<EventId, String>,
) -> Vec<LogEntry> {
    let mut earlier_counts = vec![0; diagram.world.nodes()];
    let events = timeline.events.iter();
    for event in events
        .clone()
        .take_while(|event| event.at < diagram.stretch.from)
    {
        earlier_counts[event.node.index()] += 1;
    }
    let entries = events.filter_map(|event| {
        let description = descriptions.remove(&event.trigger)?;
        let counts = event.vector.iter().zip(&earlier_counts);
        let counts =
            counts.map(|(count, earlier_counts)| count.saturating_sub(*earlier_counts) as u64);
        let clock = (0..).map(NodeId).zip(counts);
        let clock = clock.filter(|(_, count)| *count > 0).collect();
        Some((event.at, event.node, clock, description))
    });
    entries.collect()
}

/// Writes the log. Each remark is appended to the first entry that is not earlier, or else to the
/// last entry.
fn log(diagram: &Diagram<'_>, entries: &[LogEntry], remarks: &[(Time, String)]) -> String {
    let mut log = match text::one_line(&diagram.heading().0).as_str() {
        "" => format!("{ENTRY}\n\n"),
        title => format!("{ENTRY}\n{LABEL}\n=== {title} ===\n"),
    };
    let hosts = hosts(diagram.world);
    let keys = Vec::from_iter(
        hosts
            .iter()
            .map(|host| Value::from(host.as_str()).to_string()),
    );
    let mut remarks = remarks.iter().peekable();
    for (index, (at, node, clock, description)) in entries.iter().enumerate() {
        let entry = |(node, count): (&NodeId, &u64)| format!("{}:{count}", keys[node.index()]);
        let clock = Vec::from_iter(clock.iter().map(entry)).join(",");
        let host = &hosts[node.index()];
        let description = text::one_line(description);
        let _ = write!(log, "{host} {{{clock}}}\n{description}");
        while let Some(remark) =
            remarks.next_if(|remark| remark.0 <= *at || index + 1 == entries.len())
        {
            let _ = write!(log, " ({})", text::one_line(&remark.1));
        }
        log.push('\n');
    }
    log
}

/// Returns a host name for each node. Each name is a single word, and differs from all others.
fn hosts(world: &dyn World) -> Vec<String> {
    let mut hosts: Vec<String> = Vec::new();
    for node in (0..world.nodes() as u16).map(NodeId) {
        // The regex runs in JavaScript, where a byte order mark is white space.
        let is_space = |letter: char| letter.is_whitespace() || letter == '\u{feff}';
        let mut host = names::brief(world, node).replace(is_space, "_");
        while hosts.contains(&host) {
            host = format!("{host}_{node}");
        }
        hosts.push(host);
    }
    hosts
}
