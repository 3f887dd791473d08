//! The search's tokeniser, which splits text into words and normalises letter case, accents and
//! plurals.

use std::ops::Range;

/// Returns the normalised words of a text, each with its byte range.
pub(crate) fn placed(text: &str) -> Vec<(Range<usize>, String)> {
    let mut words = Vec::new();
    let mut start = 0;
    for piece in text.split_inclusive(|letter: char| !letter.is_alphanumeric()) {
        let word = piece.trim_end_matches(|letter: char| !letter.is_alphanumeric());
        if !word.is_empty() {
            words.push((start..start + word.len(), normal(word)));
        }
        start += piece.len();
    }
    words
}

/// Returns the normalised words of a text.
pub(crate) fn normalized_words(text: &str) -> Vec<String> {
    placed(text).into_iter().map(|(_, word)| word).collect()
}

/// Converts a word to lower case, and removes the accents of German and Spanish.
pub(super) fn folded(word: &str) -> String {
    let letters = word.chars().flat_map(char::to_lowercase);
    let plain = letters.map(|letter| match letter {
        'á' | 'ä' => 'a',
        'é' => 'e',
        'í' => 'i',
        'ó' | 'ö' => 'o',
        'ú' | 'ü' => 'u',
        'ñ' => 'n',
        other => other,
    });
    plain.collect()
}

/// Normalises a word: lower case without accents, "iza" for the British "isa", and no regular
/// plural ending.
pub(super) fn normal(word: &str) -> String {
    let word = folded(word).replace("isa", "iza");
    // The first matching ending applies. The entry for `ss` keeps a word such as "loss" from losing
    // its last letter.
    let singular = [
        ("ies", "y"),
        ("sses", "ss"),
        ("shes", "sh"),
        ("ss", "ss"),
        ("s", ""),
    ]
    .iter()
    .find_map(|(plural, singular)| Some(word.strip_suffix(plural)?.to_owned() + singular));
    singular.filter(|stem| stem.len() > 2).unwrap_or(word)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn case_accents_plurals_and_punctuation_do_not_count() {
        assert_eq!(
            normalized_words("Retries, CRASHES; réplicas"),
            normalized_words("retry crash replica")
        );
        assert_eq!(
            normalized_words("2f+1 synchronisation"),
            normalized_words("2f + 1 synchronization")
        );
        assert_eq!(normalized_words("loss OS"), ["loss", "os"]);
        assert_eq!(placed("¿Qué es?")[0], (2..6, "que".into()));
    }
}
