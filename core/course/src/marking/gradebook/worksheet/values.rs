//! Reads and writes the numbers and dates of a grading worksheet, which Moodle formats in its
//! user's language.

use std::fmt::{self, Display};

const DECIMAL_SIGNS: [char; 2] = ['.', ','];
/// The signs that may stand between groups of three digits.
const GROUP_SIGNS: [char; 7] = ['.', ',', ' ', '\u{a0}', '\u{202f}', '\'', '’'];

/// The names of each month in English, German, Spanish and French.
const MONTHS: [&str; 12] = [
    "january|januar|jänner|enero|janvier",
    "february|februar|febrero|février",
    "march|märz|marzo|mars",
    "april|abril|avril",
    "may|mai|mayo",
    "june|juni|junio|juin",
    "july|juli|julio|juillet",
    "august|agosto|août",
    "september|septiembre|setiembre|septembre",
    "october|oktober|octubre|octobre",
    "november|noviembre|novembre",
    "december|dezember|diciembre|décembre",
];

/// A grade, and the decimal sign to write it with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Decimal {
    pub(super) hundredths: u64,
    pub(super) sign: char,
}

impl Decimal {
    /// Reads a number such as `3,50` or `1,000.00`. Returns `None` if the text is not a number, or
    /// is ambiguous.
    pub(super) fn read(text: &str) -> Option<Self> {
        if Self::is_ambiguous(text) {
            return None;
        }
        let last_sign = text.chars().rfind(|sign| DECIMAL_SIGNS.contains(sign));
        let sign = last_sign.unwrap_or('.');
        let (whole, fraction) = text.split_once(sign).unwrap_or((text, ""));
        let mut later_groups = whole.split(GROUP_SIGNS).skip(1);
        let digits = whole.replace(GROUP_SIGNS, "");
        if !is_digits(&digits) || !is_digits(fraction) || later_groups.any(|group| group.len() != 3)
        {
            return None;
        }
        // Pad or cut the fraction to exactly two digits.
        let fraction: u64 = format!("{fraction:0<2.2}").parse().ok()?;
        let hundredths = u64::from(digits.parse::<u32>().ok()?) * 100 + fraction;
        Some(Self { hundredths, sign })
    }

    /// Returns whether a number's only separator could be either a decimal sign or a thousands
    /// separator, as in `1,000`.
    pub(super) fn is_ambiguous(text: &str) -> bool {
        text.split_once(DECIMAL_SIGNS).is_some_and(|(whole, rest)| {
            let may_be_group = (1..=3).contains(&whole.len()) && !whole.starts_with('0');
            may_be_group && is_digits(whole) && rest.len() == 3 && is_digits(rest)
        })
    }
}

impl Display for Decimal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let whole = self.hundredths / 100;
        match self.hundredths % 100 {
            0 => write!(f, "{whole}"),
            fraction => write!(f, "{whole}{}{fraction:02}", self.sign),
        }
    }
}

fn is_digits(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Rewrites a date such as `Montag, 1. März 2027, 10:05` as `2027-03-01 10:05`.
///
/// Moodle skips an uploaded grade if the date in its row is before the grade's last change. It reads
/// that date with PHP's `strtotime`, which knows only English names, and takes a date that it cannot
/// read for 1970. The rewritten date still protects a grade that was changed after the download.
pub(super) fn portable_date(text: &str) -> Option<String> {
    let text = text.to_lowercase();
    let words = text.split(|character: char| !character.is_alphanumeric() && character != ':');
    let words = Vec::from_iter(words.filter(|word| !word.is_empty()));
    let names_month = |names: &&str| names.split('|').any(|name| words.contains(&name));
    let month = 1 + MONTHS.iter().position(names_month)?;
    let numbers = || words.iter().filter_map(|word| word.parse::<u32>().ok());
    let day = numbers().find(|number| (1..=31).contains(number))?;
    let year = numbers().find(|number| *number >= 1970)?;
    let time_index = words.iter().position(|word| word.contains(':'))?;
    let mut parts = words[time_index]
        .split(':')
        .map(|part| part.parse::<u32>().ok());
    let mut hour = parts.next()??;
    let minute = parts.next()??;
    // Spanish writes "p. m." where English writes "PM".
    match words.get(time_index + 1).copied() {
        Some("am" | "a") => hour %= 12,
        Some("pm" | "p") => hour = hour % 12 + 12,
        _ => {}
    }
    Some(format!("{year}-{month:02}-{day:02} {hour:02}:{minute:02}"))
}
