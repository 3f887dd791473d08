//! Produces a chart's *readout*: the text that describes the position chosen by mouse, touch or
//! keyboard.
//!
//! Positions are fractions of the chart's width and height, so this code does not depend on how
//! large the chart is drawn.

use super::{Bars, ChartShape, Curve, Curves, Head, Lanes, Look, Matrix, Piece, Plot, Stroke};
use crate::base::time::Time;
use crate::declarations::metric::Unit;
use crate::t;
use crate::text::language::numeral;

impl Curves {
    /// Returns the points of the first curve if each stands for a single run. That is assumed if
    /// the curve joins only a few points, and the chart's only mark is at one of them.
    #[must_use]
    pub fn runs(&self) -> Option<&[(f64, f64)]> {
        const MAX_RUNS: usize = 10;
        let ([curve, ..], [(marked, _)]) = (&self.curves[..], &self.marks[..]) else {
            return None;
        };
        let is_few = curve.stroke == Stroke::Joined && curve.points.len() <= MAX_RUNS;
        (is_few
            && curve
                .points
                .iter()
                .any(|(x, _)| x.total_cmp(marked).is_eq()))
        .then_some(&curve.points)
    }

    /// Returns the curve for the run on the stage, if that run is not one of [`Self::runs`].
    ///
    /// This is the last curve, and its only point is at the mark. It has no point if the run has no
    /// result.
    #[must_use]
    pub fn marked_run(&self) -> Option<&Curve> {
        self.runs()?;
        let last = self.curves[1..].last()?;
        let is_at_mark = |(x, _): &(f64, f64)| x.total_cmp(&self.marks[0].0).is_eq();
        (last.key.style == Look::Warn && last.points.iter().all(is_at_mark)).then_some(last)
    }

    /// Returns the x value of the run in [`Self::runs`] that is nearest to a fraction of the width.
    #[must_use]
    pub fn nearest_run(&self, fraction: f64) -> Option<f64> {
        let distance = |x: &f64| (x - self.extent().0 * fraction).abs();
        let positions = self.runs()?.iter().map(|(x, _)| *x);
        positions.min_by(|one, other| distance(one).total_cmp(&distance(other)))
    }

    /// Returns the maxima of the x and y axes, both of which start at zero.
    #[must_use]
    pub fn extent(&self) -> (f64, f64) {
        let points = self.curves.iter().flat_map(|curve| &curve.points);
        let max = points.fold((0.0_f64, 0.0_f64), |(x, y), point| {
            (x.max(point.0), y.max(point.1))
        });
        // An axis without a positive value extends to 1.
        let ahead = |max: f64| if max > 0.0 { max } else { 1.0 };
        (ahead(max.0), ahead(max.1))
    }
}

impl Plot {
    /// Returns the number of columns and rows for keyboard navigation.
    #[must_use]
    pub fn places(&self) -> (usize, usize) {
        /// The number of steps along a continuous axis.
        const STEPS: usize = 40;
        let (columns, rows) = match &self.shape {
            ChartShape::Curves(curves) => {
                let longest = curves.curves.iter().map(|curve| curve.points.len()).max();
                (longest.unwrap_or(1), 1)
            }
            ChartShape::Bars(bars) => (1, bars.rows.len()),
            ChartShape::Matrix(matrix) => (matrix.columns.len(), matrix.rows.len()),
            ChartShape::Lanes(lanes) => (STEPS, lanes.rows.len()),
            ChartShape::Map(_) => (STEPS / 2, STEPS / 4),
            ChartShape::Tree(tree) => (tree.widest(), tree.rows.len()),
            ChartShape::Dials(dials) => (dials.len(), 1),
            ChartShape::Logs(logs) => (logs.count, logs.rows.len()),
        };
        (columns.max(1), rows.max(1))
    }

    /// Returns the readout at a position, given as fractions of the width and height.
    #[must_use]
    pub fn read(&self, (x, y): (f64, f64)) -> Option<String> {
        match &self.shape {
            ChartShape::Curves(curves) => Some(of_curves(curves, x)),
            ChartShape::Bars(bars) => of_bars(bars, y),
            ChartShape::Matrix(matrix) => of_matrix(matrix, (x, y)),
            ChartShape::Lanes(lanes) => of_lanes(lanes, (x, y)),
            ChartShape::Dials(dials) => at(dials, x).map(|dial| header_label(&dial.head)),
            ChartShape::Logs(logs) => {
                let place = |part: f64, count: usize| {
                    let place = (part.clamp(0.0, 1.0) * count as f64) as usize;
                    place.min(count.saturating_sub(1))
                };
                logs.read(place(y, logs.rows.len()), place(x, logs.count))
            }
            ChartShape::Tree(tree) => tree.read((x, y)).map(|branch| branch.description.clone()),
            ChartShape::Map(map) => {
                let spot = map.nearest((x, y))?;
                let state = map.keys[usize::from(spot.state)].name;
                Some(format!("{}: {}", header_label(&spot.head), t(state)))
            }
        }
    }
}

