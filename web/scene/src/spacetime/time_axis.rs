//! Draws the time axis of the space-time diagram.
//!
//! Where idle time is compressed, the axis has a *break*: a shaded band with a zigzag, labelled
//! with the time that it skips. Each stretch between two breaks is at true scale, and gets its own
//! round ticks.

use super::{FOOTER, Grid, HEADER, bands};
use crate::geometry::at;
use crate::measure::width;
use crate::{Align, Ink, Scene};
use quorumscope_engine::analysis::space_time;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::text::language::numeral;
use quorumscope_session::time_scale::Break;

/// The minimum distance between time labels, in pixels.
const TICK_SPACING: f64 = 90.0;
/// The font size of labels, and the minimum gap between two.
const SIZE: f32 = 11.0;
const ROOM: f32 = 10.0;
/// The length of one stroke of a break's zigzag.
const ZIGZAG: f32 = 9.0;

/// Returns the breaks that reach into the window.
pub(super) fn breaks(grid: &Grid) -> impl Iterator<Item = Break> {
    let from = Time(grid.lanes.from as u64);
    let all_breaks = grid.scale.breaks();
    all_breaks.filter(move |gap| gap.to > from && gap.from < grid.end())
}

/// Draws each break with its length, and ticks at round times between the breaks. A label that
/// would touch an earlier one is left out.
pub(super) fn draw(scene: &mut Scene, grid: &Grid) {
    let top = HEADER.min(grid.lanes.top as f32);
    let axis_y = grid.size.1 - FOOTER;
    let mut label_spans: Vec<(f32, f32)> = Vec::new();
    let mut label = |scene: &mut Scene, x: f32, text: String| {
        let half_width = width(&text, SIZE, false) / 2.0;
        let is_clear = |other: &(f32, f32)| (other.0 - x).abs() >= other.1 + half_width + ROOM;
        if x + half_width <= grid.size.0 && label_spans.iter().all(is_clear) {
            label_spans.push((x, half_width));
            scene.text(at(x, axis_y + 10.0), text, SIZE, Ink::Muted, Align::Middle);
        }
    };
    let mut from = grid.lanes.from;
    let mut stretches = Vec::new();
    for gap in breaks(grid) {
        stretches.push((from, gap.from.0 as f64));
        from = gap.to.0 as f64;
        let left = grid.x(gap.from).max(grid.left());
        let right = grid.x(gap.to);
        let middle = left.midpoint(right.min(grid.size.0));
        bands::rect(scene, left, HEADER, right, axis_y, Ink::Line, 0.35);
        zigzag(scene, middle, axis_y);
        // A break's length is formatted as for ticks a tenth of that length apart, and never in
        // microseconds.
        let span = gap.span().0 as f64;
        label(
            scene,
            middle,
            format!("+{}", format_time(span, (span / 10.0).max(1e3))),
        );
    }
    stretches.push((from, grid.end().0 as f64));
    for (from, to) in stretches.into_iter().filter(|(from, to)| from < to) {
        let stretch = space_time::Grid {
            from,
            span: to - from,
            width: grid.lanes.width * (to - from) / grid.window.span,
            ..grid.lanes
        };
        let (step, ticks) = stretch.ticks(TICK_SPACING);
        for tick in ticks {
            let x = grid.x(tick);
            scene
                .line(at(x, top), at(x, axis_y + 3.0), Ink::Line, 1.0)
                .faded(0.7);
            label(scene, x, format_time(tick.0 as f64, step as f64));
        }
    }
}

/// Draws the zigzag that marks a break in the axis.
fn zigzag(scene: &mut Scene, x: f32, base: f32) {
    let mut y = HEADER;
    let mut side = 2.5;
    while y + ZIGZAG <= base + 3.0 {
        scene.line(at(x - side, y), at(x + side, y + ZIGZAG), Ink::Edge, 1.0);
        (y, side) = (y + ZIGZAG, -side);
    }
}

/// Formats a time in a unit that suits the tick `step`; both are in microseconds.
pub(super) fn format_time(micros: f64, step: f64) -> String {
    numeral(&match step {
        step if step < 1e3 && micros < 1e4 => format!("{micros:.0} µs"),
        step if step < 1e3 => format!("{} ms", micros / 1e3),
        step if step < 1e6 => format!("{} ms", (micros / 1e3).round()),
        step if step < 3e7 => format!("{} s", (micros / 1e6).round()),
        _ => format!("{} min", (micros / 6e6).round() / 10.0),
    })
}
