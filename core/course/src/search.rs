//! Looks up glossary terms, systems, presets, chapters and settings by name.
//!
//! The lookup matches English and the current language, and tolerates synonyms, plurals and typos.
//! Each result is graded by a [`Match`]. Presets and settings are only found for the systems that
//! are registered.
//!
//! The page's search box accepts whole sentences, and uses the ranking in [`sentence`] instead.

mod bm25;
pub mod companions;
mod documents;
pub mod primer;
pub mod sentence;
mod stems;
#[cfg(test)]
mod tests;
pub(crate) mod words;

use crate::chapters;
use crate::glossary::{self, Term};
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::registry;
use quorumscope_engine::text::language::t;
use quorumscope_systems::{self as systems, Listed};
use std::borrow::Borrow;
use std::cmp::Reverse;

/// The maximum length of a query, in characters. The rest is ignored.
pub const MAX_QUERY: usize = 100;
/// Stop words, which are ignored in queries and names.
const FILLERS: [&str; 14] = [
    "a", "an", "and", "the", "of", "in", "what", "is", "der", "die", "und", "el", "la", "de",
];

/// Something that a search can find.
#[derive(Clone, Copy, Debug)]
pub enum SearchEntry {
    /// A glossary term.
    Term(&'static Term),
    /// A system.
    System(&'static Listed),
    /// A chapter of the course, by its index.
    Chapter(usize),
    /// A preset of a system.
    Preset(&'static Listed, &'static Preset),
    /// A setting of a system.
    Setting(&'static Listed, &'static Parameter),
}

/// How well an entry matches, from worst to best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Match {
    /// The entry's description contains the query's words.
    Mention,
    /// A name of the entry contains the query's words with a typo, or is part of the query.
    Similar,
    /// A name of the entry contains the query's words.
    Partial,
    /// A name of the entry equals the query except for a typo.
    Typo,
    /// A name of the entry equals the query.
    Exact,
}

impl SearchEntry {
    /// Returns the entry's English title and description.
    #[must_use]
    pub fn texts(self) -> (&'static str, &'static str) {
        match self {
            Self::Term(term) => (term.name, term.definition),
            Self::System(system) => (system.title, system.question),
            Self::Chapter(index) => {
                let chapter = chapters::LISTED.get(index);
                chapter.map_or(("", ""), |chapter| (chapter.title, chapter.summary))
            }
            Self::Preset(_, preset) => (preset.title, preset.story),
            Self::Setting(_, parameter) => (parameter.title, parameter.description),
        }
    }

    fn names(self) -> Vec<&'static str> {
        let title = self.texts().0;
        match self {
            Self::Term(term) => term.names().chain([term.id]).collect(),
            Self::System(system) => vec![title, t(title), system.name],
            Self::Setting(_, parameter) => vec![title, t(title), parameter.name],
            Self::Preset(_, preset) => vec![title, t(title), preset.name],
            Self::Chapter(_) => vec![title, t(title)],
        }
    }
}

/// An entry with the normalized words of its names and of its description.
struct Indexed {
    entry: SearchEntry,
    names: Vec<Phrase>,
    words: Vec<String>,
}

impl Indexed {
    fn new(entry: SearchEntry) -> Self {
        let (title, text) = entry.texts();
        let mut names = entry.names();
        let mut texts = vec![title, t(title), text, t(text)];
        // In English, a text and its translation are equal.
        names.dedup();
        texts.dedup();
        Self {
            entry,
            names: names.into_iter().map(Phrase::new).collect(),
            words: words::normalized_words(&texts.join(" ")),
        }
    }

    /// Rates the entry against a query. Returns the best match, and the difference in word count
    /// between the matching name and the query.
    fn rate(&self, query: &Phrase) -> Option<(Match, Reverse<usize>)> {
        let by_name = self.names.iter().filter_map(|name| {
            let difference = name.words.len().abs_diff(query.words.len());
            Some((of_name(query, name)?, Reverse(difference)))
        });
        by_name.max().or_else(|| {
            let has = |word: &String| self.words.iter().any(|candidate| begins(candidate, word));
            let has_all = query.words.iter().all(has);
            has_all.then_some((Match::Mention, Reverse(0)))
        })
    }
}

