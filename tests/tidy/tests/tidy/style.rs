//! Rules that keep the Rust source easy to read, where Clippy has no lint for them.
//!
//! The rules about code read tokens rather than lines. They therefore see into macros such as
//! `html!`, and are not misled by strings or comments.

use proc_macro2::{Delimiter, Group, TokenStream, TokenTree};
use quorumscope_tidy::{Source, sources};

/// The names that really form a pair, and so may share one `let` or one parameter.
const PAIRS: [[&str; 2]; 3] = [["x", "y"], ["dx", "dy"], ["width", "height"]];

/// A paragraph that begins with one of these words makes its reader search for the subject.
const PRONOUNS: [&str; 4] = ["It", "Its", "They", "Their"];

/// Words that point back to earlier text, which may begin only a later paragraph of a comment.
const BACK_REFERENCES: [&str; 4] = ["That", "These", "Those", "One"];

fn all_sources() -> Vec<Source> {
    let mut all = sources(&["core", "cli", "web", "xtask", "tests"]);
    all.retain(|source| !source.path.contains("/node_modules/") && !source.path.contains("/pkg/"));
    all
}

fn is_word(token: &TokenTree, word: &str) -> bool {
    matches!(token, TokenTree::Ident(ident) if ident == word)
}

fn is_sign(token: &TokenTree, sign: char) -> bool {
    matches!(token, TokenTree::Punct(punct) if punct.as_char() == sign)
}

fn parentheses(token: &TokenTree) -> Option<&Group> {
    match token {
        TokenTree::Group(group) if group.delimiter() == Delimiter::Parenthesis => Some(group),
        _ => None,
    }
}

fn braces(token: &TokenTree) -> Option<&Group> {
    match token {
        TokenTree::Group(group) if group.delimiter() == Delimiter::Brace => Some(group),
        _ => None,
    }
}

/// Returns whether a token is a tuple other than one of the [`PAIRS`].
fn is_packed_tuple(token: &TokenTree) -> bool {
    let Some(group) = parentheses(token) else {
        return false;
    };
    let names: Vec<String> = group
        .stream()
        .into_iter()
        .filter(|token| matches!(token, TokenTree::Ident(ident) if ident != "mut"))
        .map(|token| token.to_string())
        .collect();
    let has_comma = group.stream().into_iter().any(|token| is_sign(&token, ','));
    has_comma && !PAIRS.iter().any(|pair| names == pair)
}

/// Returns whether a function's signature, given from its name on, unpacks a tuple parameter.
fn has_tuple_parameter(signature: &[TokenTree]) -> bool {
    let Some(list) = signature.iter().find_map(parentheses) else {
        return false;
    };
    let tokens = Vec::from_iter(list.stream());
    tokens
        .windows(2)
        .any(|pair| is_packed_tuple(&pair[0]) && is_sign(&pair[1], ':'))
}

/// Returns whether the arms of a `match` include one whose whole pattern is `true` or `false`.
///
/// Clippy's `match_bool` overlooks such a `match` when it has more than two arms.
fn has_arm_on_a_bool(arms: &Group) -> bool {
    let tokens = Vec::from_iter(arms.stream());
    (0..tokens.len()).any(|index| {
        // An arm follows a comma or a block. After any other token, the bool ends a guard.
        let begins_arm = tokens[..index]
            .last()
            .is_none_or(|before| is_sign(before, ',') || braces(before).is_some());
        let is_bool = is_word(&tokens[index], "true") || is_word(&tokens[index], "false");
        let ends_pattern = tokens
            .get(index + 1)
            .is_some_and(|after| is_sign(after, '=') || is_word(after, "if"));
        begins_arm && is_bool && ends_pattern
    })
}

