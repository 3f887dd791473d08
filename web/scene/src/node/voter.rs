//! Draws a round node that counts votes: its body in the colour of its value, and its rings.
//!
//! The body is pale while its value is tentative, and solid once the value is final. While two
//! values conflict, the body of the first is square and the slots of the second have a dot.

use super::{SmallNode, last_received};
use crate::geometry::{Point, Rect, rect};
use crate::layout::NodePlace;
use crate::ring::inputs::MIN_LETTERED_WIDTH;
use crate::ring::{self, Track};
use crate::shapes::on_circle;
use crate::signs::Symbol;
use crate::stage_view::StageView;
use crate::{Ink, Scene, Seg};
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::drawing::stage::{Hue, MainValue, Ring, Rings, Text};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_session::conflict::Look;
use quorumscope_session::present::Present;

/// A node with a smaller radius than this is a dot in the colour of its value, without rings.
pub(crate) const MIN_RINGED_RADIUS: f32 = 4.5;
/// The opacity of the colour of a tentative value.
const TINT: f32 = 0.24;
/// The room that a ring with letters takes with the gap inside it, relative to its width.
const LETTERED_PITCH: f32 = 1.22;
/// The smallest radius of a body inside rings with letters. A body of this size still holds its
/// name.
const MIN_LETTERED_BODY: f32 = 11.5;
/// The number of dots around a node that is in doubt.
const WAITING_DOTS: u8 = 12;

/// The additional state of a small node that counts votes.
#[derive(Clone, Default)]
pub(crate) struct Voter<'a> {
    /// The node's votes, or `None` if the viewer cannot know them.
    pub(crate) rings: Option<&'a Rings>,
    /// The node's side while two values conflict.
    pub(crate) look: Option<Look>,
    /// From another node's viewpoint, the last message that the other node has received from this
    /// one.
    pub(crate) heard: Text,
    /// Whether the node is the only client, which shows a laptop in place of its name.
    pub(crate) is_laptop: bool,
    /// How many rings of the stage's nodes show the values in their slots. All nodes leave room for
    /// that many, so that their bodies have one size.
    pub(crate) rings_of_inputs: usize,
}

impl Voter<'_> {
    /// Returns the radius of the body.
    pub(super) fn body_radius(&self, place: NodePlace, is_client: bool) -> f32 {
        let count = self.rings_of_inputs;
        match lettered_width(place, count) {
            Some(width) => place.radius - count as f32 * width * LETTERED_PITCH,
            None => body_radius(place, is_client),
        }
    }
}

/// Returns the width of each of `count` rings with letters, or `None` if the node has no room for
/// them.
fn lettered_width(place: NodePlace, count: usize) -> Option<f32> {
    let room = (place.radius - MIN_LETTERED_BODY) / (count.max(1) as f32 * LETTERED_PITCH);
    (count > 0 && room >= MIN_LETTERED_WIDTH).then_some(
        room.min(place.radius * 0.36)
            .clamp(MIN_LETTERED_WIDTH, 13.0),
    )
}

/// Returns the circle of one of a node's rings, which is wide if its slots show letters.
pub(crate) fn track_of(place: NodePlace, is_client: bool, rounds: &[Ring], index: usize) -> Track {
    let has_inputs = !rounds[index].inputs.is_empty();
    // A single ring that a vote can break is the main subject of its stage, and is wider so that
    // the break is visible.
    if rounds.len() == 1 && !has_inputs && !rounds[0].other_kinds.is_empty() {
        let width = place.radius * 0.22;
        return Track {
            centre: place.at,
            radius: place.radius - width / 2.0,
            width,
        };
    }
    let Some(width) = lettered_width(place, rounds.len()).filter(|_| has_inputs) else {
        return track(place, is_client, index, rounds.len());
    };
    let outer_rings_width = (rounds.len() - 1 - index) as f32 * width * LETTERED_PITCH;
    Track {
        centre: place.at,
        radius: place.radius - outer_rings_width - width / 2.0,
        width,
    }
}

/// Returns the radius of the body of a node whose rings reach to the edge of its place.
fn body_radius(place: NodePlace, is_client: bool) -> f32 {
    let radius = place.radius;
    if radius < MIN_RINGED_RADIUS {
        return radius;
    }
    // A small node gives its rings no more room than they need, so that its name fits down to a
    // smaller size.
    let radius_for_name = (radius - 4.4).min(9.0);
    (radius * if is_client { 0.74 } else { 0.58 }).max(radius_for_name)
}

