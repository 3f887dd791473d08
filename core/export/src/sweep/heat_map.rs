//! Draws a sweep of two fields as a heat map.
//!
//! The first field runs along the horizontal axis, and the second along the vertical. The opacity
//! of a cell shows the metric's value, which is also written in the cell if all numbers fit.

use super::scale::labels;
use super::svg::{ACCENT, Canvas, Figure, INK, MUTED, ProblemMark, shown, width_of};
use quorumscope_engine::t;
use quorumscope_engine::text::language::decimal;
use quorumscope_exploration::sweep::{Point, VIOLATIONS, Varied};

/// The opacity of the least and the greatest value; text stays legible on both, in either theme.
const OPACITY: (f64, f64) = (0.05, 0.5);

/// Draws the chart, and returns the position of each cell.
pub(super) fn draw(figure: &Figure<'_>, second: &Varied, canvas: &mut Canvas) -> Vec<(f64, f64)> {
    let values = figure.points.iter().filter_map(|point| point.value);
    let range = values.clone().reduce(f64::min).zip(values.reduce(f64::max));
    figure.heading(canvas);
    legend(figure, canvas, range);
    // Lay out the grid. The row labels take the left, and the horizontal axis takes the bottom 42
    // pixels.
    let first = &figure.sweep.varied()[0];
    let names = labels(second);
    let left = names.iter().map(|name| width_of(name)).fold(0.0, f64::max) + 10.0;
    let top = canvas.top() + 4.0;
    let bottom = figure.size.1 - 42.0;
    let width = (figure.size.0 - left) / first.values.len() as f64;
    let height = (bottom - top) / names.len() as f64;
    let x = |column: usize| left + (column as f64 + 0.5) * width;
    let y = |row: usize| bottom - (row as f64 + 0.5) * height;
    canvas.text((0.0, top - 8.0), "", INK, &second.field.label());
    // A label needs 14 pixels of height, so low rows are labelled only at intervals.
    let label_stride = libm::ceil(14.0 / height).max(1.0) as usize;
    for (row, name) in names.iter().enumerate().step_by(label_stride) {
        canvas.text(
            (left - 6.0, y(row) + 4.0),
            r#"text-anchor="end""#,
            MUTED,
            name,
        );
    }
    let xs: Vec<f64> = (0..first.values.len()).map(x).collect();
    canvas.x_axis(first, &xs, bottom);
    let place = |cell: usize| (x(cell / names.len()), y(cell % names.len()));
    let places: Vec<(f64, f64)> = (0..figure.points.len()).map(place).collect();
    // Shade the cells. Their numbers are written only if every number fits into its cell.
    let (min, max) = range.unwrap_or_default();
    let number = |value: f64| {
        let value = value * figure.factor();
        let is_whole = max * figure.factor() >= 100.0 || value == libm::trunc(value);
        decimal(value, usize::from(!is_whole))
    };
    let numbers = figure
        .points
        .iter()
        .filter_map(|point| point.value.map(number));
    let has_room = height >= 14.0
        && numbers
            .map(|number| width_of(&number))
            .all(|needed| needed + 4.0 <= width);
    for (point, at) in figure.points.iter().zip(&places) {
        if let Some(value) = point.value {
            let share = if max > min {
                (value - min) / (max - min)
            } else {
                0.0
            };
            shade(canvas, *at, (width - 1.0, height - 1.0), share);
        }
        let text = point.value.filter(|_| has_room).map(number);
        annotate(canvas, point, *at, (width, height), text.as_deref());
    }
    places
}

/// Fills a cell centred on `(x, y)`; `part`, from 0 to 1, selects the opacity.
fn shade(canvas: &mut Canvas, (x, y): (f64, f64), (width, height): (f64, f64), part: f64) {
    let (width, height) = (width.max(0.5), height.max(0.5));
    let left = x - width / 2.0;
    let top = y - height / 2.0;
    let path = format!("M{left:.1} {top:.1}h{width:.1}v{height:.1}h-{width:.1}z");
    canvas.fill(&path, ACCENT, OPACITY.0 + part * (OPACITY.1 - OPACITY.0));
}

/// Writes a cell's number and its marks, which move to the corners if the centre is taken.
fn annotate(
    canvas: &mut Canvas,
    point: &Point,
    (x, y): (f64, f64),
    size: (f64, f64),
    text: Option<&str>,
) {
    if let Some(text) = text {
        canvas.text((x, y + 4.0), r#"text-anchor="middle""#, INK, text);
    }
    let across = (size.0 / 2.0 - 6.0).max(0.0);
    let up = (size.1 / 2.0 - 6.0).max(0.0);
    for (mark, at) in [
        (ProblemMark::Missing, (x, y)),
        (ProblemMark::Rejected, (x, y)),
        (ProblemMark::Violation, (x + across, y - up)),
        (ProblemMark::CutShort, (x - across, y - up)),
    ] {
        if mark.fits(point) {
            mark.draw(canvas, at);
        }
    }
}

fn legend(figure: &Figure<'_>, canvas: &mut Canvas, range: Option<(f64, f64)>) {
    if let Some((min, max)) = range {
        let parts: &[f64] = if max > min { &[0.0, 0.5, 1.0] } else { &[0.0] };
        for part in parts {
            let at = canvas.key(&shown(figure.metric.unit, min + part * (max - min)));
            shade(canvas, at, (18.0, 12.0), *part);
        }
    }
    let seeds = figure.sweep.seeds();
    canvas.caption(&if figure.metric.name == VIOLATIONS.name {
        t!("of {seeds:# seed|# seeds}", seeds)
    } else {
        t!("median of {seeds:# seed|# seeds}", seeds)
    });
    figure.mark_keys(canvas);
}
