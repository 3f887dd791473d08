//! Draws charts, such as curves, bars, matrices, lanes and maps.
//!
//! A system supplies a `Plot`, which is plain data. [`chart`] computes a [`Frame`] with the margins
//! and axes, and passes it to the submodule for the plot's shape. This module holds what those
//! submodules share: blocks, legends, row labels, ticks and the crosshair.

mod bars;
mod compared;
mod curves;
mod dials;
mod frame;
mod lanes;
mod layers;
pub(super) mod logs;
mod map;
mod matrix;
mod tree;

pub use compared::with_common_bins;
pub use frame::Frame;
pub use map::is_world_map;

use super::measure::{SMALL, width};
use super::{Align, Ink, Scene, Seg};
use crate::geometry::{Point, at};
use crate::text::hundredths;
use quorumscope_engine::declarations::chart::{ChartShape, Head, Key, Look, Plot, step};
use quorumscope_engine::declarations::metric::Unit;
use quorumscope_engine::drawing::stage::Hue;
use quorumscope_engine::t;
use quorumscope_engine::text::language::numeral;
use quorumscope_session::target::Target;

/// The line height of text.
const LINE: f32 = 12.0;
/// The maximum side length of the symbol in a block.
const MAX_SYMBOL_SIZE: f32 = 14.0;

/// Returns the width of a text in the font of charts.
fn text_width(text: &str) -> f32 {
    width(text, SMALL, false)
}

/// Returns whether a bold text fits in `room` pixels.
fn fits_bold(text: &str, room: f32) -> bool {
    width(text, SMALL, true) <= room
}

/// Shortens a text to `room` pixels. Drops everything from the first comma on, and then truncates
/// with an ellipsis if the text is still too long.
fn clipped(text: &str, room: f32) -> String {
    let split_at_comma = text.split_once(", ").filter(|_| text_width(text) > room);
    let mut text = split_at_comma.map_or(text, |parts| parts.0).to_owned();
    if text_width(&text) > room {
        while text_width(&text) + text_width("…") > room && text.pop().is_some() {}
        text.push('…');
    }
    text
}

/// Draws a chart. `cursor` is the position of the crosshair, in fractions of the plot area.
#[must_use]
pub fn chart(plot: &Plot, size: (f32, f32), cursor: Option<(f64, f64)>) -> Scene {
    compared_chart(plot, None, size, cursor)
}

/// Draws a chart like [`chart`], but on axes that also hold the `other` run's plot.
#[must_use]
pub fn compared_chart(
    plot: &Plot,
    other: Option<&Plot>,
    size: (f32, f32),
    cursor: Option<(f64, f64)>,
) -> Scene {
    let mut scene = Scene::default();
    // Use estimated text widths, because the code that locates the pointer computes the same frame
    // outside the canvas.
    let frame = super::measure::with_estimates(|| Frame::compared(plot, other, size));
    match &plot.shape {
        ChartShape::Curves(shape) => curves::draw(&mut scene, shape, frame),
        ChartShape::Bars(shape) => bars::draw(&mut scene, shape, frame),
        ChartShape::Matrix(shape) if layers::is_stack(shape) => {
            layers::draw(&mut scene, shape, frame);
        }
        ChartShape::Matrix(shape) => matrix::draw(&mut scene, shape, frame),
        ChartShape::Lanes(shape) => lanes::draw(&mut scene, shape, frame),
        ChartShape::Map(shape) => map::draw(&mut scene, shape, frame),
        ChartShape::Tree(shape) => tree::draw(&mut scene, shape, frame),
        ChartShape::Dials(shape) => dials::draw(&mut scene, shape, frame),
        ChartShape::Logs(shape) => logs::draw(&mut scene, shape, frame),
    }
    if let Some(cursor) = cursor {
        crosshair(&mut scene, plot, frame, cursor);
    }
    scene
}

/// Draws the crosshair at the cursor.
fn crosshair(scene: &mut Scene, plot: &Plot, frame: Frame, (x, y): (f64, f64)) {
    if let ChartShape::Map(_) | ChartShape::Tree(_) | ChartShape::Dials(_) = plot.shape {
        return;
    }
    let row_count = plot.places().1;
    let row = (y * row_count as f64).min(row_count as f64 - 1.0) as usize;
    // If the rows are split into panels, use the frame of the panel with the cursor's row.
    let (frame, rows) = match frame.panels {
        1 => (frame, 0..row_count),
        panels => frame.panel(row / row_count.div_ceil(panels)),
    };
    let x = frame.left + frame.width() * frame.filled * x as f32;
    let has_vertical_line = !matches!(plot.shape, ChartShape::Bars(_));
    if has_vertical_line {
        scene.line(at(x, frame.top), at(x, frame.bottom), Ink::Ink, 1.0);
    }
    if !matches!(plot.shape, ChartShape::Curves(_)) {
        let (top, height) = frame.row(row - rows.start, rows.len());
        let middle = top + height / 2.0;
        scene
            .line(
                at(frame.left, middle),
                at(frame.right, middle),
                Ink::Ink,
                1.0,
            )
            .faded(0.5);
    }
}

