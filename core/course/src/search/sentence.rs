//! The page's search, which accepts a word or a whole sentence.
//!
//! A single ranking covers terms, systems, presets, settings, chapters, steps, common questions,
//! sections of the primer, the manual and the gallery of figures.
//!
//! The query is reduced to stems, and each document is scored by BM25F. The score is then
//! multiplied by factors, which favour a document that the query names, that is about the right
//! system, or that explains rather than only shows. Finally a few rules reorder the first results,
//! so that they include both a definition and an example.

use super::bm25::{Index, Word};
use super::companions::Companion;
use super::documents::{self, Name, SearchDocument, SystemNames};
use super::primer::PrimerSection;
use super::stems::Analyzer;
use super::words::{self, normal};
use super::{Indexed, MAX_QUERY, Match, Phrase, SearchEntry, entries};
use crate::curriculum::Curriculum;
use crate::glossary::questions::Question;
use crate::glossary::{Term, terms};
use quorumscope_engine::text;
use quorumscope_engine::text::language::t;
use std::cell::RefCell;
use std::cmp::Reverse;

/// Sets the lowest score that is listed, as a share of the best score. At most `MAX_HITS` results
/// are listed.
const MIN_SHARE: f32 = 0.2;
const MAX_HITS: usize = 60;

/// The least fit of a system's name to a document that is about that system, even if the document
/// lacks the name.
const IMPLIED: f32 = 0.6;

/// The subject of every document. Beside other words in a query, it is ignored.
const SUBJECT: &str = text!("Distributed system");

/// A result that shows an answer may take the second place from a result that scores up to this
/// many times as much.
const MAX_LEAD: f32 = 3.0;

/// The weight of a noun that names a topic, such as "clock", relative to the words that ask about
/// it. The whole name of a system has its own factor instead.
const TOPIC_NOUN: f32 = 2.0;
/// The weight of "algorithm" and "n", which are part of names but fit most systems.
const GENERIC_NOUN: f32 = 0.25;

/// The number of first results that count as being in sight.
const IN_SIGHT: usize = 3;

/// The factors on a document's score.
mod factor {
    /// The query is a name of the document.
    pub(super) const NAME: f32 = 4.0;
    /// The query contains a name of the document that has several words.
    pub(super) const PHRASE: f32 = 1.25;
    /// The query names a system, and the document is about that system.
    pub(super) const SYSTEM: f32 = 1.5;
    /// The query names no system, and the document is about the system on the screen.
    pub(super) const ON_SCREEN: f32 = 1.3;
    /// A definition or a section of the primer contains the query word for word.
    pub(super) const QUOTED: f32 = 3.0;
    /// The document is a definition, a section of the primer or an answer, which explains more than
    /// a run. A setting explains less, and gets `SETTING`.
    ///
    /// This factor exceeds the product of [`ON_SCREEN`] and [`INTRODUCES`], which is the most that
    /// a run gets for a query that is not its name.
    pub(super) const EXPLAINS: f32 = 1.6;
    pub(super) const SETTING: f32 = 0.6;
    /// The document is the simplest run of a topic, or a section that the query names. Either
    /// should precede the variants.
    pub(super) const INTRODUCES: f32 = 1.2;
    /// Replaces [`EXPLAINS`] for a term if the query is the term's name. `TOPIC` likewise replaces
    /// [`INTRODUCES`] for a run, so the definition leads and the simplest run follows.
    pub(super) const DEFINES: f32 = 2.4;
    pub(super) const TOPIC: f32 = 1.8;
}

/// Something that the search for a sentence finds.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Hit {
    /// An entry that matches the whole query.
    Entry(SearchEntry, Match),
    /// An entry that matches only some of the query's words.
    Related(SearchEntry),
    /// A common question.
    Question(&'static Question),
    /// A step of the course, by the index of its chapter and its index in that chapter.
    Step(usize, usize),
    /// A section of the primer, or its opening.
    Primer(PrimerSection),
    /// The manual or the gallery of figures.
    Companion(Companion),
}

impl Hit {
    /// Returns whether this result shows a specific answer, rather than defining a word or leading
    /// to a whole subject.
    const fn shows(self) -> bool {
        match self {
            Self::Entry(entry, _) | Self::Related(entry) => {
                matches!(entry, SearchEntry::Preset(..))
            }
            Self::Question(_) | Self::Step(..) | Self::Primer(_) => true,
            Self::Companion(_) => false,
        }
    }
}

/// Returns the results for an English query, best first. Steps are found only if the `course` is
/// given.
#[must_use]
pub fn find(query: &str, course: Option<&Curriculum>) -> Vec<Hit> {
    find_in("en", query, course, None)
}

