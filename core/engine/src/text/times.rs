//! Rounds times to three significant digits, which is as much as a reader takes in.
//!
//! This is only for text that people read. Reports, scripts and the event log keep exact times.

use super::language::t;
use crate::base::time::{Span, Time};
use std::ops::Range;

/// The smallest number with more than three digits.
const THOUSAND: u64 = 1000;
const UNIT: &str = " ms";

/// The units in which a text may give a time.
pub const UNITS: [&str; 5] = ["µs", "ms", "s", "min", "h"];

/// Formats a span with at most three significant digits, such as `0.125 ms`, `322 ms`, `3.8 s` or
/// `1260 s`.
#[must_use]
pub fn rounded(span: Span) -> String {
    let micros = three_digits(span.0);
    if micros < THOUSAND * THOUSAND {
        return Span(micros).to_string();
    }
    // `Time` prints its value in thousands, so giving it milliseconds prints seconds. Only the unit
    // needs to be replaced.
    let seconds = Time(micros / THOUSAND).to_string();
    seconds.replace(UNIT, " s")
}

/// Returns a sentence in which each time in milliseconds with more than three significant digits is
/// [`rounded`]. Two different times stay exact if rounding would make them equal.
#[must_use]
pub fn with_rounded_times(text: &str) -> String {
    let all_times = times(text);
    let mut result = String::new();
    let mut copied_until = 0;
    for (range, micros) in &all_times {
        let rounded_micros = three_digits(*micros);
        let is_confusable = (all_times.iter())
            .any(|(_, other)| other != micros && three_digits(*other) == rounded_micros);
        if rounded_micros != *micros && !is_confusable {
            result.push_str(&text[copied_until..range.start]);
            result.push_str(&rounded(Span(rounded_micros)));
            copied_until = range.end;
        }
    }
    result + &text[copied_until..]
}

/// Rounds a number to three significant digits.
const fn three_digits(number: u64) -> u64 {
    let mut step = 1;
    while number / step >= THOUSAND {
        step *= 10;
    }
    number.saturating_add(step / 2) / step * step
}

/// Finds the times that a text gives in milliseconds. Returns the byte range of each time, and its
/// value in microseconds.
fn times(text: &str) -> Vec<(Range<usize>, u64)> {
    let point = t(".");
    let time = |(unit_start, _): (usize, &str)| {
        let end = unit_start + UNIT.len();
        let prefix = text[..unit_start]
            .trim_end_matches(|letter: char| letter.is_ascii_digit() || point.contains(letter));
        let number = &text[prefix.len()..unit_start];
        let (whole, decimals) = number.split_once(point).unwrap_or((number, ""));
        // The scale converts the decimals to microseconds. A number with more than three decimals
        // is not a time.
        let scale = *[THOUSAND, 100, 10, 1].get(decimals.len())?;
        let micros = (whole.parse::<u64>().ok()?.checked_mul(THOUSAND)?)
            .checked_add(decimals.parse().unwrap_or(0_u64) * scale)?;
        let is_longer_word = text[end..].starts_with(|letter: char| letter.is_ascii_alphabetic());
        (!is_longer_word).then_some((prefix.len()..end, micros))
    };
    text.match_indices(UNIT).filter_map(time).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::language::{catalogue, load_catalogue};

    #[test]
    fn a_span_keeps_three_digits() {
        let micros = [0, 125, 12_345, 322_400, 999_600, 3_796_667, 1_264_000_000];
        assert_eq!(
            micros.map(|micros| rounded(Span(micros))).join(", "),
            "0 ms, 0.125 ms, 12.3 ms, 322 ms, 1 s, 3.8 s, 1260 s"
        );
    }

    #[test]
    fn only_times_with_more_digits_change() {
        assert_eq!(
            with_rounded_times("At 3796.667 ms, 1500 ms after 20.125 ms: 12345 msgs, . ms"),
            "At 3.8 s, 1500 ms after 20.1 ms: 12345 msgs, . ms"
        );
    }

    #[test]
    fn different_times_stay_different() {
        let text = "The clock went back from 1003.2 ms to 1001.1 ms.";
        assert_eq!(with_rounded_times(text), text);
    }

    #[test]
    fn the_decimal_separator_is_that_of_the_language() {
        assert!(load_catalogue("de", catalogue(&[(".", ",")]).unwrap()));
        assert_eq!(with_rounded_times("Bei 3796,667 ms."), "Bei 3,8 s.");
    }
}
