//! Translates text with gettext-style message catalogues, which are keyed by the English source
//! text.
//!
//! [`t`] translates a text into the current language, which is set for each thread. English needs
//! no catalogue, because the source text is used as it is. The macro [`t!`](crate::t!) also
//! interpolates values.
//!
//! A catalogue stores only a hash of each English text, and several catalogues can be loaded for
//! one language. A text that no catalogue has stays in English.

mod encode;

use crate::base::fnv;
pub use encode::{catalogue, digest};
use std::cell::RefCell;

/// The size of an integer in a catalogue, in bytes.
const WIDTH: usize = 4;

thread_local! {
    static CURRENT: RefCell<Language> = const { RefCell::new(Language::ENGLISH) };
}

/// A language's plural rule and loaded catalogues.
#[derive(Debug)]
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

/// A language's plural rule: how a count selects the form of a word.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Plurals {
    /// The forms "one" and "other", as in English and German.
    One,
    /// The forms "one" and "other", and a third form for whole millions, as in Spanish.
    Millions,
}

impl Plurals {
    /// Returns the rule of a language, given its BCP 47 code.
    #[must_use]
    pub fn of(code: &str) -> Self {
        match code {
            "es" => Self::Millions,
            _ => Self::One,
        }
    }

    /// Returns the index of the plural form for a count: 0 for "one", 1 for "other", and 2 for
    /// whole millions.
    #[must_use]
    pub const fn form(self, count: u64) -> usize {
        match self {
            _ if count == 1 => 0,
            Self::Millions if count > 0 && count.is_multiple_of(1_000_000) => 2,
            _ => 1,
        }
    }
}

/// A binary message catalogue.
///
/// The format has the number of entries, the sorted hashes of the English texts, the end offset of
/// each translation, and then all translations. Integers are 32-bit little-endian.
#[derive(Clone, Copy, Debug)]
struct Catalogue {
    keys: &'static [u8],
    ends: &'static [u8],
    texts: &'static str,
}

impl Catalogue {
    /// Splits the bytes of a catalogue into its sections. Returns `None` if the bytes are
    /// malformed.
    fn read(bytes: &'static [u8]) -> Option<Self> {
        let (count, rest) = bytes.split_at_checked(WIDTH)?;
        let size = (number(count, 0)? as usize).checked_mul(WIDTH)?;
        let (keys, rest) = rest.split_at_checked(size)?;
        let (ends, texts) = rest.split_at_checked(size)?;
        let texts = std::str::from_utf8(texts).ok()?;
        Some(Self { keys, ends, texts })
    }

    /// Returns the translation of a text, by binary search for its hash.
    fn find(&self, english: &str) -> Option<&'static str> {
        let key = digest(english);
        let mut low = 0;
        let mut high = self.keys.len() / WIDTH;
        while low < high {
            let middle = usize::midpoint(low, high);
            if number(self.keys, middle)? < key {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        if number(self.keys, low)? != key {
            return None;
        }
        // A translation starts where the previous translation ends.
        let start = low
            .checked_sub(1)
            .map_or(Some(0), |previous| number(self.ends, previous))?;
        self.texts
            .get(start as usize..number(self.ends, low)? as usize)
    }
}

/// Returns the integer with this index in a section of a catalogue.
fn number(bytes: &[u8], index: usize) -> Option<u32> {
    let bytes = bytes.get(index * WIDTH..)?.first_chunk()?;
    Some(u32::from_le_bytes(*bytes))
}

/// Sets this thread's language and loads a catalogue for it, in addition to those already loaded.
/// Returns false if the bytes are not a valid catalogue.
pub fn load_catalogue(code: &str, bytes: Vec<u8>) -> bool {
    // The bytes are leaked, because translations are borrowed for the lifetime of the program.
    let found = Catalogue::read(bytes.leak());
    CURRENT.with_borrow_mut(|current| {
        current.plurals = Plurals::of(code);
        current.catalogues.extend(found);
    });
    found.is_some()
}

/// A language that is current only on request, for a program whose other output stays English.
#[derive(Debug)]
pub struct Translator(Language);

impl Translator {
    /// A translator without catalogues; call [`load_catalogue`] inside [`Translator::with`] to add
    /// some.
    pub const ENGLISH: Self = Self(Language::ENGLISH);

