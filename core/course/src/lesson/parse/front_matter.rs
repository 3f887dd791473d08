//! Reads the front matter of a lesson or course file: its format version, identifier, title and
//! other metadata.
//!
//! The front matter is optional. Without it, the title comes from the file's first heading, and the
//! identifier from the title. An unknown field only gives a warning.

use crate::lesson::FORMAT;
use crate::lesson::markdown::Block;
use quorumscope_engine::base::json::{clipped, quoted};
use quorumscope_engine::t;
use quorumscope_export::source::{Fragment, Position, SourceError};

/// The maximum length of an identifier, in characters.
const MAX_LETTERS: usize = 60;
const MAX_MINUTES: u32 = 10_000;
/// Fields that static site generators use. They are ignored without a warning.
const SITE_FIELDS: [&str; 10] = [
    "tags",
    "categories",
    "keywords",
    "description",
    "layout",
    "permalink",
    "slug",
    "draft",
    "weight",
    "nav_order",
];
/// The number of fields that are checked for unknown names. Further fields get no warning.
const MAX_FIELDS: usize = 100;

/// The metadata of a lesson or course file, with the warnings about it.
pub(crate) struct FrontMatter {
    pub(crate) id: String,
    pub(crate) title: String,
    pub(crate) summary: String,
    pub(crate) minutes: Option<u32>,
    pub(crate) topics: Vec<String>,
    pub(crate) language: Option<String>,
    pub(crate) warnings: Vec<SourceError>,
}

impl FrontMatter {
    /// Returns the fields of a file's front matter. The result is empty if the file has no front
    /// matter.
    pub(crate) fn fields(blocks: &[(Position, Block)]) -> Result<Fragment, SourceError> {
        match blocks.first() {
            Some((at, Block::FrontMatter(text))) => Fragment::fields(text, at.line + 1),
            _ => Fragment::fields("", 1),
        }
    }

    /// Reads the front matter and removes it from a file's blocks, together with a first-level
    /// heading that follows it.
    ///
    /// `kind` names the field that holds the format version. If there is no field `title`, the
    /// heading supplies the title.
    pub(crate) fn take(
        blocks: &mut Vec<(Position, Block)>,
        kind: &'static str,
    ) -> Result<Self, SourceError> {
        let mut fields = Self::fields(blocks)?;
        let mut warnings = unknown_fields(blocks, kind)?;
        if matches!(blocks.first(), Some((_, Block::FrontMatter(_)))) {
            blocks.remove(0);
        }
        if let Some(version) = fields.take(kind)
            && version.whole(u32::MAX)? > FORMAT
        {
            return Err(version.refuse(t!(
                "this file needs a newer Quorumscope: this one reads format {version}",
                version = FORMAT
            )));
        }
        let language = fields.take("language").or_else(|| fields.take("lang"));
        let language = language.and_then(|field| {
            let tag = field.text().ok().and_then(language_tag);
            if tag.is_none() {
                warnings.push(field.refuse(t!(
                    "this language is ignored: give a tag such as en or pt-BR"
                )));
            }
            tag
        });
        let mut text = |key| {
            let field = fields.take(key);
            field
                .map(|field| field.text().map(String::from))
                .transpose()
        };
        let mut title = text("title")?;
        let summary = text("summary")?;
        // The identifier derives from the title, but without any braces at the end of the heading.
        let mut slug_source = title.clone();
        if let Some((_, Block::Heading(heading))) = blocks.first()
            && heading.level == 1
        {
            title.get_or_insert(heading.title());
            slug_source.get_or_insert(heading.name());
            blocks.remove(0);
        }
        let untitled = t!("the file has no title: begin it with a heading such as \"# My lesson\"");
        let title = title.filter(|title| !title.is_empty());
        let title = title.ok_or_else(|| Position::START.refuse(untitled))?;
        let mut topics = Vec::new();
        for item in fields
            .take("topics")
            .map_or_else(Vec::new, Fragment::into_items)
        {
            topics.extend(item.text()?.split(';').map(|topic| topic.trim().into()));
        }
        Ok(Self {
            id: match fields.take("id") {
                Some(id) => identifier(id.text()?, id.at())?,
                None => slug(&slug_source.unwrap_or_default()),
            },
            title,
            summary: summary.unwrap_or_default(),
            minutes: fields
                .take("minutes")
                .map(|field| field.whole(MAX_MINUTES))
                .transpose()?,
            topics,
            language,
            warnings,
        })
    }
}

/// Returns a warning for each unknown field of the front matter.
fn unknown_fields(
    blocks: &[(Position, Block)],
    kind: &'static str,
) -> Result<Vec<SourceError>, SourceError> {
    let known = [
        kind, "id", "title", "summary", "minutes", "topics", "language", "lang", "author", "date",
        "license",
    ];
    let mut remaining = FrontMatter::fields(blocks)?;
    let mut warnings = Vec::new();
    for key in SITE_FIELDS {
        remaining.take(key);
    }
    // `only` reports just one unknown field, so the fields are removed one at a time to reveal the
    // others.
    let all_fields = FrontMatter::fields(blocks)?.into_fields();
    for (key, _) in all_fields.iter().take(MAX_FIELDS) {
        warnings.extend(remaining.only(&known).err());
        remaining.take(key);
    }
    warnings.dedup();
    Ok(warnings)
}

/// Validates a language tag, which is a language with an optional script, region and variants (RFC
/// 5646). Accepts `_` for `-`, and returns the tag with hyphens.
fn language_tag(text: &str) -> Option<String> {
    let letters = |part: &str, count| {
        part.len() == count && part.bytes().all(|byte| byte.is_ascii_alphabetic())
    };
    let tag = text.replace('_', "-");
    let mut parts = tag.split('-').peekable();
    // The language is required. The script (four letters) and the region (two letters or three
    // digits) are optional.
    parts.next_if(|part| letters(part, 2) || letters(part, 3))?;
    parts.next_if(|part| letters(part, 4));
    parts.next_if(|part| {
        letters(part, 2) || part.len() == 3 && part.bytes().all(|byte| byte.is_ascii_digit())
    });
    let is_variant = |part: &str| {
        let shortest = if part.starts_with(char::is_numeric) {
            4
        } else {
            5
        };
        (shortest..=8).contains(&part.len())
            && part.bytes().all(|byte| byte.is_ascii_alphanumeric())
    };
    parts.all(is_variant).then_some(tag)
}

/// Validates the identifier of a lesson or step.
pub(super) fn identifier(text: &str, at: Position) -> Result<String, SourceError> {
    let is_allowed =
        |character: char| character.is_alphanumeric() || matches!(character, '-' | '_' | '.');
    let has_valid_start = text.starts_with(char::is_alphanumeric);
    if has_valid_start && text.chars().all(is_allowed) && text.chars().count() <= MAX_LETTERS {
        Ok(text.into())
    } else {
        Err(at.refuse(t!(
            "{text} cannot be an identifier: use up to {most} letters, digits and hyphens",
            text = quoted(&clipped(text)),
            most = MAX_LETTERS
        )))
    }
}

/// Derives an identifier from a title by joining its words with hyphens, for a file that gives no
/// identifier.
fn slug(title: &str) -> String {
    let words = title.split(|character: char| !character.is_alphanumeric());
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    if words.is_empty() {
        "lesson".into()
    } else {
        words
            .join("-")
            .to_lowercase()
            .chars()
            .take(MAX_LETTERS)
            .collect()
    }
}
