//! Draws Chord's identifier circle.
//!
//! Each node stands at the angle of its identifier, with its keys and an arrow to its successor.
//! The picture also shows the path of the latest lookup, and the fingers of one node in focus. That
//! node is the one that the visitor has selected, or else the one that is routing the lookup.
//!
//! Each part of the picture also adds a sentence to the picture's text description.

use super::key_names;
use crate::circle::{Id, Peer};
use crate::node::{Node, Status};
use crate::spec::connected::Connected;
use crate::spec::lookups::{Lookups, Trail};
use crate::spec::names;
use crate::spec::ring::Ring;
use quorumscope_engine::drawing::illustration::{
    Arrow, Disc, Illustration, Panel, Placement, Route, Shape,
};
use quorumscope_engine::drawing::stage::{Hue, Text, Tone};
use quorumscope_engine::model::protocol::{NodeId, Protocol};
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

const MAX_TICKS: u32 = 64;

/// Builds the picture of the circle at the present instant. `selected` is the node that the visitor
/// has selected, if any.
pub(crate) fn illustrate(world: &dyn World, selected: Option<NodeId>) -> Illustration {
    let mut picture = Illustration::new(Placement::Angles(Vec::new()));
    let (Some(nodes), Some(Connected { ring, .. })) =
        (world.node_states::<Node>(), world.checker::<Connected>())
    else {
        return picture;
    };
    let membership = &world.scenario().membership;
    let circle = CircleView { ring, membership };
    picture.placement = Placement::Angles(
        nodes
            .iter()
            .map(|node| (node.me.node, circle.angle(node.me.id)))
            .collect(),
    );
    picture
        .shapes
        .push(Shape::Scale(ring.settings.size().min(MAX_TICKS)));
    let count = ring.live.members().len();
    let size = ring.settings.size();
    picture.description.push(
        Text::from(t!(
            "A circle of {size} identifiers has {count:# live member|# live members}.",
            size,
            count
        ))
        .observed(),
    );

    // Choose the node in focus, which must be a live member.
    let trail = world
        .checker::<Lookups>()
        .and_then(|lookups| lookups.latest.as_ref());
    let focus = selected
        .or_else(|| trail.map(router))
        .and_then(|node| nodes.get(node.index()));
    let focus = focus.filter(|focus| ring.is_live(focus.me.node));
    // Once a lookup has found its owner, the shaded range is the one that should hold the key.
    let owner = trail
        .and_then(|trail| trail.owner)
        .filter(|_| selected.is_none());
    let owner = owner.and_then(|owner| nodes.get(owner.node.index()));
    let shaded = owner.filter(|owner| ring.is_live(owner.me.node)).or(focus);
    if let Some((node, predecessor)) = shaded.and_then(|node| Some((node, node.predecessor?))) {
        picture.shapes.push(Shape::Sector(
            circle.angle(predecessor.id),
            circle.angle(node.me.id),
        ));
    }
    // Draw the nodes, then the fingers, and the lookup on top.
    nodes
        .iter()
        .for_each(|node| circle.draw_node(node, &mut picture));
    let focus = focus.filter(|_| ring.settings.uses_fingers);
    if let Some(node) = focus {
        circle.draw_fingers(node, &mut picture);
    }
    picture.panel = Some(circle.finger_table(focus, trail));
    if let Some(trail) = trail {
        circle.draw_lookup(trail, &mut picture);
    }
    picture
}

/// Returns the node that chose the last hop, or the origin once the lookup has ended.
fn router(trail: &Trail) -> NodeId {
    match trail.path[..] {
        [.., router, _] if !trail.has_ended => router.node,
        _ => trail.request.origin.node,
    }
}

struct CircleView<'a> {
    ring: &'a Ring,
    membership: &'a Membership,
}

