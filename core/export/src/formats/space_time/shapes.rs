//! The shapes of a space-time diagram, independent of the file format.

use super::symbols::Symbol;
pub(super) use crate::formats::exam::drawing::{Anchor, Face, Point};

/// The font size of the title. `NORMAL` is for names, and `SMALL` for everything else.
pub(super) const LARGE: f64 = 13.0;
pub(super) const NORMAL: f64 = 10.0;
pub(super) const SMALL: f64 = 9.0;

/// A colour, as `0xRRGGBB`.
pub(super) type Colour = u32;
pub(super) const INK: Colour = 0x1a_1a1a;
pub(super) const MUTED: Colour = 0x55_5555;
pub(super) const RED: Colour = 0xc0_0000;
pub(super) const VIOLET: Colour = 0x6b_3fa0;
pub(super) const WHITE: Colour = 0xff_ffff;

/// A rectangle, given by its left, top, right and bottom edges.
pub(super) type Area = [f64; 4];

/// How a line is drawn.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Pen {
    pub(super) colour: Colour,
    pub(super) width: f64,
    pub(super) is_dashed: bool,
    pub(super) opacity: f64,
}

impl Pen {
    pub(super) const fn new(colour: Colour, width: f64) -> Self {
        Self {
            colour,
            width,
            is_dashed: false,
            opacity: 1.0,
        }
    }

    pub(super) const fn dashed(self) -> Self {
        Self {
            is_dashed: true,
            ..self
        }
    }

    pub(super) const fn faded(self, opacity: f64) -> Self {
        Self { opacity, ..self }
    }
}

/// How a text is set.
#[derive(Clone, Copy)]
pub(super) struct Font {
    pub(super) size: f64,
    pub(super) face: Face,
    pub(super) colour: Colour,
    pub(super) anchor: Anchor,
}

impl Font {
    /// Small, black and left-aligned.
    pub(super) const PLAIN: Self = Self {
        size: SMALL,
        face: Face::Plain,
        colour: INK,
        anchor: Anchor::Start,
    };

    pub(super) const fn coloured(self, colour: Colour) -> Self {
        Self { colour, ..self }
    }

    pub(super) const fn anchored(self, anchor: Anchor) -> Self {
        Self { anchor, ..self }
    }

    pub(super) const fn with_face(self, face: Face) -> Self {
        Self { face, ..self }
    }

    pub(super) const fn sized(self, size: f64) -> Self {
        Self { size, ..self }
    }
}

/// A shape that the SVG and TikZ writers can draw. In an arrow or a symbol, the `String` is a
/// tooltip, which may be empty.
pub(super) enum Shape {
    /// A line through points, and its role: a class in SVG, and a style in TikZ.
    Line(Vec<Point>, Pen, &'static str),
    /// A message's arrow. The flag says whether it has a head.
    Arrow([Point; 2], Pen, bool, String),
    Symbol(Point, Symbol, String),
    /// A white rectangle that dims the lines behind a label.
    Ground(Area),
    /// A text, by a point on its baseline.
    Text(Point, String, Font),
}

/// A finished diagram.
pub(super) struct Picture {
    pub(super) title: String,
    pub(super) description: String,
    pub(super) size: Point,
    pub(super) shapes: Vec<Shape>,
    /// How many messages lack their label.
    pub(super) unlabelled: usize,
}
