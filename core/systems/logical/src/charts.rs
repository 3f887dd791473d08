//! The chart of logical clocks: a matrix that compares the latest events pair by pair.
//!
//! Each cell says whether the row's event happened before the column's event, after it, or
//! concurrently. The relation is read from the vector clocks, while the headings show Lamport
//! timestamps. A reader can thus see that different Lamport timestamps do not imply an order.

use super::spec::pairs;
use quorumscope_engine::declarations::chart::{
    Chart, ChartShape, ChartSource, Head, Key, Look, Matrix, Plot,
};
use quorumscope_engine::model::protocol::{LogSlot, NodeId};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

/// All charts, in the order of their tabs.
pub(super) const ALL: &[&Chart] = &[&STAMPS];

const STAMPS: Chart = Chart::new("stamps", ChartSource::Run(plot))
    .title("Timestamps")
    .question("Which events are ordered by happened-before?");

const fn key(name: &'static str, style: Look) -> Key {
    Key { name, style }
}

const SELF: u8 = 0;
const BEFORE: u8 = 1;
const AFTER: u8 = 2;
const CONCURRENT: u8 = 3;
const STATES: &[Key] = &[
    key(text!("same event"), Look::Second),
    key(text!("before"), Look::Main),
    key(text!("after"), Look::Warn),
    key(text!("concurrent"), Look::Faint),
];

/// The most events that the matrix shows. Those with the highest Lamport timestamps are kept.
const MAX_EVENTS: usize = 40;

/// Returns the events that the matrix shows, grouped by node.
fn latest(world: &dyn World) -> Vec<(NodeId, LogSlot)> {
    let mut events = Vec::new();
    for node in (0..world.scenario().membership.total()).map(NodeId) {
        let log = world.details(node).log.into_iter();
        events.extend(log.rev().take(MAX_EVENTS).map(|cell| (node, cell)));
    }
    events.sort_by_key(|(node, cell)| (cell.round, *node));
    let mut latest = events.split_off(events.len().saturating_sub(MAX_EVENTS));
    latest.sort_by_key(|(node, cell)| (*node, cell.slot));
    latest
}

/// Returns a label suffix for each event: a space and its name, or an empty string if it is
/// unnamed.
fn names(world: &dyn World, events: &[(NodeId, LogSlot)]) -> Vec<String> {
    let mut names = Vec::new();
    for node_events in events.chunk_by(|one, other| one.0 == other.0) {
        let state = world.visuals().state(node_events[0].0);
        let listed = state["events"].as_array().map_or(&[][..], Vec::as_slice);
        names.extend(node_events.iter().map(|(_, cell)| {
            let event = listed.iter().rfind(|event| event["number"] == cell.slot);
            let name = event.and_then(|event| event["name"].as_str());
            name.map_or_else(String::new, |name| format!(" {name}"))
        }));
    }
    names
}

/// Builds the matrix that shows whether each row's event happened before each column's event.
fn plot(world: &dyn World) -> Plot {
    let membership = &world.scenario().membership;
    let shown = latest(world);
    let names = names(world, &shown);
    let head = |(index, (node, cell)): (usize, &(NodeId, LogSlot))| Head {
        name: format!("{}:{}{}", membership.short(*node), cell.round, names[index]),
        node: Some(*node),
        group: node.0.into(),
        note: cell.value.clone().unwrap_or_default(),
        is_lost: false,
    };
    // `votes[0]` holds an event's vector clock, which counts the events of each node in its causal
    // past.
    let in_causal_past =
        |of: &LogSlot, (node, cell): &(NodeId, LogSlot)| of.votes[0].1[node.index()].1 >= cell.slot;
    let rows = shown.iter().enumerate().map(|(row, event)| {
        let state = |(column, other): (usize, &(NodeId, LogSlot))| {
            Some(
                match (
                    row == column,
                    in_causal_past(&other.1, event),
                    in_causal_past(&event.1, other),
                ) {
                    (true, ..) => SELF,
                    (_, true, _) => BEFORE,
                    (_, _, true) => AFTER,
                    _ => CONCURRENT,
                },
            )
        };
        (
            head((row, event)),
            shown.iter().enumerate().map(state).collect(),
        )
    });
    let [events, ordered, concurrent, falsely_ordered] = pairs(world);
    Plot {
        caption: match events {
            0 | 1 => t!("Nothing to compare yet.").into(),
            _ => t!(
                "Among {events} events, {ordered} pairs are causally ordered and {apart} are concurrent; \
                    {misled} of the concurrent pairs have different Lamport timestamps.",
                events,
                ordered,
                apart = concurrent,
                misled = falsely_ordered
            ),
        },
        shape: ChartShape::Matrix(Matrix {
            of: (text!("event"), text!("compared with")),
            states: STATES,
            rows: rows.collect(),
            columns: shown
                .iter()
                .enumerate()
                .map(|event| Head {
                    note: String::new(),
                    ..head(event)
                })
                .collect(),
        }),
    }
}
