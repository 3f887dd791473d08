//! Draws an illustration's panel: the box of a shared resource, a table, a plot or a tree.
//!
//! The placement has already reserved an area for the panel. This module draws resources and tables
//! itself, and passes plots and trees on to their own modules.

use super::IllustrationDrawing;
use super::shapes::{first_tags, tags_width};
use crate::geometry::{Point, Rect, at, rect};
use crate::measure::SMALL;
use crate::pen::Pen;
use crate::{Align, Ink};
use quorumscope_engine::drawing::illustration::Panel;
use quorumscope_engine::drawing::stage::Text;
use quorumscope_engine::t;

/// The size of a resource whose queue is below it.
pub(super) const RESOURCE_SIZE: (f32, f32) = (136.0, 66.0);
/// The height of a resource whose queue is beside it.
pub(super) const STRIP_HEIGHT: f32 = 40.0;
const ROW_HEIGHT: f32 = 17.0;
/// Each column's offset from the middle and its width, as fractions of the table's width.
const COLUMNS: [(f32, f32); 2] = [(-0.21, 0.52), (0.27, 0.44)];
/// The maximum number of waiting nodes that are named.
const MAX_WAITING: usize = 8;

impl IllustrationDrawing<'_> {
    /// Draws the panel in its area, unless it would reveal what the viewer may not know.
    pub(super) fn panel(&mut self, panel: &Panel) {
        let area = self.layout.panel.unwrap_or_default();
        match panel {
            Panel::Resource {
                title,
                holders,
                waiting,
            } if self.observes() => {
                let is_strip = area.h <= STRIP_HEIGHT;
                let area = Rect::from_center(area.center(), (area.w, area.h.min(RESOURCE_SIZE.1)));
                let frame = rect(area.x, area.y, RESOURCE_SIZE.0, area.h.min(44.0));
                self.resource(frame, title, holders);
                let queue_start = if is_strip {
                    at(frame.right() + 8.0, area.center().y)
                } else {
                    at(area.x, area.bottom() - 9.0)
                };
                self.queue(queue_start, area.right() - queue_start.x, waiting);
                self.taken.push(area);
            }
            Panel::Table {
                title,
                headings,
                rows,
                highlighted,
            } if !rows.is_empty() && (!title.observed || self.observes()) => {
                self.table(area, title, headings, rows, *highlighted);
            }
            Panel::Plot(plot) if self.shows(&plot.title) => self.plot(area, plot),
            Panel::Tree(tree) => self.tree(area, tree),
            _ => {}
        }
    }

    /// Writes a centred text if it fits in `room` pixels.
    pub(super) fn write(&mut self, pen: Pen, text: &Text, centre: Point, room: f32) {
        if let Some(text) = pen.shrink(text, room).filter(|_| self.shows(text)) {
            text.draw(self.above, centre, Align::Middle);
        }
    }

    /// Draws a shared resource with the names of its holders: green for one holder, and red for
    /// several.
    pub(super) fn resource(&mut self, frame: Rect, title: &Text, holders: &[String]) {
        let (fill, edge, ink) = match holders.len() {
            0 => (Ink::Paper, (Ink::Edge, 1.0), Ink::Muted),
            1 => (Ink::Node, (Ink::Good, 2.5), Ink::Good),
            _ => (Ink::BadWash, (Ink::Bad, 2.5), Ink::Bad),
        };
        self.above.rounded_rect(frame, 3.0, Some(fill), Some(edge));
        let names = match holders {
            [] => Text::from(t!("empty")),
            [only] => Text::from(only.as_str()).or(crate::measure::short_name(only)),
            [first, others @ ..] => {
                Text::from(holders.join(", ")).or(format!("{first} +{}", others.len()))
            }
        };
        let centre = frame.center();
        let room = frame.w - 8.0;
        self.write(Pen::TAG, title, centre.offset(0.0, -10.0), room);
        self.write(
            Pen::new(15.0, !holders.is_empty(), ink),
            &names,
            centre.offset(0.0, 8.0),
            room,
        );
    }

    /// Lists the waiting nodes from `left` onwards, naming as many as fit in `room` pixels.
    fn queue(&mut self, left: Point, room: f32, waiting: &[String]) {
        let waiting = Vec::from_iter(waiting.iter().map(|name| Text::from(name.as_str())));
        let label = Pen::NOTE.measure(&Text::default(), t!("waiting"));
        let indent = label.width + 3.0;
        let mut tag_lists = (0..=MAX_WAITING)
            .rev()
            .map(|count| first_tags(&waiting, count));
        if let Some(tags) =
            tag_lists.find(|form| !form.is_empty() && indent + tags_width(form) <= room)
        {
            label.draw(self.above, left, Align::Start);
            self.tags(left.offset(indent, 0.0), &tags);
        }
    }

    /// Draws a table with two columns. If not all rows fit, shows those around the highlighted row,
    /// or else the last ones, and counts the rest.
    fn table(
        &mut self,
        area: Rect,
        title: &Text,
        headings: &[String; 2],
        rows: &[[Text; 2]],
        highlighted: Option<usize>,
    ) {
        // The title and the headings take a line each, and so does the count of hidden rows.
        let capacity = (((area.h - 8.0) / ROW_HEIGHT) as usize).max(4) - 2;
        let shown_rows = if rows.len() > capacity {
            capacity - 1
        } else {
            rows.len()
        };
        let hidden_rows = rows.len() - shown_rows;
        let first_shown = highlighted.map_or(hidden_rows, |row| {
            row.saturating_sub(shown_rows / 2).min(hidden_rows)
        });
        let height = (rows.len().min(capacity) + 2) as f32 * ROW_HEIGHT + 8.0;
        let frame = Rect::from_center(area.center(), (area.w, height));
        self.above
            .rounded_rect(frame, 7.0, Some(Ink::Node), Some((Ink::Edge, 1.0)));
        self.taken.push(frame);
        let line = |index: usize| {
            at(
                frame.center().x,
                frame.y + 4.0 + (index as f32 + 0.5) * ROW_HEIGHT,
            )
        };
        self.write(
            Pen::new(12.0, true, Ink::Ink),
            title,
            line(0),
            frame.w - 4.0,
        );
        self.row(
            Pen::NOTE,
            &headings.clone().map(Text::from),
            line(1),
            frame.w,
        );
        // The first column takes its short form in all rows or in none.
        let pen = Pen::new(SMALL, false, Ink::Ink);
        let is_wide = |text: &Text| pen.measure(text, &text.full).width > COLUMNS[0].1 * frame.w;
        let uses_short_forms = rows.iter().any(|row| is_wide(&row[0]));
        for (index, row) in rows[first_shown..first_shown + shown_rows]
            .iter()
            .enumerate()
        {
            let centre = line(index + 2);
            let is_highlighted = highlighted == Some(first_shown + index);
            if is_highlighted {
                let band = Rect::from_center(centre, (frame.w - 4.0, ROW_HEIGHT));
                self.above
                    .rounded_rect(band, 4.0, Some(Ink::Wash), Some((Ink::Accent, 1.5)));
            }
            let mut row = row.clone();
            if uses_short_forms && !row[0].short.is_empty() {
                row[0].full = row[0].short.clone();
            }
            self.row(pen, &row, centre, frame.w);
        }
        if hidden_rows > 0 {
            self.write(
                Pen::NOTE,
                &format!("+{hidden_rows}").into(),
                line(shown_rows + 2),
                frame.w,
            );
        }
    }

    fn row(&mut self, pen: Pen, cells: &[Text; 2], centre: Point, width: f32) {
        for (cell, (middle, share)) in cells.iter().zip(COLUMNS) {
            self.write(pen, cell, centre.offset(middle * width, 0.0), share * width);
        }
    }
}
