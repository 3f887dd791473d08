//! Measures and wraps text for exported pictures, which have no access to font metrics.

/// An upper estimate of the width of a text in a sans-serif font of this size.
pub(crate) fn width(text: &str, size: f64) -> f64 {
    let em = |letter: char| match letter {
        ' ' | ',' | '.' | ':' | ';' | '!' | '\'' | '[' | ']' | '/' | '\\' | '|' => 0.33,
        'f' | 'i' | 'j' | 'l' | 'r' | 't' | 'I' | '(' | ')' | '-' => 0.37,
        'm' | 'w' | 'M' | 'W' | '%' | '@' => 1.0,
        'A'..='Z' | '&' | '#' | '+' | '<' | '=' | '>' => 0.78,
        '\0'..='\u{7f}' | 'ß'..='ÿ' => 0.58,
        'α'..='ω' | 'а'..='я' => 0.72,
        '\u{80}'..='\u{ffff}' => 1.05,
        _ => 1.3,
    };
    text.chars().map(em).sum::<f64>() * size
}

/// Breaks a text into lines of at most this width: at its line breaks, between words, and within a
/// word that is longer than a line.
pub(crate) fn wrap(text: &str, size: f64, most: f64) -> Vec<String> {
    let mut lines = Vec::new();
    for paragraph in text.lines() {
        let mut line = String::new();
        for word in paragraph.split_whitespace() {
            if !line.is_empty() {
                match width(&line, size) + width(" ", size) + width(word, size) > most {
                    true => lines.push(std::mem::take(&mut line)),
                    false => line.push(' '),
                }
            }
            for letter in word.chars() {
                let next = width(letter.encode_utf8(&mut [0; 4]), size);
                if !line.is_empty() && width(&line, size) + next > most {
                    lines.push(std::mem::take(&mut line));
                }
                line.push(letter);
            }
        }
        lines.push(line);
    }
    lines
}

/// A text on one line, for formats in which a line break ends a statement.
pub(crate) fn one_line(text: &str) -> String {
    Vec::from_iter(text.split_whitespace()).join(" ")
}
