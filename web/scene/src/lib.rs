//! Draws one instant of a run as a [`Scene`]: a list of shapes in named colours.
//!
//! A scene is a pure function of a `Present`, of the options of its view, and of the painters that
//! have loaded ([`hooks`]). Painting is a separate step: the page paints a scene on a canvas, and
//! [`svg`] and [`figure`] write it to a file. So the page and its exports show the same picture, and
//! a test can check a picture without a browser.
//!
//! The three main pictures are the [`stage`], whose nodes [`layout`] places, the [`spacetime`]
//! diagram, and a [`chart`]. [`description`] puts the stage into words for screen readers.
//!
//! This crate knows nothing of the course, of the page's actions or of its address.

pub mod atlas;
mod card;
pub mod chart;
pub(crate) mod conflict;
mod critical_path;
pub mod cut;
pub mod damage;
pub mod description;
pub mod figure;
pub mod geometry;
mod headline;
pub mod hooks;
pub mod illustration;
mod lane;
pub mod layout;
pub mod legend;
mod lettering;
mod links;
pub mod look;
pub mod measure;
mod node;
pub mod node_button;
pub mod node_panel;
pub mod overlay;
pub mod partition;
mod pen;
pub mod phase_bar;
pub(crate) mod picture;
mod queue;
pub(crate) mod quiet;
mod recent;
mod ring;
pub mod schematic;
pub mod sentence_band;
pub mod shapes;
pub mod signs;
pub mod spacetime;
pub mod stage;
pub mod stage_view;
pub mod svg;
#[cfg(any(test, feature = "testing"))]
pub mod testing;
pub mod text;
pub mod theme;
mod timer;
mod token;
mod traffic;
pub mod twins;

use crate::geometry::{Point, Rect, at, rect};
use quorumscope_engine::base::sorted::insertion_sort_by_key;
use quorumscope_session::target::Target;
use std::f32::consts::TAU;

/// A colour, named by its meaning. The theme decides what each one looks like.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ink {
    /// The background.
    Paper,
    /// The background of a raised surface.
    Raised,
    /// Primary text.
    Ink,
    /// Secondary text.
    Muted,
    /// Hints.
    Faint,
    /// Thin lines.
    Line,
    /// Outlines.
    Edge,
    /// Selection and activity.
    Accent,
    /// The background tint of the selection.
    Wash,
    /// Success.
    Good,
    /// Failure.
    Bad,
    /// The background tint of a failure.
    BadWash,
    /// A warning.
    Warn,
    /// Global state that no node can observe.
    Observer,
    /// The fill of a server.
    Node,
    /// The fill of a client.
    Client,
    /// The fill of a Byzantine node: the inverse of a correct one.
    Traitor,
    /// Text and lines on a Byzantine node.
    OnTraitor,
    /// The colour of a kind of message, by its index in the palette.
    Kind(u8),
    /// The colour of the letter on a message glyph of that kind.
    OnKind(u8),
}

/// A path segment.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Seg {
    /// Starts a subpath at this point.
    Move(Point),
    /// A straight line to here.
    Line(Point),
    /// A quadratic Bézier curve: control point and end point.
    Quad(Point, Point),
    /// A circular arc: centre, radius, and start and end angles in radians, clockwise from the x
    /// axis.
    Arc(Point, f32, f32, f32),
    /// Closes the subpath.
    Close,
}

/// The horizontal alignment of text relative to its anchor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Align {
    /// Starts at the anchor.
    Start,
    /// Centred on the anchor.
    Middle,
    /// Ends at the anchor.
    End,
}

/// A drawing primitive.
#[derive(Clone, Debug, PartialEq)]
pub enum Mark {
    /// A path.
    Path {
        /// The segments of the path.
        segs: Vec<Seg>,
        /// The fill colour.
        fill: Option<Ink>,
        /// The stroke colour and width.
        stroke: Option<(Ink, f32)>,
        /// Whether the outline is dashed.
        dash: bool,
        /// The opacity, from 0 to 1.
        alpha: f32,
    },
    /// A line of text.
    Text {
        /// The point to which the text is aligned.
        at: Point,
        /// The text to draw.
        text: String,
        /// The font size, in pixels.
        size: f32,
        /// The colour of the text.
        ink: Ink,
        /// Whether the text is bold.
        bold: bool,
        /// How the text is aligned to `at`.
        align: Align,
        /// Whether the text has a halo in the background colour.
        halo: bool,
    },
}

