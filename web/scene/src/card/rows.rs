//! Draws the rows of a card: lines of text, large values, meters, vote counts and clock dials.
//!
//! Each kind of row has a fixed height, and a row is drawn either whole or not at all. The layout
//! uses [`height_steps`] to choose card heights that cut no row in half.

use super::super::measure::SMALL;
use super::super::pen::{FittedText, Pen, ink_of};
use super::super::shapes::{colour, on_circle};
use super::super::{Align, Ink, Scene, Seg, queue};
use super::{CardStyle, FOOTER, HEADER, PAD, cells};
use crate::conflict::LookStyle;
use crate::geometry::{Point, Rect, at, rect};
use quorumscope_engine::drawing::stage::{Dial, Row, Text};
use quorumscope_session::conflict::Look;
use std::f32::consts::TAU;

/// The minimum gap between two texts of a row.
const TEXT_GAP: f32 = 6.0;
const MIN_BAR_WIDTH: f32 = 22.0;
/// A dial narrower than this omits its reading, and puts its note below the face.
const MIN_DIAL_WIDTH: f32 = 84.0;
/// A quorum with more votes than this is drawn as a continuous arc instead of segments.
const MAX_SEGMENTS: u32 = 24;
/// Segments shorter than this many pixels are also merged into one arc, because their gaps would be
/// invisible.
const MIN_SEGMENT_LENGTH: f32 = 7.0;

/// Returns the height of a row, or of one line for a row of cells.
fn height(row: &Row) -> f32 {
    match row {
        Row::Line(..) | Row::Meter { .. } => 16.0,
        Row::Value(..) => 21.0,
        Row::Arc { .. } => 22.0,
        Row::Dial(_) => 50.0,
        Row::Cells(row) => cells::line_height(row),
    }
}

fn lines(row: &Row) -> usize {
    match row {
        Row::Cells(row) => usize::from(row.extra_lines) + 1,
        _ => 1,
    }
}

/// Returns the card heights that clip no row, in ascending order.
pub(crate) fn height_steps(rows: &[Row]) -> Vec<f32> {
    let mut steps = Vec::new();
    let mut total = HEADER + FOOTER;
    for row in rows {
        for _ in 0..lines(row) {
            total += height(row);
            steps.push(total);
        }
    }
    // A card without rows still has the height of its header and footer.
    steps.extend(steps.is_empty().then_some(total));
    steps
}

/// Returns the index of the row that the node's part in a violation replaces, on a card with `room`
/// pixels for rows. This is the first large value that fits, or else the last row that fits.
pub(super) fn for_fact(rows: &[Row], mut room: f32) -> usize {
    let mut chosen = 0;
    for (index, row) in rows.iter().enumerate() {
        if room + 0.01 < height(row) || matches!(rows[chosen], Row::Value(..)) {
            break;
        }
        (chosen, room) = (index, room - height(row) * lines(row) as f32);
    }
    chosen
}

/// Draws a row at the top of `room` and returns its height, or `None` if the row does not fit.
pub(crate) fn draw(
    scene: &mut Scene,
    index: usize,
    row: &Row,
    room: Rect,
    style: &CardStyle<'_>,
) -> Option<f32> {
    // The 0.01 keeps a rounding error from dropping a line that fits exactly.
    let lines = lines(row).min(((room.h + 0.01) / height(row)) as usize);
    let bounds = rect(room.x, room.y, room.w, height(row));
    let ink = if style.status.down {
        Ink::Muted
    } else {
        Ink::Ink
    };
    let line_pen = Pen { ink, ..Pen::LINE };
    let value_pen = Pen { ink, ..Pen::VALUE };
    match row {
        _ if lines == 0 => return None,
        Row::Line(text, note) => text_with_note(scene, line_pen, text, note, bounds, style),
        Row::Value(text, note) => text_with_note(scene, value_pen, text, note, bounds, style),
        Row::Cells(row) => cells::draw(scene, index, row, bounds, lines, style),
        Row::Meter {
            label,
            level,
            tone,
            note,
        } => {
            let track = meter_labels(scene, label, note, bounds, style);
            let ink = ink_of(*tone).unwrap_or(Ink::Edge);
            // A meter that is named after a bounded queue is drawn as that queue.
            match style
                .status
                .buffers
                .iter()
                .find(|(name, _)| *name == label.full)
            {
                Some((_, held)) => queue::buffer(
                    scene,
                    Rect::from_center(track.center(), (track.w, 13.0)),
                    *held,
                ),
                None => bar(scene, track, level.filter(|_| !style.status.down), ink),
            }
        }
        Row::Arc {
            held,
            of,
            hue,
            text,
        } => {
            let fact_with_votes = style.status.fact.filter(|fact| fact.votes.is_some());
            let look = fact_with_votes
                .map(|fact| fact.look)
                .or(style.status.counts);
            let ink = look.map_or(Ink::Kind(colour(hue.0)), Look::ink);
            let votes_width = draw_votes(scene, bounds, *held, *of, ink, look);
            let beside = rect(
                bounds.x + votes_width,
                bounds.y,
                bounds.w - votes_width,
                bounds.h,
            );
            // If the text does not fit, fall back to a count such as "2/3".
            let is_too_long = *of > 0 && line_pen.shrink(text, beside.w).is_none();
            let count = is_too_long.then(|| Text::from(format!("{held}/{of}")));
            let text = count.as_ref().unwrap_or(text);
            text_with_note(scene, line_pen, text, &Text::default(), beside, style);
        }
        Row::Dial(row) => dial(scene, row, bounds, value_pen, style),
    }
    Some(bounds.h * lines as f32)
}

