//! Points on a world map or a circle, with lines between them.

use super::{Frame, LINE, SMALL, block, ink, legend, text_width};
use crate::geometry::{Point, at};
use crate::scene::{Align, Ink, Scene};
use crate::ui::Target;
use quorumscope_core::analysis::chart::{Map, Spot};
use quorumscope_core::t;

/// The normal size of a marker, and its size when there are `MANY` or more.
const MARKER_SIZE: (f32, f32) = (10.0, 6.0);
/// From this count on, markers are small.
const MANY: usize = 24;

/// The distance from a marker's centre to its label.
const LABEL_OFFSET: f32 = 9.0;

pub(super) fn draw(scene: &mut Scene, shape: &Map, frame: Frame) {
    legend(scene, shape.keys, frame);
    let points: Vec<Point> = shape
        .spots
        .iter()
        .map(|spot| {
            let (x, y) = spot.at;
            at(frame.x(x, 1.0), frame.top + frame.height() * y as f32)
        })
        .collect();
    for line in &shape.lines {
        let look = line.state.map(|state| shape.keys[usize::from(state)].look);
        scene
            .line(
                points[line.ends.0],
                points[line.ends.1],
                look.map_or(Ink::Edge, ink),
                1.0,
            )
            .faded(0.7);
    }
    let small = shape.spots.len() > MANY;
    let mut occupancy = Occupancy::new(&points, frame);
    for (marker, middle) in shape.spots.iter().zip(&points) {
        let side = match small && marker.head.node.is_none() {
            true => MARKER_SIZE.1,
            false => MARKER_SIZE.0,
        };
        let corner = (middle.x - side / 2.0, middle.y - side / 2.0);
        let look = shape.keys[usize::from(marker.state)].look;
        block(scene, corner, (side, side), look);
        if let Some(node) = marker.head.node {
            scene.hit_line(*middle, *middle, 12.0, Target::Node(node));
        }
        if !small || marker.head.node.is_some() {
            name(scene, marker, *middle, &mut occupancy);
        }
    }
    for line in shape.lines.iter().filter(|line| !line.says.is_empty()) {
        let (from, to) = (points[line.ends.0], points[line.ends.1]);
        let middle = at((from.x + to.x) / 2.0, (from.y + to.y) / 2.0);
        let half = text_width(&line.says) / 2.0;
        if occupancy.try_reserve((middle.x - half, middle.y), (2.0 * half, 1)) {
            scene.text(middle, line.says.as_str(), SMALL, Ink::Muted, Align::Middle);
        }
    }
}

/// Draws a point's name and note, where they fit.
fn name(scene: &mut Scene, spot: &Spot, middle: Point, occupancy: &mut Occupancy) {
    let (head, note) = (&spot.head, t(&spot.head.note));
    let both = text_width(&head.name).max(text_width(note));
    let texts = [
        (both, [head.name.as_str(), note]),
        (text_width(&head.name), [&head.name, ""]),
    ];
    for (width, texts) in texts {
        let lines = texts.iter().filter(|text| !text.is_empty()).count();
        let up = LINE * lines.saturating_sub(1) as f32;
        let candidates = [
            (Align::Start, LABEL_OFFSET, 0.0),
            (Align::End, -LABEL_OFFSET, 0.0),
            (Align::Start, LABEL_OFFSET, -up),
            (Align::End, -LABEL_OFFSET, -up),
            (Align::Middle, 0.0, LINE),
            (Align::Middle, 0.0, -LINE - up),
        ];
        for (align, right, down) in candidates {
            let (x, y) = (middle.x + right, middle.y + down);
            let left = match align {
                Align::Start => x,
                Align::Middle => x - width / 2.0,
                Align::End => x - width,
            };
            if occupancy.try_reserve((left, y), (width, lines)) {
                for (line, text) in texts.into_iter().enumerate() {
                    let ink = if line == 0 { Ink::Ink } else { Ink::Muted };
                    scene.text(at(x, y + LINE * line as f32), text, SMALL, ink, align);
                }
                return;
            }
        }
    }
}

/// The occupied rectangles, which labels must avoid.
struct Occupancy {
    /// Left, top, right, bottom.
    taken: Vec<[f32; 4]>,
    right: f32,
    bottom: f32,
}

impl Occupancy {
    /// Starts with the markers occupied.
    fn new(points: &[Point], frame: Frame) -> Self {
        let side = MARKER_SIZE.0 / 2.0;
        let around = |spot: &Point| [spot.x - side, spot.y - side, spot.x + side, spot.y + side];
        let legend = [
            0.0,
            -frame.bottom,
            frame.outer_width,
            frame.top - LINE / 2.0,
        ];
        Self {
            taken: points.iter().map(around).chain([legend]).collect(),
            right: frame.outer_width - 2.0,
            bottom: frame.bottom + LINE,
        }
    }

    /// Reserves the space for a label, if it is free.
    fn try_reserve(&mut self, (left, y): (f32, f32), (width, lines): (f32, usize)) -> bool {
        let top = y - LINE / 2.0;
        let wanted = [left, top, left + width, top + LINE * lines as f32];
        let overlaps = |taken: &[f32; 4]| {
            taken[0] < wanted[2]
                && wanted[0] < taken[2]
                && taken[1] < wanted[3]
                && wanted[1] < taken[3]
        };
        let inside = left >= 0.0 && wanted[2] <= self.right && wanted[3] <= self.bottom;
        let free = inside && !self.taken.iter().any(overlaps);
        if free {
            self.taken.push(wanted);
        }
        free
    }
}
