//! The value that a replica returns to a read, and its encoding in `Label::digest`.

use quorumscope_engine::base::rng::mix;
use quorumscope_engine::model::parameter::{self, Args};
use quorumscope_engine::primitives::operation::WrittenValue;
use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Mutex, MutexGuard, PoisonError};

const LETTERS: &str = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
/// Sentences and diagrams show about this many characters of a set.
const MAX_NAME: usize = 60;
/// The same for a place with little room.
const MAX_BRIEF: usize = 10;

/// The content of a register or an element of a set: a whole number or a short text, as written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Element(&'static str);

impl Element {
    /// The value of an `update` action, by default A. A single letter counts as its capital.
    pub(crate) fn of(args: &Args) -> Self {
        let name = WrittenValue::of(args).map_or("A".into(), |it| it.to_string());
        let name = if name.len() == 1 {
            name.to_ascii_uppercase()
        } else {
            name
        };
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

    /// Its position in the alphabet, from 0, if it is a letter.
    fn letter_index(self) -> Option<u64> {
        match self.0.as_bytes() {
            [letter @ b'A'..=b'Z'] => Some((letter - b'A').into()),
            _ => None,
        }
    }

    /// The number that it is. Digits that JSON would change, such as 007, are a text.
    fn number(self) -> Option<i64> {
        let is_exact =
            |number: &i64| number.to_string() == self.0 && number.unsigned_abs() <= 1 << 53;
        self.0.parse().ok().filter(is_exact)
    }

    fn to_json(self) -> serde_json::Value {
        self.number().map_or_else(|| self.0.into(), Into::into)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Value {
    Count(i64),
    Register(Option<Element>),
    /// Distinct elements: texts in the order of their characters, and then ascending numbers.
    Set(Vec<Element>),
}

/// The names of hashed values, by digest. They serve only to display a digest.
fn names() -> MutexGuard<'static, BTreeMap<u64, String>> {
    static NAMES: Mutex<BTreeMap<u64, String>> = Mutex::new(BTreeMap::new());
    NAMES.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Value {
    /// The set of these elements.
    pub(crate) fn set(elements: impl Iterator<Item = Element>) -> Self {
        let mut set = Vec::new();
        for element in elements {
            if let Err(index) = set.binary_search(&element) {
                set.insert(index, element);
            }
        }
        set.sort_by_key(|it| it.number());
        Self::Set(set)
    }

    /// For a count or letters, the two lowest bits give the variant. They are 0 in the hash of any
    /// other value. A digest of 0 means no value.
    pub(crate) fn digest(&self) -> u64 {
        match self {
            Self::Count(count) => count.unsigned_abs() << 3 | u64::from(*count < 0) << 2 | 1,
            Self::Register(None) => 2,
            Self::Register(Some(element)) => match element.letter_index() {
                Some(index) => (index + 1) << 2 | 2,
                None => self.hashed(2, &[*element]),
            },
            Self::Set(elements) => {
                let add = |bits: u64, it: &Element| Some(bits | 4 << it.letter_index()?);
                let letters = elements.iter().try_fold(3, add);
                letters.unwrap_or_else(|| self.hashed(3, elements))
            }
        }
    }

    fn hashed(&self, variant: u64, elements: &[Element]) -> u64 {
        let bytes = elements
            .iter()
            .flat_map(|element| element.0.bytes().chain([0]));
        let digest = bytes.fold(mix(variant), |hash, byte| mix(hash ^ u64::from(byte))) << 3 | 4;
        names()
            .entry(digest)
            .or_insert_with(|| self.abridged(MAX_NAME));
        digest
    }

    /// The name of the value with this digest.
    pub(crate) fn name_in(digest: u64) -> Option<String> {
        let content = digest >> 2;
        let value = match digest & 3 {
            1 if content & 1 == 0 => Self::Count((content >> 1) as i64),
            1 => Self::Count(-((content >> 1) as i64)),
            2 => Self::Register((content as usize).checked_sub(1).map(Element::letter)),
            3 => {
                let indices = (0..LETTERS.len()).filter(|it| content >> it & 1 == 1);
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

    /// Its short form: a long set shows only its first elements.
    pub(crate) fn brief(&self) -> String {
        self.abridged(MAX_BRIEF)
    }

    /// Its name, in which an ellipsis replaces the elements of a set beyond `width` characters.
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
