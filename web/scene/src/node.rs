//! Draws a *small node*: a node without a card. Its colour and shape show its value, and it keeps
//! its name and its label for as long as they have room.
//!
//! In a system that counts votes, every node has this form at every size: `voter` adds the rings,
//! and `note` adds the text beside them. In any other system, a node takes this form when its card
//! does not fit, and the level of its fill shows its progress.

mod labels;
mod note;
pub(super) mod voter;

pub(super) use labels::last_received;

use super::card::Status;
use super::layout::{Layout, NodePlace};
use super::measure::{SMALL, abridged, width};
use super::shapes::{colour, on_circle, star};
use super::stage_view::StageView;
use super::{Ink, Scene, Seg, timer};
use crate::geometry::{Point, Rect, at};
use quorumscope_engine::drawing::stage::{Hue, MainValue, Text};
use quorumscope_session::conflict::Look;
use quorumscope_session::present::{Actor, Present};
use quorumscope_session::target::Target;
use voter::Voter;

/// A node with a smaller radius than this is a dot, without a name.
pub(super) const MIN_NAMED_RADIUS: f32 = 8.0;

/// Everything needed to draw one small node.
#[derive(Clone, Default)]
pub(super) struct SmallNode<'a> {
    pub(super) place: NodePlace,
    pub(super) name: String,
    pub(super) main_value: MainValue,
    pub(super) status: Status<'a>,
    /// The letter of the node's role.
    pub(super) role: char,
    pub(super) is_client: bool,
    /// Whether the node stays round whatever its colour, because the colour does not stand for a
    /// value.
    pub(super) is_round: bool,
    /// The votes of the node, if the system draws them as rings.
    pub(super) voter: Option<Voter<'a>>,
}

/// Draws all nodes in their small form, with the labels that have room.
pub(super) fn draw_all(
    scene: &mut Scene,
    present: &Present,
    layout: &Layout,
    view: &StageView<'_>,
    taken: &mut Vec<Rect>,
) {
    let places = present.actors.iter().zip(&layout.nodes);
    let mut nodes =
        Vec::from_iter(places.map(|(actor, place)| SmallNode::of(present, actor, *place, view)));
    let rings_by_node = present.board.rings.about(view.spotlight, present);
    let rings_of_inputs = present.board.rings.rings_of_inputs();
    for ((node, actor), rings) in nodes.iter_mut().zip(&present.actors).zip(rings_by_node) {
        node.add_votes(actor.id, rings, rings_of_inputs, present, view);
    }
    // The nodes of a role all keep the role's letter in their names, or all lose it. The last node
    // has the longest number, so it decides.
    for (_, range) in present.membership.role_ranges() {
        let role_nodes = &mut nodes[usize::from(range.start)..usize::from(range.end)];
        let is_cut = |node: &SmallNode<'_>| {
            fit_name(&node.name, node.name_radius()).is_some_and(|fit| fit.0 != node.name)
        };
        if role_nodes.last().is_some_and(is_cut) {
            for node in role_nodes
                .iter_mut()
                .filter(|node| node.status.name.is_none())
            {
                node.name.retain(|letter| letter.is_ascii_digit());
            }
        }
    }
    for (node, actor) in nodes.iter().zip(&present.actors) {
        taken.push(node.draw(scene));
        scene.hit_disc(
            node.place.at,
            node.place.radius.max(12.0),
            Target::Node(actor.id),
        );
    }
    let followed = voter::followed_server(present, view).filter(|_| layout.has_rings);
    // A node with room for a note draws that. All other nodes get short labels, which similar nodes
    // share.
    let mut labelled_nodes = Vec::new();
    for (mut node, actor) in nodes.into_iter().zip(&present.actors) {
        if layout.note(actor.id).is_some() {
            node.draw_note(scene, layout, actor, present, view, taken);
            continue;
        }
        let has_line =
            followed == Some(actor.id) || node.voter.as_ref().is_some_and(|voter| voter.is_laptop);
        let rings = node.voter.as_ref().and_then(|voter| voter.rings);
        if let Some(rings) = rings.filter(|rings| !rings.has_stored_values)
            && !node.status.down
            && !node.status.byzantine
        {
            // Servers with the same heading share it as one label. The few that are counting votes
            // show their count instead.
            let has_heading = !rings.heading.is_empty();
            if has_heading && rings.rounds.is_empty() {
                node.main_value.text = rings.heading.clone();
            } else if has_heading || has_line {
                node.main_value.text = rings.line();
            }
        }
        labelled_nodes.push(node);
    }
    // Keep labels off the line of a partition, across which they would seem to belong to the other
    // side. The line counts as taken only while the labels are placed.
    let start = taken.len();
    if let Some(painter) = super::conflict::painter().filter(|_| view.viewpoint.is_none()) {
        taken.append(&mut painter.line_areas(present, layout));
    }
    let partition_range = start..taken.len();
    labels::draw(scene, &labelled_nodes, layout, taken);
    taken.drain(partition_range);
}

