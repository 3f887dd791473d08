//! What logical time shows: the stamp of each event, and how many pairs have an order.

use super::spec::pairs;
use crate::chart::{Chart, Head, Key, Look, Matrix, Plot, Shape, Source};
use crate::protocol::NodeId;
use crate::world::World;
use crate::{t, text};

/// In the order of tabs.
pub(super) const ALL: &[&Chart] = &[&STAMPS];

const STAMPS: Chart = Chart {
    name: "stamps",
    title: "Timestamps",
    asks: "Which events are ordered by happened-before?",
    plot: Source::Run(plot),
};

const fn key(name: &'static str, look: Look) -> Key {
    Key { name, look }
}

const SELF: u8 = 0;
const BEFORE: u8 = 1;
const AFTER: u8 = 2;
const NEITHER: u8 = 3;
const STATES: &[Key] = &[
    key(text!("same event"), Look::Second),
    key(text!("before"), Look::Main),
    key(text!("after"), Look::Warn),
    key(text!("concurrent"), Look::Faint),
];

/// So many events have a row and a column: the last.
const MOST: usize = 40;

/// Each event by each other: whether the one of the row happened before that of the column.
fn plot(world: &dyn World) -> Plot {
    let cast = &world.scenario().cast;
    let nodes = (0..cast.total()).map(NodeId);
    let mut all = Vec::new();
    for node in nodes {
        let log = world.portrait(node).log;
        all.extend(log.into_iter().map(|cell| (node, cell)));
    }
    let skipped = all.len().saturating_sub(MOST);
    let all = &all[skipped..];
    let head = |(node, cell): &(NodeId, crate::portrait::Cell)| Head {
        name: format!("{}:{}", cast.short(*node), cell.round),
        node: Some(*node),
        group: node.0.into(),
        note: cell.value.clone().unwrap_or_default(),
    };
    let knows = |of: &crate::portrait::Cell, (node, cell): &(NodeId, crate::portrait::Cell)| {
        of.votes[0].1[node.index()].1 >= cell.slot
    };
    let rows = all.iter().enumerate().map(|(row, one)| {
        let state = |(column, other): (usize, &(NodeId, crate::portrait::Cell))| {
            Some(
                match (row == column, knows(&other.1, one), knows(&one.1, other)) {
                    (true, ..) => SELF,
                    (_, true, _) => BEFORE,
                    (_, _, true) => AFTER,
                    _ => NEITHER,
                },
            )
        };
        (head(one), all.iter().enumerate().map(state).collect())
    });
    let [events, ordered, apart, misled] = pairs(world);
    Plot {
        says: match events {
            0 | 1 => t!("Nothing to compare yet.").into(),
            _ => t!(
                "Among {events} events, {ordered} pairs are causally ordered and {apart} are concurrent; \
                    {misled} of the concurrent pairs have different Lamport timestamps.",
                events,
                ordered,
                apart,
                misled
            ),
        },
        shape: Shape::Matrix(Matrix {
            of: (text!("event"), text!("compared with")),
            states: STATES,
            rows: rows.collect(),
            columns: all
                .iter()
                .map(|one| Head {
                    note: String::new(),
                    ..head(one)
                })
                .collect(),
        }),
    }
}
