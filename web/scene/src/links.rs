//! Draws the links between nodes, and their faults.
//!
//! A working link is a faint line, and is drawn only where it explains the topology, because a
//! large mesh would hide the messages. A link that is not drawn can often still be clicked. A fault
//! is an arrow, because it may affect only one direction.

pub(super) mod network;

use super::lane::Lane;
use super::layout::Layout;
use super::measure::{SMALL, bounds};
use super::node::MIN_NAMED_RADIUS;
use super::stage_view::StageView;
use super::token::is_free;
use super::{Align, Ink, Scene, Seg};
use crate::geometry::{Point, Rect};
use quorumscope_engine::drawing::stage::{Arrangement, Flow, Group};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::network::{Impairment, LinkFaultKind};
use quorumscope_engine::t;
use quorumscope_session::link_faults::MAX_DRAWN_SERVERS;
use quorumscope_session::present::Present;
use quorumscope_session::target::Target;

/// With more servers than this, a link can be selected only by a drag between its nodes.
const MAX_MESH_NODES: usize = 16;
/// The links of a mesh of cards are drawn only up to this number, which is that of five nodes.
const MAX_MESH_LINES: usize = 10;
/// The maximum number of link faults drawn.
const MAX_FAULTS: usize = 120;
/// A figure that rests on a violation draws link faults only if there are at most this many.
const MAX_BESIDE_CONFLICT: usize = 4;
/// If more links than this have the same fault, only one is labelled, and the others are faint.
const MAX_NAMED_ALIKE: usize = 3;
/// How far from a line the pointer may be and still hit it, in pixels.
const HIT_RADIUS: f32 = 6.0;

/// The maximum number of links drawn between two tiers.
const MAX_BETWEEN_TIERS: usize = 64;
/// Links to a tier of at most this many nodes show redundancy, and do not yet count as a mesh.
const MAX_REDUNDANT: usize = 3;

/// The fraction of a link at which its label stands, and the fractions that a fault's label tries,
/// the best first.
const LABEL_AT: f32 = 0.55;
const FAULT_LABEL_AT: [f32; 5] = [0.62, 0.5, 0.75, 0.35, 0.2];

/// Draws links and their faults. Labels avoid `taken`.
pub(super) fn draw(
    scene: &mut Scene,
    present: &Present,
    layout: &Layout,
    view: &StageView<'_>,
    taken: &mut Vec<Rect>,
) {
    // A schematic that fills the room between its nodes has lines of its own.
    if layout.schematic.is_none_or(|filled| filled.w == 0.0) {
        draw_lines(scene, present, layout, view);
    }
    if view.viewpoint.is_none() {
        let faults = link_faults(present);
        // When a figure pauses on a disagreement, many arrows would bury it.
        let is_background = view.is_figure
            && view.is_resting
            && faults.len() > MAX_BESIDE_CONFLICT
            && (present.board.conflict.as_ref()).is_some_and(|conflict| !conflict.facts.is_empty());
        let mut labelled_faults = Vec::new();
        for &(from, to, fault) in faults.iter().filter(|_| !is_background) {
            let same_fault_count = faults.iter().filter(|other| other.2 == fault).count();
            let is_one_of_many = same_fault_count > MAX_NAMED_ALIKE;
            let lane = Lane::between(layout, from, to);
            if let Some(lane) = lane.filter(|_| is_one_of_many && labelled_faults.contains(&fault))
            {
                draw_unnamed_fault(scene, lane, fault, Target::Link(from, to));
            } else if draw_fault(scene, layout, from, to, fault, taken) {
                labelled_faults.push(fault);
            }
        }
        for (from, to) in &present.one_way {
            draw_fault(scene, layout, *from, *to, LinkFaultKind::Cut, taken);
        }
    }
}