/// Draws one mark for each needed vote, filled if the vote is held, and returns the width taken. If
/// the marks would take more than about a third of the row, draws a ring instead.
fn draw_votes(
    scene: &mut Scene,
    bounds: Rect,
    held: u32,
    needed: u32,
    ink: Ink,
    look: Option<Look>,
) -> f32 {
    const PITCH: f32 = 14.0;
    let y = bounds.center().y;
    let width = needed as f32 * PITCH;
    if width > bounds.w * 0.34 {
        segments(scene, at(bounds.x + 9.0, y), 7.5, held, needed, ink, 3.5);
        if let Some(look) = look {
            scene.polygon(at(bounds.x + 9.0, y), 3.5, &look.glyph(), Some(ink), None);
        }
        return 24.0;
    }
    for vote in 0..needed {
        let middle = at(bounds.x + 6.0 + vote as f32 * PITCH, y);
        let fill = (vote < held).then_some(ink);
        let edge = Some((ink, 1.5));
        match look {
            Some(look) => scene.polygon(middle, 5.4, &look.glyph(), fill, edge),
            None => scene.disc(middle, 5.0, fill, edge),
        };
    }
    if needed == 0 { 0.0 } else { width + 3.0 }
}

/// Draws a text, and a right-aligned note if both fit.
fn text_with_note(
    scene: &mut Scene,
    pen: Pen,
    text: &Text,
    note: &Text,
    bounds: Rect,
    style: &CardStyle<'_>,
) {
    let y = bounds.center().y;
    let mut text_form = pen.shrink(text, bounds.w);
    if text_form.is_none() && style.full_width {
        let size = SMALL;
        text_form = Pen { size, ..pen }.elide(text, bounds.w);
    }
    let taken = |form: &Option<FittedText>| form.as_ref().map_or(0.0, |form| form.width + TEXT_GAP);
    let mut note_form = style.fit(Pen::NOTE, note, bounds.w - taken(&text_form));
    if note_form.is_none() {
        // Shrink the text to make room for the note.
        let short_note = style.fit(Pen::NOTE, note, bounds.w / 2.0);
        if let Some(smaller) = pen.shrink(text, bounds.w - taken(&short_note)) {
            (text_form, note_form) = (Some(smaller), short_note);
        }
    }
    if let Some(text) = text_form {
        text.draw(scene, at(bounds.x, y), Align::Start);
    }
    if let Some(note) = note_form {
        note.draw(scene, at(bounds.right(), y), Align::End);
    }
}

/// Draws a meter's label and note, and returns the bounds of the bar between them.
fn meter_labels(
    scene: &mut Scene,
    label: &Text,
    note: &Text,
    bounds: Rect,
    style: &CardStyle<'_>,
) -> Rect {
    let mut left = bounds.x;
    let mut right = bounds.right();
    let y = bounds.center().y;
    // Round widths up to 8 px, so that a card's bars align and do not jitter.
    let stepped = |width: f32, max: f32| (((width + TEXT_GAP) / 8.0).ceil() * 8.0).min(max);
    // The note is placed first, and may take 70% of what the shortest bar leaves.
    let note = style.fit(Pen::NOTE, note, (bounds.w - MIN_BAR_WIDTH) * 0.7 - TEXT_GAP);
    if let Some(note) = note {
        right -= stepped(note.width, bounds.w - MIN_BAR_WIDTH);
        note.draw(scene, at(bounds.right(), y), Align::End);
    }
    let room = right - left - MIN_BAR_WIDTH;
    if let Some(label) = style.fit(Pen::NOTE, label, room - TEXT_GAP) {
        left += stepped(label.width, room);
        label.draw(scene, at(bounds.x, y), Align::Start);
    }
    rect(left, y - 3.0, right - left, 6.0)
}