/// Returns the colour of a series style.
const fn ink(look: Look) -> Ink {
    match look {
        Look::Main => Ink::Accent,
        Look::Second => Ink::Ink,
        Look::Good => Ink::Good,
        Look::Bad => Ink::Bad,
        Look::Warn => Ink::Warn,
        Look::Faint => Ink::Muted,
    }
}

/// Returns the outline of a rectangle that is at least half a pixel wide and high, so that tiny
/// values stay visible.
fn rectangle(corner: (f32, f32), (width, height): (f32, f32)) -> Vec<Seg> {
    let (left, top) = corner;
    let right = left + width.max(0.5);
    let bottom = top + height.max(0.5);
    vec![
        Seg::Move(at(left, top)),
        Seg::Line(at(right, top)),
        Seg::Line(at(right, bottom)),
        Seg::Line(at(left, bottom)),
        Seg::Close,
    ]
}

/// Fills a path in the colour of a series style.
fn fill_area(scene: &mut Scene, outline: Vec<Seg>, look: Look) {
    let (ink, alpha) = match look {
        Look::Warn => (Ink::Kind(Hue::ORANGE.0), 0.55),
        Look::Faint => (Ink::Muted, 0.25),
        _ => (ink(look), 1.0),
    };
    scene.path(outline, Some(ink), None).faded(alpha);
}

/// Draws a rectangle in a series style. Styles differ in their symbol or outline as well as in
/// colour, unless the rectangle is too small for that.
fn block(scene: &mut Scene, corner: (f32, f32), size: (f32, f32), look: Look) {
    fill_area(scene, rectangle(corner, size), look);
    let side = size.0.min(size.1).min(MAX_SYMBOL_SIZE);
    if side < 6.0 {
        return;
    }
    // The symbol goes at the left end, leaving the centre for a label.
    let middle = at(corner.0 + side / 2.0, corner.1 + size.1 / 2.0);
    let point = |x: f32, y: f32| middle.offset(x * side / 4.0, y * side / 4.0);
    match look {
        Look::Bad => {
            scene.line(point(-1.0, -1.0), point(1.0, 1.0), Ink::Paper, 1.25);
            scene.line(point(-1.0, 1.0), point(1.0, -1.0), Ink::Paper, 1.25);
        }
        Look::Good => {
            scene.line(point(-1.2, 0.0), point(1.2, 0.0), Ink::Paper, 1.25);
        }
        Look::Warn => {
            scene.path(rectangle(corner, size), None, Some((Ink::Warn, 1.25)));
        }
        Look::Faint => {
            scene.path(rectangle(corner, size), None, Some((Ink::Edge, 0.75)));
        }
        Look::Main | Look::Second => {}
    }
}

/// Centres a name in a block if it fits, and returns whether it did.
fn label_block(scene: &mut Scene, name: &str, middle: Point, size: (f32, f32), look: Look) -> bool {
    // The label of a block with a symbol leaves room for that symbol at the left.
    let (ink, inset) = match look {
        Look::Warn | Look::Faint => (Ink::Ink, 0.0),
        Look::Good | Look::Bad => (Ink::Paper, size.1.min(MAX_SYMBOL_SIZE)),
        Look::Main | Look::Second => (Ink::Paper, 0.0),
    };
    let fits = size.1 >= SMALL && fits_bold(name, size.0 - inset - 2.0);
    if fits {
        scene.bold(middle.offset(inset / 2.0, 0.0), name, SMALL, ink);
    }
    fits
}

/// Draws the legend above the chart.
fn legend(scene: &mut Scene, keys: &[Key], frame: Frame) {
    for (key, anchor) in keys.iter().zip(frame.legend(&frame::names(keys))) {
        block(
            scene,
            (anchor.x + 2.0, anchor.y - 5.0),
            (10.0, 10.0),
            key.style,
        );
        legend_label(scene, anchor, t(key.name));
    }
}

/// Draws a legend label after the swatch that starts at `anchor`.
fn legend_label(scene: &mut Scene, anchor: Point, name: &str) {
    let anchor = anchor.offset(frame::SWATCH, 0.0);
    scene.text(anchor, name, SMALL, Ink::Muted, Align::Start);
}

