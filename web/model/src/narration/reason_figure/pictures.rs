//! Draws the three pictures that can illustrate the reason for an outcome: a table of votes, a roll
//! call and a timeline.

use super::super::vote_columns::{Column, columns};
use super::{LINE, ReasonSheet, TEXT, wrap};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::t;
use quorumscope_explain::outcome::figure::{DeadlineBars, Presence, VoteCounts, VoterRoll};
use quorumscope_scene::geometry::{Rect, at, rect};
use quorumscope_scene::measure::{abridged, width};
use quorumscope_scene::{Align, Ink};

/// The most voters that get a column each.
const MAX_COLUMNS: usize = 5;
/// The height of a box with one line of text. `GAP` is the distance between two boxes.
const BOX: f32 = 19.0;
const GAP: f32 = 4.0;

impl ReasonSheet {
    /// Writes a text in the middle of an area, shortened if necessary.
    fn centred(&mut self, area: Rect, text: &str, ink: Ink) {
        let text = abridged(text, TEXT, false, area.w - 2.0);
        let middle = area.center();
        let lines = Vec::from_iter(text);
        self.lines(&lines, middle.x, middle.y, ink, Align::Middle);
    }

    /// Draws the heading of a column: the voter's name and a note, on a dark box for a traitor.
    fn voter(&mut self, area: Rect, column: &Column, membership: &Membership) {
        let note = column.note();
        let mut inks = [Ink::Ink, Ink::Muted];
        if column.is_traitor {
            self.scene.rounded_rect(area, 4.0, Some(Ink::Traitor), None);
            inks = [Ink::OnTraitor; 2];
        }
        let line = |row: f32| rect(area.x, area.y + 2.0 + row * LINE, area.w, LINE);
        self.centred(line(0.0), &column.title(membership), inks[0]);
        self.centred(line(1.0), &note, inks[1]);
    }

    /// Draws a vote. As on the stage, the first value is a blue rectangle and the second an orange
    /// pill.
    fn vote(&mut self, area: Rect, value: usize, text: &str) {
        let (radius, kind) = [(2.0, 2), (BOX / 2.0, 1)]
            .get(value)
            .copied()
            .unwrap_or((6.0, 5));
        (self.scene).rounded_rect(area, radius, Some(Ink::Kind(kind)), None);
        self.centred(area, text, Ink::OnKind(kind));
    }
}

/// Draws a table with a column for each voter or group of voters. A missing vote is a dashed box,
/// and a dashed frame surrounds the marked columns.
pub(super) fn votes(sheet: &mut ReasonSheet, table: &VoteCounts, membership: &Membership) {
    sheet.paragraph(&table.heading, Ink::Muted);
    let columns = columns(table, MAX_COLUMNS);
    // The row headings on the left and the results on the right each take 17 % of the width.
    let side_width = 0.17 * sheet.width;
    let column_width = (sheet.width - 2.0 * side_width) / columns.len().max(1) as f32;
    let cell = |index: usize, y, h| {
        rect(
            side_width + column_width * index as f32 + GAP,
            y,
            column_width - 2.0 * GAP,
            h,
        )
    };
    let top = sheet.y + GAP;
    for (index, column) in columns.iter().enumerate() {
        let area = cell(index, top + GAP, 2.0 * LINE + 4.0);
        sheet.voter(area, column, membership);
    }
    sheet.y = top + 2.0 * LINE + 3.0 * GAP;
    // Each row is as tall as its highest stack of votes or its longest text.
    for (row_index, row) in table.rows.iter().enumerate() {
        let [heading, result] =
            [&row.heading, &row.result].map(|text| wrap(text, side_width - GAP));
        let max_votes = columns
            .iter()
            .map(|column| column.cells[row_index].len())
            .max();
        let height = (BOX + GAP) * max_votes.unwrap_or(0).max(1) as f32;
        let height = height.max(LINE * heading.len().max(result.len()) as f32 + GAP);
        let middle = sheet.y + height / 2.0;
        sheet.lines(&heading, 0.0, middle, Ink::Muted, Align::Start);
        let result_x = sheet.width - side_width + GAP;
        sheet.lines(&result, result_x, middle, Ink::Ink, Align::Start);
        for (index, column) in columns.iter().enumerate() {
            let values = &column.cells[row_index];
            let first_box_top = middle - ((BOX + GAP) * values.len().max(1) as f32 - GAP) / 2.0;
            if values.is_empty() {
                let area = cell(index, first_box_top, BOX);
                let edge = Some((Ink::Faint, 1.0));
                sheet.scene.rounded_rect(area, 4.0, None, edge).dashed();
            }
            for (position, value) in values.iter().enumerate() {
                let text = match column.voters.len() {
                    1 => table.values[*value].clone(),
                    count => format!("{count} × {}", table.values[*value]),
                };
                let area = cell(index, first_box_top + (BOX + GAP) * position as f32, BOX);
                sheet.vote(area, *value, &text);
            }
        }
        sheet.y += height;
    }
    // The marked columns come first, so one frame from the left holds them all.
    let marked_count = columns.iter().filter(|column| column.is_marked).count();
    if marked_count > 0 {
        let frame = rect(
            side_width,
            top,
            column_width * marked_count as f32,
            sheet.y + 2.0 - top,
        );
        let edge = Some((Ink::Observer, 1.5));
        sheet.scene.rounded_rect(frame, 6.0, None, edge).dashed();
        let mark = std::slice::from_ref(&table.mark);
        let y = sheet.y + 12.0;
        sheet.lines(mark, side_width, y, Ink::Observer, Align::Start);
        sheet.y += LINE + 6.0;
    }
}