/// Returns all entries that match, best first. Among equal matches, terms come first and settings
/// last.
#[must_use]
pub fn find(query: &str) -> Vec<(SearchEntry, Match)> {
    find_in(entries().map(Indexed::new), query)
}

fn find_in(
    index: impl Iterator<Item = impl Borrow<Indexed>>,
    query: &str,
) -> Vec<(SearchEntry, Match)> {
    let query = Phrase::new(&query.chars().take(MAX_QUERY).collect::<String>());
    if query.words.is_empty() {
        return Vec::new();
    }
    let rated =
        index.filter_map(|indexed| Some((indexed.borrow().entry, indexed.borrow().rate(&query)?)));
    let mut found: Vec<_> = rated.collect();
    found.sort_by_key(|(entry, (grade, closeness))| {
        Reverse((*grade, matches!(entry, SearchEntry::Term(_)), *closeness))
    });
    let graded = found.into_iter().map(|(entry, (grade, _))| (entry, grade));
    graded.collect()
}

/// Returns everything that the lookup can find.
fn entries() -> impl Iterator<Item = SearchEntry> {
    let presets = systems::LISTED.iter().flat_map(|system| {
        let presets = registry::system(system.name).presets().iter();
        presets.map(move |preset| SearchEntry::Preset(system, preset))
    });
    let settings = systems::LISTED.iter().flat_map(|system| {
        let spec = systems::find(system.name).into_iter();
        let parameters = spec.flat_map(|spec| spec.parameters.iter().chain(spec.workload));
        let titled = parameters.filter(|parameter| !parameter.title.is_empty());
        titled.map(move |parameter| SearchEntry::Setting(system, parameter))
    });
    glossary::terms()
        .map(SearchEntry::Term)
        .chain(systems::LISTED.iter().map(SearchEntry::System))
        .chain((0..chapters::LISTED.len()).map(SearchEntry::Chapter))
        .chain(presets)
        .chain(settings)
}

/// The significant words of a name or query.
struct Phrase {
    words: Vec<String>,
    /// The words without spaces, so that "map reduce" matches "MapReduce".
    joined: String,
}

impl Phrase {
    fn new(text: &str) -> Self {
        let mut words = words::normalized_words(text);
        words.retain(|word| !FILLERS.contains(&word.as_str()));
        let joined = words.concat();
        Self { words, joined }
    }
}

/// Grades how well a query matches one name, or returns `None` if it does not match.
fn of_name(query: &Phrase, name: &Phrase) -> Option<Match> {
    let joined_query = &query.joined;
    let joined_name = &name.joined;
    let query = &query.words;
    let name = &name.words;
    let each = |fits: fn(&str, &str) -> bool| {
        let has = |word: &String| name.iter().any(|name_word| fits(name_word, word));
        query.iter().all(has)
    };
    if joined_query == joined_name {
        Some(Match::Exact)
    } else if each(|name_word, word| name_word.starts_with(word)) {
        Some(Match::Partial)
    } else if is_typo(joined_name, joined_query) {
        Some(Match::Typo)
    } else {
        // A name may also be part of the query: "Gossip protocol" asks for "Gossip".
        let is_within_query =
            !name.is_empty() && name.iter().all(|name_word| query.contains(name_word));
        let is_similar = is_within_query
            || each(|name_word, word| begins(name_word, word) || is_typo(name_word, word));
        is_similar.then_some(Match::Similar)
    }
}

/// Returns whether `word` equals `known`, or is a prefix of it with more than three letters.
fn begins(known: &str, word: &str) -> bool {
    known == word || word.len() > 3 && known.starts_with(word)
}

/// Returns whether `word` could be a misspelling of `known`. One edit is allowed from five letters
/// on, and two from ten. A transposition counts as one edit.
fn is_typo(known: &str, word: &str) -> bool {
    let max_edits = (word.len() / 5).min(2);
    known.len().abs_diff(word.len()) <= max_edits && strsim::osa_distance(known, word) <= max_edits
}
