//! Fits a name that begins with an article into a sentence.

use quorumscope_engine::text::template::capital;
use quorumscope_engine::{t, text};

/// The corrections of an article, by the word before it and the noun after it. They apply in order,
/// to whole words. A translation lists those of its language: for gender (`el réplica → la réplica`),
/// for case (`für der → für den`) and for contractions (`de el → del`).
const CORRECTIONS: &str = text!("articles" | "the the → the; the a → a");

/// Appends a phrase to the beginning of a sentence.
pub(super) fn append(text: &mut String, phrase: &str, is_capital: bool) {
    append_with(text, phrase, is_capital, t(CORRECTIONS));
}

pub(super) fn append_with(text: &mut String, phrase: &str, is_capital: bool, corrections: &str) {
    let last_word = match is_capital {
        true => text.len(),
        false => text.trim_end().rfind(' ').map_or(0, |space| space + 1),
    };
    let mut words = format!(" {}{phrase} ", text.split_off(last_word));
    for (wrong, right) in corrections
        .split("; ")
        .filter_map(|pair| pair.split_once(" → "))
    {
        // Punctuation has no space before it.
        let gap = if wrong.starts_with(':') { "" } else { " " };
        for [wrong, right] in [
            [wrong, right].map(String::from),
            [wrong, right].map(capital),
        ] {
            words = words.replace(&format!("{gap}{wrong} "), &format!("{gap}{right} "));
        }
    }
    let words = &words[1..words.len() - 1];
    match is_capital {
        true => text.push_str(&capital(words)),
        false => text.push_str(words),
    }
}
