//! Maps time to an axis on which some intervals are compressed.
//!
//! A *position* on the axis is in microseconds, like a time. The two are equal up to the first
//! compressed interval. The mapping is piecewise linear, so it can be inverted.

use quorumscope_engine::base::time::{Span, Time};
use std::rc::Rc;

/// Maps times to positions and back. The default is linear.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct TimeScale {
    /// The time and the position at the start and at the end of each compressed interval.
    knots: Rc<[[f64; 2]]>,
}

/// An interval that an axis compresses.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Break {
    /// The start of the interval.
    pub from: Time,
    /// The end of the interval.
    pub to: Time,
}

impl Break {
    /// Returns the interval's length before compression.
    #[must_use]
    pub fn span(self) -> Span {
        self.to.since(self.from)
    }

    /// Returns the part of the interval that remains if `margin` is left at true scale on each
    /// side.
    pub(crate) fn inset(self, margin: Span) -> Self {
        Self {
            from: self.from + margin,
            to: Time(self.to.0.saturating_sub(margin.0)),
        }
    }
}

impl TimeScale {
    /// Creates a scale on which each of `breaks` is `width` wide. The breaks must be ascending and
    /// disjoint.
    pub(crate) fn new(breaks: &[Break], width: f64) -> Self {
        let mut knots = Vec::new();
        let mut removed_micros = 0.0;
        for interval in breaks {
            let from = interval.from.0 as f64;
            let to = interval.to.0 as f64;
            knots.push([from, from - removed_micros]);
            removed_micros += to - from - width;
            knots.push([to, to - removed_micros]);
        }
        Self {
            knots: knots.into(),
        }
    }

    /// Returns the position of a time that is given in microseconds.
    #[must_use]
    pub fn position(&self, micros: f64) -> f64 {
        self.interpolate(micros, 0)
    }

    /// Returns the time at a position, in microseconds.
    #[must_use]
    pub fn time(&self, position: f64) -> f64 {
        self.interpolate(position, 1)
    }

    /// Converts a time to a position if `known` is 0, or a position to a time if `known` is 1.
    fn interpolate(&self, value: f64, known: usize) -> f64 {
        let next = self.knots.partition_point(|knot| knot[known] <= value);
        // Time and position are equal before the first knot, and advance together after the last.
        let Some(before) = next.checked_sub(1).map(|index| self.knots[index]) else {
            return value;
        };
        let other = 1 - known;
        let slope = match self.knots.get(next) {
            Some(after) => (after[other] - before[other]) / (after[known] - before[known]),
            None => 1.0,
        };
        before[other] + (value - before[known]) * slope
    }

    /// Returns the compressed intervals, in order.
    pub fn breaks(&self) -> impl Iterator<Item = Break> {
        self.knots.as_chunks::<2>().0.iter().map(|ends| Break {
            from: Time(ends[0][0] as u64),
            to: Time(ends[1][0] as u64),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn breaks_shrink_and_the_rest_keeps_its_scale() {
        let breaks = [(100, 1_100), (1_200, 5_200)].map(|(from, to)| Break {
            from: Time(from),
            to: Time(to),
        });
        let scale = TimeScale::new(&breaks, 10.0);
        let pairs = [
            (40, 40),
            (600, 105),
            (1_150, 160),
            (5_200, 220),
            (5_300, 320),
        ];
        for (time, position) in pairs.map(|(a, b)| (f64::from(a), f64::from(b))) {
            assert!((scale.position(time) - position).abs() < 1e-6, "{time}");
            assert!((scale.time(position) - time).abs() < 1e-6, "{position}");
        }
        assert_eq!(Vec::from_iter(scale.breaks()), breaks);
    }
}
