//! Works out why nodes wait for ever, for the alert in the headline.
//!
//! In Maekawa's algorithm, the cause may be a deadlock, which shows as a cycle in the wait-for
//! graph. Otherwise a crash or a lost message has kept the token or a permission from arriving.

use super::{Run, algorithm};
use crate::node::{Node, Status};
use crate::spec::properties;
use crate::spec::settings::Algorithm;
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::drawing::stage::Text;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;

/// An edge of the wait-for graph: `node` needs a vote that a voter has given to `holder`.
#[derive(Clone, Copy)]
pub(super) struct Wait {
    pub(super) node: NodeId,
    pub(super) holder: NodeId,
}

/// Returns whether the progress property is violated.
fn is_stuck(run: &Run<'_>) -> bool {
    let mut properties = run.world.properties().iter();
    properties
        .any(|property| property.promise.name == properties::PROGRESS.name && !property.holds())
}

/// Returns the cycle of a deadlock in Maekawa's algorithm, or an empty list if there is none. No
/// deadlock is reported while a message is in flight, because the message may still break the
/// cycle.
pub(super) fn deadlock(run: &Run<'_>) -> Vec<Wait> {
    if algorithm(run) != Algorithm::Maekawa || run.world.in_flight_count() > 0 {
        return Vec::new();
    }
    let is_waiting = |node| {
        run.node(node).status == Status::Wanted && NodeCondition::of(run.world, node).takes_part()
    };
    // Each request in a voter's queue waits for the holder of that vote, if the holder is waiting
    // too.
    let mut edges = Vec::new();
    for Node { granted, queue, .. } in run.nodes {
        if let Some(holder) = granted
            .map(|request| request.node)
            .filter(|holder| is_waiting(*holder))
        {
            let others = queue.iter().filter(|request| request.node != holder);
            edges.extend(others.map(|request| Wait {
                node: request.node,
                holder,
            }));
        }
    }
    // Remove edges that lead to a dead end. Once every edge leads to another, any path ends in a
    // cycle.
    loop {
        let edges_before = edges.len();
        let waiting_set = edges.iter().fold(0u64, |set, edge| set | 1 << edge.node.0);
        edges.retain(|edge| waiting_set >> edge.holder.0 & 1 == 1);
        if edges.len() == edges_before {
            break;
        }
    }
    // Follow the edges until a node repeats. The path from that node onwards is the cycle.
    let mut path = Vec::<Wait>::new();
    let mut next = edges.first();
    while let Some(edge) = next {
        if let Some(start) = path.iter().position(|visited| visited.node == edge.node) {
            return path.split_off(start);
        }
        path.push(*edge);
        next = edges.iter().find(|candidate| candidate.node == edge.holder);
    }
    path
}

/// Returns the headline's alert, if nodes are deadlocked or will otherwise never enter.
pub(super) fn alert(run: &Run<'_>) -> Option<Text> {
    if !deadlock(run).is_empty() {
        return Some(
            Text::from(t!(
                "In a deadlock, each node holds a vote that another needs"
            ))
            .or(t!("Deadlock")),
        );
    }
    is_stuck(run).then(|| {
        let reason = match algorithm(run) {
            Algorithm::TokenRing => t!("The token is lost"),
            _ => t!("A node waits for a permission that will never arrive"),
        };
        Text::from(reason).or(t!("Stalled"))
    })
}
