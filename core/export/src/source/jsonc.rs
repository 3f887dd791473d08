//! Parses JSON with comments, trailing commas, single quotes and unquoted keys.
//!
//! The parser's terse syntax errors are replaced by their likely cause, such as a missing comma or
//! curly quotes from a word processor.

use super::spelling::{CURLY_DOUBLE, curly_quotes, is_curly};
use super::tree::{Content, Entry, Node, Quoting, check_depth, check_unique, too_deep};
use super::{Position, SourceError, numbers, yaml};
use jsonc_parser::ast::Value;
use jsonc_parser::common::Ranged;
use jsonc_parser::errors::{ParseError, ParseErrorKind};
use jsonc_parser::tokens::Token;
use jsonc_parser::{CollectOptions, ParseOptions, Scanner, ScannerOptions, parse_to_ast};
use quorumscope_engine::t;
use std::borrow::Cow;

/// Returns the text after its leading comments.
pub(super) fn after_comments(text: &str) -> &str {
    let mut scanner = Scanner::new(text, &ScannerOptions::default());
    while let Ok(Some(Token::CommentLine(_) | Token::CommentBlock(_))) = scanner.scan() {}
    &text[scanner.token_start()..]
}

/// Parses a text into a tree. A text that is not JSON, but may be YAML in flow style, is tried as
/// YAML.
pub(super) fn parse(text: &str) -> Result<Node, SourceError> {
    let text: &str = &straightened(text);
    let options = ParseOptions {
        allow_missing_commas: false,
        allow_hexadecimal_numbers: false,
        ..ParseOptions::default()
    };
    let error = match parse_to_ast(text, &CollectOptions::default(), &options) {
        Ok(parsed) => {
            let value = parsed.value;
            let value = value.ok_or_else(|| Position::START.refuse(t!("it is empty")))?;
            let mut cursor = Cursor {
                text,
                offset: 0,
                position: Position::START,
            };
            return cursor.node(value, 0);
        }
        Err(error) => error,
    };
    if may_be_yaml(text)
        && !text[error.range().start..].starts_with(is_curly)
        && let Ok(node) = yaml::parse(text)
    {
        return Ok(node);
    }
    let (offset, error) = explained(text, &error);
    let position = Position::START.after(&text[..offset]);
    Err(position.refuse(t!("not valid JSON: {error}", error)))
}

/// Whether a text may be YAML in flow style, such as `{protocol: raft}`.
///
/// A quoted first key or a `//` comment means JSON, whose mistakes YAML would accept as texts.
fn may_be_yaml(text: &str) -> bool {
    let fields = text.trim_start().strip_prefix('{').unwrap_or_default();
    let has_comment = text.replace("://", "").contains("//") || text.contains("/*");
    fields.trim_start().starts_with(char::is_alphabetic) && fields.contains(':') && !has_comment
}

/// Restores straight quotes around keys and values if a word processor has made all quotes curly.
fn straightened(text: &str) -> Cow<'_, str> {
    let first_quote = text.find(|character| is_curly(character) || character == '\'');
    let first_is_double = first_quote.is_some_and(|at| text[at..].starts_with(CURLY_DOUBLE));
    if text.contains('"') || !first_is_double {
        return text.into();
    }
    let mut in_string = false;
    let restore = |(at, character): (usize, char)| {
        if !CURLY_DOUBLE.contains(&character) {
            return character;
        }
        let after = text[at + character.len_utf8()..].trim_start();
        // Inside a string, a curly quote closes it only if JSON punctuation follows.
        let is_delimiter = !in_string || after.starts_with([':', ',', '}', ']', '/']);
        in_string ^= is_delimiter;
        if is_delimiter { '"' } else { character }
    };
    text.char_indices().map(restore).collect::<String>().into()
}

