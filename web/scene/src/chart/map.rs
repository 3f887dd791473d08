//! Draws maps: markers on a world map or a circle, with lines between them.
//!
//! If every marker is a built-in region, the markers stand at their real coordinates, over the
//! land. Otherwise the plot gives their positions. Labels are placed one after another in the space
//! that is still free, and a label that finds no room is left out.

use super::{Frame, LINE, SMALL, block, ink, legend, text_width};
use crate::atlas::land::{self, Projection};
use crate::geometry::{Point, Rect, at, rect};
use crate::{Align, Ink, Scene};
use quorumscope_engine::declarations::chart::{ChartShape, Map, Plot, Spot};
use quorumscope_engine::t;
use quorumscope_session::regions;
use quorumscope_session::target::Target;

/// The normal size of a marker, and its size on a map with more than `MANY` markers.
const MARKER_SIZE: (f32, f32) = (10.0, 6.0);
/// With more markers than this, those that are not nodes become small and lose their labels.
const MANY: usize = 24;

/// The top left and bottom right corners of the area that positions on a world map refer to, in
/// degrees east and north.
const CORNERS: [(f32, f32); 2] = [(-130.0, 58.0), (160.0, -38.0)];

/// The distance from a marker's centre to its label.
const LABEL_OFFSET: f32 = 9.0;

/// Returns the longitude and the latitude of each spot, if all spots are built-in regions.
fn coordinates(shape: &Map) -> Option<Vec<(f32, f32)>> {
    regions::coordinates(shape.spots.iter().map(|spot| &spot.head.name))
        .filter(|places| !places.is_empty())
}

/// Returns whether a plot is drawn on the world map.
#[must_use]
pub fn is_world_map(plot: &Plot) -> bool {
    matches!(&plot.shape, ChartShape::Map(shape) if coordinates(shape).is_some())
}

/// Narrows the frame of a world map to the part of the Earth between the `CORNERS`, and records the
/// projection. Leaves the frames of other maps unchanged.
pub(super) fn fit(shape: &Map, frame: &mut Frame) {
    if coordinates(shape).is_some() {
        let projection = Projection::fitting(&CORNERS, area(*frame));
        let [top_left, bottom_right] = CORNERS.map(|corner| projection.of(corner));
        frame.world = Some((projection, area(*frame)));
        (frame.left, frame.top, frame.right, frame.bottom) =
            (top_left.x, top_left.y, bottom_right.x, bottom_right.y);
    }
}

/// Returns the area of the picture below the legend.
fn area(frame: Frame) -> Rect {
    rect(0.0, frame.top, frame.outer_width, frame.height() + LINE)
}

/// Draws the legend, the land, the lines and the markers, and then labels the lines where room
/// remains.
pub(super) fn draw(scene: &mut Scene, shape: &Map, frame: Frame) {
    legend(scene, shape.keys, frame);
    let position_in_frame = |spot: &Spot| {
        at(
            frame.x(spot.at.0, 1.0),
            frame.top + frame.height() * spot.at.1 as f32,
        )
    };
    let points: Vec<Point> = match frame.world.zip(coordinates(shape)) {
        Some(((projection, area), places)) => {
            land::draw(scene, projection, area);
            places
                .into_iter()
                .map(|place| projection.of(place))
                .collect()
        }
        None => shape.spots.iter().map(position_in_frame).collect(),
    };
    for line in &shape.lines {
        let look = line.state.map(|state| shape.keys[usize::from(state)].style);
        scene
            .line(
                points[line.ends.0],
                points[line.ends.1],
                look.map_or(Ink::Edge, ink),
                1.0,
            )
            .faded(0.7);
    }
    // Draw the markers with their names. Names are placed first, so they take priority over the
    // labels of lines.
    let is_crowded = shape.spots.len() > MANY;
    let mut occupancy = Occupancy::new(&points, frame);
    let ends = shape.lines.iter().map(|line| [line.ends.0, line.ends.1]);
    occupancy.lines = Vec::from_iter(ends.map(|ends| ends.map(|end| points[end])));
    for (marker, middle) in shape.spots.iter().zip(&points) {
        let side = if is_crowded && marker.head.node.is_none() {
            MARKER_SIZE.1
        } else {
            MARKER_SIZE.0
        };
        let corner = (middle.x - side / 2.0, middle.y - side / 2.0);
        let look = shape.keys[usize::from(marker.state)].style;
        block(scene, corner, (side, side), look);
        if let Some(node) = marker.head.node {
            scene.hit_line(*middle, *middle, 12.0, Target::Node(node));
        }
        if !is_crowded || marker.head.node.is_some() {
            let head = &marker.head;
            let title = frame
                .world
                .map_or_else(|| head.name.clone(), |_| regions::title(&head.name));
            name(scene, [&title, t(&head.note)], *middle, &mut occupancy);
        }
    }
    for line in shape.lines.iter().filter(|line| !line.label.is_empty()) {
        let from = points[line.ends.0];
        let to = points[line.ends.1];
        let middle = at((from.x + to.x) / 2.0, (from.y + to.y) / 2.0);
        let half = text_width(&line.label) / 2.0;
        if occupancy.try_reserve(middle.x - half, middle.y, 2.0 * half, 1) {
            scene.text(
                middle,
                line.label.as_str(),
                SMALL,
                Ink::Muted,
                Align::Middle,
            );
        }
    }
}