/// Draws a text in the right margin, shortened to fit.
fn margin_text(scene: &mut Scene, text: &str, y: f32, ink: Ink, frame: Frame) {
    let text = clipped(text, frame.outer_width - frame.right - 7.0);
    scene.text(at(frame.right + 6.0, y), text, SMALL, ink, Align::Start);
}

/// Draws the names and notes of the rows, with a hit region for each node. If the rows are lower
/// than a line of text, some names are skipped or staggered to the left.
fn row_labels<'a>(
    scene: &mut Scene,
    row_labels: impl ExactSizeIterator<Item = &'a Head>,
    frame: Frame,
) {
    let count = row_labels.len();
    // Only every `stride`-th row gets a name in the margin, so that names do not overlap.
    let stride = (LINE / frame.row(0, count).1).ceil().max(1.0) as usize;
    for (index, head) in row_labels.enumerate() {
        let (top, height) = frame.row(index, count);
        let middle = top + height / 2.0;
        if index.is_multiple_of(stride) {
            let anchor = at(frame.left - 6.0, middle);
            let name = clipped(&head.name, frame.left - 7.0);
            scene.text(anchor, name, SMALL, Ink::Ink, Align::End);
            let note = t(&head.note);
            let is_failure = [t!("down"), t!("lost")].contains(&note);
            let ink = if is_failure { Ink::Bad } else { Ink::Muted };
            margin_text(scene, note, middle, ink, frame);
        } else if stride == 2 && frame.stagger > 0.0 {
            // Every other name moves further left, with a line that leads to its row.
            let anchor = at(frame.left - 6.0 - frame.stagger, middle);
            scene.text(anchor, head.name.as_str(), SMALL, Ink::Ink, Align::End);
            scene.line(
                anchor.offset(3.0, 0.0),
                at(frame.left - 3.0, middle),
                Ink::Edge,
                0.75,
            );
        }
        if let Some(node) = head.node {
            let hit_radius = (height / 2.0).clamp(2.0, 12.0);
            scene.hit_line(
                at(
                    (frame.left - 16.0 - frame.stagger - text_width(&head.name)).max(4.0),
                    middle,
                ),
                at(frame.left - 4.0, middle),
                hit_radius,
                Target::Node(node),
            );
        }
    }
}

/// Returns round tick values for an axis from 0 to `max`, with at most `count` steps.
fn ticks(max: f64, count: u64) -> Vec<f64> {
    /// Steps are computed in thousandths, so that fractions get round ticks too.
    const RESOLUTION: f64 = 1000.0;
    let step = step((max * RESOLUTION) as u64, count) as f64 / RESOLUTION;
    // The tolerance keeps a last tick that exceeds `max` only by a rounding error.
    (0..=count)
        .map(|tick| tick as f64 * step)
        .filter(|tick| *tick <= max * 1.001)
        .collect()
}

/// Formats a numeric tick label.
fn number(value: f64) -> String {
    numeral(&hundredths(value as f32))
}

/// Formats a time on an axis that ends at `max`, both in milliseconds.
fn time(ms: f64, max: f64) -> String {
    let (scale, sign) = time_unit(max);
    format!("{} {sign}", number(ms / scale))
}

/// Returns the unit for a time axis that ends at `max` milliseconds: the unit's length in
/// milliseconds, and its symbol.
fn time_unit(max: f64) -> (f64, &'static str) {
    match max {
        ..5_000.0 => (1.0, "ms"),
        ..300_000.0 => (1000.0, "s"),
        _ => (60_000.0, "min"),
    }
}

/// Draws the x axis from 0 to `max`, with about one tick per 80 pixels. An axis of counts has only
/// whole ticks.
fn x_axis(scene: &mut Scene, max: f64, unit: Unit, frame: Frame) {
    let count = (frame.width() / 80.0).max(1.0) as u64;
    let is_valid = |tick: &f64| unit != Unit::Count || tick.fract() == 0.0;
    // Ticks are chosen in the displayed unit, so that they are round in seconds or minutes too.
    let scale = if unit == Unit::Ms {
        time_unit(max).0
    } else {
        1.0
    };
    for tick in ticks(max / scale, count)
        .into_iter()
        .map(|tick| tick * scale)
        .filter(is_valid)
    {
        let text = match unit {
            Unit::Ms => time(tick, max),
            _ => number(tick),
        };
        x_tick(scene, frame.x(tick, max), text, frame);
    }
}

/// Draws a vertical grid line with its label.
fn x_tick(scene: &mut Scene, x: f32, text: String, frame: Frame) {
    scene
        .line(at(x, frame.top), at(x, frame.bottom + 3.0), Ink::Line, 1.0)
        .faded(0.7);
    scene.text(
        at(x, frame.bottom + 12.0),
        text,
        SMALL,
        Ink::Muted,
        Align::Middle,
    );
}

#[cfg(test)]
mod tests;