/// Returns the pairs of nodes whose links respond to the pointer. Large meshes are omitted.
fn pairs(present: &Present, layout: &Layout) -> Vec<(NodeId, NodeId)> {
    let Arrangement { flow, tiers, links } = &present.board.arrangement;
    let firsts = |tier: &Vec<Group>| -> Vec<NodeId> {
        let slots = tier.iter().flat_map(|group| &group.slots);
        // A card needs only one link, for its first node. Small nodes share no card, so each has
        // its own.
        let nodes_per_slot = if layout.cards.is_empty() {
            usize::MAX
        } else {
            1
        };
        slots
            .flat_map(|slot| slot.nodes.iter().copied().take(nodes_per_slot))
            .collect()
    };
    let mut pairs = Vec::new();
    // Declared links are used as they are. Otherwise a ring is a full mesh, and each tier is linked
    // to the next.
    let mesh_nodes = match (links, flow) {
        (Some(links), _) if layout.cards.is_empty() && links.len() > MAX_BETWEEN_TIERS => {
            Vec::new()
        }
        (Some(links), _) => return links.iter().map(|link| link.ends).collect(),
        (None, Flow::Ring) => tiers.last().map(firsts).unwrap_or_default(),
        (None, _) => {
            for neighbours in tiers.windows(2) {
                let earlier = firsts(&neighbours[0]);
                let later = firsts(&neighbours[1]);
                if earlier.len() * later.len() <= MAX_BETWEEN_TIERS {
                    for from in earlier {
                        pairs.extend(later.iter().map(|to| (from, *to)));
                    }
                }
            }
            Vec::new()
        }
    };
    for (index, to) in mesh_nodes
        .iter()
        .enumerate()
        .filter(|_| mesh_nodes.len() <= MAX_MESH_NODES)
    {
        pairs.extend(mesh_nodes[..index].iter().map(|from| (*from, *to)));
    }
    pairs
}

/// Returns the undirected line between two nodes, or `None` if they share a card.
pub(super) fn line(layout: &Layout, from: NodeId, to: NodeId) -> Option<Lane> {
    let a = layout.nodes.get(from.index())?;
    let b = layout.nodes.get(to.index())?;
    Some(match a.card.zip(b.card) {
        Some((a, b)) if a.slot == b.slot => return None,
        Some((a, b)) => Lane::between_cards(layout, a, b, 0.0),
        None => Lane::bent(a.at, b.at, 0.0),
    })
}

/// Returns the links from one server to all others.
fn star(hub: NodeId, servers: usize) -> Vec<(NodeId, NodeId)> {
    let others = (0..servers as u16).map(NodeId).filter(|node| *node != hub);
    others.map(|node| (hub, node)).collect()
}

/// Makes links selectable, and draws those that show the topology.
///
/// Three kinds are drawn: links that the system declares, a small mesh, and tiers that form a tree
/// or would do so without a redundant node. A large mesh would only hide the messages.
fn draw_lines(scene: &mut Scene, present: &Present, layout: &Layout, view: &StageView<'_>) {
    let hub = present
        .node_panel(view.viewer())
        .and_then(|panel| panel.hub);
    let pairs = hub.map_or_else(
        || pairs(present, layout),
        |hub| star(hub, present.servers()),
    );
    let Arrangement { flow, links, tiers } = &present.board.arrangement;
    let is_tree = pairs.len() < present.board.arrangement.slots().count();
    let is_narrow = |tier: &Vec<Group>| {
        tier.iter().map(|group| group.slots.len()).sum::<usize>() <= MAX_REDUNDANT
    };
    let is_chain = tiers.len() > 2 && tiers.windows(2).all(|pair| pair.iter().any(is_narrow));
    let has_only_cards = !layout.cards.is_empty() && layout.panel.or(layout.schematic).is_none();
    let is_small_mesh = *flow == Flow::Ring && has_only_cards && pairs.len() <= MAX_MESH_LINES;
    // The links between nodes with rings lie under all else, so `network` has drawn them already.
    let is_topology = !layout.has_rings
        && (links.is_some() || is_small_mesh || *flow != Flow::Ring && (is_tree || is_chain));
    let alpha = match pairs.len() {
        41.. => 0.14,
        // In a schematic, the links are part of what the picture explains, so they are stronger.
        _ if layout.schematic.is_some() => 0.7,
        _ => 0.3,
    };
    for (from, to) in pairs {
        let Some(lane) = line(layout, from, to) else {
            continue;
        };
        // Two straight hit regions approximate the curve.
        for half in [0.0, 0.5] {
            let link = Target::Link(from, to);
            scene.hit_line(lane.at(half), lane.at(half + 0.5), HIT_RADIUS, link);
        }
        if is_topology && network::is_shown(present, view, from, to) {
            (scene.path(lane.up_to(1.0), None, Some((Ink::Edge, 1.0)))).faded(alpha);
        }
    }
}

