//! Draws the links and the messages of the plain stage, between cards that the page lays out.

use crate::plain::{Flight, PlainRequest};
use quorumscope_engine::drawing::stage::Hue;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_scene::geometry::{Point, Rect, at};
use quorumscope_scene::measure::width;
use quorumscope_scene::{Ink, Scene, Seg};

/// Messages on their way to the lower row show their request's name if at most this many messages
/// are in flight.
const MAX_NAMED: usize = 6;
const TEXT_SIZE: f32 = 14.0;

/// A quadratic Bézier curve.
struct Curve([Point; 3]);

impl Curve {
    /// Returns the path between two cards: across the gap between the rows, or else in an arc below
    /// their shared row.
    fn between(from: Rect, to: Rect, height: f32) -> Self {
        let foot = |card: Rect| at(card.center().x, card.bottom());
        // An upward path is the downward path reversed.
        if from.y >= to.bottom() {
            let Self([first, control, last]) = Self::between(to, from, height);
            return Self([last, control, first]);
        }
        let start = foot(from);
        if to.y >= from.bottom() {
            let end = at(to.center().x, to.y);
            return Self([start, at(end.x, start.y + (end.y - start.y) * 0.25), end]);
        }
        let end = foot(to);
        // A quadratic curve dips half as far as its control point, so this limit keeps the arc 8
        // pixels above the bottom edge.
        let max_depth = 2.0 * (height - start.y - 8.0);
        let depth = (20.0 + (end.x - start.x).abs() * 0.25).min(max_depth);
        Self([start, start.lerp(end, 0.5).offset(0.0, depth), end])
    }

    fn at(&self, fraction: f32) -> Point {
        let [start, control, end] = self.0;
        start
            .lerp(control, fraction)
            .lerp(control.lerp(end, fraction), fraction)
    }

    fn draw(&self, scene: &mut Scene) {
        let [a, b, c] = self.0;
        let segs = vec![Seg::Move(a), Seg::Quad(b, c)];
        scene.path(segs, None, Some((Ink::Edge, 1.0))).faded(0.5);
    }
}

/// Draws the picture behind the `cards`, on a stage of this height. If `confer` is set, the cards
/// of the lower row are also joined to each other.
#[must_use]
pub fn draw(cards: &[(NodeId, Rect)], flights: &[Flight], height: f32, confer: bool) -> Scene {
    let mut scene = Scene::default();
    let mut messages = Scene::default();
    let is_lower = |card: &Rect| cards.iter().any(|other| card.y >= other.1.bottom());
    // Join each upper card to each lower card. `node < peer` draws each link within the lower row
    // only once.
    for (node, one) in cards {
        for (peer, other) in cards.iter().filter(|card| is_lower(&card.1)) {
            if !is_lower(one) || confer && node < peer {
                Curve::between(*one, *other, height).draw(&mut scene);
            }
        }
    }
    // Draw the messages into a scene of their own, which goes on top of the links.
    let card = |node| Some(cards.iter().find(|card| card.0 == node)?.1);
    let visible = flights
        .iter()
        .filter_map(|flight| Some((flight, card(flight.ends[0])?, card(flight.ends[1])?)));
    let visible: Vec<_> = visible.collect();
    for (flight, from, to) in &visible {
        let curve = Curve::between(*from, *to, height);
        let middle = curve.at(flight.progress);
        let request = flight.request.as_ref();
        let hue = request.map_or(Hue::SLATE, |request| request.hue).0;
        let labelled_request =
            request.filter(|_| visible.len() <= MAX_NAMED && to.y >= from.bottom());
        let size = labelled_request.map_or((13.0, 13.0), |labelled_request| {
            (width(&labelled_request.name, TEXT_SIZE, true) + 18.0, 26.0)
        });
        let corner = if request.is_none_or(PlainRequest::is_round) {
            size.1
        } else {
            3.0
        };
        let bounds = Rect::from_center(middle, size);
        messages.rounded_rect(
            bounds,
            corner,
            Some(Ink::Kind(hue)),
            Some((Ink::Paper, 1.0)),
        );
        if let Some(request) = labelled_request {
            messages.bold(middle, &request.name, TEXT_SIZE, Ink::OnKind(hue));
        }
    }
    scene.append(&mut messages);
    scene
}