/// Returns the element at the given fraction of a slice's length.
fn at<T>(items: &[T], fraction: f64) -> Option<&T> {
    let index = (fraction.clamp(0.0, 1.0) * items.len() as f64) as usize;
    items.get(index).or(items.last())
}

fn with_unit(unit: Unit, value: f64) -> String {
    let value = numeral(&unit.shown(value));
    match unit.sign() {
        "" => value,
        sign => format!("{value} {sign}"),
    }
}

fn header_label(head: &Head) -> String {
    match head.note.as_str() {
        "" => head.name.clone(),
        note => format!("{} ({})", head.name, t(note)),
    }
}

/// Returns the readout of all curves at the fraction `x` of the width. Each curve contributes its
/// last point at or before that position.
fn of_curves(curves: &Curves, x: f64) -> String {
    let position = curves.nearest_run(x).unwrap_or(curves.extent().0 * x);
    let values = curves.curves.iter().filter_map(|curve| {
        let points_so_far = curve.points.partition_point(|point| point.0 <= position);
        let point = curve.points.get(points_so_far.checked_sub(1)?)?;
        // The point of the marked run applies only at the mark itself.
        if curves.marked_run() == Some(curve) && point.0 < position {
            return None;
        }
        Some(format!(
            "{} {}",
            t(curve.key.name),
            with_unit(curves.y.unit, point.1)
        ))
    });
    let values: Vec<String> = values.collect();
    let position = with_unit(curves.x.unit, position);
    format!("{} {position}: {}", t(curves.x.title), values.join(", "))
}

fn of_bars(bars: &Bars, y: f64) -> Option<String> {
    let (head, values) = at(&bars.rows, y)?;
    let values = bars.keys.iter().zip(values);
    let values: Vec<String> = values
        .map(|(key, value)| format!("{} {}", t(key.name), with_unit(bars.axis.unit, *value)))
        .collect();
    Some(format!("{}: {}", header_label(head), values.join(", ")))
}

fn of_matrix(matrix: &Matrix, (x, y): (f64, f64)) -> Option<String> {
    let (row, states) = at(&matrix.rows, y)?;
    let column = at(&matrix.columns, x)?;
    let state = at(states, x).copied().flatten();
    let state_name = match state {
        Some(state) => t(matrix.states[usize::from(state)].name),
        None => t!("nothing"),
    };
    Some(format!(
        "{}, {} {}: {state_name}",
        header_label(row),
        t(matrix.of.1),
        header_label(column)
    ))
}

/// Returns the readout of the intervals that cover a position in a lane.
fn of_lanes(lanes: &Lanes, (x, y): (f64, f64)) -> Option<String> {
    let (head, pieces) = at(&lanes.rows, y)?;
    let instant = Time((lanes.until.0 as f64 * x) as u64);
    let covering = pieces
        .iter()
        .filter(|piece| piece.from <= instant && instant < piece.to);
    let covering: Vec<String> = covering
        .map(|piece| {
            let state = t(lanes.states[usize::from(piece.state)].name);
            let Piece { name, from, to, .. } = piece;
            // The name and the state are already translated. Omit the state if the name starts with
            // it.
            if name.starts_with(state) {
                t!("{name}, {from} to {to}", name, from, to)
            } else {
                t!("{name}, {state}, {from} to {to}", name, state, from, to)
            }
        })
        .collect();
    let what = if covering.is_empty() {
        t!("nothing").into()
    } else {
        covering.join("; ")
    };
    Some(t!(
        "{who} at {instant}: {what}",
        who = header_label(head),
        instant,
        what
    ))
}

#[cfg(test)]
mod tests {
    use super::super::{Axis, Curve, Key, Look, Stroke};
    use super::*;

    #[test]
    fn readout_uses_the_step_at_the_position() {
        let axis = |title, unit| Axis { title, unit };
        let curve = Curve {
            key: Key {
                name: "asked",
                style: Look::Main,
            },
            stroke: Stroke::Steps,
            points: vec![(0.0, 5.0), (100.0, 7.0), (200.0, 7.0)],
        };
        let plot = Plot {
            caption: String::new(),
            shape: ChartShape::Curves(Curves {
                logarithmic: false,
                x: axis("time", Unit::Ms),
                y: axis("a second", Unit::PerSecond),
                curves: vec![curve],
                marks: Vec::new(),
            }),
        };
        assert_eq!(
            plot.read((0.25, 0.5)).unwrap(),
            "time 50.0 ms: asked 5.00 /s"
        );
        assert_eq!(
            plot.read((0.6, 0.5)).unwrap(),
            "time 120.0 ms: asked 7.00 /s"
        );
        assert_eq!(plot.places(), (3, 1));
    }
}