/// Returns the circle of the ring with this index, among `count` rings.
pub(crate) fn track(place: NodePlace, is_client: bool, index: usize, count: usize) -> Track {
    let body = body_radius(place, is_client);
    // A single ring of a server has the size of the inner one of two.
    let lanes = if is_client { 1 } else { count.max(2) };
    let pitch = (place.radius - body) / lanes as f32;
    let width = pitch * 0.68;
    Track {
        centre: place.at,
        radius: body + pitch * (index + 1) as f32 - width / 2.0,
        width,
    }
}

/// Returns the server that stands for all others in a crowd. Messages to this server are drawn in
/// full, and it alone has a line of text.
///
/// This is the viewpoint or the selected server if there is one. Otherwise it is the rightmost
/// correct server, which has the most room for text.
pub(crate) fn followed_server(present: &Present, view: &StageView<'_>) -> Option<NodeId> {
    let servers = &present.actors[..present.servers()];
    let chosen = view.viewer().or(view.focus.node);
    // The servers run clockwise from the top, so the rightmost one is a quarter of the way round.
    let (before, after) = servers.split_at(servers.len() / 4);
    let mut candidates = after.iter().chain(before);
    let correct_server = candidates.find(|actor| NodeCondition::runs_program(&actor.status));
    let chosen = chosen.filter(|node| node.index() < servers.len());
    chosen.or(correct_server.map(|actor| actor.id))
}

impl<'a> SmallNode<'a> {
    /// Gives a node the value and the votes of its rings, as far as the viewer may know them.
    pub(super) fn add_votes(
        &mut self,
        node: NodeId,
        rings: &'a Rings,
        rings_of_inputs: usize,
        present: &Present,
        view: &StageView<'_>,
    ) {
        let mut voter = Voter {
            is_laptop: self.is_client && present.membership.clients() == 1,
            rings_of_inputs,
            ..Voter::default()
        };
        if let Some((_, received)) = view.viewpoint.filter(|_| !view.knows(node)) {
            let mut forms = last_received(node, present, received, view.now).into_iter();
            let full = forms.next().unwrap_or_default();
            voter.heard = Text::from(full).or(forms.next().unwrap_or_default());
            self.voter = Some(voter);
            return;
        }
        voter.rings = Some(rings);
        // A node without a note gets a label instead, shared with similar nodes. Only stored values
        // are worth such a label.
        let stored_text = std::mem::take(&mut self.main_value.text);
        self.main_value = MainValue::default();
        if !self.status.down && !self.status.byzantine {
            self.main_value.hue = rings.value.hue;
            self.main_value.level = rings.value.level;
            if rings.has_stored_values {
                self.main_value.text = stored_text;
            }
        }
        if let Some(conflict) = self
            .status
            .conflict
            .filter(|_| self.main_value.hue.is_some())
        {
            let value_look = conflict.look_named(&rings.value.text.full);
            let look = self.status.fact.map(|fact| fact.look).or(value_look);
            let look = look.unwrap_or(Look::Other);
            voter.look = Some(look);
            self.main_value.hue = Some(look.hue());
        }
        self.voter = Some(voter);
    }

    /// Returns how far the body and the rings that the node has now reach from its centre.
    pub(super) fn reach(&self, voter: &Voter<'_>) -> f32 {
        let Some(rings) = voter
            .rings
            .filter(|_| self.place.radius >= MIN_RINGED_RADIUS)
        else {
            return voter.body_radius(self.place, self.is_client);
        };
        if rings.is_in_doubt {
            return self.place.radius;
        }
        let Some(outer_index) = rings.rounds.len().checked_sub(1) else {
            return voter.body_radius(self.place, self.is_client);
        };
        let outermost = track_of(self.place, self.is_client, &rings.rounds, outer_index);
        outermost.radius + outermost.width / 2.0
    }

    /// Draws the rings and the body of a correct node, and returns the colour of a text on the body.
    pub(super) fn draw_voter(&self, scene: &mut Scene, voter: &Voter<'_>) -> Ink {
        let Some(rings) = voter
            .rings
            .filter(|_| self.place.radius >= MIN_RINGED_RADIUS)
        else {
            return self.draw_body(scene, voter);
        };
        // Paint the background behind the rings, because the links end under the body and must not
        // show between them.
        let is_surrounded = !rings.rounds.is_empty() || rings.is_in_doubt;
        if is_surrounded && self.place.radius >= super::MIN_NAMED_RADIUS {
            scene.disc(
                self.place.at,
                self.reach(voter) + 1.0,
                Some(Ink::Paper),
                None,
            );
        }
        let track_at = |index| track_of(self.place, self.is_client, &rings.rounds, index);
        let ink = self.draw_body(scene, voter);
        for (index, round) in rings.rounds.iter().enumerate() {
            if round.inputs.is_empty() {
                let hue = round.hue.or(self.main_value.hue).unwrap_or(Hue::SLATE);
                let is_dotted = voter.look == Some(Look::Second) && round.hue.is_none();
                ring::draw(scene, round, track_at(index), hue, is_dotted);
            } else {
                ring::inputs::draw(scene, round, track_at(index));
            }
        }
        for (index, round) in rings.rounds.iter().enumerate() {
            ring::inputs::write_letters(scene, round, track_at(index));
        }
        if rings.is_in_doubt {
            draw_waiting(scene, self.place);
        }
        ink
    }