/// Draws a progress bar. If `level` is `None`, the bar is inactive and has a fainter track.
pub(crate) fn bar(scene: &mut Scene, track: Rect, level: Option<f32>, ink: Ink) {
    let background = scene.rounded_rect(track, track.h / 2.0, Some(Ink::Edge), None);
    background.faded(if level.is_some() { 0.28 } else { 0.12 });
    let w = track.w * level.unwrap_or(0.0).clamp(0.0, 1.0);
    if w >= 1.0 {
        scene.rounded_rect(Rect { w, ..track }, track.h / 2.0, Some(ink), None);
    }
}

/// Draws a node's clock as a dial, with the reading and a note. The dial can also show true time,
/// and a wedge for the clock's error bound.
fn dial(scene: &mut Scene, dial: &Dial, bounds: Rect, pen: Pen, style: &CardStyle<'_>) {
    // On a narrow card, the face leaves room for the texts beside it.
    let radius = (bounds.w.max(100.0) / 2.0 - 36.0).min(22.0);
    let is_stacked = bounds.w < MIN_DIAL_WIDTH;
    let middle = if is_stacked {
        at(bounds.center().x, bounds.y + radius + 2.0)
    } else {
        at(bounds.x + radius, bounds.center().y)
    };
    let tip = |turn: f32, length: f32| -> Point {
        let (x, y) = on_circle(turn, length);
        middle.offset(x, y)
    };
    scene.disc(middle, radius, Some(Ink::Raised), Some((Ink::Edge, 1.25)));
    // With true time at the top, a clock that is behind points to the left of it.
    let hand = dial.hand - dial.truth.unwrap_or(0.0);
    if let Some(bound) = dial.bound {
        // Turns count from the top, and arcs from the x axis. Each half of the wedge stays below
        // half a turn, so that the ends never meet.
        let angle = |turn: f32| (turn - 0.25) * TAU;
        let from = hand - bound.min(0.49);
        let to = hand + bound.min(0.49);
        let arc = Seg::Arc(middle, radius - 1.0, angle(from), angle(to));
        let wedge = vec![Seg::Move(middle), arc, Seg::Close];
        scene.path(wedge, Some(Ink::Kind(0)), None).faded(0.45);
    }
    for hour in 0..12_u8 {
        let turn = f32::from(hour) / 12.0;
        scene.line(tip(turn, radius - 3.5), tip(turn, radius), Ink::Edge, 1.0);
    }
    if dial.truth.is_some() {
        let end = tip(0.0, radius - 1.0);
        scene.line(middle, end, Ink::Observer, 1.5);
        scene.disc(end, 2.5, Some(Ink::Observer), None);
    }
    scene.line(middle, tip(hand, radius - 5.0), pen.ink, 2.5);
    scene.disc(middle, 2.5, Some(pen.ink), None);
    // The texts go below the face on a narrow card, and otherwise at its right.
    if is_stacked {
        if let Some(note) = Pen::NOTE.fit(&dial.note, bounds.w + PAD) {
            note.draw(scene, at(middle.x, bounds.bottom() - 8.0), Align::Middle);
        }
        return;
    }
    let x = middle.x + radius + 8.0;
    let no_note = Text::default();
    let line = |y: f32| rect(x, middle.y + y - 8.0, bounds.right() - x, 16.0);
    text_with_note(scene, pen, &dial.reading, &no_note, line(-9.0), style);
    text_with_note(scene, Pen::NOTE, &dial.note, &no_note, line(10.0), style);
}

/// Draws a ring of `needed` segments, of which `held` are filled.
fn segments(
    scene: &mut Scene,
    middle: Point,
    radius: f32,
    held: u32,
    needed: u32,
    ink: Ink,
    width: f32,
) {
    let held = held.min(needed);
    let needed = needed.max(1);
    // The ring starts at the top.
    let start = -TAU / 4.0;
    if needed > MAX_SEGMENTS || TAU * radius < MIN_SEGMENT_LENGTH * needed as f32 {
        let end = start + TAU * held as f32 / needed as f32;
        for (from, to, ink) in [(end, start + TAU, Ink::Line), (start, end, ink)] {
            if from < to {
                scene.path(
                    vec![Seg::Arc(middle, radius, from, to)],
                    None,
                    Some((ink, width)),
                );
            }
        }
        return;
    }
    let segment_angle = TAU / needed as f32;
    // The gap is slightly wider than the stroke, but takes at most 60% of a segment.
    let gap_angle = if needed == 1 {
        0.0
    } else {
        ((width + 1.5) / radius).min(segment_angle * 0.6)
    };
    for vote in 0..needed {
        let from = start + segment_angle * vote as f32 + gap_angle / 2.0;
        let ink = if vote < held { ink } else { Ink::Line };
        scene.path(
            vec![Seg::Arc(
                middle,
                radius,
                from,
                from + segment_angle - gap_angle,
            )],
            None,
            Some((ink, width)),
        );
    }
}