impl CircleView<'_> {
    /// Returns the position of an identifier on the circle, as a fraction of a full turn.
    fn angle(&self, id: Id) -> f32 {
        f32::from(id) / self.ring.settings.size() as f32
    }

    fn name(&self, peer: Peer) -> String {
        self.membership.short(peer.node)
    }

    /// Draws a node with its keys and the arrow to its successor, which is marked if it is wrong.
    fn draw_node(&self, state: &Node, picture: &mut Illustration) {
        let me = state.me;
        let mut disc = Disc::new(me.node);
        disc.hollow = !state.is_member();
        if state.status == Status::Joining {
            disc.caption = t(state.sketch().phase).into();
        } else if self.ring.is_live(me.node) && state.predecessor.is_none() {
            disc.caption = t!("new member").into();
        }
        picture.discs.push(disc);
        let Some(&successor) = self.ring.pointers(me.node).successors.first() else {
            return;
        };
        let is_wrong = self.ring.has_wrong_successor(me);
        if successor != me {
            picture.arrow(Arrow::new(me.node, successor.node, Route::Rim).wrong(is_wrong));
        }
        if is_wrong {
            let text = t!(
                "The successor of {node} is {to}, which is not the next live member.",
                node = self.name(me),
                to = self.name(successor)
            );
            picture.description.push(Text::from(text).observed());
        }
        if !state.keys.is_empty() {
            let tags = state.keys.keys().map(|key| format!("K{key}").into());
            picture.shapes.push(Shape::Tags(me.node, tags.collect()));
            let keys = key_names(state.keys.keys(), state.keys.len());
            picture
                .description
                .push(t!("{node} stores {some}.", node = self.name(me), some = keys).into());
        }
    }

    /// Draws a node's fingers. Consecutive fingers that point to the same node share one arrow,
    /// which is labelled with their distances.
    fn draw_fingers(&self, state: &Node, picture: &mut Illustration) {
        let mut distances = (0..).map(|index| format!("+{}", 1_u32 << index));
        for equal_fingers in state.fingers.chunk_by(|one, other| one == other) {
            let run_distances: Vec<String> = distances.by_ref().take(equal_fingers.len()).collect();
            let label = match &run_distances[..] {
                [first, _, .., last] => format!("{first}…{last}"),
                few => few.join(", "),
            };
            if equal_fingers[0] != state.me {
                let arrow = Arrow::new(state.me.node, equal_fingers[0].node, Route::Inward);
                picture.shapes.push(Shape::LabelledArrow(arrow, label));
            }
        }
        let fingers = names(self.membership, &state.fingers);
        picture.description.push(
            t!(
                "The fingers of {node} are {some}.",
                node = self.name(state.me),
                some = fingers
            )
            .into(),
        );
    }

    /// Builds the finger table of the node in focus, and highlights the finger that the lookup
    /// followed. The table is empty if no node is in focus.
    fn finger_table(&self, state: Option<&Node>, trail: Option<&Trail>) -> Panel {
        let mut title = Text::default();
        let mut rows = Vec::new();
        let mut highlighted = None;
        if let Some(Node { me, fingers, .. }) = state {
            title = Text::from(t!("Fingers of {node}", node = self.name(*me))).or(self.name(*me));
            for (index, finger) in (0..).zip(fingers) {
                let start = self.ring.settings.finger_start(me.id, index);
                let start_text = Text::from(format!("{start} (+{})", 1_u32 << index));
                rows.push([start_text.or(start.to_string()), self.name(*finger).into()]);
            }
            let hop = trail.and_then(|trail| trail.path.windows(2).find(|hop| hop[0] == *me));
            // Several fingers may point to the next node. Highlight the first if that node is the
            // successor, and otherwise the last.
            highlighted = hop.and_then(|hop| {
                if fingers[0] == hop[1] {
                    Some(0)
                } else {
                    fingers.iter().rposition(|finger| *finger == hop[1])
                }
            });
        }
        let headings = [t(text!("finger" | "start")).into(), t!("node").into()];
        Panel::Table {
            title,
            headings,
            rows,
            highlighted,
        }
    }

    /// Draws a lookup: its key, its numbered hops, and captions at the origin and the owner.
    fn draw_lookup(&self, trail: &Trail, picture: &mut Illustration) {
        let key = trail.request.key;
        let origin = trail.request.origin.node;
        picture
            .shapes
            .push(Shape::Point(self.angle(key), format!("K{key}").into()));
        for (number, hop) in (1_u32..)
            .zip(trail.path.windows(2))
            .filter(|(_, hop)| hop[0] != hop[1])
        {
            let arrow = Arrow::new(hop[0].node, hop[1].node, Route::Direct)
                .bold(true)
                .hue(Some(Hue::BLUE));
            picture
                .shapes
                .push(Shape::LabelledArrow(arrow, number.to_string()));
        }
        let disc = &mut picture.discs[origin.index()];
        (disc.shade, disc.caption) = if trail.has_ended && trail.owner.is_none() {
            (Tone::Warn, t!("lookup failed").into())
        } else {
            (Tone::Active, format!("lookup({key})").into())
        };
        if let Some(owner) = trail.owner {
            let disc = &mut picture.discs[owner.node.index()];
            disc.shade = Tone::Active;
            disc.caption = if trail.is_wrong {
                Text::from(t!("wrong owner")).toned(Tone::Bad)
            } else {
                Text::from(t!("owner")).toned(Tone::Good)
            };
            disc.caption.observed = trail.is_wrong;
        }
        let path = names(self.membership, &trail.path);
        picture.description.push(
            t!(
                "The lookup of key {key} takes the path {some}.",
                key,
                some = path
            )
            .into(),
        );
    }
}
