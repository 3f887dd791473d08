//! Finds glossary terms in running text, so that the page can link them to their definitions.
//!
//! [`Mentions`] indexes every name and synonym by its normalised words. A search walks through the
//! words of a text, and at each position takes the longest sequence of words that is in the index.

use super::{Term, terms};
use crate::search::words;
use std::collections::BTreeMap;
use std::ops::Range;

/// The maximum number of words in a term's name.
const MAX_WORDS: usize = 6;
/// The terms that are never linked. Each occurs in nearly every sentence or is also an everyday
/// word, so a link would be noise.
const UNLINKED: &[&str] = &[
    "node",
    "client",
    "server",
    "replica",
    "validator",
    "resource",
    "site",
    "cache",
    "rpc",
    "dependency",
    "primary",
    "view",
];

/// An index of the terms' names, built for the current UI language.
#[derive(Debug)]
pub struct Mentions(BTreeMap<String, (&'static str, &'static Term)>);

impl Default for Mentions {
    fn default() -> Self {
        let mut index = BTreeMap::new();
        for term in terms().filter(|term| !UNLINKED.contains(&term.id)) {
            for name in term.names() {
                let key = words::normalized_words(name).join(" ");
                index.entry(key).or_insert((name, term));
            }
        }
        Self(index)
    }
}

impl Mentions {
    /// Returns the byte range of the first mention of each term in `text`, in order. Where names
    /// overlap, the longest name wins.
    #[must_use]
    pub fn find(&self, text: &str) -> Vec<(Range<usize>, &'static Term)> {
        let words = words::placed(text);
        let mut found = Vec::<(_, &Term)>::new();
        let mut remaining = words.as_slice();
        while !remaining.is_empty() {
            let mut lengths = (1..=MAX_WORDS.min(remaining.len())).rev();
            let longest =
                lengths.find_map(|length| Some((length, self.at(text, &remaining[..length])?)));
            // Skip past the name that was found, or else past one word.
            remaining = &remaining[longest.as_ref().map_or(1, |(length, _)| *length)..];
            if let Some((_, (range, term))) = longest
                && found.iter().all(|(_, known)| known.id != term.id)
            {
                found.push((range, term));
            }
        }
        found
    }

    /// Returns the term that exactly these words name, with the words' byte range in `text`.
    fn at(
        &self,
        text: &str,
        words: &[(Range<usize>, String)],
    ) -> Option<(Range<usize>, &'static Term)> {
        let key: Vec<&str> = words.iter().map(|(_, word)| word.as_str()).collect();
        let (name, term) = self.0.get(&key.join(" "))?;
        let range = words.first()?.0.start..words.last()?.0.end;
        let written = &text[range.clone()];
        // A name with inner capitals must match in case: "CAP" and "PreVote" are terms, but "cap"
        // and "prevote" are other words. A name also never spans two sentences or clauses.
        let is_case_sensitive = name.chars().all(|letter| letter.is_ascii_alphabetic())
            && name
                .chars()
                .skip(1)
                .any(|letter| letter.is_ascii_uppercase());
        let fits = !written.contains(['.', ',', ':', ';'])
            && (!is_case_sensitive || written.starts_with(name));
        fits.then_some((range, term))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_with_inner_capitals_is_found_only_as_it_is_written() {
        let count = |text| Mentions::default().find(text).len();
        assert_eq!(["PreVote", "prevote", "PREVOTE"].map(count), [1, 0, 0]);
    }

    #[test]
    fn terms_are_found_once_by_any_name_and_by_the_longest() {
        let text = "A cap on each node. Vector clocks beat a cache stampede; \
            a vector clock is no split, brain or CAP.";
        let found = Mentions::default().find(text);
        let found = found
            .iter()
            .map(|(place, term)| (&text[place.clone()], term.name));
        assert_eq!(
            found.collect::<Vec<_>>(),
            [
                ("Vector clocks", "Vector clock"),
                ("cache stampede", "Thundering herd"),
                ("CAP", "CAP theorem")
            ]
        );
    }
}