    /// Draws the body of a correct node, and returns the colour of a text on it.
    fn draw_body(&self, scene: &mut Scene, voter: &Voter<'_>) -> Ink {
        let centre = self.place.at;
        let radius = voter.body_radius(self.place, self.is_client);
        let is_square = match voter.look {
            Some(look) => look == Look::First,
            None => voter.rings.is_some_and(|rings| rings.is_square),
        };
        let shape = |scene: &mut Scene, fill: Ink, edge: Option<(Ink, f32)>, alpha: f32| {
            let mark = if is_square {
                let side = radius * 1.68;
                let square = Rect::from_center(centre, (side, side));
                scene.rounded_rect(square, side * 0.16, Some(fill), edge)
            } else {
                scene.disc(centre, radius, Some(fill), edge)
            };
            mark.faded(alpha);
            if self.status.silent {
                mark.dashed();
            }
        };
        let line_width = (radius / 8.0).clamp(0.75, 1.25);
        let Some(hue) = self.main_value.hue else {
            shape(scene, Ink::Node, Some((Ink::Edge, line_width)), 1.0);
            return Ink::Ink;
        };
        let is_light = matches!(hue, Hue::YELLOW | Hue::SKY | Hue::ORANGE);
        let needs_edge = is_light || self.status.silent;
        let edge = Some((
            if needs_edge {
                Ink::Edge
            } else {
                Ink::Kind(hue.0)
            },
            line_width * 0.8,
        ));
        if self.main_value.level >= 1.0 {
            shape(scene, Ink::Kind(hue.0), edge, 1.0);
            return Ink::OnKind(hue.0);
        }
        // A tentative value is a tint on top of a plain body.
        shape(scene, Ink::Node, edge, 1.0);
        shape(scene, Ink::Kind(hue.0), None, TINT);
        Ink::Ink
    }
}

/// Draws the sign of a node in doubt: a circle of growing dots, as on a screen that is waiting, and
/// an hourglass where there is room.
fn draw_waiting(scene: &mut Scene, place: NodePlace) {
    let lane = track(place, false, 0, 1);
    let radius = lane.radius + lane.width * 0.6;
    // The dots grow clockwise from the lower right, where the hourglass stands.
    for index in 0..WAITING_DOTS {
        let turn = f32::from(index) / f32::from(WAITING_DOTS);
        let (x, y) = on_circle(turn + 0.375, radius);
        let size = lane.width * (0.3 + 0.5 * turn);
        scene.disc(place.at.offset(x, y), size, Some(Ink::Warn), None);
    }
    if place.radius < 2.0 * super::MIN_NAMED_RADIUS {
        return;
    }
    let (x, y) = on_circle(0.375, radius);
    let middle = place.at.offset(x, y);
    let size = (place.radius * 0.33).min(10.0);
    scene.sign(middle, Symbol::Hourglass);
    scene.disc(middle, size, Some(Ink::Warn), Some((Ink::Paper, 1.5)));
    let glass = [(-0.42, -0.58), (0.42, -0.58), (-0.42, 0.58), (0.42, 0.58)];
    scene.polygon(
        middle,
        size,
        &glass,
        Some(Ink::Paper),
        Some((Ink::Paper, 0.75)),
    );
}

/// Draws the picture of a client in a body of this radius.
pub(super) fn laptop(scene: &mut Scene, centre: Point, radius: f32, ink: Ink) {
    let unit = radius * 0.5;
    let stroke = Some((ink, (radius / 10.0).clamp(1.0, 1.6)));
    let screen = rect(
        centre.x - unit * 0.9,
        centre.y - unit * 0.75,
        unit * 1.8,
        unit * 1.15,
    );
    scene.rounded_rect(screen, unit * 0.18, None, stroke);
    let base = [-1.2, 1.2].map(|side| centre.offset(side * unit, unit * 0.72));
    scene.path(vec![Seg::Move(base[0]), Seg::Line(base[1])], None, stroke);
}
