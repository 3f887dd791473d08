//! Composes an exam sheet: title, question, diagram, table of events, and the solution's notes.

use super::super::logical::{self, Item, TracedItem};
use super::diagram::ExamDiagram;
use super::drawing::{Anchor, ExamDrawing, ExamShape, Face, SIZE, Stroke, TITLE_SIZE};
use crate::writing::{names, notes, text};
use crate::{Size, Stretch, at_most};
use quorumscope_engine::analysis::logical_time::format_vector;
use quorumscope_engine::analysis::logical_time::timeline::NodeEvent;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::t;
use quorumscope_engine::world::World;

/// The maximum number of events and lost messages on a sheet.
const MOST: usize = 100;
const MARGIN: f64 = 16.0;
/// The minimum width between the margins without a target size, which is 16 cm. With a target size,
/// `NARROW_MEASURE` applies. That is about what the table needs, which stands beside the diagram on
/// a slide.
const MEASURE: f64 = 604.0;
const NARROW_MEASURE: f64 = 400.0;
/// The height of a table row, which is enough for handwriting, and the padding of a cell.
const ROW: f64 = 26.0;
const PADDING: f64 = 8.0;

/// Lays out the sheet for a time range. Notes appear only in the solution, as they may give answers
/// away.
pub(super) fn draw_sheet(
    world: &dyn World,
    stretch: Stretch,
    solved: bool,
    size: Option<Size>,
) -> Result<ExamDrawing, Problem> {
    let timeline = logical::timeline(world)?;
    let mut entries = logical::entries(world, &timeline, stretch);
    entries.retain(|entry| !matches!(entry.item, Item::Sign(_)));
    let instants: Vec<_> = entries.iter().map(|entry| entry.at).collect();
    at_most(MOST, "events and lost messages", &instants, stretch)?;
    let mut events = timeline.by_node();
    events.retain(|(_, event)| stretch.holds(event.at));

    let scenario = world.scenario();
    let measure = size.map_or(MEASURE, |_| NARROW_MEASURE);
    let mut page = Page {
        y: MARGIN,
        left: MARGIN,
        measure,
        is_narrow: size.is_some(),
        right: MARGIN + measure,
        parts: Vec::new(),
    };
    let is_slide = size == Some(Size::Slide);
    // On a slide, the heading spans both the diagram and the table.
    page.measure *= if is_slide { 2.0 } else { 1.0 };
    page.paragraph("title", &scenario.title(), Face::Title);
    page.paragraph("description", &scenario.description(), Face::Plain);

    let corner = (MARGIN, page.y);
    let diagram = ExamDiagram::new(world, &timeline, &entries, &events, corner, measure);
    let (right, bottom) = diagram.far_corner();
    page.parts.push(("diagram", diagram.shapes(solved)));
    (page.right, page.y) = (page.right.max(right), bottom);

    let lost = |entry: &TracedItem<'_>| matches!(entry.item, Item::Loss(..));
    // On a slide, the key and the table stand to the right of the diagram.
    if is_slide {
        (page.left, page.y, page.measure) = (page.right + MARGIN, corner.1, measure);
    } else if size.is_some() {
        page.measure = page.right - MARGIN;
    }
    page.paragraph("key", &key(world, entries.iter().any(lost)), Face::Plain);
    page.table(world, &events, solved);
    if solved {
        let notes = notes::notes_in(world, stretch);
        let texts = Vec::from_iter(notes.iter().map(|note| note.text.as_str()));
        page.paragraph("notes", &texts.join("\n"), Face::Plain);
    }
    let or = |preferred: &str, fallback: String| {
        if preferred.is_empty() {
            fallback
        } else {
            preferred.into()
        }
    };
    let counts = format!("{} nodes, {} events.", world.nodes(), events.len());
    Ok(ExamDrawing {
        title: or(&scenario.title(), names::title(world)),
        description: or(&scenario.description(), counts),
        size: (page.right + MARGIN, page.y.max(bottom) + MARGIN / 2.0),
        parts: page.parts,
    })
}

