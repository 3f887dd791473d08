//! Virtual time: integer microseconds, so that a run is the same on every machine.
//!
//! Documents and the UI use milliseconds with up to three decimals. The conversion is exact in both
//! directions, and finer values are rejected.

use crate::t;
use serde::Serialize;
use std::fmt;
use std::ops::{Add, AddAssign, Sub};

/// The largest instant a scenario may name: about 11.5 days.
pub const MAX_MS: f64 = 1e9;

/// Returns the largest number of milliseconds that the field with this name accepts.
///
/// The limit is [`MAX_MS`], except for a mean time to failure or to repair. Such a mean may be far
/// longer than the run, so its limit is about 31 years.
#[must_use]
pub fn max_ms_of(field: &str) -> f64 {
    if matches!(field, "mttf_ms" | "mttr_ms") {
        1000.0 * MAX_MS
    } else {
        MAX_MS
    }
}

/// An instant, in microseconds since the run began.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Time(pub u64);

/// A duration, in microseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Span(pub u64);

impl Time {
    /// The start of every run.
    pub const ZERO: Self = Self(0);
    /// An instant that is later than any event.
    pub const NEVER: Self = Self(u64::MAX);

    /// Returns this instant in milliseconds, for documents and the UI.
    #[must_use]
    pub fn ms(self) -> f64 {
        self.0 as f64 / 1000.0
    }

    /// Returns the time that has elapsed since `earlier`, or zero if `earlier` is in the future.
    #[must_use]
    pub fn since(self, earlier: Self) -> Span {
        Span(self.0.saturating_sub(earlier.0))
    }

    /// Returns the fraction of an interval that lies after this instant, or `None` if the interval
    /// is empty.
    #[must_use]
    pub fn share_left(self, start: Self, end: Self) -> Option<f32> {
        (end > start).then(|| end.since(self).0 as f32 / end.since(start).0 as f32)
    }
}

impl Span {
    /// The zero duration.
    pub const ZERO: Self = Self(0);
    /// The longest duration that a scenario may specify.
    pub const MAX: Self = Self(MAX_MS as u64 * 1000);

    /// Creates a span from a whole number of milliseconds.
    #[must_use]
    pub const fn from_ms(ms: u64) -> Self {
        Self(ms * 1000)
    }

    /// Returns this span in milliseconds, for documents and the UI.
    #[must_use]
    pub fn ms(self) -> f64 {
        self.0 as f64 / 1000.0
    }

    /// Rounds this span for display: to 0.1 ms if it is below 10 ms, and to 1 ms otherwise.
    #[must_use]
    pub const fn rounded(self) -> Self {
        let step_micros = if self.0 < 10_000 { 100 } else { 1000 };
        Self((self.0 + step_micros / 2) / step_micros * step_micros)
    }

    /// Multiplies this span by `times`, saturating on overflow.
    #[must_use]
    pub fn times(self, times: u64) -> Self {
        Self(self.0.saturating_mul(times))
    }

    /// Converts milliseconds with at most three decimals.
    ///
    /// # Errors
    /// Returns a message if the number is negative, too large or finer than a microsecond.
    pub fn try_from_ms(ms: f64) -> Result<Self, String> {
        Self::try_from_ms_up_to(ms, MAX_MS)
    }

    /// Like [`Self::try_from_ms`], but with an upper limit of `max` milliseconds.
    pub(crate) fn try_from_ms_up_to(ms: f64, max: f64) -> Result<Self, String> {
        if !(0.0..=max).contains(&ms) {
            let most = max as u64;
            let given = format_float(ms);
            return Err(t!(
                "must be a number of milliseconds from 0 to {most} (just over {days} days), not {given}",
                most,
                days = most / 86_400_000,
                given
            ));
        }
        // The number has at most three decimals if converting it back gives the same number.
        let micros = libm::round(ms * 1000.0) as u64;
        if micros as f64 / 1000.0 == ms {
            Ok(Self(micros))
        } else {
            Err(t!(
                "has more than three decimals ({given}); time is counted in microseconds",
                given = format_float(ms)
            ))
        }
    }
}

/// Formats a float as JSON does. Code that parses links and documents uses no other float
/// formatter, because that would add 9 kB to the download.
#[must_use]
pub fn format_float(number: f64) -> String {
    serde_json::Number::from_f64(number)
        .map_or_else(|| "no number".into(), |number| number.to_string())
}

impl Add<Span> for Time {
    type Output = Self;
    fn add(self, span: Span) -> Self {
        Self(self.0.saturating_add(span.0))
    }
}

impl AddAssign<Span> for Time {
    fn add_assign(&mut self, span: Span) {
        *self = *self + span;
    }
}

impl Add for Span {
    type Output = Self;
    fn add(self, other: Self) -> Self {
        Self(self.0.saturating_add(other.0))
    }
}

impl Sub for Span {
    type Output = Self;
    fn sub(self, other: Self) -> Self {
        Self(self.0.saturating_sub(other.0))
    }
}

impl fmt::Display for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        ms(self.0, f)
    }
}

impl fmt::Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            // Whole seconds from 10 s on are easier to read as seconds.
            10_000_000.. if self.0.is_multiple_of(1_000_000) => {
                write!(f, "{} s", self.0 / 1_000_000)
            }
            _ => ms(self.0, f),
        }
    }
}

/// Writes microseconds as milliseconds, without trailing zeros, in the current language.
fn ms(micros: u64, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    let whole = micros / 1000;
    let micros = micros % 1000;
    // The decimal separator is translated.
    let point = t!(".");
    match micros {
        0 => write!(f, "{whole} ms"),
        _ if micros.is_multiple_of(100) => write!(f, "{whole}{point}{} ms", micros / 100),
        _ if micros.is_multiple_of(10) => write!(f, "{whole}{point}{:02} ms", micros / 10),
        _ => write!(f, "{whole}{point}{micros:03} ms"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn milliseconds_are_exact_to_the_microsecond() {
        for micros in [0, 1, 10, 1_001, 1_500, 20_125, 30_120, 999_999_999_999] {
            let span = Span(micros);
            assert_eq!(Span::try_from_ms(span.ms()), Ok(span));
            assert_eq!(span.to_string(), format!("{} ms", span.ms()));
        }
    }

    #[test]
    fn finer_or_impossible_times_are_refused() {
        for ms in [0.0001, -1.0, 1e10, f64::NAN, f64::INFINITY, 1.2345] {
            assert!(Span::try_from_ms(ms).is_err(), "{ms}");
        }
    }
}
