//! Describes how logical time appears on the stage.
//!
//! Each node is a card with its Lamport clock, its vector clock and its last event, above the
//! space-time diagram. Messages are labelled with the timestamps that they carry, and the headline
//! counts ordered and concurrent pairs of events.

pub(crate) mod conclusion;

use super::{Event, EventType, Msg, Process, format_vector, state};
use crate::spec::settings;
use quorumscope_engine::declarations::opening::{Opening, OpeningPanel};
use quorumscope_engine::drawing::stage::{
    Arrangement, Card, Cell, Cells, Fill, Flow, Group, Headline, HeadlineMetric, Hue, MainValue,
    MessageLabel, Observer, Row, Staging, Text,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::trace::Transit;

type Run<'a> = Observer<'a, Process>;

pub(super) const STAGING: Staging<Process> = Staging {
    arrangement,
    headline,
    card,
    label,
    state: state::state,
    ..Staging::DEFAULT
};

pub(crate) const OPENING: Opening = Opening {
    preset: Some("vector-tells"),
    speed: Some(4.0),
    thumbnail_ms: 26,
    panel: OpeningPanel::LargeSpaceTime,
    settings: &[
        "nodes",
        settings::EVENTS.name,
        "latency",
        settings::GAP_MS.name,
    ],
};

/// The most entries of a vector clock that fit on a message, or on one line of a card.
pub(crate) const SHORT_VECTOR: u16 = 6;

fn arrangement(run: &Run<'_>) -> Arrangement {
    let nodes = run.membership().total();
    // The card widens with the number of vector entries on a line.
    let width = 72 + 23 * nodes.clamp(3, SHORT_VECTOR);
    Arrangement::new(Flow::Down, vec![vec![Group::each(0..nodes, width)]])
}

fn headline(run: &Run<'_>) -> Headline {
    let mut events = 0;
    let mut ordered = 0;
    for node in run.nodes {
        events += node.events.len() as u64;
        ordered += node.ordered_pairs;
    }
    let pairs = events * events.saturating_sub(1) / 2;
    let concurrent = pairs.saturating_sub(ordered);
    Headline {
        title: t!("Logical clocks").into(),
        figures: vec![
            HeadlineMetric::new(t!("events"), events.to_string()),
            HeadlineMetric::new(t!("concurrent pairs"), concurrent.to_string()),
            HeadlineMetric::new(t!("ordered pairs"), ordered.to_string()),
        ],
        // No node ever waits for another, so there is no stall to report.
        alert: None,
    }
}

/// Builds a node's card, with both clocks and the node's last event.
fn card(run: &Run<'_>, node: NodeId) -> Card {
    let process = run.node(node);
    let mut card = run.card(node);
    let last_event = (process.events.last())
        .map_or_else(Text::default, |last_event| event(run, node, last_event));
    let entry = |(other, count): (NodeId, &u32)| {
        let description = t!(
            "{count:# event|# events} of {node}",
            count,
            node = run.membership().name(other)
        );
        let hue = if other == node { Hue::BLUE } else { Hue::SKY };
        Cell {
            key: Some(other.0.into()),
            ..Cell::new(count.to_string(), hue, Fill::Solid, description)
        }
    };
    let entries = (0..).map(NodeId).zip(process.vector.iter());
    let vector = Cells {
        // Use `note` rather than `label`, so that the entries take priority when space is short.
        note: t!("vector").into(),
        cells: entries.map(entry).collect(),
        extra_lines: ((run.membership().total() - 1) / SHORT_VECTOR) as u8,
        ..Cells::default()
    };
    let lamport = lamport(process);
    // A short card shows only its tag and first row, so put both clocks there if the vector fits.
    (card.tag, card.rows) = if run.membership().total() <= SHORT_VECTOR {
        (lamport, vec![Row::Cells(vector), Row::line(last_event)])
    } else {
        (last_event, vec![Row::value(lamport), Row::Cells(vector)])
    };
    card
}

/// Describes an event by its kind, and by its name if it has one.
fn event(run: &Run<'_>, node: NodeId, stamp: &Event) -> Text {
    let (full, short) = match stamp.kind {
        EventType::Local => (t!("local event"), t!("local")),
        EventType::Sent => (t!("sent a message"), t!("sent")),
        EventType::Received => (t!("received a message"), t!("received")),
    };
    match state::name(run, node, stamp) {
        Some(name) => Text::from(format!("{name}: {short}")).or(name),
        None => Text::from(full).or(short),
    }
}

/// Labels a message with its timestamps and its scripted name, if any. A long vector is left out.
fn label(run: &Run<'_>, transit: &Transit, msg: &Msg) -> MessageLabel {
    let lamport = msg.lamport.to_string();
    let scripted = state::scripted(run, transit.from, msg.count);
    let name = scripted.and_then(|event| event.message_name);
    let (stamps, short) = if run.membership().total() <= SHORT_VECTOR {
        // The vector is the cards' largest row, so it stays when the label must shrink.
        let vector = format_vector(&msg.vector);
        (
            format!("{lamport} {vector}"),
            vector.trim_matches(['[', ']']).into(),
        )
    } else {
        (format!("Lamport {lamport}"), lamport)
    };
    MessageLabel::new(match name {
        Some(name) => Text::from(format!("{name}: {stamps}")).or(name),
        None => Text::from(stamps).or(short),
    })
}

fn lamport(process: &Process) -> Text {
    let time = process.lamport;
    Text::from(format!("Lamport {time}")).or(format!("L {time}"))
}

/// Returns a node's clocks as its main value. The fill shows the share of nodes from which it knows
/// at least one event.
pub(crate) fn main_value(run: &Run<'_>, node: NodeId) -> MainValue {
    let process = run.node(node);
    let node_count = run.membership().total();
    let mut text = lamport(process);
    text.full = if node_count <= SHORT_VECTOR {
        format!("{} {}", text.short, format_vector(&process.vector))
    } else {
        text.short.clone()
    };
    let known_nodes = process.vector.iter().filter(|count| **count > 0).count();
    MainValue::new(text, Hue::SKY, known_nodes as f32 / f32::from(node_count))
}
