//! Rules that keep the Rust source easy to read, where Clippy has no lint for them.
//!
//! The rules about code read tokens rather than lines. They therefore see into macros such as
//! `html!`, and are not misled by strings or comments.

use proc_macro2::{Delimiter, Group, TokenStream, TokenTree};
use quorumscope_tidy::{Source, sources};

/// The names that really form a pair, and so may share one `let` or one parameter.
const PAIRS: [[&str; 2]; 3] = [["x", "y"], ["dx", "dy"], ["width", "height"]];

/// A comment that begins with one of these words makes its reader search for the subject.
const PRONOUNS: [&str; 8] = [
    "It", "Its", "They", "Their", "That", "These", "Those", "One",
];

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

/// Returns the first line of each comment that begins with a pronoun.
fn comments_without_a_subject(text: &str) -> Vec<&str> {
    let mut found = Vec::new();
    let mut is_within_comment = false;
    for line in text.lines().map(str::trim_start) {
        let is_comment = line.starts_with("//");
        let first_word = line.split(' ').nth(1).unwrap_or_default();
        if is_comment && !is_within_comment && PRONOUNS.contains(&first_word) {
            found.push(line);
        }
        is_within_comment = is_comment;
    }
    found
}

#[test]
fn values_have_their_own_statements_parameters_and_names() {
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
}