/// Searches as [`find`] does, for a page in the language with this code. Results about the system
/// `on_screen` are preferred, unless the query itself names a system.
#[must_use]
pub fn find_in(
    language: &str,
    query: &str,
    course: Option<&Curriculum>,
    on_screen: Option<&str>,
) -> Vec<Hit> {
    thread_local! {
        static LATEST: RefCell<Option<(String, Catalogue)>> = const { RefCell::new(None) };
    }
    // Systems, translations and the course arrive while the user types, so rebuild the cached index
    // whenever this summary of the contents changes.
    let translated_length: usize = entries().map(|entry| t(entry.texts().1).len()).sum();
    let cache_key = format!(
        "{language} {translated_length} {}",
        course.map_or("", |course| &course.title)
    );
    LATEST.with_borrow_mut(|latest| {
        latest.take_if(|(cached_key, _)| *cached_key != cache_key);
        let (_, catalogue) =
            latest.get_or_insert_with(|| (cache_key, Catalogue::new(language, course)));
        catalogue.find(&String::from_iter(query.chars().take(MAX_QUERY)), on_screen)
    })
}

/// All documents with their index, for one language.
struct Catalogue {
    analyzer: Analyzer,
    systems: SystemNames,
    documents: Vec<SearchDocument>,
    index: Index,
}

/// A query that has been reduced to stems and looked up in the index.
struct SearchQuery {
    /// For each word, its stems in English and in the page's language.
    stems: Vec<[String; 2]>,
    /// The query's distinct words that occur in some document.
    words: Vec<Word>,
    stop_words: Vec<String>,
    /// The systems that the query names.
    systems: Vec<&'static str>,
    /// The query from its first significant word on, including stop words, if that part has several
    /// words.
    wording: Option<String>,
}

impl SearchQuery {
    fn contains(&self, name: &Name) -> bool {
        !name.is_empty() && self.position(name).is_some()
    }

    /// Returns the index of the query's word at which a name begins. The name must not be empty.
    fn position(&self, name: &Name) -> Option<usize> {
        self.stems.windows(name.len()).position(|part| {
            part.iter()
                .zip(name)
                .all(|(stems, name_stem)| stems.contains(name_stem))
        })
    }

    /// Returns the score of the document at `index`, and the share of the query that it contains,
    /// with each word weighted by its rarity.
    fn score(
        &self,
        index: usize,
        document: &SearchDocument,
        on_screen: Option<&str>,
    ) -> (f32, f32) {
        let sum = |of: &dyn Fn(f32) -> f32| {
            self.words
                .iter()
                .map(|word| word.rarity * of(word.fits[index]))
                .sum::<f32>()
        };
        // A fit lies between 0 and 1, so rounding it up tells whether the document has the word at
        // all.
        let coverage = sum(&f32::ceil) / sum(&|_| 1.0);
        let longest_name = document
            .names
            .iter()
            .filter(|name_factor| {
                self.contains(name_factor) && document.is_whole(name_factor, &self.stop_words)
            })
            .map(Vec::len)
            .max();
        let is_name = longest_name == Some(self.stems.len());
        let name_factor = match longest_name {
            _ if is_name => factor::NAME,
            Some(2..) if self.systems.is_empty() => factor::PHRASE,
            _ => 1.0,
        };
        let kind_factor = match document.hit {
            Hit::Related(SearchEntry::Term(_)) if is_name => factor::DEFINES,
            Hit::Primer(_) if is_name => factor::INTRODUCES,
            Hit::Related(SearchEntry::Term(_))
            | Hit::Question(_)
            | Hit::Primer(_)
            | Hit::Companion(_) => factor::EXPLAINS,
            Hit::Related(SearchEntry::Setting(..)) => factor::SETTING,
            _ if document.is_simplest && is_name => factor::TOPIC,
            _ if document.is_simplest => factor::INTRODUCES,
            _ => 1.0,
        };
        let is_quoted = |wording: &String| document.wording.contains(wording);
        let quote_factor =
            if coverage > 0.0 && !is_name && self.wording.as_ref().is_some_and(is_quoted) {
                factor::QUOTED
            } else {
                1.0
            };
        let factors =
            name_factor * kind_factor * quote_factor * self.system_factor(document, on_screen);
        (sum(&|fit| fit) * coverage.sqrt() * factors, coverage)
    }

    /// Returns the factor for the systems that a document is about.
    fn system_factor(&self, document: &SearchDocument, on_screen: Option<&str>) -> f32 {
        let is_about = |system: &str| document.systems.contains(&system);
        if self.systems.iter().copied().any(is_about) {
            factor::SYSTEM
        } else if self.systems.is_empty() && on_screen.is_some_and(is_about) {
            factor::ON_SCREEN
        } else {
            1.0
        }
    }
}

