//! The charts of failure detection.
//!
//! This file draws two of them: a matrix of who suspects whom at present, and a timeline of all
//! suspicions so far. Both use the observer's knowledge of which nodes are really down to tell
//! detections from false positives. The module `gauge` shows phi, and `curve` shows the trade-off
//! in choosing a timeout.

mod curve;
mod gauge;

use super::spec::suspicions;
pub(crate) use curve::CLOSED_FORMS;
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::declarations::chart::{
    Chart, ChartShape, ChartSource, Head, Key, Lanes, Look, Matrix, Piece, Plot,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

/// All charts, in the order of their tabs.
pub(super) const ALL: &[&Chart] = &[&MATRIX, &TIMELINE, &gauge::GAUGE, &curve::CURVE];

const fn key(name: &'static str, style: Look) -> Key {
    Key { name, style }
}

const MATRIX: Chart = Chart::new("whom", ChartSource::Run(matrix))
    .title("Suspicion matrix")
    .question("Who suspects whom?");

const TRUSTS: u8 = 0;
const UNDETECTED: u8 = 1;
const DETECTED: u8 = 2;
const FALSE_POSITIVE: u8 = 3;
const STATES: &[Key] = &[
    key(text!("trusts"), Look::Faint),
    key("crash not yet detected", Look::Warn),
    key("crash detected", Look::Main),
    key("false positive", Look::Bad),
];

/// The maximum number of rows and columns.
const MAX_NODES: u16 = 40;

/// Plots each node's present opinion of every other node, with one row per observing node.
fn matrix(world: &dyn World) -> Plot {
    let membership = &world.scenario().membership;
    let nodes: Vec<NodeId> = (0..membership.total().min(MAX_NODES)).map(NodeId).collect();
    let head = |node: &NodeId| Head {
        name: membership.short(*node),
        node: Some(*node),
        note: if world.node_status(*node).up {
            ""
        } else {
            t!("down")
        }
        .into(),
        ..Head::default()
    };
    let mut false_count = 0;
    let mut correct_count = 0;
    let rows = nodes.iter().map(|observer| {
        let log = world.details(*observer).log;
        let mut state = |node: &NodeId| {
            // A node's details have one slot per monitored peer, numbered from 1. Stage 1 means
            // that the peer is suspected.
            let cell = log.iter().find(|cell| cell.slot == u64::from(node.0) + 1)?;
            let suspects = cell.stage == Some(1);
            let up = NodeCondition::of(world, *node).takes_part();
            false_count +=
                u32::from(suspects && up && NodeCondition::of(world, *observer).takes_part());
            correct_count +=
                u32::from(suspects && !up && NodeCondition::of(world, *observer).takes_part());
            Some(match (suspects, up) {
                (false, true) => TRUSTS,
                (false, false) => UNDETECTED,
                (true, false) => DETECTED,
                (true, true) => FALSE_POSITIVE,
            })
        };
        (head(observer), nodes.iter().map(&mut state).collect())
    });
    let rows = rows.collect();
    Plot {
        caption: match (correct_count, false_count) {
            (0, 0) => t!("No node is suspected.").into(),
            (correct_count, 0) => t!(
                "{right:# suspicion|# suspicions}, and no false positives.",
                right = correct_count
            ),
            (0, false_count) => t!(
                "{wrong:# suspicion, a false positive|# suspicions, all false positives}.",
                wrong = false_count
            ),
            (correct_count, false_count) => t!(
                "{right:# correct suspicion|# correct suspicions} and {wrong:# false positive|# false positives}.",
                right = correct_count,
                wrong = false_count
            ),
        },
        shape: ChartShape::Matrix(Matrix {
            of: (text!("observer"), text!("of")),
            states: STATES,
            rows,
            columns: nodes.iter().map(head).collect(),
        }),
    }
}

const TIMELINE: Chart = Chart::new("when", ChartSource::Run(timeline))
    .title("Suspicions")
    .question("Which nodes were suspected, and had they crashed?");

/// Plots the suspicions over time, with one lane for each observer and each node that it has ever
/// suspected.
fn timeline(world: &dyn World) -> Plot {
    const MAX_LANES: usize = 30;
    const RIGHT: u8 = 0;
    const WRONG: u8 = 1;
    const STATES: &[Key] = &[
        key("crash detected", Look::Main),
        key("false positive", Look::Bad),
    ];
    let membership = &world.scenario().membership;
    let all_suspicions = suspicions(world);
    let mut rows: Vec<(Head, Vec<Piece>)> = Vec::new();
    for suspicion in &all_suspicions {
        let by = membership.short(suspicion.by);
        let node = membership.short(suspicion.node);
        let name = t!("{by} on {node}", by, node);
        let existing_lane = rows.iter().position(|(head, _)| head.name == name);
        let index = existing_lane.unwrap_or_else(|| {
            rows.push((
                Head {
                    name,
                    node: Some(suspicion.by),
                    ..Head::default()
                },
                Vec::new(),
            ));
            rows.len() - 1
        });
        rows[index].1.push(Piece {
            from: suspicion.at,
            to: suspicion.until.unwrap_or(world.now()),
            state: if suspicion.is_false { WRONG } else { RIGHT },
            name: t!("suspects {node}", node),
            ticks: Vec::new(),
        });
    }
    let wrong = all_suspicions
        .iter()
        .filter(|suspicion| suspicion.is_false)
        .count();
    rows.truncate(MAX_LANES);
    // Comparing lengths before names puts node 9 before node 10.
    rows.sort_by_cached_key(|(head, _)| (head.node, head.name.len(), head.name.clone()));
    Plot {
        caption: match all_suspicions.len() {
            0 => t!("No node has been suspected so far.").into(),
            count => t!(
                "{some:# suspicion|# suspicions} so far, including {wrong:# false positive|# false positives}.",
                some = count,
                wrong
            ),
        },
        shape: ChartShape::Lanes(Lanes {
            until: world.now(),
            states: STATES,
            rows,
        }),
    }
}
