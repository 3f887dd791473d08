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
    let mut wrong = 0;
    let mut right = 0;
    let rows = nodes.iter().map(|by| {
        let log = world.details(*by).log;
        let mut state = |node: &NodeId| {
            let cell = log.iter().find(|cell| cell.slot == u64::from(node.0) + 1)?;
            let suspects = cell.stage == Some(1);
            let up = NodeCondition::of(world, *node).takes_part();
            wrong += u32::from(suspects && up && NodeCondition::of(world, *by).takes_part());
            right += u32::from(suspects && !up && NodeCondition::of(world, *by).takes_part());
            Some(match (suspects, up) {
                (false, true) => TRUSTS,
                (false, false) => UNDETECTED,
                (true, false) => DETECTED,
                (true, true) => FALSE_POSITIVE,
            })
        };
        (head(by), nodes.iter().map(&mut state).collect())
    });
    let rows = rows.collect();
    Plot {
        caption: match (right, wrong) {
            (0, 0) => t!("No node is suspected.").into(),
            (right, 0) => t!(
                "{right:# suspicion|# suspicions}, and no false positives.",
                right
            ),
            (0, wrong) => t!(
                "{wrong:# suspicion, a false positive|# suspicions, all false positives}.",
                wrong
            ),
            (right, wrong) => t!(
                "{right:# correct suspicion|# correct suspicions} and {wrong:# false positive|# false positives}.",
                right,
                wrong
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
    let all = suspicions(world);
    let mut rows: Vec<(Head, Vec<Piece>)> = Vec::new();
    for one in &all {
        let by = membership.short(one.by);
        let node = membership.short(one.node);
        let name = t!("{by} on {node}", by, node);
        let known = rows.iter().position(|(head, _)| head.name == name);
        let index = known.unwrap_or_else(|| {
            rows.push((
                Head {
                    name,
                    node: Some(one.by),
                    ..Head::default()
                },
                Vec::new(),
            ));
            rows.len() - 1
        });
        rows[index].1.push(Piece {
            from: one.at,
            to: one.until.unwrap_or(world.now()),
            state: if one.is_false { WRONG } else { RIGHT },
            name: t!("suspects {node}", node),
            ticks: Vec::new(),
        });
    }
    let wrong = all.iter().filter(|one| one.is_false).count();
    rows.truncate(MAX_LANES);
    rows.sort_by_cached_key(|(head, _)| (head.node, head.name.len(), head.name.clone()));
    Plot {
        caption: match all.len() {
            0 => t!("No node has been suspected so far.").into(),
            some => t!(
                "{some:# suspicion|# suspicions} so far, including {wrong:# false positive|# false positives}.",
                some,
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