impl Catalogue {
    fn new(language: &str, course: Option<&Curriculum>) -> Self {
        let analyzer = Analyzer::new(language);
        let systems = SystemNames::new(&analyzer);
        let documents = documents::all(&analyzer, &systems, course);
        let index = Index::new(&Vec::from_iter(
            documents.iter().map(SearchDocument::fields),
        ));
        Self {
            analyzer,
            systems,
            documents,
            index,
        }
    }

    /// Returns the significant words of a query. An unknown word may be a term that was written as
    /// one word, such as "failstop", and is then split.
    fn words(&self, text: &str) -> Vec<String> {
        let analyzer = &self.analyzer;
        let letters =
            |name: &str| normal(&name.replace(|character: char| !character.is_alphanumeric(), ""));
        let mut words = Vec::new();
        for word in analyzer.words(text) {
            let stems = [analyzer.english, analyzer.own].map(|stemmer| stemmer.stem(&word));
            let mut names = terms().flat_map(Term::names);
            // Only for a word that is not in the index, look for a term with the same letters.
            let name = (!stems.iter().any(|stem| self.index.has(stem)))
                .then(|| names.find(|name| letters(name) == normal(&word)));
            words.extend(
                name.flatten()
                    .map_or(vec![word], |name| analyzer.words(name)),
            );
        }
        words
    }

    /// Returns whether a stem is part of some document's name. A text that only mentions
    /// "WordCount" must not hide the documents about a "word count".
    fn is_in_a_name(&self, stem: &String) -> bool {
        let mut names = self.documents.iter().flat_map(|document| &document.names);
        self.index.has(stem) && names.any(|name| name.contains(stem))
    }

    /// Returns the part of a query that a text may contain word for word, such as "wait for all" in
    /// "why not wait for all".
    fn wording(&self, text: &str) -> Option<String> {
        let all_words = words::normalized_words(text);
        let start = all_words
            .iter()
            .position(|word| !self.analyzer.is_stop_word(word))?;
        let quoted = &all_words[start..];
        (quoted.len() > 1).then(|| documents::wording(quoted))
    }

    /// Reduces a query to stems, finds the systems that it names, and weights its words.
    fn parse(&self, text: &str) -> SearchQuery {
        let analyzer = &self.analyzer;
        let stems = |word: &str| [analyzer.english, analyzer.own].map(|stemmer| stemmer.stem(word));
        let mut query = SearchQuery {
            stems: Vec::new(),
            words: Vec::new(),
            stop_words: analyzer.stop_words_in(text),
            systems: Vec::new(),
            wording: self.wording(text),
        };
        let mut rest = &self.words(text)[..];
        while let [first, ..] = rest {
            // Join two words if they form a name, so that "map reduce" finds "MapReduce".
            let joined = rest
                .get(..2)
                .map(|pair| stems(&pair.concat()))
                .filter(|[stem, _]| stem.len() > first.len() && self.is_in_a_name(stem));
            rest = &rest[1 + usize::from(joined.is_some())..];
            let word = joined.unwrap_or_else(|| stems(first));
            query.stems.push(word);
        }
        // Drop the subject that all documents share, unless the query consists of nothing else.
        for subject in analyzer.in_both([SUBJECT]) {
            if let Some(start) = query.position(&subject)
                && query.stems.len() > subject.len()
            {
                query.stems.drain(start..start + subject.len());
            }
        }
        query.systems = self.systems.named(|name| query.contains(name));
        // Look up each distinct word, and adjust its weight.
        let generic_stems = analyzer.in_both([text!("Algorithm"), "n"]).concat();
        for (index, stems) in query.stems.iter().enumerate() {
            let Some(mut word) = self
                .index
                .word(stems, &analyzer.terms_for(stems))
                .filter(|_| !query.stems[..index].contains(stems))
            else {
                continue;
            };
            // A document about a system need not repeat the system's name. Give it most of the
            // credit for that name, so that the other words decide.
            let named_systems = self
                .systems
                .named(|name| query.contains(name) && stems.iter().any(|stem| name.contains(stem)));
            for (fit, document) in word.fits.iter_mut().zip(&self.documents) {
                if document
                    .systems
                    .iter()
                    .any(|system| named_systems.contains(system))
                {
                    *fit = IMPLIED + (1.0 - IMPLIED) * *fit;
                }
            }
            if generic_stems.iter().any(|stem| stems.contains(stem)) {
                word.rarity *= GENERIC_NOUN;
            } else if named_systems.is_empty()
                && stems.iter().any(|stem| self.systems.has_noun(stem))
            {
                word.rarity *= TOPIC_NOUN;
            }
            query.words.push(word);
        }
        query
    }