/// Returns the byte offset and a description of a syntax error's likely cause.
fn explained(text: &str, error: &ParseError) -> (usize, String) {
    let offset = error.range().start;
    let (before, rest) = text.split_at(offset);
    if let Some((start, has_curly_quote)) = unclosed_string(text, offset) {
        let cause = if has_curly_quote {
            curly_quotes()
        } else {
            t!("the closing quote of this text is missing")
        };
        return (start, cause.into());
    }
    let is_digit = |character: char| character.is_ascii_digit();
    // In a number such as `1,000`, the parser takes the digits after the comma for the next key.
    let trimmed = before.trim_end();
    let before_comma = trimmed.trim_end_matches(is_digit).strip_suffix(',');
    let in_number =
        trimmed.ends_with(is_digit) && before_comma.is_some_and(|start| start.ends_with(is_digit));
    let cause = match error.kind() {
        _ if rest.starts_with(is_curly) => curly_quotes(),
        ParseErrorKind::ExpectedColonAfterObjectKey if in_number => {
            return (trimmed.len() - 1, numbers::split_by_comma().into());
        }
        ParseErrorKind::ExpectedColonAfterObjectKey => t!("a colon must follow the field's name"),
        _ if before.ends_with(is_digit) && rest.starts_with(char::is_alphanumeric) => {
            t!("write a plain number such as 2000, or put the value in quotes")
        }
        ParseErrorKind::ExpectedComma => t!("a comma is missing after this value"),
        ParseErrorKind::UnterminatedObject => t!("this object has no closing brace"),
        ParseErrorKind::UnterminatedArray => t!("this list has no closing bracket"),
        ParseErrorKind::MultipleRootJsonValues => {
            t!("the document has already ended: remove what follows, or a brace before it")
        }
        ParseErrorKind::NestingDepthExceeded => return (offset, too_deep()),
        _ if rest.starts_with('#') => t!("a comment in JSON begins with //"),
        _ if rest.starts_with(',') => t!("a value is missing, or this comma is one too many"),
        _ if rest.starts_with(['}', ']']) => {
            t!("a value is missing, or this bracket does not match the opening one")
        }
        _ if rest.starts_with(char::is_alphabetic) => {
            t!("a text must be in quotes; true, false and null are written in lower case")
        }
        other => return (offset, other.to_string().to_lowercase()),
    };
    (offset, cause.into())
}

/// Finds a string before `end` that lacks its closing quote. Returns its offset, and whether it
/// contains a curly quote.
///
/// The parser reads such a string up to the next quote, and fails only after it.
fn unclosed_string(text: &str, end: usize) -> Option<(usize, bool)> {
    let mut scanner = Scanner::new(text, &ScannerOptions::default());
    let mut last_string = None;
    while let Ok(Some(token)) = scanner.scan()
        && scanner.token_start() < end
    {
        last_string =
            matches!(token, Token::String(_)).then(|| scanner.token_start()..scanner.token_end());
    }
    let range = last_string?;
    let string = &text[range.clone()];
    let after = &text[range.end..];
    let has_overrun = string.contains(['\n', ',', ':']) && after.starts_with(char::is_alphanumeric);
    has_overrun.then(|| (range.start, string.contains(CURLY_DOUBLE)))
}

/// Converts ascending byte offsets to positions in one pass over the text.
struct Cursor<'a> {
    text: &'a str,
    offset: usize,
    position: Position,
}

impl Cursor<'_> {
    fn advance(&mut self, offset: usize) -> Position {
        self.position = self.position.after(&self.text[self.offset..offset]);
        self.offset = offset;
        self.position
    }

    /// Converts a parsed JSON value to a tree node with positions.
    fn node(&mut self, value: Value<'_>, depth: usize) -> Result<Node, SourceError> {
        let at = self.advance(value.start());
        check_depth(depth, at)?;
        let content = match value {
            Value::StringLit(string) => Content::Scalar(string.value.into(), Quoting::Quoted),
            Value::Array(list) => {
                let items = list.elements.into_iter();
                let items = items.map(|item| self.node(item, depth + 1));
                Content::List(items.collect::<Result<_, _>>()?)
            }
            Value::Object(object) => {
                let mut entries = Vec::new();
                for field in object.properties {
                    let at = self.advance(field.range.start);
                    let value = self.node(field.value, depth + 1)?;
                    entries.push(Entry::new(field.name.into_string(), at, value));
                }
                check_unique(&entries)?;
                Content::Object(entries)
            }
            literal => {
                let text = &self.text[literal.start()..literal.end()];
                Content::Scalar(text.into(), Quoting::Literal)
            }
        };
        Ok(Node { at, content })
    }
}
