//! A small parser for numeric input, which avoids the code size of general float parsing.

use quorumscope_engine::base::json::clipped;
use quorumscope_engine::t;

/// The most decimal digits that a float keeps exactly.
const MAX_EXACT_DIGITS: usize = 15;

/// Parses a plain decimal such as `12`, `-3` or `0.125`.
#[must_use]
pub fn parse_decimal(text: &str) -> Option<f64> {
    let text = text.trim();
    let (sign, digits) = match text.strip_prefix('-') {
        Some(rest) => (-1.0, rest),
        None => (1.0, text),
    };
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    let digit_count = whole.len() + fraction.len();
    if digit_count == 0 || digit_count > MAX_EXACT_DIGITS {
        return None;
    }
    let mantissa: Option<u64> = whole
        .bytes()
        .chain(fraction.bytes())
        .try_fold(0, |sum, byte| {
            let digit = byte.is_ascii_digit().then(|| u64::from(byte - b'0'))?;
            Some(sum * 10 + digit)
        });
    let scale: u64 = (0..fraction.len()).fold(1, |scale, _| scale * 10);
    // Both operands are exact, so the quotient is correctly rounded.
    Some(sign * mantissa? as f64 / scale as f64)
}

/// Parses a number, also accepting forms such as `1,5`, `1 000` and `1e3`.
///
/// # Errors
/// Rejects invalid or ambiguous input.
pub fn parse_lenient(text: &str) -> Result<f64, String> {
    // Remove the characters that group digits: spaces, apostrophes and underscores.
    let without_separators: String = text
        .chars()
        .filter(|letter| !letter.is_whitespace() && !matches!(letter, '\'' | '\u{2019}' | '_'))
        .collect();
    // The exponent is at most 9, so that the power of ten fits into a `u32`.
    let (digits, exponent) = match without_separators.split_once(['e', 'E']) {
        Some((digits, exponent)) => (
            digits,
            exponent.parse().ok().filter(|exponent| *exponent <= 9),
        ),
        None => (without_separators.as_str(), Some(0u32)),
    };
    let not_a_number = || {
        t!(
            "\u{201c}{text}\u{201d} is not a number.",
            text = clipped(text.trim())
        )
    };
    let scale = f64::from(10u32.pow(exponent.ok_or_else(not_a_number)?));
    // A comma before exactly three digits may be a decimal comma or a thousands separator.
    if let Some((whole, fraction)) = digits.split_once(',') {
        let without_comma = format!("{whole}{fraction}");
        if fraction.len() == 3 && whole != "0" && parse_decimal(&without_comma).is_some() {
            return Err(t!(
                "\u{201c}{digits}\u{201d} may be {both} or {whole}.{part}: type the one that you mean.",
                digits,
                both = without_comma,
                whole,
                part = fraction
            ));
        }
    }
    let number = parse_decimal(&digits.replacen(',', ".", 1)).ok_or_else(not_a_number)?;
    Ok(number * scale)
}

#[cfg(test)]
mod tests {
    use super::{parse_decimal, parse_lenient};

    #[test]
    fn decimals_parse_as_in_the_standard_library() {
        for text in [
            "0",
            "7",
            "-3",
            "0.125",
            ".5",
            "5.",
            "20.001",
            "123456.789",
            "999999999999999",
        ] {
            assert_eq!(parse_decimal(text), text.parse().ok(), "{text}");
        }
    }

    #[test]
    fn lenient_input_is_parsed_or_explained() {
        for (text, number) in [
            (" 12 ", 12.0),
            ("1,5", 1.5),
            ("0,125", 0.125),
            ("1 000", 1000.0),
            ("1\u{a0}000,5", 1000.5),
            ("1'000", 1000.0),
            ("1e3", 1000.0),
            ("2.5E1", 25.0),
            ("-3", -3.0),
        ] {
            assert_eq!(parse_lenient(text), Ok(number), "{text}");
        }
        let error = |text| parse_lenient(text).expect_err(text);
        assert!(error("1,000").contains("may be 1000 or 1.000"));
        for text in ["", "e3", "1e99", "1e-3", "twelve", "1,2,3", "NaN"] {
            assert!(error(text).contains("is not a number"), "{text}");
        }
    }

    #[test]
    fn non_decimals_are_rejected() {
        for text in [
            "",
            ".",
            "-",
            "1e9",
            "NaN",
            "1.2.3",
            "twelve",
            "1234567890123456",
        ] {
            assert_eq!(parse_decimal(text), None, "{text}");
        }
    }
}