/// Returns the text that explains how to read the diagram and the vector clocks.
fn key(world: &dyn World, has_losses: bool) -> String {
    let order = names::order(world).into_iter();
    let nodes = Vec::from_iter(order.map(|node| names::long(world, node))).join(", ");
    let key = t!(
        "Time runs to the right. The entries of a vector clock are in this order: {nodes}.",
        nodes
    );
    if has_losses {
        format!("{key}\n{}", t!("A cross marks a lost message."))
    } else {
        key
    }
}

/// A sheet under construction, which is filled from the top down.
struct Page {
    y: f64,
    /// The left edge of whatever is added next. `measure` is its minimum width.
    left: f64,
    measure: f64,
    /// Whether the table must save width.
    is_narrow: bool,
    right: f64,
    parts: Vec<(&'static str, Vec<ExamShape>)>,
}

impl Page {
    fn paragraph(&mut self, part: &'static str, words: &str, face: Face) {
        let size = match face {
            Face::Title => TITLE_SIZE + 1.0,
            _ => SIZE,
        };
        let mut shapes = Vec::new();
        for line in text::wrap(words, size, self.measure) {
            let at = (self.left, self.y + size);
            shapes.push(ExamShape::Text(at, line, face, Anchor::Start));
            self.y += 1.4 * size;
        }
        if !shapes.is_empty() {
            self.parts.push((part, shapes));
            self.y += 10.0;
        }
    }

    /// Adds the table of events. The columns of timestamps stay empty unless `solved` is set.
    fn table(&mut self, world: &dyn World, events: &[(String, &NodeEvent)], solved: bool) {
        let head = [
            t!("Event"),
            t!("Process"),
            t!("Action"),
            if self.is_narrow {
                "Lamport"
            } else {
                t!("Lamport timestamp")
            },
            t!("Vector clock"),
        ];
        let mut rows = vec![head.map(String::from)];
        rows.extend(events.iter().map(|(name, event)| {
            [
                name.clone(),
                names::long(world, event.node),
                logical::action(event, &|node| names::long(world, node)),
                event.lamport.to_string(),
                format_vector(&event.vector),
            ]
        }));
        // Each column is as wide as its widest cell, and the last column extends to the minimum
        // width.
        let mut edges = vec![self.left];
        for column in 0..head.len() {
            let widths = rows.iter().map(|row| text::width(&row[column], SIZE + 1.0));
            edges.push(edges[column] + widths.fold(0.0, f64::max) + 2.0 * PADDING);
        }
        let right = edges[head.len()].max(self.left + self.measure);
        edges[head.len()] = right;
        let top = self.y;
        let bottom = self.y + ROW * rows.len() as f64;
        let rule = |from, to| ExamShape::Line(from, to, Stroke::Rule);
        let mut shapes = Vec::from_iter(edges.iter().map(|x| rule((*x, top), (*x, bottom))));
        shapes.push(rule((self.left, top), (right, top)));
        for (row, cells) in rows.into_iter().enumerate() {
            let y = top + ROW * (row + 1) as f64;
            shapes.push(rule((self.left, y), (right, y)));
            for (column, cell) in cells.into_iter().enumerate() {
                // Row 0 is the heading. Column 0 holds the event's name, and the columns from 3 on
                // hold the timestamps.
                let face = match (row, column) {
                    (0, _) => Face::Bold,
                    (_, 0) => Face::Italic,
                    (_, 3..) if !solved => continue,
                    (_, 3) => Face::Bold,
                    _ => Face::Plain,
                };
                let at = (edges[column] + PADDING, y - 9.0);
                shapes.push(ExamShape::Text(at, cell, face, Anchor::Start));
            }
        }
        self.parts.push(("table", shapes));
        (self.right, self.y) = (self.right.max(right), bottom + 12.0);
    }
}
