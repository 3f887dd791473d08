//! Draws a critical path over the stage and over the space-time diagram.
//!
//! A critical path is a chain of segments in which time is spent on the network, on processing, in
//! a queue or on a timer. The stage shows only the path's messages, as arrows. The diagram shows
//! every segment, with a style for each kind. Both number the messages in the same way as the
//! path's bar does.

use super::lane::Lane;
use super::layout::Layout;
use super::measure::{SMALL, width};
use super::overlay::Overlay;
use super::token::is_free;
use super::{Ink, Scene};
use crate::geometry::{Point, Rect};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_export::critical_path::{CriticalPath, SegmentKind};

/// A path with more messages than this has thin arrows without numbers.
const MAX_NUMBERED: usize = 20;
/// The fractions of an arrow's length at which its number may stand, the best first.
const POSITIONS: [f32; 7] = [0.5, 0.38, 0.62, 0.27, 0.73, 0.16, 0.84];

impl Overlay for CriticalPath {
    fn interval(&self) -> (Time, Time) {
        (self.from, self.to)
    }

    fn on_stage(&self, scene: &mut Scene, layout: &Layout, taken: &mut Vec<Rect>) {
        // The badges are collected separately, so that they lie on top of all arrows.
        let mut badges = Scene::default();
        let is_numbered = is_numbered(self);
        let line_width = if is_numbered { 2.5 } else { 1.25 };
        let hops = (self.segments.iter()).filter(|segment| segment.kind == SegmentKind::Network);
        for (number, hop) in (1..).zip(hops) {
            let Some(lane) = Lane::between(layout, hop.nodes[0], hop.nodes[1]) else {
                continue;
            };
            for line in [lane.up_to(1.0), lane.head()] {
                scene.path(line, None, Some((Ink::Accent, line_width)));
            }
            let mut places = POSITIONS.iter().map(|along| badge(lane.at(*along), number));
            let covers_node = |bounds: Rect| {
                let mut dots = layout.nodes.iter().filter(|node| node.card.is_none());
                dots.any(|dot| bounds.inflate(dot.radius).contains(dot.at))
            };
            if is_numbered
                && let Some(bounds) =
                    places.find(|place| is_free(*place, layout, taken) && !covers_node(*place))
            {
                draw_badge(&mut badges, bounds, number);
                taken.push(bounds);
            }
        }
        scene.append(&mut badges);
    }

    fn on_diagram(&self, scene: &mut Scene, point: &dyn Fn(Time, NodeId) -> Point, left: f32) {
        let mut numbers = Scene::default();
        let mut number = 0;
        let mut free_from = left;
        let is_numbered = is_numbered(self);
        let weight = if is_numbered { 3.0 } else { 1.5 };
        for segment in &self.segments {
            let is_hop = segment.kind == SegmentKind::Network;
            number += u32::from(is_hop);
            let from = point(segment.from, segment.nodes[0]);
            let to = point(segment.to, segment.nodes[1]);
            if to.x <= left {
                continue;
            }
            // Clip the segment at the diagram's left edge.
            let from = from.lerp(to, ((left - from.x) / (to.x - from.x).max(0.01)).max(0.0));
            match segment.kind {
                SegmentKind::Network => scene.line(from, to, Ink::Accent, weight),
                SegmentKind::Processing => scene.line(from, to, Ink::Ink, 7.0),
                SegmentKind::Queue => scene.line(from, to, Ink::Bad, 4.0),
                SegmentKind::Timer => scene.line(from, to, Ink::Muted, 4.0).dashed(),
            };
            let bounds = badge(from.lerp(to, 0.5), number);
            // A badge needs a hop that is long enough, and must not overlap the previous badge.
            if is_numbered && is_hop && bounds.x >= free_from && from.distance(to) > 1.5 * bounds.w
            {
                draw_badge(&mut numbers, bounds, number);
                free_from = bounds.right();
            }
        }
        scene.append(&mut numbers);
    }
}

/// Returns whether a path has few enough messages to number them.
fn is_numbered(path: &CriticalPath) -> bool {
    let hops = path
        .segments
        .iter()
        .filter(|segment| segment.kind == SegmentKind::Network);
    hops.count() <= MAX_NUMBERED
}

/// Returns the bounds of the badge for a number: a circle, or a wider pill for a long number.
fn badge(middle: Point, number: u32) -> Rect {
    let padded_width = width(&number.to_string(), SMALL, true) + 6.0;
    Rect::from_center(middle, (padded_width.max(16.0), 16.0))
}

fn draw_badge(scene: &mut Scene, bounds: Rect, number: u32) {
    scene.rounded_rect(bounds, 8.0, Some(Ink::Accent), None);
    scene.bold(bounds.center(), number.to_string(), SMALL, Ink::Paper);
}