    /// Ranks all documents for a query, and then adjusts the order of the first results.
    fn find(&self, text: &str, on_screen: Option<&str>) -> Vec<Hit> {
        let query = self.parse(text);
        let phrase = Phrase::new(text);
        let scored = self
            .documents
            .iter()
            .enumerate()
            .map(|(index, document)| (query.score(index, document, on_screen), document.hit));
        let mut found = Vec::from_iter(scored.filter(|((score, _), _)| *score > 0.0));
        // Positive floats have the same order as their bit patterns.
        found.sort_by_key(|((score, _), _)| Reverse(score.to_bits()));
        // The best score may include the factor for a name, which must not raise the threshold for
        // the others.
        let min_score = found
            .first()
            .map_or(0.0, |((best, _), _)| best * MIN_SHARE / factor::NAME);
        let best = found
            .into_iter()
            .take_while(|((score, _), _)| *score >= min_score)
            .take(MAX_HITS);
        let mut best = Vec::from_iter(best);
        bring_complete_match_into_sight(&mut best);
        let mut hits = Vec::from_iter(best.into_iter().map(|((score, coverage), hit)| match hit {
            Hit::Related(entry) => (
                score,
                graded(entry, &phrase, coverage >= 1.0 && query.words.len() > 1),
            ),
            other => (score, other),
        }));
        // Different names can share their stems. Move an exact match to the top, because Enter must
        // open the name that was typed.
        if let Some(exact) = hits.iter().position(|(_, hit)| match hit {
            Hit::Question(question) => Phrase::new(t(question.text)).joined == phrase.joined,
            _ => matches!(hit, Hit::Entry(SearchEntry::Term(_), Match::Exact)),
        }) {
            hits[..=exact].rotate_right(1);
        }
        // A second definition is of less use than something that shows the answer.
        if let Some(first_showing @ 2..) = hits.iter().position(|(_, hit)| hit.shows())
            && hits[1].0 <= hits[first_showing].0 * MAX_LEAD
        {
            hits[1..=first_showing].rotate_right(1);
        }
        let mut hits = Vec::from_iter(hits.into_iter().map(|(_, hit)| hit));
        bring_section_into_sight(&mut hits);
        hits
    }
}

/// Moves the best result that has all words of the query into sight, if explanations of only some
/// of the words have displaced it. Each result comes with its score and its share of the query.
fn bring_complete_match_into_sight(found: &mut [((f32, f32), Hit)]) {
    let complete = found.iter().position(|((_, coverage), _)| *coverage >= 1.0);
    let score = |position: usize| found[position].0.0;
    if let Some(position @ IN_SIGHT..) = complete
        && score(IN_SIGHT - 1) <= score(position) * factor::EXPLAINS
    {
        found[IN_SIGHT - 1..=position].rotate_right(1);
    }
}

/// If the best result is a term, moves the primer's section about that term into sight.
fn bring_section_into_sight(hits: &mut [Hit]) {
    let Some(&(Hit::Entry(SearchEntry::Term(term), _) | Hit::Related(SearchEntry::Term(term)))) =
        hits.first()
    else {
        return;
    };
    let is_terms_section =
        |hit: &Hit| matches!(hit, Hit::Primer(section) if term.is_shown_in(*section));
    if let Some(position @ IN_SIGHT..) = hits.iter().position(is_terms_section) {
        hits[IN_SIGHT - 1..=position].rotate_right(1);
    }
}

/// Returns whether a common question, a section of the primer or a companion page is among the
/// first results.
#[must_use]
pub fn has_answer(hits: &[Hit]) -> bool {
    let mut first = hits.iter().take(IN_SIGHT);
    first.any(|hit| matches!(hit, Hit::Question(_) | Hit::Primer(_) | Hit::Companion(_)))
}

/// Grades how closely an entry matches, so that the page can say when the first result is a weak
/// one. `has_whole_sentence` means that the entry has every word of a query of several words.
fn graded(entry: SearchEntry, phrase: &Phrase, has_whole_sentence: bool) -> Hit {
    match Indexed::new(entry).rate(phrase) {
        Some((grade, _)) if grade >= Match::Partial || !has_whole_sentence => {
            Hit::Entry(entry, grade)
        }
        _ if has_whole_sentence => Hit::Entry(entry, Match::Partial),
        _ => Hit::Related(entry),
    }
}

#[cfg(test)]
mod lecture_tests;
#[cfg(test)]
mod tests;