/// Draws link labels, such as latencies, where they overlap nothing.
pub(super) fn labels(scene: &mut Scene, present: &Present, layout: &Layout, taken: &mut Vec<Rect>) {
    for (anchor, label) in declared_labels(present, layout) {
        let place = bounds(anchor, label, SMALL, false, Align::Middle);
        if is_free(place.inflate(1.0), layout, taken) {
            taken.push(place);
            scene.text(anchor, label, SMALL, Ink::Muted, Align::Middle);
        }
    }
}

/// Returns the labels that a system gives its links, each with its anchor.
fn declared_labels<'a>(present: &'a Present, layout: &Layout) -> Vec<(Point, &'a str)> {
    let has_room = !layout.cards.is_empty() || layout.has_pins();
    let links = present.board.arrangement.links.iter().flatten();
    let labelled = links.filter(|link| has_room && !link.label.is_empty());
    labelled
        .filter_map(|link| {
            Some((
                line(layout, link.ends.0, link.ends.1)?.at(LABEL_AT),
                &*link.label,
            ))
        })
        .collect()
}

/// Returns all areas in which a link or its fault may have a label.
pub(super) fn label_areas(present: &Present, layout: &Layout) -> Vec<Rect> {
    let mut labels = declared_labels(present, layout);
    for (from, to, fault) in link_faults(present) {
        if let Some(lane) = Lane::between(layout, from, to) {
            labels.extend(FAULT_LABEL_AT.map(|along| (lane.at(along), fault_look(fault).1)));
        }
    }
    let area = |(anchor, label)| bounds(anchor, label, SMALL, false, Align::Middle);
    labels.into_iter().map(area).collect()
}

fn cut_both_ways(present: &Present, a: NodeId, b: NodeId) -> bool {
    let cut = |from, to| {
        let rules = present.impairments.iter();
        rules
            .into_iter()
            .any(|rule| rule.kind == LinkFaultKind::Cut && rule.joins(from, to))
    };
    cut(a, b) && cut(b, a)
}

/// Returns whether the picture shows a route between two nodes.
///
/// Two servers are always linked, and two clients never are. A client is linked to the nodes of a
/// tier that the system declares as its peers. If it has none in that tier, it is linked to all of
/// them, provided that the tier is next to its own.
fn are_linked(present: &Present, from: NodeId, to: NodeId) -> bool {
    let is_client = |node: NodeId| present.actors[node.index()].client;
    let (client, server) = match (is_client(from), is_client(to)) {
        (true, false) => (from, to),
        (false, true) => (to, from),
        (are_clients, _) => return !are_clients,
    };
    let Arrangement { tiers, links, .. } = &present.board.arrangement;
    let tier_of = |node: NodeId| {
        tiers.iter().position(|tier| {
            let mut slots = tier.iter().flat_map(|group| &group.slots);
            slots.any(|slot| slot.nodes.contains(&node))
        })
    };
    let Some((client_tier, server_tier)) = tier_of(client).zip(tier_of(server)) else {
        return true;
    };
    let peers = links.iter().flatten().filter_map(|link| match link.ends {
        (end, peer) | (peer, end) if end == client => Some(peer),
        _ => None,
    });
    let peers = Vec::from_iter(peers.filter(|peer| tier_of(*peer) == Some(server_tier)));
    peers.contains(&server) || peers.is_empty() && client_tier.abs_diff(server_tier) <= 1
}

/// Returns each faulty link with its worst fault, excluding faults of the whole network.
fn link_faults(present: &Present) -> Vec<(NodeId, NodeId, LinkFaultKind)> {
    let mut faults: Vec<(NodeId, NodeId, LinkFaultKind)> = Vec::new();
    let is_small_cluster = present.servers() <= MAX_DRAWN_SERVERS;
    // An end that a rule leaves open stands for every node.
    let all = |end: Option<NodeId>| -> Vec<NodeId> {
        end.map_or_else(
            || present.actors.iter().map(|actor| actor.id).collect(),
            |node| vec![node],
        )
    };
    let is_targeted = |rule: &&Impairment| rule.from.is_some() || rule.to.is_some();
    for rule in present.impairments.iter().filter(is_targeted) {
        let is_on_all_links = rule.from.is_none() || rule.to.is_none();
        // In a large cluster, a fault on all links of one node would add too many arrows.
        if !is_small_cluster && is_on_all_links {
            continue;
        }
        for from in all(rule.from) {
            for to in all(rule.to) {
                if is_on_all_links && !are_linked(present, from, to) {
                    continue;
                }
                // Faults are ordered with the worst first, so `min` keeps the worst.
                let existing = faults.iter().position(|(a, b, _)| (*a, *b) == (from, to));
                match existing {
                    Some(existing) => faults[existing].2 = faults[existing].2.min(rule.kind),
                    None if from != to && faults.len() < MAX_FAULTS => {
                        faults.push((from, to, rule.kind));
                    }
                    None => {}
                }
            }
        }
    }
    faults
}