/// An area that responds to the pointer: a disc, a line or a rectangle.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct HitRegion {
    /// The centre of a disc, the start of a line, or the top left of a rectangle.
    pub at: Point,
    /// The opposite end or corner; equal to `at` for a disc.
    pub to: Point,
    /// How far from the centre or the line the pointer may be, in pixels.
    pub radius: f32,
    /// The target that a hit selects.
    pub target: Target,
    /// Whether `at` and `to` are opposite corners of a rectangle.
    pub is_rect: bool,
}

impl HitRegion {
    fn is_line(&self) -> bool {
        self.at != self.to && !self.is_rect
    }

    /// Returns the distance from a point to the region's centre or line. For a rectangle, the
    /// distance is zero inside and `f32::MAX` outside.
    fn distance(&self, point: Point) -> f32 {
        let (dx, dy) = (self.to.x - self.at.x, self.to.y - self.at.y);
        if self.is_rect {
            let inside = rect(self.at.x, self.at.y, dx, dy).contains(point);
            return if inside { 0.0 } else { f32::MAX };
        }
        // Project the point onto the line, and clamp it to the ends. The lower bound avoids a
        // division by zero for a disc, whose line has no length.
        let along = (point.x - self.at.x) * dx + (point.y - self.at.y) * dy;
        let fraction = (along / (dx * dx + dy * dy).max(1e-6)).clamp(0.0, 1.0);
        self.at.lerp(self.to, fraction).distance(point)
    }
}

/// A picture, as a list of marks from back to front, with the areas that respond to the pointer.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Scene {
    /// The primitives, in paint order.
    pub marks: Vec<Mark>,
    /// The regions that respond to the pointer.
    pub hit_regions: Vec<HitRegion>,
    /// The positions of the symbols for which the page can show an explanation.
    symbols: Vec<(Point, signs::Symbol)>,
}

impl Scene {
    /// Returns the targets under a point, each only once, with the best match first.
    ///
    /// Discs and rectangles come before lines. Within each group the nearest comes first, and a tie
    /// goes to the topmost.
    #[must_use]
    pub fn hits(&self, point: Point) -> Vec<Target> {
        // The regions are reversed, so that the stable sort leaves the topmost first in a tie.
        let mut candidates: Vec<(bool, f32, Target)> = self
            .hit_regions
            .iter()
            .rev()
            .map(|region| (region.is_line(), region.distance(point), region))
            .filter(|(_, distance, region)| *distance <= region.radius)
            .map(|(is_line, distance, region)| (is_line, distance, region.target))
            .collect();
        insertion_sort_by_key(&mut candidates, |(is_line, distance, _)| {
            (*is_line, *distance)
        });
        let mut targets: Vec<Target> = Vec::with_capacity(candidates.len());
        for (.., target) in candidates {
            if !targets.contains(&target) {
                targets.push(target);
            }
        }
        targets
    }

    /// Adds a circular hit region.
    fn hit_disc(&mut self, at: Point, radius: f32, target: Target) {
        self.hit_line(at, at, radius, target);
    }

    /// Adds a rectangular hit region.
    fn hit_rect(&mut self, bounds: Rect, target: Target) {
        self.hit_regions.push(HitRegion {
            at: at(bounds.x, bounds.y),
            to: at(bounds.right(), bounds.bottom()),
            radius: 0.0,
            target,
            is_rect: true,
        });
    }

    /// Adds a hit region along a line.
    fn hit_line(&mut self, at: Point, to: Point, radius: f32, target: Target) {
        self.hit_regions.push(HitRegion {
            at,
            to,
            radius,
            target,
            is_rect: false,
        });
    }

    /// Moves the contents of `other` on top of this scene.
    pub fn append(&mut self, other: &mut Self) {
        self.marks.append(&mut other.marks);
        self.hit_regions.append(&mut other.hit_regions);
        self.symbols.append(&mut other.symbols);
    }

    /// Adds a path with an optional fill and outline, and returns it for further styling.
    pub fn path(
        &mut self,
        segs: Vec<Seg>,
        fill: Option<Ink>,
        stroke: Option<(Ink, f32)>,
    ) -> &mut Mark {
        self.marks.push(Mark::Path {
            segs,
            fill,
            stroke,
            dash: false,
            alpha: 1.0,
        });
        let last = self.marks.len() - 1;
        &mut self.marks[last]
    }

    /// Adds a circle with an optional fill and outline.
    fn disc(
        &mut self,
        middle: Point,
        radius: f32,
        fill: Option<Ink>,
        stroke: Option<(Ink, f32)>,
    ) -> &mut Mark {
        self.path(vec![Seg::Arc(middle, radius, 0.0, TAU)], fill, stroke)
    }

