//! Dial charts: each dial shows a deviation from zero, such as a clock's offset.

use super::Head;

/// A dial that shows a value that should be zero.
#[derive(Clone, Debug, PartialEq)]
pub struct OffsetDial {
    /// The label of the dial.
    pub head: Head,
    /// The deviation, in milliseconds.
    pub value: f64,
    /// The error bound that the node itself assumes, if it has one.
    pub within: Option<f64>,
}

impl OffsetDial {
    /// Returns the deflection of the hand for `value`, in turns. The hand reaches half a turn at
    /// `max`, and goes no further.
    #[must_use]
    pub fn turn(value: f64, max: f64) -> f64 {
        // The tiny lower bound avoids a division by zero.
        (value / max.max(1e-9)).clamp(-1.0, 1.0) / 2.0
    }
}

/// Returns the full-scale value in milliseconds: a round number that no dial exceeds.
#[must_use]
pub fn scale(dials: &[OffsetDial]) -> f64 {
    let max = dials
        .iter()
        .fold(0.0_f64, |max, dial| max.max(dial.value.abs()));
    let micros = super::step((max * 1000.0) as u64 + 1, 1);
    micros as f64 / 1000.0
}