impl<'a> SmallNode<'a> {
    /// Describes an actor as a small node, showing only what the viewer may know.
    fn of(present: &'a Present, actor: &Actor, place: NodePlace, view: &StageView<'_>) -> Self {
        let board = &present.board;
        let node = actor.id;
        let mut status = Status::of(present, &[node], view);
        // Rivals for leadership, such as Paxos proposers, have no crown.
        status.leads &=
            view.viewpoint.is_some() || board.card(node).is_none_or(|card| card.central);
        let mut main_value = board
            .main_values
            .get(node.index())
            .cloned()
            .unwrap_or_default();
        match view.viewpoint {
            Some((viewpoint, _)) if viewpoint == node => main_value.conceal(),
            Some((_, received)) => {
                let last_message = last_received(node, present, received, view.now).pop();
                main_value = MainValue::plain(last_message.unwrap_or_default());
            }
            None if status.down || status.byzantine => main_value = MainValue::default(),
            None => {}
        }
        // While values conflict, a node takes the look of its side of the conflict.
        if let Some(conflict) = status
            .conflict
            .filter(|conflict| !conflict.is_fixed && main_value.hue.is_some() && !board.has_rings())
        {
            let text = &main_value.text;
            let value_look = conflict
                .look_named(&text.short)
                .or(conflict.look_named(&text.full));
            let held_look = conflict.parts.get(node.index()).and_then(|part| part.holds);
            // The node's fact decides first. Otherwise, if its text names a rival value, the value
            // that it holds takes priority.
            let look = status
                .fact
                .map(|fact| fact.look)
                .or(value_look.and(held_look))
                .or(value_look);
            if let Some(name) = look
                .filter(|_| look != value_look)
                .and_then(|look| conflict.name_of(look))
            {
                (main_value.text, main_value.level) = (name.clone(), 1.0);
            }
            main_value.hue = Some(look.unwrap_or(Look::Other).hue());
        }
        Self {
            place,
            name: present.names().short(node),
            main_value,
            status,
            role: actor.letter,
            is_client: actor.client,
            is_round: false,
            voter: None,
        }
    }

