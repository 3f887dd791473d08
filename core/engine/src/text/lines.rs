//! Breaks and shortens lines of text for pictures, in which no browser lays out the text.
//!
//! The caller supplies a function `fits`, which says whether a line is short enough. This module
//! therefore needs to know nothing about fonts.

use super::times;

/// Splits a text into the pieces between which a line may break. A piece is a word, or a number
/// with its unit.
fn words(text: &str) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    for word in text.split_ascii_whitespace() {
        let bare = word.trim_end_matches([',', '.', ';', ':', '?', '!', ')']);
        let is_unit = bare == "%" || times::UNITS.contains(&bare);
        match words.last_mut() {
            Some(number) if is_unit && number.ends_with(|last: char| last.is_ascii_digit()) => {
                number.extend([" ", word]);
            }
            _ => words.push(word.into()),
        }
    }
    words
}

/// Breaks a paragraph between words. A unit stays with its number, and a word that is longer than
/// a line stays whole.
#[must_use]
pub fn wrap_words(paragraph: &str, fits: &dyn Fn(&str) -> bool) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in words(paragraph) {
        match lines.last_mut() {
            Some(line) if fits(&format!("{line} {word}")) => line.extend([" ", &word]),
            _ => lines.push(word),
        }
    }
    lines
}

/// Like [`wrap_words`], but a word that is longer than a line is broken, and an empty paragraph
/// takes a line.
#[must_use]
pub fn wrap(paragraph: &str, fits: &dyn Fn(&str) -> bool) -> Vec<String> {
    let mut lines = Vec::new();
    for line in wrap_words(paragraph, fits) {
        if fits(&line) {
            lines.push(line);
            continue;
        }
        // The line is a single long word, so break the word between characters.
        let mut start = 0;
        for (index, letter) in line.char_indices() {
            if index > start && !fits(&line[start..index + letter.len_utf8()]) {
                lines.push(line[start..index].into());
                start = index;
            }
        }
        lines.push(line[start..].into());
    }
    if lines.is_empty() {
        lines.push(String::new());
    }
    lines
}

/// Shortens a name to at most `length` characters, including an ellipsis.
///
/// The middle is left out, as in `data…t-2`, because names often differ only in their endings.
#[must_use]
pub fn elided(name: &str, length: usize) -> String {
    let total = name.chars().count();
    if total <= length {
        return name.into();
    }
    let tail_length = length / 3;
    let head = name.chars().take(length.saturating_sub(tail_length + 1));
    head.chain(['…'])
        .chain(name.chars().skip(total - tail_length))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::wrap;

    #[test]
    fn no_line_ends_between_a_number_and_its_unit() {
        for quantity in ["1.6 s,", "20 ms;", "99 %:", "3 min", "20\u{a0}kB"] {
            let lines = wrap(&format!("after {quantity}"), &|line| line.len() <= 9);
            assert_eq!(lines, ["after", quantity]);
        }
    }

    #[test]
    fn only_a_word_that_is_longer_than_a_line_is_broken() {
        let lines = wrap("a b größere c", &|line| line.chars().count() <= 5);
        assert_eq!(lines, ["a b", "größe", "re", "c"]);
    }
}