/// Draws a row of boxes, one for each member and grouped by its state, with a line at the size of a
/// quorum and a legend.
pub(super) fn roll(sheet: &mut ReasonSheet, roll: &VoterRoll, membership: &Membership) {
    let presences = [
        (Presence::Correct, t!("correct, answering")),
        (Presence::Traitor, t!("Byzantine")),
        (Presence::Unreachable, t!("unreachable")),
        (Presence::Down, t!("crashed")),
    ];
    let member_count = roll.members.len();
    let top = sheet.y + GAP;
    // Each member gets at most 90 pixels of the row, and its box is 32 pixels high.
    let slot_width = (sheet.width / member_count.max(1) as f32).min(90.0);
    let mut x = 0.0;
    sheet.y = top + 32.0 + LINE + 2.0 * GAP;
    for (presence, title) in presences
        .into_iter()
        .filter(|presence| roll.count(presence.0) > 0)
    {
        let (fill, edge, ink) = match presence {
            Presence::Correct => (Ink::Paper, Ink::Good, Ink::Good),
            Presence::Traitor => (Ink::Traitor, Ink::Traitor, Ink::OnTraitor),
            Presence::Unreachable => (Ink::Line, Ink::Edge, Ink::Muted),
            Presence::Down => (Ink::Paper, Ink::Edge, Ink::Muted),
        };
        // The first area is the legend's sample, which is drawn like the members' boxes.
        let mut areas = vec![rect(0.0, sheet.y + 2.0, 11.0, 11.0)];
        let mut names = Vec::new();
        for (node, _) in roll.members.iter().filter(|member| member.1 == presence) {
            let area = rect(x + 0.05 * slot_width, top, 0.9 * slot_width, 32.0);
            // A box that is too narrow gets no name.
            names.extend((slot_width >= 28.0).then(|| (area, membership.short(*node))));
            areas.push(area);
            x += slot_width;
        }
        for area in areas {
            let radius = (area.w / 4.0).min(4.0);
            let outline = Some((edge, 1.5));
            let mark = sheet.scene.rounded_rect(area, radius, Some(fill), outline);
            if edge == Ink::Edge {
                mark.dashed();
            }
        }
        for (area, name) in names {
            sheet.centred(area, &name, ink);
        }
        let legend_text = format!("{title}: {}", roll.count(presence));
        let y = sheet.y;
        sheet.lines(
            &[legend_text],
            17.0,
            y + LINE / 2.0,
            Ink::Muted,
            Align::Start,
        );
        sheet.y += LINE;
    }
    let title = t!(
        "quorum: {needed} of {all}",
        needed = roll.needed,
        all = member_count
    );
    let x = slot_width * roll.needed.min(member_count) as f32;
    threshold(sheet, x, top - GAP, top + 32.0 + LINE + GAP, title);
}

/// Draws a vertical line, with its title beside its lower end.
fn threshold(sheet: &mut ReasonSheet, x: f32, top: f32, bottom: f32, title: String) {
    sheet.scene.line(at(x, top), at(x, bottom), Ink::Ink, 2.0);
    // The title goes to the left of the line if it fits there.
    let (x, align) = if width(&title, TEXT, true) + 6.0 < x {
        (x - 6.0, Align::End)
    } else {
        (x + 6.0, Align::Start)
    };
    sheet.lines(&[title], x, bottom - LINE / 2.0, Ink::Ink, align);
    sheet.embolden();
}

/// Draws a bar for each span of time, and a line at the deadline. A bar that ends after the
/// deadline has a warning colour.
pub(super) fn timeline(sheet: &mut ReasonSheet, timeline: &DeadlineBars) {
    let bars = &timeline.bars;
    let deadline = timeline.deadline;
    let top = sheet.y;
    let start = bars.iter().map(|bar| bar.from).fold(deadline, Time::min);
    let end = bars.iter().map(|bar| bar.to).fold(deadline, Time::max);
    let title_widths = bars.iter().map(|bar| width(&bar.title, TEXT, false));
    // The titles take at most 45 % of the width, and the durations take 70 pixels on the right.
    let bars_left = title_widths.fold(0.0, f32::max).min(0.45 * sheet.width) + 2.0 * GAP;
    let bars_width = sheet.width - bars_left - 70.0;
    let x = |at: Time| {
        bars_left + bars_width * at.since(start).0 as f32 / end.since(start).0.max(1) as f32
    };
    for bar in bars {
        let title = wrap(&bar.title, bars_left - GAP);
        let height = LINE * title.len() as f32 + 6.0;
        let middle = sheet.y + height / 2.0;
        sheet.lines(&title, 0.0, middle, Ink::Muted, Align::Start);
        let bar_width = (x(bar.to) - x(bar.from)).max(3.0);
        let (fill, edge) = if bar.to > deadline {
            (Ink::BadWash, Ink::Warn)
        } else {
            (Ink::Wash, Ink::Accent)
        };
        let area = rect(x(bar.from), middle - 7.0, bar_width, 14.0);
        (sheet.scene).rounded_rect(area, 1.5, Some(fill), Some((edge, 1.0)));
        let time = duration(bar.to.since(bar.from));
        let right = sheet.width;
        sheet.lines(&[time], right, middle, Ink::Ink, Align::End);
        sheet.y += height;
    }
    sheet.y += LINE + 2.0;
    let title = timeline.deadline_title.clone();
    let bottom = sheet.y;
    threshold(sheet, x(deadline), top, bottom, title);
}
