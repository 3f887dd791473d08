//! Draws an illustration's arrows between nodes, and their labels.
//!
//! An arrow follows the rim of the ring, curves through its inside, or takes the same lane as a
//! message. Every route is sampled into a list of points, so that the code for arrowheads and
//! labels treats all three alike.

use super::IllustrationDrawing;
use super::orbit::clockwise;
use crate::geometry::{Point, Rect};
use crate::lane::Lane;
use crate::measure::{SMALL, width};
use crate::shapes::colour;
use crate::{Align, Ink, Seg};
use quorumscope_engine::drawing::illustration::{Arrow, Route, Shape};

/// A ring with a smaller radius than this has no room for labels beside their arrows.
const MIN_ROOMY_RADIUS: f32 = 100.0;

/// Returns `steps + 1` evenly spaced points of a curve that is defined from 0 to 1.
fn sample(steps: u8, curve: &dyn Fn(f32) -> Point) -> Vec<Point> {
    (0..=steps)
        .map(|step| curve(f32::from(step) / f32::from(steps)))
        .collect()
}

impl IllustrationDrawing<'_> {
    /// Returns an arrow's path between the outlines of its nodes, or `None` if there is no room for
    /// it.
    fn route(&self, arrow: &Arrow) -> Option<Vec<Point>> {
        let from = self.node(arrow.from)?;
        let to = self.node(arrow.to)?;
        let positions = &self.orbit.positions;
        let index = |node| positions.iter().position(|position| position.node == node);
        let orbit_indices = index(arrow.from).zip(index(arrow.to));
        let mut points = match (arrow.route, orbit_indices.filter(|_| from.card.is_none())) {
            _ if arrow.from == arrow.to => return None,
            (Route::Rim, Some((tail, head))) => {
                let start = positions[tail].shown;
                let angle = clockwise(start, positions[head].shown);
                // An arrow that skips nodes arches over them, outside the ring.
                let skips_nodes = (tail + 1) % positions.len() != head;
                let arch_height = if skips_nodes { from.radius + 8.0 } else { 0.0 };
                sample((4.0 + angle * 240.0) as u8, &|along| {
                    // The fourth power makes the arch rise steeply at both ends and stay flat
                    // between them.
                    let arch = 1.0 - (2.0 * along - 1.0).powi(4);
                    self.orbit.point(start + angle * along, arch_height * arch)
                })
            }
            (Route::Inward, Some(_)) => {
                // The further apart the nodes are, the deeper the curve dips towards the middle.
                let depth = (0.3 + from.at.distance(to.at) / self.layout.radii.0 * 0.4).min(0.8);
                let control = from.at.lerp(to.at, 0.5).lerp(self.layout.middle, depth);
                sample(64, &|along| {
                    from.at
                        .lerp(control, along)
                        .lerp(control.lerp(to.at, along), along)
                })
            }
            _ => {
                let lane = Lane::between(self.layout, arrow.from, arrow.to)?;
                return Some(sample(20, &|along| lane.at(along)));
            }
        };
        // Cut off the parts that lie inside the two nodes.
        points.retain(|point| {
            point.distance(from.at) > from.radius && point.distance(to.at) > to.radius
        });
        (points.len() > 1).then_some(points)
    }

    /// Draws an arrow, which is red and dashed if the observer knows it to be wrong. Returns `None`
    /// if it has no room.
    pub(super) fn arrow(&mut self, arrow: &Arrow) -> Option<()> {
        let mut points = self.route(arrow)?;
        let is_wrong = arrow.wrong && self.observes();
        let ink = match arrow.hue {
            _ if is_wrong => Ink::Bad,
            Some(hue) => Ink::Kind(colour(hue.0)),
            None => Ink::Edge,
        };
        // If the viewer may not know that an arrow is wrong, the arrow is not bold either, because
        // the emphasis would give it away.
        let is_bold = arrow.bold && is_wrong == arrow.wrong;
        let (line_width, head_length) = if is_bold { (3.0, 11.0) } else { (1.5, 8.0) };
        let tail = points[0];
        let tip = points.pop()?;
        let head_length = (tail.distance(tip) * 0.8).min(head_length);
        // End the shaft at the base of the head, so that it does not blunt the tip.
        points.truncate(
            points
                .iter()
                .rposition(|point| point.distance(tip) > head_length)?
                + 1,
        );
        let shaft_end = *points.last()?;
        let base = tip.lerp(shaft_end, head_length / shaft_end.distance(tip));
        let mut segs = vec![Seg::Move(tail)];
        segs.extend(
            points[1..]
                .iter()
                .chain([&base])
                .map(|point| Seg::Line(*point)),
        );
        let shaft = self.below.path(segs, None, Some((ink, line_width)));
        if is_wrong {
            shaft.dashed();
        }
        // The head is a triangle that is as wide as it is long.
        let (x, y) = ((tip.x - base.x) / 2.0, (tip.y - base.y) / 2.0);
        self.below.polygon(
            base,
            1.0,
            &[(-y, x), (2.0 * x, 2.0 * y), (y, -x)],
            Some(ink),
            None,
        );
        Some(())
    }

    /// Returns the paths of the labelled arrows among `shapes`.
    pub(super) fn labelled_routes(&self, shapes: &[Shape]) -> Vec<Vec<Point>> {
        let route = |shape: &Shape| match shape {
            Shape::LabelledArrow(arrow, _) => self.route(arrow),
            _ => None,
        };
        shapes.iter().filter_map(route).collect()
    }

    /// Writes a label on a free part of an arrow, if possible clear of the other `routes`.
    pub(super) fn arrow_label(
        &mut self,
        arrow: &Arrow,
        label: &str,
        routes: &[Vec<Point>],
    ) -> Option<()> {
        let is_shown = !label.is_empty() && (!arrow.wrong || self.observes());
        let points = self.route(arrow).filter(|_| is_shown)?;
        let text_width = width(label, SMALL, arrow.bold);
        let size = if arrow.bold {
            (text_width + 9.0, 16.0)
        } else {
            (text_width, SMALL)
        };
        // The places to try, in percent of the arrow's length, from the middle outwards.
        let anchors = [50, 62, 38, 74, 26, 84];
        let middle = self.layout.middle;
        let anchors = anchors.map(|percent| points[points.len() * percent / 100]);
        let is_clear = |anchor: &Point| {
            let area = Rect::from_center(*anchor, size).inflate(2.0);
            !routes
                .iter()
                .filter(|route| **route != points)
                .flatten()
                .any(|point| area.contains(*point))
        };
        // On a small ring, a plain label that is not clear of other arrows could belong to any of
        // them, so it is left out. Otherwise a label may also move towards the middle.
        let is_tight = !arrow.bold && self.layout.radii.0 < MIN_ROOMY_RADIUS;
        let shifts: &[f32] = if is_tight { &[] } else { &[0.0, 0.12, 0.24] };
        let shifted = shifts
            .iter()
            .flat_map(|by| anchors.map(|anchor| anchor.lerp(middle, *by)));
        let mut anchors = anchors.into_iter().filter(is_clear).chain(shifted);
        let centre = anchors.find(|anchor| self.reserve(Rect::from_center(*anchor, size)))?;
        if arrow.bold {
            let edge = arrow.hue.map_or(Ink::Edge, |hue| Ink::Kind(colour(hue.0)));
            let area = Rect::from_center(centre, size);
            self.above
                .rounded_rect(area, 8.0, Some(Ink::Node), Some((edge, 2.0)));
            self.above.bold(centre, label, SMALL, Ink::Ink);
        } else {
            self.above
                .text(centre, label, SMALL, Ink::Ink, Align::Middle);
        }
        Some(())
    }
}
