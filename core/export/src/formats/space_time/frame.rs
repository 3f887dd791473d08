//! Draws what surrounds the plot of a space-time diagram: the heading, the legend and the notes.

use super::picture::Subject;
use super::shapes::{
    Anchor, Face, Font, LARGE, MUTED, NORMAL, Pen, Point, RED, SMALL, Shape, VIOLET,
};
use super::symbols::{self, Symbol};
use crate::diagram::{Bar, Diagram};
use crate::report::trace_hash;
use crate::writing::{names, notes, text};
use quorumscope_engine::analysis::cuts::Crossing;
use quorumscope_engine::t;
use std::collections::{BTreeMap, BTreeSet};

/// The margin around the picture.
pub(super) const MARGIN: f64 = 10.0;
/// The maximum width of a line of text.
const MEASURE: f64 = 620.0;
/// The height of a row of the legend.
const ROW: f64 = 15.0;

/// The pen for the line of a cut. `IDLE` is the pen for the band that stands for idle time.
pub(super) const CUT: Pen = Pen::new(VIOLET, 2.2).dashed();
pub(super) const IDLE: Pen = Pen::new(0xe6_e6e6, 8.0);

/// Returns the pen for the band behind a message that crosses a cut.
pub(super) const fn highlight(crossing: Crossing) -> Pen {
    match crossing {
        Crossing::Forward => Pen::new(VIOLET, 7.0).faded(0.25),
        Crossing::Backward => Pen::new(RED, 7.0).faded(0.35),
    }
}

/// Returns the pen for a bar. A bar that overlaps another is broader as well as red, so that it
/// stands out in print without colour.
pub(super) const fn bar(bar: &Bar) -> Pen {
    if bar.overlaps {
        Pen::new(RED, 11.0).faded(0.45)
    } else {
        Pen::new(0x00_7a4d, 7.0).faded(0.45)
    }
}

/// What an entry of the legend explains.
#[derive(Clone, Copy)]
pub(super) enum Key {
    Symbol(Symbol),
    Line(Pen),
    /// Nothing: the entry is a remark.
    None,
}

/// Returns the subtitle, which names the system, its size, the seed and the time range.
pub(super) fn subtitle(diagram: &Diagram<'_>) -> String {
    let from = diagram.stretch.from;
    let to = diagram.stretch.to;
    format!("{}, from {from} to {to}", names::title(diagram.world))
}

/// Returns the heading of a picture of this width, and the y coordinate at which it ends. At a
/// target size, the scenario's description is left to the text around the figure.
pub(super) fn heading(subject: &Subject<'_>, width: f64) -> (Vec<Shape>, f64) {
    let world = subject.diagram.world;
    let mut shapes = Vec::new();
    let mut y = MARGIN - 4.0;
    let mut paragraph = |words: &str, font: Font| {
        // Bold text is measured as 8% wider.
        let size = font.size * if font.face == Face::Bold { 1.08 } else { 1.0 };
        for line in text::wrap(words, size, MEASURE.min(width - 2.0 * MARGIN)) {
            y += font.size + 3.0;
            shapes.push(Shape::Text((MARGIN, y), line, font));
        }
    };
    let (title, description) = subject.diagram.heading();
    let muted = Font::PLAIN.coloured(MUTED);
    let bold = Font::PLAIN.with_face(Face::Bold);
    paragraph(&title, bold.sized(LARGE));
    if subject.size.is_none() {
        paragraph(&description, Font::PLAIN.sized(NORMAL));
    }
    let font = if title.is_empty() {
        bold.sized(NORMAL + 1.0)
    } else {
        muted
    };
    paragraph(&subtitle(subject.diagram), font);
    let trace = if world.ended() {
        trace_hash(world)
    } else {
        "not known to its end".into()
    };
    let engine = crate::link::ENGINE;
    paragraph(&format!("Quorumscope {engine}, trace {trace}"), muted);
    (shapes, y + 6.0)
}

