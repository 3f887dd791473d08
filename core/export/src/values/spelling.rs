//! Compares names regardless of letter case, separators and word processors' characters.

use quorumscope_engine::t;

/// The typographic quotation marks that word processors put in place of `"`.
pub(crate) const CURLY_DOUBLE: [char; 5] = ['“', '”', '„', '«', '»'];

/// Whether a character is a typographic quotation mark, single or double.
pub(crate) fn is_curly(character: char) -> bool {
    CURLY_DOUBLE.contains(&character) || matches!(character, '‘' | '’' | '‚')
}

/// Returns whether a character looks like a space but is not one in YAML, such as the no-break
/// space.
pub(crate) fn is_odd_space(character: char) -> bool {
    character.is_whitespace() && !character.is_ascii()
}

pub(crate) fn curly_quotes() -> &'static str {
    t!("curly quotes, as word processors type them, are not quotes here: use straight ones (\")")
}

/// Returns the text without the white space, zero-width characters and curly quotes around it.
pub(crate) fn bare(text: &str) -> &str {
    let invisible = |character| matches!(character, '\u{200b}' | '\u{2060}' | '\u{feff}');
    text.trim_matches(|character: char| {
        character.is_whitespace() || invisible(character) || is_curly(character)
    })
}

/// Returns the ASCII form of a full-width character, as East Asian keyboards type it.
pub(crate) fn narrow(character: char) -> char {
    // The full-width forms lie at a fixed offset from ASCII.
    match character {
        '\u{ff01}'..='\u{ff5e}' => {
            char::from_u32(u32::from(character) - 0xfee0).unwrap_or(character)
        }
        _ => character,
    }
}

/// Returns the characters that distinguish a name: in lower case, without separators or a final
/// full stop.
pub(crate) fn folded(text: &str) -> impl Iterator<Item = char> {
    let separates = |character: &char| {
        character.is_whitespace() || matches!(character, '-' | '_' | '\u{2010}'..='\u{2014}')
    };
    let characters = bare(text).trim_end_matches('.').chars().map(narrow);
    characters
        .filter(move |character| !separates(character))
        .map(|character| character.to_ascii_lowercase())
}

/// Whether two texts are spellings of the same name.
pub(crate) fn same(one: &str, other: &str) -> bool {
    /// Longer texts cannot be names, so comparing them is skipped.
    const MAX_BYTES: usize = 200;
    one.len().max(other.len()) <= MAX_BYTES
        && (one == other || (!begin_differently(one, other) && folded(one).eq(folded(other))))
}

/// Whether two texts differ within their leading ASCII letters and digits, which folding keeps.
///
/// Each field of each script action is compared with dozens of names, and this test settles most of
/// these comparisons at their first byte.
fn begin_differently(one: &str, other: &str) -> bool {
    for (left, right) in one.bytes().zip(other.bytes()) {
        if !left.is_ascii_alphanumeric() || !right.is_ascii_alphanumeric() {
            return false;
        }
        if !left.eq_ignore_ascii_case(&right) {
            return true;
        }
    }
    false
}

/// Returns the entry of `names` that matches `text`, ignoring case and separators. An exact match
/// wins.
pub(crate) fn find<'a>(text: &str, names: &[&'a str]) -> Option<&'a str> {
    let exact = names.iter().find(|name| **name == text);
    exact
        .or_else(|| names.iter().find(|name| same(name, text)))
        .copied()
}
