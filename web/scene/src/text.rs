//! Small helpers that format numbers for the screen, and that find the times in a text.

use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::metric::Unit;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::text::language::numeral;
pub use quorumscope_engine::text::template::capital;
use quorumscope_engine::text::times;
use std::ops::Range;

/// Formats a length with at most two decimals; more would not be visible.
#[must_use]
pub fn hundredths(value: f32) -> String {
    let scaled = (value * 100.0).round() as i64;
    let integer = scaled / 100;
    let fraction = (scaled % 100).abs();
    // A negative number gets its sign separately, because the integer part of -0.5 is 0.
    match fraction {
        0 => integer.to_string(),
        _ if scaled < 0 => format!("-{}.{fraction:02}", -integer),
        _ => format!("{integer}.{fraction:02}"),
    }
}

/// Formats a measured value with its unit, to about three digits.
pub fn quantity(unit: Unit, value: f64) -> String {
    if unit == Unit::Ms {
        return duration(Span((value * 1000.0) as u64));
    }
    let number = numeral(unit.shown(value).trim_end_matches(".0"));
    format!("{number} {}", unit.sign()).trim_end().into()
}

/// Returns the byte ranges of the times in a text. A time is a number with its unit, such as "40
/// ms".
#[must_use]
pub fn times_in(text: &str) -> Vec<Range<usize>> {
    let is_of_number = |letter: char| letter.is_ascii_digit() || matches!(letter, '.' | ',');
    // A space belongs to a time if a digit precedes it and a unit follows it.
    let time_around = |(space, _): (usize, &str)| {
        let before = &text[..space];
        let after = &text[space + 1..];
        let unit = after
            .split(|letter: char| !letter.is_alphanumeric())
            .next()?;
        let has_number = before.ends_with(|letter: char| letter.is_ascii_digit());
        let is_time = has_number && times::UNITS.contains(&unit);
        is_time.then(|| before.trim_end_matches(is_of_number).len()..space + 1 + unit.len())
    };
    text.match_indices(' ').filter_map(time_around).collect()
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_time_is_a_number_with_its_whole_unit() {
        let text = "3 servers wait 40 ms (1,5 s) for 2 hä, or 2.5 min.";
        let times = Vec::from_iter(super::times_in(text).into_iter().map(|place| &text[place]));
        assert_eq!(times, ["40 ms", "1,5 s", "2.5 min"]);
    }

    #[test]
    fn a_small_negative_number_keeps_its_sign() {
        assert_eq!(
            [-0.25, -1.5, -2.0].map(super::hundredths),
            ["-0.25", "-1.50", "-2"]
        );
    }
}