    /// Draws the node, and returns the area that it takes.
    pub(super) fn draw(&self, scene: &mut Scene) -> Rect {
        let status = &self.status;
        let middle = self.place.at;
        let mut area = self.place.bounds();
        let is_faulty = status.down || status.byzantine;
        let voter = self.voter.as_ref().filter(|_| !is_faulty);
        let reach = voter.map_or(self.body_radius(), |voter| self.reach(voter));
        let halo_radius = 4.0 + if voter.is_some() { reach } else { reach * 1.2 };
        if status.selected {
            scene.disc(
                middle,
                halo_radius,
                Some(Ink::Wash),
                Some((Ink::Accent, 2.0)),
            );
        } else if status.involved {
            scene
                .disc(middle, halo_radius, None, Some((Ink::Accent, 1.5)))
                .dashed();
        }
        let ink = match voter {
            Some(voter) => self.draw_voter(scene, voter),
            None => self.body(scene),
        };
        self.draw_face(scene, ink);
        // The sign of a pause or a timeout sits at the upper right of the node.
        let sign_radius = (self.place.radius * 0.45).clamp(2.5, timer::RADIUS);
        let mut shift = 0.85 * reach;
        if voter.is_some() {
            // A body without rings is small, and the sign must not cover its name.
            shift = shift.max(0.7 * reach + 0.6 * sign_radius);
            // The sign must not reach the note, which begins just beyond the rings.
            shift = shift.min(self.place.radius + 3.0 - sign_radius);
        }
        let corner = middle.offset(shift, -shift);
        if status.paused {
            pause_sign(scene, corner, sign_radius.max(4.0));
        } else if let Some(fraction_left) = status.timeout {
            timer::pie(scene, corner, sign_radius, fraction_left);
        }
        if status.leads {
            let max_scale = if self.voter.is_some() { 1.0 } else { 0.8 };
            let scale = (self.place.radius / 18.0).clamp(0.55, max_scale);
            let top_offset = if status.byzantine && self.voter.is_some() {
                reach * 1.1
            } else {
                reach
            };
            crown(
                scene,
                middle.offset(0.0, -top_offset - 2.0 - 5.0 * scale),
                scale,
            );
            area.y -= 16.0 * scale;
            area.h += 16.0 * scale;
        }
        area
    }

    /// Draws what stands on the body: the node's name, a client's picture or a clock's hand.
    fn draw_face(&self, scene: &mut Scene, ink: Ink) {
        let middle = self.place.at;
        let radius = self.name_radius();
        if self.voter.as_ref().is_some_and(|voter| voter.is_laptop) {
            voter::laptop(scene, middle, radius, ink);
        } else if let Some(hand) = self.main_value.hand {
            let (x, y) = on_circle(hand, radius * 0.85);
            scene.line(middle, middle.offset(0.0, -radius), Ink::Observer, 1.0);
            let width = (radius / 6.0).clamp(1.0, 2.5);
            scene.line(middle, middle.offset(x, y), Ink::Ink, width);
            // The number stands opposite the hand.
            if let Some((name, _)) = fit_name(&self.name, radius * 0.6) {
                let anchor = middle.offset(0.0, -y.signum() * radius * 0.45);
                scene.plain_text(anchor, name, SMALL, false, Ink::Muted);
            }
        } else {
            // A long name shrinks to its initial, because the note beside the node has the whole
            // name.
            let initial = self.name.chars().take(1).filter(|_| self.has_long_name());
            let initial = String::from_iter(initial);
            let name = if initial.is_empty() {
                &self.name
            } else {
                &initial
            };
            if let Some((name, size)) = fit_name(name, radius) {
                scene.plain_text(middle, name, size, !self.status.down, ink);
            }
        }
    }

    /// Returns the radius of the body. A fault fills most of the room that the rings would take.
    fn body_radius(&self) -> f32 {
        let Some(voter) = &self.voter else {
            return self.place.radius;
        };
        let normal_radius = voter.body_radius(self.place, self.is_client);
        if self.status.down || self.status.byzantine {
            normal_radius.max(self.place.radius * 0.82)
        } else {
            normal_radius
        }
    }

    /// Returns the radius of the room for the name, which is the same for all nodes of a role.
    fn name_radius(&self) -> f32 {
        let Some(voter) = &self.voter else {
            return self.place.radius;
        };
        // A name may reach a little into the gap between the body and the first ring.
        voter.body_radius(self.place, self.is_client) + 0.75
    }

    /// Returns whether the scenario has given a node with rings a name that its body cannot hold.
    fn has_long_name(&self) -> bool {
        let is_cut =
            |name| fit_name(name, self.name_radius()).is_none_or(|(shown, _)| shown != name);
        self.voter.is_some() && self.status.name.is_some_and(is_cut)
    }

