//! Compiles the glossary from Markdown into a Rust expression.
//!
//! The glossary's folder has one Markdown file for each topic, and the topics are ordered by file
//! name. In a file, `# Title` names the topic and each `## Name` starts a term. A paragraph defines
//! the term, and a list of `- field: value` lines follows.

use crate::{Mistake, files, generate};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// The fields that every term must have.
const REQUIRED: [&str; 2] = ["id", "source"];
const OPTIONAL: [&str; 6] = ["synonyms", "preset", "chapter", "view", "section", "step"];

/// The parsed file of one topic.
#[derive(Clone, Debug)]
pub struct Topic {
    /// The path of the Markdown file.
    pub path: PathBuf,
    title: String,
    terms: Vec<Term>,
}

/// A term as its file describes it.
#[derive(Clone, Debug, Default)]
struct Term {
    line: usize,
    name: String,
    definition: Vec<String>,
    fields: BTreeMap<String, String>,
    /// The chapter and the step number from the field `step`, if the term has that field.
    step: Option<(String, usize)>,
}

/// Generates `glossary.rs`, which holds one expression: a slice of each topic's title and terms.
pub fn build() {
    generate("glossary", |folder| {
        let topics = Vec::from_iter(read(folder)?.iter().map(Topic::code));
        Ok(format!("&[{}]", topics.join(",\n")))
    });
}

/// Reads all topics in a folder, in the order of their file names.
///
/// # Errors
/// Reports the first mistake.
pub fn read(folder: &Path) -> Result<Vec<Topic>, Mistake> {
    let sources = files(folder, "md")?.into_iter();
    sources
        .map(|(path, source)| parse(&path, &source))
        .collect()
}

/// Parses the file of one topic, and checks that each term has a definition and the required
/// fields.
fn parse(path: &Path, source: &str) -> Result<Topic, Mistake> {
    let lines = (1..).zip(source.lines().map(str::trim));
    let mut lines = lines.filter(|(_, text)| !text.is_empty());
    let title = lines.next().and_then(|(_, text)| text.strip_prefix("# "));
    let title = title.ok_or_else(|| Mistake::new(path, 1, "the first line must be # TOPIC"))?;
    let mut terms: Vec<Term> = Vec::new();
    for (line, text) in lines {
        let refuse = |message| Mistake::new(path, line, message);
        match (text.strip_prefix("## "), terms.last_mut()) {
            (Some(name), _) => terms.push(Term {
                line,
                name: name.into(),
                ..Term::default()
            }),
            (None, Some(term)) => term.add(text).map_err(refuse)?,
            (None, None) => return Err(refuse("a term must begin with ## NAME".into())),
        }
    }
    // Check that every term is complete.
    for term in &terms {
        let mut required = REQUIRED.into_iter();
        let lacking = required.find(|name| !term.fields.contains_key(*name));
        if let Some(part) = lacking.or(term.definition.is_empty().then_some("definition")) {
            let message = format!("{} lacks its {part}", term.name);
            return Err(Mistake::new(path, term.line, message));
        }
    }
    Ok(Topic {
        path: path.into(),
        title: title.into(),
        terms,
    })
}

impl Topic {
    /// Returns the topic's texts that need translation. Citations are left out, because they are
    /// the same in every language.
    pub fn texts(&self) -> impl Iterator<Item = String> {
        let term_texts = self.terms.iter().flat_map(|term| {
            let name_and_definition = [term.name.clone(), term.definition.join(" ")];
            name_and_definition
                .into_iter()
                .chain(term.fields.get("synonyms").cloned())
        });
        std::iter::once(self.title.clone()).chain(term_texts)
    }

    /// Returns the Rust expression for the pair of the topic's title and its terms.
    fn code(&self) -> String {
        let terms = Vec::from_iter(self.terms.iter().map(Term::code));
        format!("({:?}, &[{}])", self.title, terms.join(",\n"))
    }
}

impl Term {
    /// Adds a line of the file to this term. Lines before the first field belong to the definition.
    fn add(&mut self, line: &str) -> Result<(), String> {
        if self.fields.is_empty() && !line.starts_with("- ") {
            self.definition.push(line.into());
            return Ok(());
        }
        let names = [&REQUIRED[..], &OPTIONAL].concat();
        let field = line
            .strip_prefix("- ")
            .and_then(|item| item.split_once(": "));
        let (name, value) = (field.filter(|(name, _)| names.contains(name)))
            .ok_or_else(|| format!("expected - FIELD: VALUE, with one of: {}", names.join(", ")))?;
        if name == "step" {
            let step = value.split_once(' ');
            let step =
                step.and_then(|(chapter, number)| Some((chapter.into(), number.parse().ok()?)));
            self.step = Some(step.ok_or("step must be a chapter and a number, such as rpc 3")?);
        }
        match self.fields.insert(name.into(), value.into()) {
            Some(_) => Err(format!("{name} is given twice")),
            None => Ok(()),
        }
    }

    fn code(&self) -> String {
        let name = &self.name;
        let definition = self.definition.join(" ");
        let step = &self.step;
        let field = |name| self.fields.get(name).map(String::as_str);
        let [id, source, synonyms] =
            ["id", "source", "synonyms"].map(|name| field(name).unwrap_or_default());
        let [preset, chapter, view, anchor] = ["preset", "chapter", "view", "section"].map(field);
        format!(
            "Term {{ id: {id:?}, name: {name:?}, synonyms: {synonyms:?}, \
             definition: {definition:?}, source: {source:?}, preset: {preset:?}, \
             chapter: {chapter:?}, view: {view:?}, step: {step:?}, anchor: {anchor:?} }}"
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FILE: &str =
        "# Time\n\n## Drift\n\nOne\nsentence.\n\n- id: drift\n- source: A book\n- step: clocks 3\n";

    #[test]
    fn a_term_has_its_texts_and_fields() {
        let topic = parse(Path::new("time.md"), &FILE.replace('\n', "\r\n")).unwrap();
        assert!(topic.texts().eq(["Time", "Drift", "One sentence."]));
        assert!(topic.code().contains(r#"step: Some(("clocks", 3))"#));
    }

    #[test]
    fn a_mistake_has_its_file_and_line() {
        for (right, wrong, expected) in [
            ("# Time", "Time", "1: the first line"),
            ("## Drift", "### Drift", "3: a term must begin"),
            ("- id: drift\n", "", "3: Drift lacks its id"),
            ("One\nsentence.", "", "3: Drift lacks its definition"),
            ("- source", "- id", "9: id is given twice"),
            ("- source", "- sorce", "9: expected - FIELD"),
            ("clocks 3", "3", "10: step must be"),
        ] {
            let mistake = parse(Path::new("time.md"), &FILE.replace(right, wrong)).unwrap_err();
            let mistake = mistake.to_string();
            assert!(
                mistake.starts_with(&format!("time.md:{expected}")),
                "{mistake}"
            );
        }
    }
}
