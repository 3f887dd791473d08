//! Draws one message in flight, called a *token*: its place on the lane between two nodes, and its
//! glyph.
//!
//! A message has the same form in every system. The glyph has the shape of the message's kind and
//! the colour of its value. The module `glyphs` decides which messages are drawn in full, and which
//! get a name.

pub(super) mod glyphs;

use super::lane::Lane;
use super::layout::Layout;
use super::shapes::{colour, shape, star, style};
use super::signs::Symbol;
use super::stage_view::StageView;
use super::traffic::crowd::{Crowd, PathStyle};
use super::traffic::{flight_hue, is_visible, progress};
use super::{Ink, Scene};
use crate::geometry::{Point, Rect, rect};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::stage::MessageLabel;
use quorumscope_engine::model::protocol::About;
use quorumscope_engine::world::InFlight;
use quorumscope_session::conflict::{Conflict, Look};
use quorumscope_session::present::{Present, is_drawn};
use quorumscope_session::target::Target;

/// An in-flight message and its position.
struct Token<'a> {
    flight: &'a InFlight,
    lane: Lane,
    /// The fraction of the path travelled.
    fraction: f32,
    hue: u8,
    /// The shape of the message's kind.
    shape: u8,
    faint: bool,
    /// The position of a vote that has left its lane for its slot in a ring.
    landing: Option<Point>,
}

