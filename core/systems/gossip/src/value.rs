//! The value that a replica returns to a read, and its encoding in `Label::digest`.

use quorumscope_engine::model::protocol::Label;
use std::fmt;

pub(crate) const LETTERS: &[&str] = &[
    "A", "B", "C", "D", "E", "F", "G", "H", "I", "J", "K", "L", "M", "N", "O", "P", "Q", "R", "S",
    "T", "U", "V", "W", "X", "Y", "Z",
];

/// The content of a register or an element of a set: an index into [`LETTERS`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Letter(pub(crate) u8);

impl Letter {
    pub(crate) fn named(name: &str) -> Option<Self> {
        Some(Self(LETTERS.iter().position(|it| *it == name)? as u8))
    }

    pub(crate) fn name(self) -> &'static str {
        LETTERS.get(usize::from(self.0)).unwrap_or(&"?")
    }

    /// Its bit in a [`Value::Set`].
    pub(crate) const fn bit(self) -> u32 {
        1 << self.0
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Value {
    Count(i64),
    Register(Option<Letter>),
    Set(u32),
}

impl Value {
    /// The two lowest bits give the variant; a digest of 0 means no value.
    pub(crate) fn digest(self) -> u64 {
        match self {
            Self::Count(count) => count.unsigned_abs() << 3 | u64::from(count < 0) << 2 | 1,
            Self::Register(letter) => letter.map_or(0, |it| u64::from(it.0) + 1) << 2 | 2,
            Self::Set(bits) => u64::from(bits) << 2 | 3,
        }
    }

    pub(crate) fn in_digest(digest: u64) -> Option<Self> {
        let content = digest >> 2;
        Some(match digest & 3 {
            1 if content & 1 == 0 => Self::Count((content >> 1) as i64),
            1 => Self::Count(-((content >> 1) as i64)),
            2 => Self::Register((content as u8).checked_sub(1).map(Letter)),
            3 => Self::Set(content as u32),
            _ => return None,
        })
    }

    pub(crate) fn label(self) -> Label {
        Label {
            digest: self.digest(),
            ..Label::default()
        }
    }

    pub(crate) fn to_json(self) -> serde_json::Value {
        match self {
            Self::Count(count) => count.into(),
            Self::Register(letter) => letter.map(Letter::name).into(),
            Self::Set(bits) => elements(bits).into(),
        }
    }
}

fn elements(bits: u32) -> Vec<&'static str> {
    let all = (0..LETTERS.len() as u8).map(Letter);
    all.filter(|it| bits & it.bit() != 0)
        .map(Letter::name)
        .collect()
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::Count(count @ ..0) => write!(f, "−{}", count.unsigned_abs()),
            Self::Count(count) => write!(f, "{count}"),
            Self::Register(letter) => f.write_str(letter.map_or("⊥", Letter::name)),
            Self::Set(bits) => write!(f, "{{{}}}", elements(bits).join(",")),
        }
    }
}
