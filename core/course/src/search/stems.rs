//! Reduces a text to the stems of the words that bear on its topic.
//!
//! The [`Analyzer`] splits a text into words, drops the stop words, and stems the rest with
//! Snowball. A user may type English or the page's language, so the analyser has a stemmer for
//! each. The word lists below are translated like any other text, which gives each language its own
//! lists.

use super::words;
use frostem::Algorithm;
use quorumscope_engine::text;
use quorumscope_engine::text::language::t;

/// Words of a sentence that say nothing about its topic. A translation lists those of its language.
const STOP_WORDS: &str = text!(
    "a about actually after all also an and any are as at be but by can cannot \
    could did do does doesn don even for from get happen has have how i if in instead is isn it its \
    just many me my need needed no not of on only or really s should so t than that the their them \
    then there they this to up use was we what when where whether which while who why will with \
    would you"
);

/// The words that only frame a question. A translation lists those of its language.
const QUESTION_WORDS: &str = text!(
    "between come difference exactly explain explained go goes happen mean meaning require \
    understand understanding versus vs work"
);

/// Groups of synonyms, separated by commas. Each group has a word that the texts use, followed by
/// everyday words for it. A translation lists the groups of its language.
const EVERYDAY_WORDS: &str = text!(
    "crash die dead down offline, outage offline, restart back reboot, message packet, \
    drop discard, node machine computer, core multicore, operating OS, traitor liar malicious, \
    intersection overlap, stale old outdated, proof prove, misbehaviour cheat, \
    two 2, three 3, four 4, five 5, six 6, seven 7"
);

/// Reduces the lower-case words of one language to stems without accents.
#[derive(Clone, Copy)]
pub(super) struct Stemmer(Algorithm);

impl Stemmer {
    pub(super) fn stem(self, word: &str) -> String {
        let snowball = frostem::Stemmer::new(self.0);
        match self.0 {
            // Snowball knows neither British spelling nor plurals such as "RPCs".
            Algorithm::English => snowball.stem(&words::normal(word)).into_owned(),
            // The other languages' rules match whole suffixes with their accents, such as "-adores"
            // and "-ió", so remove the accents only after stemming.
            _ => words::folded(&snowball.stem(word)),
        }
    }
}

/// Turns texts into stems, in English and in the page's language.
pub(super) struct Analyzer {
    pub(super) english: Stemmer,
    /// The stemmer of the page's language.
    pub(super) own: Stemmer,
    /// The stop words of both languages, sorted for binary search.
    stop_words: Vec<String>,
    /// The stems of each group of [`EVERYDAY_WORDS`].
    everyday: Vec<Vec<String>>,
}

impl Analyzer {
    /// Creates an analyser for English and for the language with this code.
    pub(super) fn new(language: &str) -> Self {
        let own = match language {
            "de" => Algorithm::German,
            "es" => Algorithm::Spanish,
            _ => Algorithm::English,
        };
        let mut stop_words = words::normalized_words(
            &[STOP_WORDS, QUESTION_WORDS, t(STOP_WORDS), t(QUESTION_WORDS)].join(" "),
        );
        stop_words.sort();
        let mut analyzer = Self {
            english: Stemmer(Algorithm::English),
            own: Stemmer(own),
            stop_words,
            everyday: Vec::new(),
        };
        for (groups, stemmer) in [
            (EVERYDAY_WORDS, analyzer.english),
            (t(EVERYDAY_WORDS), analyzer.own),
        ] {
            for group in groups.split(',') {
                analyzer.everyday.push(analyzer.stems(group, stemmer));
            }
        }
        analyzer
    }

    /// Returns the stems that the texts use in place of an everyday word with these stems, such as
    /// "crash" for "dies".
    pub(super) fn terms_for(&self, stems: &[String]) -> Vec<&String> {
        let groups = self.everyday.iter().filter_map(|group| group.split_first());
        groups
            .filter(|(_, words)| words.iter().any(|word| stems.contains(word)))
            .map(|(term, _)| term)
            .collect()
    }

    /// Returns the lower-case words of a text, without its stop words. "3f + 1" is kept as one
    /// word, so that it does not match "f + 1".
    pub(super) fn words(&self, text: &str) -> Vec<String> {
        let is_count =
            |word: &str| ["f", "m", "t"].contains(&word.trim_start_matches(char::is_numeric));
        let mut result: Vec<String> = Vec::new();
        for (range, _) in words::placed(text) {
            let word = String::from_iter(text[range].chars().flat_map(char::to_lowercase));
            match result.last_mut() {
                Some(previous) if word == "1" && is_count(previous) => previous.push_str("+1"),
                _ => result.push(word),
            }
        }
        // Drop single letters, except those of a quorum formula.
        result.retain(|word| {
            (word.len() > 1 || "fnrw0123456789".contains(word))
                && !self.is_stop_word(&words::normal(word))
        });
        result
    }

    pub(super) fn is_stop_word(&self, word: &String) -> bool {
        self.stop_words.binary_search(word).is_ok()
    }

    /// Returns the stop words that occur in a text.
    pub(super) fn stop_words_in(&self, text: &str) -> Vec<String> {
        let mut found = words::normalized_words(text);
        found.retain(|word| self.is_stop_word(word));
        found
    }

    pub(super) fn stems(&self, text: &str, stemmer: Stemmer) -> Vec<String> {
        self.words(text)
            .iter()
            .map(|word| stemmer.stem(word))
            .collect()
    }

    /// Returns the stems of each English text, and the stems of its translation if it has one.
    pub(super) fn in_both<'a>(&self, texts: impl IntoIterator<Item = &'a str>) -> Vec<Vec<String>> {
        let mut stem_lists = Vec::new();
        for english in texts {
            stem_lists.push(self.stems(english, self.english));
            stem_lists.extend((t(english) != english).then(|| self.stems(t(english), self.own)));
        }
        stem_lists.retain(|stems| !stems.is_empty());
        stem_lists
    }
}