/// Moves each glyph along its lane to the nearest place that is clear of texts and other glyphs.
fn spread(tokens: &mut [Token<'_>], radius: f32, taken: &[Rect]) {
    let mut taken = taken.to_vec();
    // Leave a lost or held message where it is, because its place shows where that happens.
    let is_moving = |flight: &InFlight| flight.lost.is_none() && flight.arrives_at != Time::NEVER;
    for token in tokens {
        let side = if token.faint { 9.0 } else { 1.8 * radius };
        let area = |fraction| Rect::from_center(token.lane.at(fraction), (side, side));
        // Try places alternately ahead and behind, at growing distances.
        let shifts = (0..16_i8).map(|step| f32::from(if step % 2 == 0 { -step } else { step }));
        let mut places = shifts.map(|shift| token.fraction + 0.03 * shift);
        let free_place = places.find(|place| {
            (0.1..0.9).contains(place) && !taken.iter().any(|other| other.intersects(area(*place)))
        });
        let fraction = free_place.filter(|_| is_moving(token.flight));
        taken.push(area(fraction.unwrap_or(token.fraction)));
        token.fraction = fraction.unwrap_or(token.fraction);
    }
}

/// Returns the system's label for the message with this index, if the system labels all messages.
fn label_of(present: &Present, index: usize) -> Option<&MessageLabel> {
    let labels = &present.board.labels;
    labels
        .get(index)
        .filter(|_| labels.len() == present.flights.len())
}

/// Returns the colour of the message with this index. The colours of conflicting values take
/// priority over the colour of its label.
fn token_hue(present: &Present, conflict: Option<&Conflict>, index: usize) -> u8 {
    let label_hue = label_of(present, index).and_then(|label| label.hue);
    let label_hue = label_hue.filter(|_| !conflict.is_some_and(Conflict::has_values));
    label_hue.map_or_else(|| flight_hue(present, index), |hue| colour(hue.0))
}

/// Returns the indices of the messages to draw, and how many messages each stands for.
fn sample(present: &Present, view: &StageView<'_>) -> (Vec<usize>, usize) {
    let stride = view.viewpoint.map_or(present.drawing_stride(), |_| 1);
    let shown = present.flights.iter().enumerate().filter(|(_, flight)| {
        let transit = &flight.transit;
        is_visible(flight, view) && (is_drawn(transit, stride) || view.focus.is_copy(transit))
    });
    // A view change repeats the votes for older requests on the same lanes. The caption names the
    // newest request, so its votes come first, and are drawn on top.
    let number = |flight: &InFlight| {
        let is_vote = present.kinds[usize::from(flight.transit.kind)].about == About::Number;
        (is_vote && present.spec.numbers_requests).then_some(flight.transit.label.sequence)
    };
    // The highest request number among the votes in flight, if there are any.
    let newest = present.flights.iter().map(number).max().flatten();
    let mut current = Vec::new();
    let mut older = Vec::new();
    for (index, flight) in shown {
        if number(flight).is_some_and(|sequence| Some(sequence) < newest) {
            older.push(index);
        } else {
            current.push(index);
        }
    }
    current.append(&mut older);
    (current, stride)
}

/// Returns whether a rectangle lies within the stage and overlaps nothing in `taken`.
pub(super) fn is_free(bounds: Rect, layout: &Layout, taken: &[Rect]) -> bool {
    let stage = rect(0.0, 0.0, layout.size.0, layout.size.1);
    bounds.clamp_to(stage) == bounds && !taken.iter().any(|other| other.intersects(bounds))
}

impl<'a> Token<'a> {
    fn new(
        flight: &'a InFlight,
        hue: u8,
        present: &Present,
        layout: &Layout,
        view: &StageView<'_>,
    ) -> Option<Self> {
        let transit = flight.transit;
        let lane = Lane::between(layout, transit.from, transit.to)?;
        Some(Self {
            flight,
            fraction: progress(flight, &lane, present, layout, view),
            lane,
            hue,
            shape: style(present.spec, transit.kind).1,
            faint: false,
            landing: None,
        })
    }

    /// Adds the message to the crowd of dots, and returns its position.
    fn join(&self, crowd: &mut Crowd, view: &StageView<'_>, look: Option<Look>) -> Point {
        let transit = &self.flight.transit;
        let style = PathStyle {
            ink: if view.focus.is_related(transit) {
                Ink::Ink
            } else {
                Ink::Kind(self.hue)
            },
            is_faint: self.faint,
            is_lie: transit.forged && view.viewpoint.is_none(),
            is_held: self.flight.arrives_at == Time::NEVER,
        };
        let fraction = self.lane.inset(self.fraction, 4.0);
        crowd.add(self.lane, fraction, style, look == Some(Look::First))
    }

    fn position(&self) -> Point {
        self.landing.unwrap_or_else(|| self.lane.at(self.fraction))
    }

    /// Draws the path of a message that does not move: the whole arrow with reduced motion, and a
    /// dashed line up to the place where the network holds the message.
    fn draw_path(&self, scene: &mut Scene, view: &StageView<'_>) {
        let stroke = Some((Ink::Kind(self.hue), if self.faint { 1.0 } else { 2.0 }));
        let end = if view.reduced_motion {
            1.0
        } else {
            self.fraction
        };
        let path = scene.path(self.lane.up_to(end), None, stroke);
        path.faded(if self.faint { 0.22 } else { 0.45 });
        if self.flight.arrives_at == Time::NEVER {
            path.dashed();
        }
        if view.reduced_motion {
            scene.path(self.lane.head(), None, stroke);
        }
    }

    /// Draws the glyph, with a red star behind a lie and a halo around a selected message.
    fn draw(&self, scene: &mut Scene, view: &StageView<'_>, radius: f32) {
        let transit = self.flight.transit;
        let centre = self.position();
        let radius = if self.faint { radius.min(4.5) } else { radius };
        if transit.forged && view.viewpoint.is_none() {
            scene.sign(centre, Symbol::Lie);
            let spikes = star(12, 1.5, 1.2);
            let edge = Some((Ink::Bad, 1.5));
            scene.polygon(centre, radius, &spikes, Some(Ink::BadWash), edge);
        }
        let is_selected = view.focus.is_copy(&transit);
        if is_selected || view.focus.is_related(&transit) {
            let width = if is_selected { 3.0 } else { 1.5 };
            let halo = Some((Ink::Accent, width));
            scene.disc(centre, radius + 3.0 + width, Some(Ink::Wash), halo);
        }
        let fill = Some(Ink::Kind(self.hue));
        let edge = Some((Ink::Paper, 1.25));
        let glyph = scene.polygon(centre, radius, &shape(self.shape), fill, edge);
        glyph.faded(if self.faint { 0.6 } else { 1.0 });
        scene.hit_disc(centre, 12.0, Target::Message(transit.message, transit.to));
    }
}
