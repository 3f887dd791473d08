//! Splits JavaScript into tokens, so that programs can be compared without their comments and white
//! space.
//!
//! The tokeniser accepts any text. Whether a `/` begins a regular expression is guessed from the
//! tokens before it, without a parser. A wrong guess can only affect a flag in the gradebook.

/// The keywords that an expression may follow.
const BEFORE_EXPRESSION: &[&str] = &[
    "await",
    "case",
    "delete",
    "do",
    "else",
    "in",
    "instanceof",
    "new",
    "of",
    "return",
    "throw",
    "typeof",
    "void",
    "yield",
];

/// Splits a program into tokens. A string, a regular expression and each text part of a template
/// literal are one token each. Every character of an operator is a token of its own.
pub(super) fn tokenize(mut text: &str) -> Vec<&str> {
    let mut tokens = Vec::new();
    // For each open brace, record whether it is the `${` of a template literal.
    let mut braces = Vec::new();
    loop {
        text = without_comments(text);
        let Some(first_character) = text.chars().next() else {
            return tokens;
        };
        // Every `}` pops the stack. If it closes a `${`, the template's text continues.
        let resumes_template = first_character == '}' && braces.pop() == Some(true);
        let length = if first_character == '`' || resumes_template {
            let (length, is_open) = template(text);
            braces.extend(is_open.then_some(true));
            length
        } else if is_in_word(first_character) {
            text.find(|character| !is_in_word(character))
                .unwrap_or(text.len())
        } else if matches!(first_character, '"' | '\'')
            || first_character == '/' && expects_value(&tokens)
        {
            delimited(text, first_character)
        } else {
            braces.extend((first_character == '{').then_some(false));
            first_character.len_utf8()
        };
        let (token, rest) = text.split_at(length);
        tokens.push(token);
        text = rest;
    }
}

/// Skips the white space and the comments at the start of a text.
fn without_comments(mut text: &str) -> &str {
    loop {
        text = text.trim_start_matches(|sign: char| sign.is_whitespace() || sign == '\u{feff}');
        let rest = if let Some(comment) = text.strip_prefix("//") {
            comment.split_once(['\n', '\r', '\u{2028}', '\u{2029}'])
        } else if let Some(comment) = text.strip_prefix("/*") {
            comment.split_once("*/")
        } else {
            return text;
        };
        text = rest.map_or("", |(_, rest)| rest);
    }
}

fn is_in_word(sign: char) -> bool {
    sign.is_alphanumeric() || matches!(sign, '_' | '$')
}

/// Returns whether an expression may begin after these tokens, so that a `/` is not a division.
fn expects_value(tokens: &[&str]) -> bool {
    match tokens {
        [.., "+", "+"] | [.., "-", "-"] | [.., ")" | "]"] => false,
        [.., last] if last.starts_with(is_in_word) => BEFORE_EXPRESSION.contains(last),
        // An expression may follow an operator or a `${`, but not a string or another literal.
        [.., last] => last.len() == 1 || last.ends_with("${"),
        [] => true,
    }
}

/// Returns the length of the string or regular expression that `delimiter` opens. An unclosed one
/// ends with its line.
fn delimited(text: &str, delimiter: char) -> usize {
    let mut characters = text.char_indices().skip(1);
    let mut is_in_class = false;
    while let Some((at, character)) = characters.next() {
        match character {
            '\\' => drop(characters.next()),
            '\n' => return at,
            '[' | ']' if delimiter == '/' => is_in_class = character == '[',
            _ if character == delimiter && !is_in_class => return at + 1,
            _ => {}
        }
    }
    text.len()
}

/// Returns the length of a template literal up to its end or its next `${`, and whether it stopped
/// at a `${`.
fn template(text: &str) -> (usize, bool) {
    let mut characters = text.char_indices().skip(1);
    while let Some((at, character)) = characters.next() {
        match character {
            '\\' => drop(characters.next()),
            '`' => return (at + 1, false),
            '$' if text[at..].starts_with("${") => return (at + 2, true),
            _ => {}
        }
    }
    (text.len(), false)
}

#[cfg(test)]
mod tests {
    use super::tokenize;

    #[test]
    fn comments_and_white_space_are_dropped() {
        for (one, other) in [
            ("let a=f(1,2);", "// it's\nlet  a = f(1, /* \" */ 2);\r\n"),
            ("a/b;c", "a / b; // x / y\nc"),
            ("a++/2;c", "a++ / 2; // x\nc"),
            ("f(a)/2;c", "f(a) / 2; // x\nc"),
            ("x=/['\"/]/;y", "x = /['\"/]/; // z\ny"),
            (
                "`a${{b:`${c}`}.b}d`;e",
                "`a${ { b: `${ c /* } */ }` }.b }d`; e",
            ),
            ("'\\\\';a", "'\\\\'; a // '"),
        ] {
            assert_eq!(tokenize(one), tokenize(other));
        }
    }

    #[test]
    fn what_only_looks_like_them_is_kept() {
        for (one, other) in [
            ("'a b'", "'a  b'"),
            ("\"//a\"", "\"//b\""),
            ("'\\' /* a */'", "'\\' /* b */'"),
            ("`${a} // b`", "`${a} // c`"),
            ("`\\${a b}`", "`\\${a  b}`"),
            ("return /a b/", "return /a  b/"),
            ("x = /[/]\\//; a", "x = /[/]\\//; b"),
            ("let a", "leta"),
        ] {
            assert_ne!(tokenize(one), tokenize(other));
        }
    }

    #[test]
    fn any_part_of_a_program_can_be_split() {
        let text = "é `ü${'\\é' /é[/]/ /* ü */ }\\` // ü\n}} €";
        for (at, _) in text.char_indices() {
            for part in [&text[..at], &text[at..]] {
                assert!(tokenize(part).iter().all(|token| !token.is_empty()));
            }
        }
    }
}