/// Draws a marker's name and note in a free place around it, preferring the place that the fewest
/// lines cross. Drops the note if both do not fit.
fn name(scene: &mut Scene, [name, note]: [&str; 2], middle: Point, occupancy: &mut Occupancy) {
    let texts = [
        (text_width(name).max(text_width(note)), [name, note]),
        (text_width(name), [name, ""]),
    ];
    for (width, texts) in texts {
        let line_count = texts.iter().filter(|text| !text.is_empty()).count();
        let extra_height = LINE * line_count.saturating_sub(1) as f32;
        // The places, in order of preference: right, left, both again with the last line level with
        // the marker, below and above.
        let candidates = [
            (Align::Start, LABEL_OFFSET, 0.0),
            (Align::End, -LABEL_OFFSET, 0.0),
            (Align::Start, LABEL_OFFSET, -extra_height),
            (Align::End, -LABEL_OFFSET, -extra_height),
            (Align::Middle, 0.0, LINE),
            (Align::Middle, 0.0, -LINE - extra_height),
        ];
        let mut places = candidates.map(|(align, right, down)| {
            let (x, y) = (middle.x + right, middle.y + down);
            let left = match align {
                Align::Start => x,
                Align::Middle => x - width / 2.0,
                Align::End => x - width,
            };
            (align, at(x, y), left)
        });
        places.sort_by_key(|(_, anchor, left)| {
            occupancy.crossings(rect(
                *left,
                anchor.y - LINE / 2.0,
                width,
                LINE * line_count as f32,
            ))
        });
        for (align, Point { x, y }, left) in places {
            if occupancy.try_reserve(left, y, width, line_count) {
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
    /// The occupied rectangles, each as its left, top, right and bottom edge.
    taken: Vec<[f32; 4]>,
    /// The ends of the lines, which a label covers only if it must.
    lines: Vec<[Point; 2]>,
    right: f32,
    bottom: f32,
}

impl Occupancy {
    /// Creates an occupancy in which the markers and the legend are already taken.
    fn new(points: &[Point], frame: Frame) -> Self {
        let half_side = MARKER_SIZE.0 / 2.0;
        let marker_edges = |spot: &Point| {
            [
                spot.x - half_side,
                spot.y - half_side,
                spot.x + half_side,
                spot.y + half_side,
            ]
        };
        let legend = [
            0.0,
            -frame.bottom,
            frame.outer_width,
            frame.world.map_or(frame.top, |world| world.1.y) - LINE / 2.0,
        ];
        Self {
            taken: points.iter().map(marker_edges).chain([legend]).collect(),
            lines: Vec::new(),
            right: frame.outer_width - 2.0,
            bottom: frame
                .world
                .map_or(frame.bottom + LINE, |world| world.1.bottom()),
        }
    }

    /// Counts the lines that pass through an area, by sampling each line about every four pixels.
    fn crossings(&self, area: Rect) -> usize {
        let passes = |[from, to]: &&[Point; 2]| {
            let steps = (from.distance(*to) / 4.0).max(1.0);
            (0..=steps as u16).any(|step| area.contains(from.lerp(*to, f32::from(step) / steps)))
        };
        self.lines.iter().filter(passes).count()
    }

    /// Reserves the space for a label whose first line is centred on `y`. Returns `false` if the
    /// space is taken or lies outside the picture.
    fn try_reserve(&mut self, left: f32, y: f32, width: f32, lines: usize) -> bool {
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
