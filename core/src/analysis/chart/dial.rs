//! Hands that should point up, and how far each is off.

use super::Head;

/// A value that should be nothing.
#[derive(Clone, Debug, PartialEq)]
pub struct Dial {
    /// Whose it is.
    pub head: Head,
    /// How far it is off, in milliseconds.
    pub value: f64,
    /// How far off it believes to be at most, if it believes anything.
    pub within: Option<f64>,
}

impl Dial {
    /// The part of a half turn by which its hand is off, where the whole is worth `most`.
    #[must_use]
    pub fn turn(value: f64, most: f64) -> f64 {
        (value / most.max(1e-9)).clamp(-1.0, 1.0) / 2.0
    }
}

/// A round value that no dial exceeds: what half a turn is worth.
#[must_use]
pub fn scale(dials: &[Dial]) -> f64 {
    let most = dials
        .iter()
        .fold(0.0_f64, |most, dial| most.max(dial.value.abs()));
    let micros = super::step((most * 1000.0) as u64 + 1, 1);
    micros as f64 / 1000.0
}