    /// Adds a rectangle with rounded corners.
    pub fn rounded_rect(
        &mut self,
        bounds: Rect,
        corner: f32,
        fill: Option<Ink>,
        stroke: Option<(Ink, f32)>,
    ) -> &mut Mark {
        let radius = corner.min(bounds.w / 2.0).min(bounds.h / 2.0);
        let inner = bounds.inflate(-radius);
        let left = inner.x;
        let top = inner.y;
        let right = inner.right();
        let bottom = inner.bottom();
        // Each corner is a quarter circle, clockwise from the bottom right.
        let arc_centres = [(right, bottom), (left, bottom), (left, top), (right, top)];
        let mut segs = Vec::with_capacity(5);
        for (quarter, (x, y)) in (0u8..).zip(arc_centres) {
            let start_angle = TAU / 4.0 * f32::from(quarter);
            segs.push(Seg::Arc(
                at(x, y),
                radius,
                start_angle,
                start_angle + TAU / 4.0,
            ));
        }
        segs.push(Seg::Close);
        self.path(segs, fill, stroke)
    }

    /// Adds a straight line.
    pub fn line(&mut self, from: Point, to: Point, ink: Ink, width: f32) -> &mut Mark {
        self.path(
            vec![Seg::Move(from), Seg::Line(to)],
            None,
            Some((ink, width)),
        )
    }

    /// Adds a closed polygon. The `corners` are offsets from `middle`, in multiples of `radius`.
    fn polygon(
        &mut self,
        middle: Point,
        radius: f32,
        corners: &[(f32, f32)],
        fill: Option<Ink>,
        stroke: Option<(Ink, f32)>,
    ) -> &mut Mark {
        let mut segs: Vec<Seg> = corners
            .iter()
            .map(|(x, y)| Seg::Line(middle.offset(x * radius, y * radius)))
            .collect();
        if let Some(Seg::Line(first)) = segs.first().copied() {
            segs[0] = Seg::Move(first);
        }
        segs.push(Seg::Close);
        self.path(segs, fill, stroke)
    }

    /// Adds text of regular weight, with a halo in the background colour.
    fn text(&mut self, at: Point, text: impl Into<String>, size: f32, ink: Ink, align: Align) {
        self.marks.push(Mark::Text {
            at,
            text: text.into(),
            size,
            ink,
            bold: false,
            align,
            halo: true,
        });
    }

    /// Draws centred text in bold.
    pub fn bold(&mut self, at: Point, text: impl Into<String>, size: f32, ink: Ink) {
        self.plain_text(at, text, size, true, ink);
    }

    /// Draws centred text without a halo.
    fn plain_text(&mut self, at: Point, text: impl Into<String>, size: f32, bold: bool, ink: Ink) {
        self.marks.push(Mark::Text {
            at,
            text: text.into(),
            size,
            ink,
            bold,
            align: Align::Middle,
            halo: false,
        });
    }

    /// Returns the scene with a bar in place of each text, for a picture that is too small to be
    /// read.
    #[must_use]
    pub fn without_text(self) -> Self {
        let mut scene = Self::default();
        for mark in self.marks {
            match (mark.text_bounds(), &mark) {
                (Some(bounds), Mark::Text { ink, bold, .. }) => {
                    let bar = Rect::from_center(bounds.center(), (bounds.w, bounds.h * 0.5));
                    let bar = scene.rounded_rect(bar, bar.h / 2.0, Some(*ink), None);
                    bar.faded(if *bold { 0.7 } else { 0.4 });
                }
                _ => scene.marks.push(mark),
            }
        }
        scene
    }
}

impl Mark {
    /// Sets the opacity of a path, from 0 to 1.
    pub fn faded(&mut self, to: f32) -> &mut Self {
        if let Self::Path { alpha, .. } = self {
            *alpha = to;
        }
        self
    }

    /// Makes the outline of a path dashed.
    pub fn dashed(&mut self) -> &mut Self {
        if let Self::Path { dash, .. } = self {
            *dash = true;
        }
        self
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_engine::model::protocol::NodeId;

    #[test]
    fn a_disc_is_hit_before_the_line_that_it_lies_on() {
        let mut scene = Scene::default();
        let node = |id| Target::Node(NodeId(id));
        scene.hit_line(at(0.0, 0.0), at(100.0, 0.0), 6.0, node(1));
        scene.hit_disc(at(50.0, 4.0), 8.0, node(2));
        assert_eq!(scene.hits(at(50.0, 0.0)), [node(2), node(1)]);
        assert_eq!(scene.hits(at(20.0, 5.0)), [node(1)]);
        assert_eq!(scene.hits(at(20.0, 7.0)), []);
        assert_eq!(scene.hits(at(107.0, 0.0)), []);
    }
}
