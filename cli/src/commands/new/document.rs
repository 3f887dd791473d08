//! Writes a document with comments, as YAML or as JSON.
//!
//! The document is a tree of [`Item`]s, each of which can carry a comment. The same tree produces
//! both formats.

use quorumscope_engine::scenario::Scenario;
use quorumscope_export::yaml;
use serde_json::Value;
use textwrap::{Options, WordSplitter};

/// The maximum length of a comment line.
const WIDTH: usize = 100;

#[derive(Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub(super) enum Format {
    /// YAML
    Yaml,
    /// JSON with comments
    #[value(alias = "jsonc")]
    Json,
}

/// A field of an object or an entry of a list, with the comment above it.
pub(super) struct Item {
    /// The comment, or an empty string for none.
    pub(super) comment: String,
    /// The field's name, or `None` for an entry of a list.
    pub(super) key: Option<&'static str>,
    pub(super) content: Content,
}

pub(super) enum Content {
    Scalar(Value),
    /// An object on one line, with its fields in this order.
    Inline(Vec<(&'static str, Value)>),
    /// An object with one field on each line; not empty.
    Object(Vec<Item>),
    /// A list with one entry on each line; not empty.
    List(Vec<Item>),
}

impl Format {
    pub(super) const fn extension(self) -> &'static str {
        match self {
            Self::Yaml => "yaml",
            Self::Json => "jsonc",
        }
    }

    const fn comment_mark(self) -> &'static str {
        match self {
            Self::Yaml => "# ",
            Self::Json => "// ",
        }
    }

    /// Writes a document: a reference to its `schema`, the `header` comment, and the top-level
    /// fields, with a blank line between `parts`.
    pub(super) fn write(self, schema: &str, header: &[String], parts: &[Vec<Item>]) -> String {
        // In JSON, the top-level fields are indented inside the outer braces.
        let depth = usize::from(self == Self::Json);
        let parts: Vec<String> = parts.iter().map(|part| self.items(part, depth)).collect();
        let body = parts.join(&format!("{}\n", self.separator()));
        self.framed(schema, header, &body)
    }

    /// Writes a finished scenario with the same frame as [`Self::write`], but without comments on
    /// its fields.
    pub(super) fn write_scenario(
        self,
        schema: &str,
        header: &[String],
        scenario: &Scenario,
    ) -> String {
        let body = match self {
            Self::Yaml => yaml::write(scenario),
            Self::Json => format!("{:#}", scenario.canonical())
                .trim_matches(['{', '}'])
                .into(),
        };
        self.framed(schema, header, body.trim_matches('\n'))
    }

    /// Surrounds `body` with the schema reference, the header and, in JSON, the outer braces.
    fn framed(self, schema: &str, header: &[String], body: &str) -> String {
        let mark = self.comment_mark();
        let header: String = header
            .iter()
            .map(|line| [mark, line, "\n"].concat())
            .collect();

        match self {
            Self::Yaml => format!("# yaml-language-server: $schema={schema}\n{header}\n{body}\n"),
            Self::Json => {
                let schema = Value::from(schema);
                format!("{header}{{\n  \"$schema\": {schema},\n\n{body}\n}}\n")
            }
        }
    }

    const fn separator(self) -> &'static str {
        match self {
            Self::Yaml => "\n",
            Self::Json => ",\n",
        }
    }

    fn items(self, items: &[Item], depth: usize) -> String {
        let items: Vec<String> = items.iter().map(|item| self.item(item, depth)).collect();
        items.join(self.separator())
    }

    /// Formats one item and its comment, indented by `depth` levels.
    fn item(self, item: &Item, depth: usize) -> String {
        let indent = "  ".repeat(depth);
        let mut comment = String::new();
        if !item.comment.is_empty() {
            let comment_prefix = format!("{indent}{}", self.comment_mark());
            let options = Options::new(WIDTH)
                .initial_indent(&comment_prefix)
                .subsequent_indent(&comment_prefix)
                .word_splitter(WordSplitter::NoHyphenation);
            comment = textwrap::fill(&item.comment, options) + "\n";
        }
        let head = match (item.key, self) {
            (Some(key), _) => self.key(key),
            (None, Self::Yaml) => "- ".into(),
            (None, Self::Json) => String::new(),
        };
        let block = |items, open: char, close: char| {
            let items = self.items(items, depth + 1);
            match self {
                Self::Yaml => format!("{}\n{items}", head.trim_end()),
                Self::Json => format!("{head}{open}\n{items}\n{indent}{close}"),
            }
        };
        let line = match &item.content {
            Content::Scalar(value) => format!("{head}{}", self.scalar(value)),
            Content::Inline(fields) => {
                let fields = fields.iter();
                let fields = fields.map(|(key, value)| self.key(key) + &self.scalar(value));
                format!("{head}{{ {} }}", fields.collect::<Vec<_>>().join(", "))
            }
            Content::Object(items) => block(items, '{', '}'),
            Content::List(items) => block(items, '[', ']'),
        };
        format!("{comment}{indent}{line}")
    }

    fn key(self, key: &str) -> String {
        match self {
            Self::Yaml => format!("{key}: "),
            Self::Json => format!("\"{key}\": "),
        }
    }

    /// Formats a value. Every JSON value is valid YAML, so the only difference is that identifiers
    /// lose their quotes in YAML.
    fn scalar(self, value: &Value) -> String {
        match value.as_str() {
            Some(text) if self == Self::Yaml && is_plain(text) => text.into(),
            _ => value.to_string(),
        }
    }
}

/// Returns whether YAML 1.1 and 1.2 both read the unquoted text as a string.
fn is_plain(text: &str) -> bool {
    const RESERVED: [&str; 9] = ["null", "true", "false", "yes", "no", "on", "off", "y", "n"];
    let is_letter = |character: char| character.is_ascii_lowercase();
    text.starts_with(is_letter)
        && text
            .chars()
            .all(|character| is_letter(character) || character == '-')
        && !RESERVED.contains(&text)
}