/// Returns the colour and the label of a link's fault.
fn fault_look(fault: LinkFaultKind) -> (Ink, &'static str) {
    match fault {
        LinkFaultKind::Cut => (Ink::Bad, t!("down")),
        LinkFaultKind::Lossy => (Ink::Warn, t!("lossy")),
        LinkFaultKind::Garbled => (Ink::Warn, t!("corrupts")),
        LinkFaultKind::Slow => (Ink::Warn, t!("slow")),
        LinkFaultKind::Duplicated => (Ink::Warn, t!("duplicates")),
    }
}

/// Draws one of many links with the same fault, faintly and without a label. Strong arrows would
/// hide the messages on them.
fn draw_unnamed_fault(scene: &mut Scene, lane: Lane, fault: LinkFaultKind, target: Target) {
    if fault == LinkFaultKind::Cut {
        network::draw_cut(scene, lane);
    } else {
        let stroke = Some((fault_look(fault).0, 1.0));
        scene
            .path(lane.up_to(1.0), None, stroke)
            .dashed()
            .faded(0.5);
        scene.path(lane.head(), None, stroke).faded(0.5);
    }
    scene.hit_line(lane.at(0.3), lane.at(0.9), HIT_RADIUS, target);
    scene.hit_disc(lane.at(FAULT_LABEL_AT[0]), 10.0, target);
}

/// Draws one direction of a faulty link as a labelled arrow, which is broken if the link is cut.
/// Returns whether the label had room.
pub(super) fn draw_fault(
    scene: &mut Scene,
    layout: &Layout,
    from: NodeId,
    to: NodeId,
    fault: LinkFaultKind,
    taken: &mut Vec<Rect>,
) -> bool {
    let Some(lane) = Lane::between(layout, from, to) else {
        return false;
    };
    let (ink, label) = fault_look(fault);
    if fault == LinkFaultKind::Cut {
        network::draw_cut(scene, lane);
        taken.push(Rect::from_center(lane.at(0.5), (22.0, 22.0)));
    } else {
        let path = scene.path(lane.up_to(1.0), None, Some((ink, 1.5)));
        path.dashed().faded(0.75);
        scene.path(lane.head(), None, Some((ink, 1.5))).faded(0.75);
    }
    let place = |anchor| bounds(anchor, label, SMALL, false, Align::Middle).inflate(3.0);
    let anchors = FAULT_LABEL_AT.map(|fraction| lane.at(fraction));
    let free_anchor = (anchors.into_iter()).find(|anchor| is_free(place(*anchor), layout, taken));
    let anchor = free_anchor.unwrap_or(anchors[0]);
    let has_label = free_anchor.is_some() && layout.nodes[to.index()].radius >= MIN_NAMED_RADIUS;
    if has_label {
        taken.push(place(anchor));
        scene.text(anchor, label, SMALL, ink, Align::Middle);
    }
    scene.hit_line(
        lane.at(0.3),
        lane.at(0.9),
        HIT_RADIUS,
        Target::Link(from, to),
    );
    scene.hit_disc(anchor, 10.0, Target::Link(from, to));
    has_label
}

/// Draws the selected link as a broad band, with an arrow for its direction.
pub(super) fn draw_selected(scene: &mut Scene, layout: &Layout, from: NodeId, to: NodeId) {
    let Some(lane) = Lane::between(layout, from, to) else {
        return;
    };
    scene.path(lane.up_to(1.0), None, Some((Ink::Wash, 14.0)));
    scene.path(lane.up_to(1.0), None, Some((Ink::Accent, 2.0)));
    scene.path(lane.head(), None, Some((Ink::Accent, 2.5)));
}

