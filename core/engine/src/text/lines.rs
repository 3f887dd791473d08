//! Line breaking for pictures, which have no browser to do it.

/// The pieces between which a line may break: words, and numbers with their units.
#[must_use]
pub fn words(text: &str) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    for word in text.split_ascii_whitespace() {
        let bare = word.trim_end_matches([',', '.', ';', ':', '?', '!', ')']);
        let is_unit = matches!(bare, "µs" | "ms" | "s" | "min" | "h" | "%");
        match words.last_mut() {
            Some(number) if is_unit && number.ends_with(|last: char| last.is_ascii_digit()) => {
                number.extend([" ", word]);
            }
            _ => words.push(word.into()),
        }
    }
    words
}

/// Breaks a paragraph between its [`words`], and within a word that is longer than a line.
#[must_use]
pub fn wrap(paragraph: &str, fits: &dyn Fn(&str) -> bool) -> Vec<String> {
    let (mut lines, mut line) = (Vec::new(), String::new());
    for word in words(paragraph) {
        if !line.is_empty() {
            let longer = format!("{line} {word}");
            if fits(&longer) {
                line = longer;
                continue;
            }
            lines.push(std::mem::take(&mut line));
        }
        for letter in word.chars() {
            let end = line.len();
            line.push(letter);
            if end > 0 && !fits(&line) {
                let rest = line.split_off(end);
                lines.push(std::mem::replace(&mut line, rest));
            }
        }
    }
    lines.push(line);
    lines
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
        assert_eq!(lines, ["a b", "größe", "re c"]);
    }
}
