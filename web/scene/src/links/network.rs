//! Draws the working links between round nodes as faint lines, so that the network is visible even
//! while no message is in flight.
//!
//! A crashed node has no links, and a link that is cut has a gap in its middle.

use super::{MAX_MESH_NODES, cut_both_ways};
use crate::lane::Lane;
use crate::layout::Layout;
use crate::stage_view::StageView;
use crate::{Ink, Scene, Seg};
use quorumscope_engine::drawing::stage::Flow;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_session::present::Present;

/// With more clients than this, their links would hide those of the servers.
const MAX_LINKED_CLIENTS: usize = 2;
/// A client that sends to all servers is linked to them only if there are at most this many.
const MAX_SERVERS_OF_CLIENT: usize = 4;

/// Draws all working links as one path.
pub(crate) fn draw(scene: &mut Scene, present: &Present, layout: &Layout, view: &StageView<'_>) {
    let mut links = pairs(present, layout, view);
    // The more links there are, the fainter they get. Count the broken ones too, so that a crash
    // does not change the others.
    let alpha = match links.len() {
        0..=12 => 0.4,
        13..=30 => 0.28,
        _ => 0.14,
    };
    links.retain(|(from, to)| is_shown(present, view, *from, *to));
    let lines = links.iter().flat_map(|(from, to)| {
        let [start, end] = [from, to].map(|node| layout.nodes[node.index()]);
        let link = Lane::between_rings(layout, start, end, 0.0);
        // A node's place includes its rings. Extend the link to the centres, so that it also
        // reaches a node that has no rings yet.
        let [_, curve] = link.part(0.0, 1.0);
        let edge = Seg::Line(link.at(0.0));
        [Seg::Move(start.at), edge, curve, Seg::Line(end.at)]
    });
    if !links.is_empty() {
        scene
            .path(lines.collect(), None, Some((Ink::Edge, 1.0)))
            .faded(alpha);
    }
}

/// Returns the pairs of nodes that exchange messages in the normal case.
fn pairs(present: &Present, layout: &Layout, view: &StageView<'_>) -> Vec<(NodeId, NodeId)> {
    let (servers, clients) = present.actors.split_at(present.servers());
    let hub = present
        .node_panel(view.viewer())
        .and_then(|panel| panel.hub);
    let arrangement = &present.board.arrangement;
    if arrangement.links.is_some() || arrangement.flow != Flow::Ring {
        return super::pairs(present, layout);
    }
    let mut pairs = Vec::new();
    if servers.len() <= MAX_MESH_NODES {
        for (index, server) in servers.iter().enumerate() {
            pairs.extend(servers[..index].iter().map(|other| (other.id, server.id)));
        }
        pairs.retain(|(one, other)| hub.is_none_or(|hub| hub == *one || hub == *other));
    }
    // A client is linked to the leader that it knows of. A client without one is linked to all
    // servers, if they are few.
    for client in clients
        .iter()
        .filter(|_| clients.len() <= MAX_LINKED_CLIENTS)
    {
        match client.summary.leader {
            Some(leader) => pairs.extend(view.knows(client.id).then_some((client.id, leader))),
            None if servers.len() <= MAX_SERVERS_OF_CLIENT => {
                pairs.extend(servers.iter().map(|server| (client.id, server.id)));
            }
            None => {}
        }
    }
    pairs
}

/// Returns whether a link is drawn as working. A crashed node has lost its links.
pub(super) fn is_shown(present: &Present, view: &StageView<'_>, from: NodeId, to: NodeId) -> bool {
    // A single node does not know which links have failed.
    if view.viewpoint.is_some() {
        return true;
    }
    let [one, other] = [from, to].map(|node| present.actors[node.index()].status);
    let sides = one.side.zip(other.side);
    let is_one_way = present.one_way.contains(&(from, to)) || present.one_way.contains(&(to, from));
    let is_partitioned =
        sides.is_some_and(|(one_side, other_side)| one_side != other_side) && !is_one_way;
    one.up && other.up && !is_partitioned && !cut_both_ways(present, from, to)
}

/// Draws one direction of a link that is cut, as an arrow that is broken in its middle.
pub(super) fn draw_cut(scene: &mut Scene, lane: Lane) {
    const HALF_GAP: f32 = 8.0;
    let start = lane.at(0.0);
    let end = lane.at(1.0);
    let length = start.distance(end).max(4.0 * HALF_GAP);
    let [before, after] = [-HALF_GAP, HALF_GAP].map(|shift| 0.5 + shift / length);
    let mut segs = [lane.part(0.0, before), lane.part(after, 1.0)].concat();
    segs.extend(lane.head());
    scene.path(segs, None, Some((Ink::Bad, 1.5)));
    // Two slanted strokes close the ends at the gap, as on a broken axis of a chart.
    let x = (end.x - start.x) / length;
    let y = (end.y - start.y) / length;
    for fraction in [before, after] {
        let tip = |side: f32| {
            lane.at(fraction)
                .offset(side * (3.0 * x - 7.0 * y), side * (3.0 * y + 7.0 * x))
        };
        scene.line(tip(-1.0), tip(1.0), Ink::Bad, 3.0);
    }
}
