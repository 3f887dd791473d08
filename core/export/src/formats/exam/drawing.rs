//! The shapes of an exam sheet, independent of the file format. Lengths are CSS pixels.

/// An x and a y coordinate; y grows downwards.
pub(crate) type Point = (f64, f64);

/// The font size of ordinary text, and of the title.
pub(super) const SIZE: f64 = 12.0;
pub(super) const TITLE_SIZE: f64 = 17.0;
/// The radius of an event's dot.
pub(super) const DOT: f64 = 3.5;

/// The style of a line.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Stroke {
    /// The timeline of a process.
    Process,
    /// A message, with an arrowhead.
    Message,
    /// A message that is still in flight at the end.
    InFlight,
    /// A lost message: dashed, with a cross at its end.
    Lost,
    /// A grid line of the table.
    Rule,
}

/// The style of a text.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Face {
    Title,
    Plain,
    Bold,
    Italic,
}

/// Which part of a text's baseline lies at its position.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Anchor {
    Start,
    Middle,
    End,
}

/// A shape that the SVG and TikZ writers can draw.
pub(super) enum ExamShape {
    Line(Point, Point, Stroke),
    Dot(Point),
    /// A white rectangle, by two corners, that hides lines behind a label.
    Ground(Point, Point),
    Text(Point, String, Face, Anchor),
}

/// A finished sheet.
pub(super) struct ExamDrawing {
    pub(super) title: String,
    pub(super) description: String,
    pub(super) size: Point,
    /// Named groups of shapes, which an author can move or delete in the exported file.
    pub(super) parts: Vec<(&'static str, Vec<ExamShape>)>,
}