/// Returns a legend entry for each symbol and line that occurs in the diagram.
pub(super) fn keys(subject: &Subject<'_>) -> Vec<(Key, String)> {
    let diagram = subject.diagram;
    let messages = || diagram.messages.iter();
    let kinds =
        messages().filter_map(|message| Some((subject.glyph(message)?, message.kind.to_owned())));
    let mut symbols = Vec::from_iter(BTreeMap::from_iter(kinds));
    if messages().any(|message| diagram.loss(message).is_some()) {
        symbols.push((Symbol::Lost, "lost".into()));
    }
    // Kinds of mark that share a symbol share one entry.
    for kind in BTreeSet::from_iter(diagram.marks.iter().map(|mark| mark.kind)) {
        let symbol = Symbol::of(kind);
        let name = symbols::name(kind);
        match symbols.last_mut().filter(|last| last.0 == symbol) {
            Some(last) => last.1.extend([", ", &name]),
            None => symbols.push((symbol, name)),
        }
    }
    let mut keys = Vec::from_iter(
        symbols
            .into_iter()
            .map(|symbol| (Key::Symbol(symbol.0), symbol.1)),
    );
    let mut lines = Vec::from_iter((!diagram.cuts.all.is_empty()).then(|| (CUT, t!("cut"))));
    for (crossing, name) in [
        (Crossing::Forward, t!("in flight across the cut")),
        (
            Crossing::Backward,
            t!("sent after the cut, received before it"),
        ),
    ] {
        lines.extend((diagram.cuts.has(crossing)).then(|| (highlight(crossing), name)));
    }
    for overlaps in [false, true] {
        let first = diagram.bars.iter().find(|bar| bar.overlaps == overlaps);
        lines.extend(first.map(|example| (bar(example), example.description())));
    }
    keys.extend(
        lines
            .into_iter()
            .map(|line| (Key::Line(line.0), line.1.into())),
    );
    if subject.has_timestamps {
        let remark = t!("bold: Lamport timestamp · in brackets: vector clock");
        keys.push((Key::None, remark.into()));
    }
    if subject.lanes.len() < diagram.world.nodes() {
        keys.push((Key::None, t!("nodes without events are left out").into()));
    }
    keys
}

/// Lays out the legend and the list of notes, starting at `top`. Returns their shapes and the y
/// coordinate at which they end.
pub(super) fn foot(
    diagram: &Diagram<'_>,
    keys: &[(Key, String)],
    top: f64,
    width: f64,
) -> (Vec<Shape>, f64) {
    let mut shapes = Vec::new();
    let mut x = MARGIN;
    let mut y = top + ROW / 2.0;
    // The entries flow from left to right, and wrap into rows.
    for (key, name) in keys {
        let indent = if matches!(key, Key::None) { 0.0 } else { 17.0 };
        let needed = indent + text::width(name, SMALL);
        if x > MARGIN && x + needed > width - MARGIN {
            (x, y) = (MARGIN, y + ROW);
        }
        let mut font = Font::PLAIN;
        match *key {
            Key::Symbol(symbol) => shapes.push(Shape::Symbol((x + 7.0, y), symbol, String::new())),
            Key::Line(pen) => shapes.push(Shape::Line(vec![(x, y), (x + 14.0, y)], pen, "key")),
            Key::None => font = font.coloured(MUTED).with_face(Face::Italic),
        }
        shapes.push(Shape::Text((x + indent, y + 3.2), name.clone(), font));
        x += needed + 9.0;
    }
    y += ROW / 2.0;
    // The notes follow, with their numbers in a column on the left.
    let measure = MEASURE.min(width - 2.0 * MARGIN) - 18.0;
    for (number, line) in notes::list(&diagram.notes, NORMAL, measure) {
        y += NORMAL + 3.0;
        shapes.extend(number.map(|number| note_number((MARGIN + 7.0, y), number.to_string())));
        let font = Font::PLAIN.sized(NORMAL);
        shapes.push(Shape::Text((MARGIN + 18.0, y), line, font));
    }
    (shapes, y + MARGIN - 2.0)
}

/// Returns the shape for a note's number, with the middle of its baseline at `at`.
pub(super) const fn note_number(at: Point, number: String) -> Shape {
    let font = Font::PLAIN.sized(NORMAL).with_face(Face::Bold);
    Shape::Text(at, number, font.coloured(VIOLET).anchored(Anchor::Middle))
}
