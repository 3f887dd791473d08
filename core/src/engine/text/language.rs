//! The language in which everything is said. English stands in the code; what it is in another
//! language stands in a catalogue, which is found by the English.
//!
//! [`t`] is the text in the language that is spoken. A program that speaks English has no
//! catalogue, and says what stands in its code. The macro [`t!`](crate::t!) does the same with values.

mod encode;

pub use encode::{catalogue, digest};
use std::cell::RefCell;

/// The bytes of a number in a catalogue.
const WIDTH: usize = 4;

thread_local! {
    static SPOKEN: RefCell<Language> = const { RefCell::new(Language::ENGLISH) };
}

/// A language, with what is known of it.
struct Language {
    plurals: Plurals,
    catalogues: Vec<Catalogue>,
}

impl Language {
    const ENGLISH: Self = Self {
        plurals: Plurals::One,
        catalogues: Vec::new(),
    };
}

/// By which rule a language chooses a form of a word by a count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Plurals {
    /// One thing, or others: English, German.
    One,
    /// One thing, others, or whole millions: Spanish.
    Millions,
}

impl Plurals {
    /// The rule of a language, by its code (BCP 47).
    #[must_use]
    pub fn of(code: &str) -> Self {
        match code {
            "es" => Self::Millions,
            _ => Self::One,
        }
    }

    /// Which form goes with a count: 0 for one thing, 1 for others, 2 for whole millions.
    #[must_use]
    pub const fn form(self, count: u64) -> usize {
        match self {
            _ if count == 1 => 0,
            Self::Millions if count > 0 && count.is_multiple_of(1_000_000) => 2,
            _ => 1,
        }
    }
}

/// Texts by their English: how many there are, the digests of the English in ascending order, where
/// each text ends, all texts. Numbers have four bytes, the lowest first.
#[derive(Clone, Copy, Debug)]
struct Catalogue {
    keys: &'static [u8],
    ends: &'static [u8],
    texts: &'static str,
}

impl Catalogue {
    fn read(bytes: &'static [u8]) -> Option<Self> {
        let (count, rest) = bytes.split_at_checked(WIDTH)?;
        let size = (number(count, 0)? as usize).checked_mul(WIDTH)?;
        let (keys, rest) = rest.split_at_checked(size)?;
        let (ends, texts) = rest.split_at_checked(size)?;
        let texts = std::str::from_utf8(texts).ok()?;
        Some(Self { keys, ends, texts })
    }

    fn find(&self, english: &str) -> Option<&'static str> {
        let (key, mut from, mut to) = (digest(english), 0, self.keys.len() / WIDTH);
        while from < to {
            let middle = usize::midpoint(from, to);
            match number(self.keys, middle)? < key {
                true => from = middle + 1,
                false => to = middle,
            }
        }
        if number(self.keys, from)? != key {
            return None;
        }
        let start = from
            .checked_sub(1)
            .map_or(Some(0), |before| number(self.ends, before))?;
        self.texts
            .get(start as usize..number(self.ends, from)? as usize)
    }
}

fn number(bytes: &[u8], place: usize) -> Option<u32> {
    let bytes = bytes.get(place * WIDTH..)?.first_chunk()?;
    Some(u32::from_le_bytes(*bytes))
}

/// From now on a language is spoken on this thread, as far as this catalogue knows it; one of the
/// same language adds to those before. False if the bytes are no catalogue.
pub fn speak(code: &str, bytes: Vec<u8>) -> bool {
    // It is wanted for as long as the program runs.
    let found = Catalogue::read(bytes.leak());
    SPOKEN.with_borrow_mut(|spoken| {
        spoken.plurals = Plurals::of(code);
        spoken.catalogues.extend(found);
    });
    found.is_some()
}

/// A text in the language that is spoken; as it stands if no catalogue has it.
#[must_use]
pub fn t(english: &str) -> &str {
    SPOKEN.with_borrow(|spoken| {
        let mut all = spoken.catalogues.iter();
        all.find_map(|catalogue| catalogue.find(english))
            .unwrap_or_else(|| without_context(english))
    })
}

