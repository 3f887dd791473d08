//! Draws a round node that counts votes: its body in the colour of its value, and its rings.
//!
//! The body is pale while its value is tentative, and solid once the value is final. While two
//! values conflict, the body of the first is square and the slots of the second have a dot.

use super::{SmallNode, last_received};
use crate::geometry::{Point, Rect, rect};
use crate::run::conflict::Look;
use crate::run::present::Present;
use crate::scene::layout::NodePlace;
use crate::scene::ring::{self, Track};
use crate::scene::stage_view::StageView;
use crate::scene::{Ink, Scene, Seg};
use quorumscope_engine::check::condition::Condition;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::stage::{Hue, Principal, Rings, Text};

/// A smaller node is a dot in the colour of its value, without rings.
pub(in crate::scene) const MIN_RINGED_RADIUS: f32 = 4.5;
/// How strong the colour of a tentative value is.
const TINT: f32 = 0.24;

/// What a node that counts votes adds to a small node.
#[derive(Clone, Default)]
pub(in crate::scene) struct Voter<'a> {
    /// The node's votes, or `None` if the viewer cannot know them.
    pub(in crate::scene) rings: Option<&'a Rings>,
    /// The node's side while two values conflict.
    pub(in crate::scene) look: Option<Look>,
    /// In another node's view: the last message that the other node has received from this one.
    pub(in crate::scene) heard: Text,
    /// Whether it is the only client, which has a picture of a laptop in place of its name.
    pub(in crate::scene) is_laptop: bool,
}

/// Returns the radius of the body of a node whose rings reach to the edge of its place.
pub(super) fn body_radius(place: NodePlace, is_client: bool) -> f32 {
    let radius = place.radius;
    if radius < MIN_RINGED_RADIUS {
        return radius;
    }
    // A small node gives its rings no more than they need, so that its name fits for longer.
    let named = (radius - 4.4).min(9.0);
    (radius * if is_client { 0.74 } else { 0.58 }).max(named)
}

/// Returns the circle of the ring with this index, among `count` rings.
pub(in crate::scene) fn track(
    place: NodePlace,
    is_client: bool,
    index: usize,
    count: usize,
) -> Track {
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

/// Returns the server that stands for all in a crowd: the messages to it are drawn in full, and it
/// alone has a line of text. The rightmost correct server has the most room for that.
pub(in crate::scene) fn followed_server(present: &Present, view: &StageView<'_>) -> Option<NodeId> {
    let servers = &present.actors[..present.servers()];
    let chosen = view.viewer().or(view.focus.node);
    let (before, after) = servers.split_at(servers.len() / 4);
    let mut candidates = after.iter().chain(before);
    let correct = candidates.find(|actor| Condition::runs_program(&actor.status));
    let chosen = chosen.filter(|node| node.index() < servers.len());
    chosen.or(correct.map(|actor| actor.id))
}

impl<'a> SmallNode<'a> {
    /// Gives a node the value and the votes of its rings, as far as the viewer may know them.
    pub(super) fn add_votes(
        &mut self,
        node: NodeId,
        rings: &'a Rings,
        present: &Present,
        view: &StageView<'_>,
    ) {
        let mut voter = Voter {
            is_laptop: self.is_client && present.membership.clients() == 1,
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
        // A node without a note shares a label with its like, which only stored values are worth.
        let stored = std::mem::take(&mut self.principal.text);
        self.principal = Principal::default();
        if !self.status.down && !self.status.byzantine {
            self.principal.hue = rings.value.hue;
            self.principal.level = rings.value.level;
            if rings.has_stored_values {
                self.principal.text = stored;
            }
        }
        if let Some(conflict) = self
            .status
            .conflict
            .filter(|_| self.principal.hue.is_some())
        {
            let own = conflict.look_named(&rings.value.text.full);
            let look = self.status.fact.map(|fact| fact.look).or(own);
            let look = look.unwrap_or(Look::Other);
            voter.look = Some(look);
            self.principal.hue = Some(look.hue());
        }
        self.voter = Some(voter);
    }

    /// Returns how far the body and the rings that the node has now reach from its centre.
    pub(super) fn reach(&self, voter: &Voter<'_>) -> f32 {
        let count = voter.rings.map_or(0, |rings| rings.rounds.len());
        if count == 0 || self.place.radius < MIN_RINGED_RADIUS {
            return body_radius(self.place, self.is_client);
        }
        let outermost = track(self.place, self.is_client, count - 1, count);
        outermost.radius + outermost.width / 2.0
    }

    /// Draws the rings and the body of a correct node, and returns the colour of a text on the body.
    pub(super) fn draw_voter(&self, scene: &mut Scene, voter: &Voter<'_>) -> Ink {
        let centre = self.place.at;
        let rounds = voter.rings.map_or(&[][..], |rings| &rings.rounds);
        if !rounds.is_empty() && self.place.radius >= MIN_RINGED_RADIUS {
            // The links end under the body, and must not show between the rings.
            if self.place.radius >= super::MIN_NAMED_RADIUS {
                scene.disc(centre, self.reach(voter) + 1.0, Some(Ink::Paper), None);
            }
            for (index, round) in rounds.iter().enumerate() {
                let hue = round.hue.or(self.principal.hue).unwrap_or(Hue::SLATE);
                let is_dotted = voter.look == Some(Look::Second) && round.hue.is_none();
                let track = track(self.place, self.is_client, index, rounds.len());
                ring::draw(scene, round, track, hue, is_dotted);
            }
        }
        let radius = body_radius(self.place, self.is_client);
        let shape = |scene: &mut Scene, fill: Ink, edge: Option<(Ink, f32)>, alpha: f32| {
            let mark = if voter.look == Some(Look::First) {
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
        let line = (radius / 8.0).clamp(0.75, 1.25);
        let Some(hue) = self.principal.hue else {
            shape(scene, Ink::Node, Some((Ink::Edge, line)), 1.0);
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
            line * 0.8,
        ));
        if self.principal.level >= 1.0 {
            shape(scene, Ink::Kind(hue.0), edge, 1.0);
            return Ink::OnKind(hue.0);
        }
        shape(scene, Ink::Node, edge, 1.0);
        shape(scene, Ink::Kind(hue.0), None, TINT);
        Ink::Ink
    }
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