    /// Calls `f` with this language as the current one.
    pub fn with<T>(&mut self, f: impl FnOnce() -> T) -> T {
        CURRENT.with_borrow_mut(|current| std::mem::swap(current, &mut self.0));
        let result = f();
        CURRENT.with_borrow_mut(|current| std::mem::swap(current, &mut self.0));
        result
    }
}

/// Translates a text into the current language. Returns the English text if no catalogue has it.
#[must_use]
pub fn t(english: &str) -> &str {
    CURRENT.with_borrow(|current| {
        let mut catalogues = current.catalogues.iter();
        catalogues
            .find_map(|catalogue| catalogue.find(english))
            .unwrap_or_else(|| without_context(english))
    })
}

/// Returns a text without the context that [`text!`](crate::text!) may have put before it.
fn without_context(english: &str) -> &str {
    english
        .split_once('\u{4}')
        .map_or(english, |(_, text)| text)
}

/// Replaces the decimal point of a formatted number with the current language's separator.
#[must_use]
pub fn numeral(written: &str) -> String {
    written.replace('.', t("."))
}

/// Formats a number with `digits` decimals in the current language.
#[must_use]
pub fn decimal(value: f64, digits: usize) -> String {
    numeral(&format!("{value:.digits$}"))
}

/// Returns the index of the plural form for a count in the current language.
#[must_use]
pub fn form(count: u64) -> usize {
    CURRENT.with_borrow(|current| current.plurals.form(count))
}

/// Translates a template and interpolates values, like [`say`](crate::text::template::say):
/// `t!("{count:one message|# messages} to {node}", count, node = name)`.
#[macro_export]
macro_rules! t {
    ($text:literal $(,)?) => {
        $crate::text::language::t($text)
    };
    ($template:literal, $($name:ident $(= $value:expr)?),+ $(,)?) => {
        $crate::text::template::filled($template, &[$((stringify!($name), &$crate::t!(@ $name $(= $value)?))),+])
    };
    (@ $name:ident) => {
        $name
    };
    (@ $name:ident = $value:expr) => {
        $value
    };
}

/// Marks a text for extraction without translating it yet, like gettext's `N_`.
///
/// Where one English word has two meanings, a message context (gettext's `msgctxt`) keeps their
/// translations apart: `text!("verb" | "Crash")`. Such a text must be shown through [`t`].
#[macro_export]
macro_rules! mark_text {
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
    use crate::base::time::Span;
    use crate::text;

    #[test]
    fn missing_translations_fall_back_to_english() {
        let pairs = [
            ("Play", "Abspielen"),
            (
                "{count:one node|# nodes} of {all}",
                "{count:ein Knoten|# Knoten} von {all}",
            ),
        ];
        assert!(load_catalogue("de", catalogue(&pairs).unwrap()));
        assert!(load_catalogue(
            "de",
            catalogue(&[("Pause", "Anhalten")]).unwrap()
        ));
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
        let verb = text!("verb" | "Crash");
        let noun = text!("noun" | "Crash");
        assert!(load_catalogue(
            "de",
            catalogue(&[(verb, "Abstürzen")]).unwrap()
        ));
        assert_eq!(
            [verb, noun, "Crash"].map(t),
            ["Abstürzen", "Crash", "Crash"]
        );
    }

    #[test]
    fn decimal_separator_is_localized() {
        let all = || (decimal(1234.56, 1), decimal(0.5, 0), numeral("-2.5"));
        assert_eq!(all(), ("1234.6".into(), "0".into(), "-2.5".into()));
        assert!(load_catalogue("de", catalogue(&[(".", ",")]).unwrap()));
        assert_eq!(all(), ("1234,6".into(), "0".into(), "-2,5".into()));
        assert_eq!(Span(20_125).to_string(), "20,125 ms");
    }

    #[test]
    fn invalid_catalogues_are_harmless() {
        for bytes in [
            &b""[..],
            b"\xff\xff\xff\xff",
            b"\x01\0\0\0abcd",
            b"\0\0\0\0\xff",
        ] {
            assert!(!load_catalogue("de", bytes.to_vec()));
        }
        // This catalogue has an end offset beyond the end of its data.
        assert!(load_catalogue(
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
