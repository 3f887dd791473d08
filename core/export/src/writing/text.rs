//! Measures and wraps text for exported pictures, which have no access to font metrics.

use quorumscope_engine::text::lines;

/// Returns an upper estimate of a text's width in a sans-serif font of this size.
pub(crate) fn width(text: &str, size: f64) -> f64 {
    // Each width is in em, which is a fraction of the font size.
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
pub(crate) fn wrap(text: &str, size: f64, max_width: f64) -> Vec<String> {
    let fits = |line: &str| width(line, size) <= max_width;
    text.lines()
        .flat_map(|paragraph| lines::wrap(paragraph, &fits))
        .collect()
}

/// Joins a text into one line, for formats in which a line break ends a statement.
pub(crate) fn one_line(text: &str) -> String {
    Vec::from_iter(text.split_whitespace()).join(" ")
}