    /// Returns the node's rounded box and the radius of its corners, inset for an outline of width
    /// `line`.
    fn shape(&self, line: f32) -> (Rect, f32) {
        // Two conflicting values differ in shape as well as colour: blue is a square, and orange is
        // a circle.
        let (half_side, roundness) = match self.main_value.hue.filter(|_| !self.is_round) {
            None if self.is_client => (0.95, 0.3),
            None | Some(Hue::ORANGE) => (1.0, 1.0),
            Some(Hue::BLUE) => (0.92, 0.2),
            Some(_) => (0.95, 0.55),
        };
        let half_side = half_side * self.place.radius - line / 2.0;
        let bounds = Rect::from_center(self.place.at, (2.0 * half_side, 2.0 * half_side));
        (bounds, half_side * roundness)
    }

    /// Draws the outline and the fill of a node that has no rings or is faulty, and returns the
    /// colour for text on top of it.
    fn body(&self, scene: &mut Scene) -> Ink {
        let status = &self.status;
        let middle = self.place.at;
        let radius = self.body_radius();
        let line_width = (radius / 5.0).clamp(1.0, 2.5);
        if status.down {
            let edge = Some((Ink::Bad, (radius / 12.0).clamp(1.0, 2.0)));
            scene
                .disc(middle, radius, Some(Ink::BadWash), edge)
                .dashed();
            // The middle of the cross is left open for the name.
            let gap = if radius < MIN_NAMED_RADIUS { 0.0 } else { 0.5 };
            let width = (radius / 5.5).clamp(1.25, 4.5);
            for (x, y) in [(0.9, 0.9), (0.9, -0.9), (-0.9, 0.9), (-0.9, -0.9)] {
                let end = middle.offset(x * radius, y * radius);
                scene.line(middle.lerp(end, gap), end, Ink::Bad, width);
            }
            return Ink::Ink;
        } else if status.byzantine {
            let spikes = star(if radius < MIN_NAMED_RADIUS { 8 } else { 14 }, 1.15, 0.9);
            // The star is dark in both themes, so a dark background needs its edge.
            let ink = self
                .main_value
                .hue
                .map_or(Ink::Observer, |hue| Ink::Kind(colour(hue.0)));
            let edge = Some((ink, (radius / 8.0).clamp(0.75, 1.5)));
            scene.polygon(middle, radius, &spikes, Some(Ink::Traitor), edge);
            return Ink::OnTraitor;
        }
        let MainValue { hue, level, .. } = self.main_value;
        let (bounds, corner) = self.shape(line_width);
        let value_ink = hue.map(|hue| Ink::Kind(colour(hue.0)));
        let plain_fill = if self.is_client {
            Ink::Client
        } else {
            Ink::Node
        };
        let fill = value_ink.filter(|_| level >= 1.0).unwrap_or(plain_fill);
        let edge = value_ink.map_or((Ink::Edge, line_width.min(1.25)), |ink| (ink, line_width));
        // A light colour alone has too little contrast with the background.
        if matches!(hue, Some(Hue::YELLOW | Hue::SKY | Hue::ORANGE)) && !status.silent {
            scene.rounded_rect(
                bounds.inflate(line_width / 2.0),
                corner + line_width / 2.0,
                None,
                Some((Ink::Edge, line_width / 2.0)),
            );
        }
        let outline = scene.rounded_rect(bounds, corner, Some(fill), Some(edge));
        if status.silent {
            outline.dashed();
        }
        match fill {
            Ink::Kind(hue) => return Ink::OnKind(hue),
            // Fill the node up to its level with a tint, on which the name stays legible.
            _ if value_ink.is_some() && level > 0.0 => {
                let strength = if radius < MIN_NAMED_RADIUS { 0.8 } else { 0.45 };
                scene
                    .path(lower_part(bounds, corner, level), value_ink, None)
                    .faded(strength);
            }
            _ => {}
        }
        Ink::Ink
    }