/// The text itself, without the context that [`text!`](crate::text!) may have put before it.
fn without_context(english: &str) -> &str {
    english
        .split_once('\u{4}')
        .map_or(english, |(_, text)| text)
}

/// A number in the language that is spoken: each has a sign of its own before the decimals.
#[must_use]
pub fn numeral(written: &str) -> String {
    written.replace('.', t("."))
}

/// A number with so many decimals, in the language that is spoken.
#[must_use]
pub fn decimal(value: f64, digits: usize) -> String {
    numeral(&format!("{value:.digits$}"))
}

/// Which form of a word goes with a count in the language that is spoken.
#[must_use]
pub fn form(count: u64) -> usize {
    SPOKEN.with_borrow(|spoken| spoken.plurals.form(count))
}

/// A text in the language that is spoken, filled in with values as [`say`](crate::engine::text::template::say) does it:
/// `t!("{count:one message|# messages} to {node}", count, node = name)`.
#[macro_export]
macro_rules! t {
    ($text:literal $(,)?) => {
        $crate::engine::text::language::t($text)
    };
    ($template:literal, $($name:ident $(= $value:expr)?),+ $(,)?) => {
        $crate::engine::text::template::filled($template, &[$((stringify!($name), &$crate::t!(@ $name $(= $value)?))),+])
    };
    (@ $name:ident) => {
        $name
    };
    (@ $name:ident = $value:expr) => {
        $value
    };
}

/// A text that is looked up only where it is said: a mark for those who collect what there is to translate.
///
/// Where one English word has two meanings, a message context (gettext's `msgctxt`) keeps their
/// translations apart: `text!("verb" | "Crash")`. Such a text must be shown through [`t`].
#[macro_export]
macro_rules! text {
    ($context:literal | $text:literal) => {
        concat!($context, "\u{4}", $text)
    };
    ($text:literal) => {
        $text
    };
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::base::time::Span;

    #[test]
    fn a_text_is_found_by_its_english_and_others_stay() {
        let pairs = [
            ("Play", "Abspielen"),
            (
                "{count:one node|# nodes} of {all}",
                "{count:ein Knoten|# Knoten} von {all}",
            ),
        ];
        assert!(speak("de", catalogue(&pairs).unwrap()));
        assert!(speak("de", catalogue(&[("Pause", "Anhalten")]).unwrap()));
        assert_eq!(
            (t("Play"), t("Pause"), t("Stop")),
            ("Abspielen", "Anhalten", "Stop")
        );
        let count = 3;
        assert_eq!(
            t!("{count:one node|# nodes} of {all}", count, all = 4),
            "3 Knoten von 4"
        );
    }

    #[test]
    fn a_context_selects_a_translation_and_is_never_shown() {
        let (verb, noun) = (text!("verb" | "Crash"), text!("noun" | "Crash"));
        assert!(speak("de", catalogue(&[(verb, "Abstürzen")]).unwrap()));
        assert_eq!(
            [verb, noun, "Crash"].map(t),
            ["Abstürzen", "Crash", "Crash"]
        );
    }

    #[test]
    fn numbers_have_the_sign_of_the_language_before_their_decimals() {
        let all = || (decimal(1234.56, 1), decimal(0.5, 0), numeral("-2.5"));
        assert_eq!(all(), ("1234.6".into(), "0".into(), "-2.5".into()));
        assert!(speak("de", catalogue(&[(".", ",")]).unwrap()));
        assert_eq!(all(), ("1234,6".into(), "0".into(), "-2,5".into()));
        assert_eq!(Span(20_125).to_string(), "20,125 ms");
    }

    #[test]
    fn what_is_no_catalogue_is_refused_and_harms_nothing() {
        for bytes in [
            &b""[..],
            b"\xff\xff\xff\xff",
            b"\x01\0\0\0abcd",
            b"\0\0\0\0\xff",
        ] {
            assert!(!speak("de", bytes.to_vec()));
        }
        // A text that ends beyond the last.
        assert!(speak(
            "de",
            [
                &[1, 0, 0, 0][..],
                &digest("a").to_le_bytes(),
                &[9, 0, 0, 0],
                b"b"
            ]
            .concat()
        ));
        assert_eq!(t("a"), "a");
    }
}
