//! The value that a replica returns to a read, and its encoding in `Label::digest`.
//!
//! The trace has only a 64-bit digest for a value, but captions must name the value. Counts and
//! single letters are therefore packed into the digest reversibly. Any other value is hashed, and
//! its name is kept in a global table for display.

use quorumscope_engine::base::rng::mix;
use quorumscope_engine::model::parameter::{self, Args};
use quorumscope_engine::primitives::operation::WrittenValue;
use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Mutex, MutexGuard, PoisonError};

const LETTERS: &str = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
/// The approximate number of characters of a set that sentences and diagrams show.
const MAX_NAME: usize = 60;
/// The approximate number of characters of a set that are shown where space is tight.
const MAX_BRIEF: usize = 10;

/// The content of a register or an element of a set: a whole number or a short text, as written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Element(&'static str);

impl Element {
    /// Reads the element of an `update` action, which defaults to A. A single letter is converted
    /// to upper case.
    pub(crate) fn of(args: &Args) -> Self {
        let name = WrittenValue::of(args).map_or("A".into(), |written| written.to_string());
        let name = if name.len() == 1 {
            name.to_ascii_uppercase()
        } else {
            name
        };
        // `Value::text` interns the name, which gives it a static lifetime.
        match parameter::Value::text(&name) {
            parameter::Value::Name(interned) => Self(interned),
            _ => Self::letter(0),
        }
    }

    pub(crate) const fn name(self) -> &'static str {
        self.0
    }

    fn letter(index: usize) -> Self {
        Self(LETTERS.get(index..=index).unwrap_or("?"))
    }

    /// Returns the element's zero-based position in the alphabet, if it is a single letter.
    fn letter_index(self) -> Option<u64> {
        match self.0.as_bytes() {
            [letter @ b'A'..=b'Z'] => Some((letter - b'A').into()),
            _ => None,
        }
    }

    /// Returns the element as a number, if it is one. Digits that JSON would change, such as 007,
    /// count as text.
    fn number(self) -> Option<i64> {
        let is_exact =
            |number: &i64| number.to_string() == self.0 && number.unsigned_abs() <= 1 << 53;
        self.0.parse().ok().filter(is_exact)
    }

    fn to_json(self) -> serde_json::Value {
        self.number().map_or_else(|| self.0.into(), Into::into)
    }
}

/// The result of reading a replica.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Value {
    Count(i64),
    Register(Option<Element>),
    /// Distinct elements: first the texts in character order, then the numbers in ascending order.
    Set(Vec<Element>),
}

/// Locks the table that maps the digests of hashed values to their names. The table is used only
/// for display.
fn names() -> MutexGuard<'static, BTreeMap<u64, String>> {
    static NAMES: Mutex<BTreeMap<u64, String>> = Mutex::new(BTreeMap::new());
    NAMES.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Value {
    /// Builds a set from these elements, sorted and without duplicates.
    pub(crate) fn set(elements: impl Iterator<Item = Element>) -> Self {
        let mut set = Vec::new();
        for element in elements {
            if let Err(index) = set.binary_search(&element) {
                set.insert(index, element);
            }
        }
        // The sort is stable, so the texts, whose key is `None`, stay first and in order.
        set.sort_by_key(|element| element.number());
        Self::Set(set)
    }

    /// Encodes the value in 64 bits.
    ///
    /// For a count or for letters, the two lowest bits give the variant, and the other bits hold
    /// the content. Any other value is hashed, and its two lowest bits are 0. A digest of 0 means
    /// no value.
    pub(crate) fn digest(&self) -> u64 {
        match self {
            // Variant 1 holds a sign bit and the magnitude. Variant 2 holds a letter's position
            // plus one, and variant 3 holds one bit for each letter.
            Self::Count(count) => count.unsigned_abs() << 3 | u64::from(*count < 0) << 2 | 1,
            Self::Register(None) => 2,
            Self::Register(Some(element)) => match element.letter_index() {
                Some(index) => (index + 1) << 2 | 2,
                None => self.hashed(2, &[*element]),
            },
            Self::Set(elements) => {
                let add = |bits: u64, element: &Element| Some(bits | 4 << element.letter_index()?);
                let letters = elements.iter().try_fold(3, add);
                letters.unwrap_or_else(|| self.hashed(3, elements))
            }
        }
    }

    /// Hashes a value that cannot be packed, and remembers its name for `name_in`.
    fn hashed(&self, variant: u64, elements: &[Element]) -> u64 {
        // A zero byte separates the elements. The digest's lowest bits are 100, so it is never zero
        // and matches no packed variant.
        let bytes = elements
            .iter()
            .flat_map(|element| element.0.bytes().chain([0]));
        let digest = bytes.fold(mix(variant), |hash, byte| mix(hash ^ u64::from(byte))) << 3 | 4;
        names()
            .entry(digest)
            .or_insert_with(|| self.abridged(MAX_NAME));
        digest
    }

    /// Returns the name of the value with this digest, or `None` if the digest is an unknown hash.
    pub(crate) fn name_in(digest: u64) -> Option<String> {
        let content = digest >> 2;
        let value = match digest & 3 {
            1 if content & 1 == 0 => Self::Count((content >> 1) as i64),
            1 => Self::Count(-((content >> 1) as i64)),
            2 => Self::Register((content as usize).checked_sub(1).map(Element::letter)),
            3 => {
                let indices = (0..LETTERS.len()).filter(|index| content >> index & 1 == 1);
                Self::Set(indices.map(Element::letter).collect())
            }
            _ => return names().get(&digest).cloned(),
        };
        Some(value.to_string())
    }

    pub(crate) fn to_json(&self) -> serde_json::Value {
        match self {
            Self::Count(count) => (*count).into(),
            Self::Register(element) => element.map(Element::to_json).into(),
            Self::Set(elements) => elements.iter().map(|element| element.to_json()).collect(),
        }
    }

    /// Returns a short form of the value, in which a long set shows only its first elements.
    pub(crate) fn brief(&self) -> String {
        self.abridged(MAX_BRIEF)
    }

    /// Formats the value. An ellipsis replaces the elements of a set beyond about `width`
    /// characters.
    fn abridged(&self, width: usize) -> String {
        let elements = match *self {
            Self::Count(count @ ..0) => return format!("−{}", count.unsigned_abs()),
            Self::Count(count) => return count.to_string(),
            Self::Register(element) => return element.map_or("⊥", Element::name).into(),
            Self::Set(ref elements) => elements,
        };
        let has_words = elements
            .iter()
            .any(|element| element.letter_index().is_none());
        let mut list = String::new();
        for element in elements {
            if !list.is_empty() {
                list += if has_words { ", " } else { "," };
                if list.len() + element.0.len() > width {
                    list.push('…');
                    break;
                }
            }
            list += element.0;
        }
        format!("{{{list}}}")
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.abridged(usize::MAX))
    }
}
