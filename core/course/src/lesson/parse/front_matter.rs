//! The front matter of a lesson or course file: its format version, identifier and title.

use crate::lesson::FORMAT;
use crate::lesson::markdown::Block;
use quorumscope_engine::base::json::{clipped, quoted};
use quorumscope_engine::t;
use quorumscope_export::source::{Fragment, Position, SourceError};

/// The maximum length of an identifier, in characters.
const MOST_LETTERS: usize = 60;
const MOST_MINUTES: u32 = 10_000;

pub(crate) struct FrontMatter {
    pub(crate) id: String,
    pub(crate) title: String,
    pub(crate) summary: String,
    pub(crate) minutes: Option<u32>,
    pub(crate) topics: Vec<String>,
    pub(crate) language: Option<String>,
}

impl FrontMatter {
    /// The fields of a file's front matter; none if it has no front matter.
    pub(crate) fn fields(blocks: &[(Position, Block)]) -> Result<Fragment, SourceError> {
        match blocks.first() {
            Some((at, Block::FrontMatter(text))) => Fragment::fields(text, at.line + 1),
            _ => Fragment::fields("", 1),
        }
    }

    /// Removes the front matter from a file's blocks, and a first-level heading after it.
    ///
    /// `kind` is the field that holds the format version. Without a `title`, that heading is it.
    pub(crate) fn take(
        blocks: &mut Vec<(Position, Block)>,
        kind: &'static str,
    ) -> Result<Self, SourceError> {
        let mut fields = Self::fields(blocks)?;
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
        fields.only(&[
            kind, "id", "title", "summary", "minutes", "topics", "language", "author", "date",
            "license",
        ])?;
        let mut text = |key| {
            let field = fields.take(key);
            field.map(|it| it.text().map(String::from)).transpose()
        };
        let (mut title, summary, language) = (text("title")?, text("summary")?, text("language")?);
        if let Some((_, Block::Heading(heading))) = blocks.first()
            && heading.level == 1
        {
            title.get_or_insert(heading.title());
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
                None => slug(&title),
            },
            title,
            summary: summary.unwrap_or_default(),
            minutes: fields
                .take("minutes")
                .map(|it| it.whole(MOST_MINUTES))
                .transpose()?,
            topics,
            language,
        })
    }
}

/// Validates the identifier of a lesson or step.
pub(super) fn identifier(text: &str, at: Position) -> Result<String, SourceError> {
    let fits = |sign: char| sign.is_alphanumeric() || matches!(sign, '-' | '_' | '.');
    let starts = text.starts_with(char::is_alphanumeric);
    match starts && text.chars().all(fits) && text.chars().count() <= MOST_LETTERS {
        true => Ok(text.into()),
        false => Err(at.refuse(t!(
            "{text} cannot be an identifier: use up to {most} letters, digits and hyphens",
            text = quoted(&clipped(text)),
            most = MOST_LETTERS
        ))),
    }
}

/// The identifier of a file that gives none: the words of its title, joined by hyphens.
fn slug(title: &str) -> String {
    let words = title.split(|sign: char| !sign.is_alphanumeric());
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    match words.is_empty() {
        true => "lesson".into(),
        false => words
            .join("-")
            .to_lowercase()
            .chars()
            .take(MOST_LETTERS)
            .collect(),
    }
}