/// Draws a line that is being dragged from a node. The line snaps to the node under the pointer, or
/// else ends in an arrowhead.
pub(super) fn draw_drag(scene: &mut Scene, from: Point, to: Point, layout: &Layout) {
    let target = layout.node_at(to).map(|node| layout.nodes[node.index()]);
    let end = target.map_or(to, |place| place.at);
    scene.line(from, end, Ink::Accent, 3.0);
    if let Some(place) = target {
        // An unlimited corner radius makes the outline a circle.
        let corner = place.card.map_or(f32::MAX, |_| 12.0);
        let outline = Some((Ink::Accent, 3.0));
        scene.rounded_rect(place.bounds().inflate(5.0), corner, None, outline);
        return;
    }
    let length = from.distance(to).max(1.0);
    let (dx, dy) = (
        (to.x - from.x) / length * 10.0,
        (to.y - from.y) / length * 10.0,
    );
    let back = to.offset(-dx, -dy);
    let head = vec![
        Seg::Move(back.offset(-dy * 0.6, dx * 0.6)),
        Seg::Line(to),
        Seg::Line(back.offset(dy * 0.6, -dx * 0.6)),
    ];
    scene.path(head, None, Some((Ink::Accent, 3.0)));
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_engine::base::time::Time;
    use quorumscope_engine::scenario::Scenario;
    use quorumscope_export::link;
    use quorumscope_session::session::Session;
    use quorumscope_session::testing::seek;
    use quorumscope_systems as systems;
    use serde_json::{Value, json};

    /// Returns the nodes to which an arrow leads if the first client is slow.
    fn targets(query: &str) -> Vec<u16> {
        let mut document = link::open(query).unwrap().0.to_value();
        let open = |document: &Value| {
            let scenario = Scenario::parse(&document.to_string()).unwrap();
            seek(&mut Session::open(&scenario), Time(1000))
        };
        let client = open(&document).servers();
        document["script"] = json!([{ "do": "slow", "from": client, "extra_ms": 100 }]);
        let faults = link_faults(&open(&document));
        Vec::from_iter(faults.iter().map(|(_, to, _)| to.0))
    }

    #[test]
    fn a_fault_of_a_client_is_drawn_only_on_the_links_that_it_uses() {
        assert_eq!(targets("?protocol=pbft&clients=2"), [0, 1, 2, 3]);
        assert_eq!(targets("?protocol=service"), [0], "the load balancer");
        assert_eq!(targets("?protocol=cache").len(), 1, "its own cache");
    }

    /// Returns the first instant of a system's run with this script.
    fn under(system: &str, script: &[&Value]) -> Present {
        let document = json!({ "protocol": system, "script": script });
        let scenario = Scenario::parse(&document.to_string()).expect(system);
        seek(&mut Session::open(&scenario), Time(1))
    }

    #[test]
    fn a_link_is_down_only_if_no_kind_of_message_crosses_it() {
        let from = NodeId(0);
        let to = NodeId(1);
        let mut checked = 0;
        for spec in systems::known() {
            let [kind, _, ..] = spec.kinds else { continue };
            let total = json!({ "do": "cut", "from": 0, "to": 1 });
            let partition = json!({ "do": "partition", "groups": [[0, 1]] });
            for (hold, look) in [(false, LinkFaultKind::Lossy), (true, LinkFaultKind::Slow)] {
                let mut filter = total.clone();
                filter["kinds"] = json!([kind.name]);
                filter["hold"] = hold.into();
                let alone = under(spec.name, &[&filter]);
                assert_eq!(link_faults(&alone), [(from, to, look)], "{}", spec.name);

                let both = under(spec.name, &[&filter, &total]);
                let down = [(from, to, LinkFaultKind::Cut)];
                assert_eq!(link_faults(&both), down, "{}", spec.name);

                // Within one side of a partition, the filter neither blocks a direction nor splits
                // the side.
                let within = under(spec.name, &[&filter, &partition]);
                assert_eq!(within.one_way, [], "{}", spec.name);
                let side = |node: NodeId| within.actors[node.index()].status.side;
                assert_eq!(side(from), side(to), "{}", spec.name);
                checked += 1;
            }
        }
        assert!(checked > 20, "{checked}");
    }
}