    /// Returns the two texts that may stand beside the node: its main value, and its most important
    /// fault.
    fn label(&self) -> [Option<&Text>; 2] {
        [
            Some(&self.main_value.text).filter(|text| !text.is_empty()),
            self.status.tags.first(),
        ]
    }
}

/// Returns the outline of a rounded box from its bottom up to the fraction `level` of its height.
fn lower_part(bounds: Rect, corner: f32, level: f32) -> Vec<Seg> {
    let inner = bounds.inflate(-corner);
    let height = bounds.h * level;
    // Sample the right side from bottom to top, as pairs of an outward offset and a height. The
    // left side is its mirror image.
    let mut side = Vec::new();
    // Steps 0 to 6 follow the lower corner, and steps 7 to 12 the upper one.
    for step in 0..=12_u8 {
        let (x, y) = on_circle(0.5 - f32::from(step.min(6)) / 24.0, corner);
        side.push(if step <= 6 {
            (x, corner - y)
        } else {
            let (x, y) = on_circle(0.25 - f32::from(step - 7) / 20.0, corner);
            (x, bounds.h - corner - y)
        });
    }
    // Keep the points below the level and the next one, which `y` clamps to the level.
    side.truncate(side.partition_point(|point| point.1 < height) + 1);
    let y = |up: f32| bounds.bottom() - up.min(height);
    let mut segs = vec![Seg::Move(at(inner.x, bounds.bottom()))];
    segs.extend(
        side.iter()
            .map(|&(x, up)| Seg::Line(at(inner.right() + x, y(up)))),
    );
    segs.extend(
        side.iter()
            .rev()
            .map(|&(x, up)| Seg::Line(at(inner.x - x, y(up)))),
    );
    segs
}

/// Returns the text and the font size for a name in a disc: `N28`, or else `28`, or else an
/// abbreviation. Returns `None` if the disc is too small.
pub(super) fn fit_name(name: &str, radius: f32) -> Option<(String, f32)> {
    let room = (2.0 * radius - 3.0).max(2.0 * MIN_NAMED_RADIUS);
    let fit = |name: &str| {
        let size = (room * 0.8 / width(name, 1.0, true)).min(radius * 0.7);
        let fits = !name.is_empty() && width(name, SMALL, true) <= room;
        fits.then(|| (name.to_owned(), size.floor().max(SMALL)))
    };
    let fitted_name = fit(name).or_else(|| fit(name.trim_start_matches(char::is_alphabetic)));
    let fitted_name = fitted_name.or_else(|| Some((abridged(name, SMALL, true, room)?, SMALL)));
    fitted_name.filter(|fitted| radius >= MIN_NAMED_RADIUS && !fitted.0.is_empty())
}

/// Draws the two bars of a paused node, on a disc.
pub(super) fn pause_sign(scene: &mut Scene, middle: Point, radius: f32) {
    scene.disc(middle, radius, Some(Ink::Warn), None);
    for side in [-0.3, 0.3] {
        let [top, bottom] = [-0.45, 0.45].map(|up| middle.offset(side * radius, up * radius));
        scene.line(top, bottom, Ink::Paper, radius * 0.28);
    }
}

/// Draws the leader's crown.
pub(super) fn crown(scene: &mut Scene, top: Point, scale: f32) {
    scene.sign(top, super::signs::Symbol::Crown);
    let points = [
        (-9.0, 5.0),
        (-10.0, -6.0),
        (-4.5, -1.5),
        (0.0, -9.0),
        (4.5, -1.5),
        (10.0, -6.0),
        (9.0, 5.0),
    ];
    scene.polygon(
        top,
        scale,
        &points,
        Some(Ink::Kind(1)),
        Some((Ink::Ink, 1.25 * scale.sqrt())),
    );
}
