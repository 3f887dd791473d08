//! The values that proposers propose, and their integer encoding in `Label::digest`.
//!
//! A value must fit into a trace label beside its proposer, so it is stored as an integer code.
//! Single letters have fixed codes. Any other value is hashed, and its name is kept in a global
//! table for display.

use litemap::LiteMap;
use quorumscope_engine::base::rng::mix;
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::primitives::operation::WrittenValue;
use quorumscope_engine::{t, text};
use std::sync::{Mutex, MutexGuard, PoisonError};

const LETTERS: &str = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
/// The bits of a digest that hold the proposer. The others hold the value.
const PROPOSER_BITS: u64 = 0xffff << 8;
/// The bit that is set in every hashed code.
const HASHED: u64 = 0x80;

/// A value: a whole number, a short text, or the no-op that fills a gap.
///
/// Nodes compare only its code: 0 for the no-op, 1 to 26 for a letter, and else a hash of its name.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Value(pub(super) u64);

/// Locks the table that maps the codes of hashed values to their names. The table is used only for
/// display.
fn names() -> MutexGuard<'static, LiteMap<u64, &'static str>> {
    static NAMES: Mutex<LiteMap<u64, &'static str>> = Mutex::new(LiteMap::new());
    NAMES.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Value {
    pub(super) const NO_OP: Self = Self(0);

    /// Reads the value of a `propose` action. A single letter is converted to upper case.
    pub(super) fn of(args: &Args) -> Option<Self> {
        let name = WrittenValue::of(args)?.to_string();
        if let [letter @ (b'A'..=b'Z' | b'a'..=b'z')] = name.as_bytes() {
            return Some(Self((letter.to_ascii_uppercase() - b'A' + 1).into()));
        }
        // Setting the bit `HASHED` keeps a hash from colliding with the code of a letter or the
        // no-op.
        let hash = (name.bytes()).fold(0, |hash, byte| mix(hash ^ u64::from(byte)));
        let value = Self::in_digest(hash | HASHED);
        names().entry(value.0).or_insert_with(|| name.leak());
        Some(value)
    }

    pub(super) const fn in_digest(digest: u64) -> Self {
        Self(digest & !PROPOSER_BITS)
    }

    /// Returns the value's name as reports write it.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self.0 {
            0 => text!("no-op"),
            letter @ 1..=26 => &LETTERS[letter as usize - 1..letter as usize],
            code => names().get(&code).copied().unwrap_or("?"),
        }
    }

    /// Returns the value's name as the page shows it. Only the no-op is translated.
    pub(super) fn shown(self) -> &'static str {
        match self {
            Self::NO_OP => t(self.name()),
            _ => self.name(),
        }
    }

    /// Returns the value as an integer, where a letter counts as its position in the alphabet.
    /// Returns `None` for other text.
    pub(super) fn number(self) -> Option<i64> {
        match self.0 & HASHED {
            0 => self.0.try_into().ok(),
            _ => self.name().parse().ok(),
        }
    }
}