/// Describes the fault, if any, of the code that begins with these tokens.
fn fault_at(tokens: &[TokenTree]) -> Option<String> {
    match tokens {
        [keyword, pattern, equals, values, end, ..]
            if is_word(keyword, "let")
                && is_sign(equals, '=')
                && is_sign(end, ';')
                && is_packed_tuple(pattern)
                && is_packed_tuple(values) =>
        {
            Some(format!("give each value of {pattern} its own `let`"))
        }
        [keyword, signature @ ..] if is_word(keyword, "fn") => match signature.first()? {
            TokenTree::Ident(name) if has_tuple_parameter(signature) => Some(format!(
                "give `{name}` separate parameters, or a struct, in place of its tuple"
            )),
            _ => None,
        },
        [before, name, ..] if is_word(name, "it") && is_sign(before, '|') => {
            Some("name the parameter `it` for what it holds".into())
        }
        [name, after, ..]
            if is_word(name, "it") && (is_sign(after, '|') || is_sign(after, '.')) =>
        {
            Some("name the variable `it` for what it holds".into())
        }
        [block, ..] if braces(block).is_some_and(has_arm_on_a_bool) => {
            Some("test a bool with `if`, and not with `match`".into())
        }
        _ => None,
    }
}

fn faults_in_code(stream: TokenStream) -> Vec<String> {
    let tokens = Vec::from_iter(stream);
    let mut faults: Vec<String> = (0..tokens.len())
        .filter_map(|start| fault_at(&tokens[start..]))
        .collect();
    for token in tokens {
        if let TokenTree::Group(group) = token {
            faults.extend(faults_in_code(group.stream()));
        }
    }
    faults
}

/// Returns the first line of each comment, or paragraph of a comment, that begins with a pronoun.
fn comments_without_a_subject(text: &str) -> Vec<&str> {
    let mut found = Vec::new();
    let mut previous = "";
    for line in text.lines().map(str::trim_start) {
        let begins_comment = !previous.starts_with("//");
        let begins_paragraph = begins_comment || matches!(previous, "//" | "///" | "//!");
        let first_word = line.split(' ').nth(1).unwrap_or_default();
        let lacks_subject = (begins_paragraph && PRONOUNS.contains(&first_word))
            || (begins_comment && BACK_REFERENCES.contains(&first_word));
        if line.starts_with("//") && lacks_subject {
            found.push(line);
        }
        previous = line;
    }
    found
}

#[test]
fn the_code_has_no_packed_tuple_no_name_it_and_no_match_on_a_bool() {
    let mut faults = Vec::new();
    for source in all_sources() {
        let found = faults_in_code(source.text.parse().unwrap());
        faults.extend(
            found
                .iter()
                .map(|fault| format!("{}: {fault}", source.path)),
        );
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn no_comment_begins_with_a_pronoun() {
    let mut faults = Vec::new();
    for source in all_sources() {
        let found = comments_without_a_subject(&source.text);
        faults.extend(found.iter().map(|line| format!("{}: {line}", source.path)));
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn the_rules_tell_the_habits_from_ordinary_code() {
    for (code, is_fault) in [
        ("let (world, mut done) = (open(), false);", true),
        ("fn send(to: u8, (link, at): (&str, u64)) {}", true),
        ("html! { { rows.map(|it| row(it)) } }", true),
        ("rows.fold(0, |sum, it| sum + it)", true),
        ("match a { _ if b => {} true => 1, _ => 2 }", true),
        ("match a { false if b => 1, _ => 2 }", true),
        (
            "match a { Some(b) if b == true => false, _ => true }",
            false,
        ),
        ("match (a, b) { (true, false) => 1, _ => 2 }", false),
        ("let (x, y) = (1, 2);", false),
        ("let (low, high) = (0..9).partition(is_low);", false),
        ("let (Some(a), Some(b)) = (a, b) else { return };", false),
        (
            "fn place(point: (f32, f32), (dx, dy): (f32, f32)) {}",
            false,
        ),
        ("say(\"|it| is text\")", false),
    ] {
        let faults = faults_in_code(code.parse().unwrap());
        assert_eq!(!faults.is_empty(), is_fault, "{code}");
    }
    let comments = "/// Its size.\nfn size() {\n    // The log grows.\n    // It never shrinks.\n}";
    assert_eq!(comments_without_a_subject(comments), ["/// Its size."]);
    let paragraphs = "//! Logs.\n//!\n//! They grow.\n//!\n//! These logs never shrink.";
    assert_eq!(comments_without_a_subject(paragraphs), ["//! They grow."]);
}
