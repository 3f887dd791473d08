//! Builds the primer, by rendering `primer/index.md` as a static page in each language.
//!
//! The text needs no compiled core, so every build has it. Only the shipped build has the figures'
//! still images, which `xtask/course` draws. In other builds, a figure is empty until it has
//! loaded.

mod blocks;
pub mod gallery;
mod html;
#[cfg(test)]
mod tests;

use crate::site::File;
use crate::{boot, policy, project, words};
use anyhow::{Context, Result};
use blocks::PrimerLine;
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

/// The primer's folder, in the repository and in the site.
pub const FOLDER: &str = "primer";
/// The Markdown source of the primer.
pub(crate) const SOURCE: &str = "primer/index.md";
/// The suffix of a language's file of stills. That file is a JSON object that maps each figure's
/// link to the figure's forms.
pub(crate) const STILLS: &str = "-primer.json";
/// The texts on the page that do not come from the Markdown.
const LABELS: [&str; 20] = [
    "Primer",
    "Explore",
    "Present",
    "Course",
    "Labs",
    "Contents",
    "Language",
    "Use this figure",
    "Use",
    "Markdown",
    "Obsidian",
    "HTML",
    "Text for your own notes",
    "Figures",
    "Figures for your notes",
    gallery::LEAD,
    "Replace PAGE with the address of this site.",
    "Topics",
    "Copy",
    "Copied",
];

/// The primer in one language.
struct Edition {
    code: String,
    /// The translations, keyed by their English text.
    words: BTreeMap<String, String>,
    /// The forms of each figure, by its link: see `xtask/course/src/primer.rs`.
    stills: BTreeMap<String, Value>,
}

impl Edition {
    fn of(code: &str, stills: &[File]) -> Result<Self> {
        let language_stills = (stills.iter()).find(|(name, _)| *name == format!("{code}{STILLS}"));
        let language_stills = language_stills.map(|(_, bytes)| serde_json::from_slice(bytes));
        Ok(Self {
            code: code.into(),
            words: words::of_language(code)?,
            stills: language_stills.transpose()?.unwrap_or_default(),
        })
    }

    fn translate<'a>(&'a self, english: &'a str) -> &'a str {
        self.words.get(english).map_or(english, String::as_str)
    }
}

/// Returns the path of a language's page from the site's root.
#[must_use]
pub fn path(language: &str) -> String {
    in_language(FOLDER, language)
}

fn in_language(folder: &str, language: &str) -> String {
    match language {
        "en" => format!("{folder}/"),
        _ => format!("{folder}/{language}/"),
    }
}

/// Returns a string field of an object that `xtask/course` has written, or an empty string.
fn field<'a>(object: &'a Value, name: &str) -> &'a str {
    object[name].as_str().unwrap_or_default()
}

/// Writes the picture of a figure into the folder of its page.
fn write_picture(folder: &Path, figure: &Value) -> Result<()> {
    let file = folder.join(field(figure, "file"));
    Ok(project::shell()?.write_file(file, field(figure, "svg"))?)
}

fn style(files: &[&str]) -> Result<String> {
    let sheets = files.iter().map(|name| read(name));
    let sheets = sheets.collect::<Result<String>>()?;
    Ok(String::from_iter(boot::code_lines(&sheets)))
}

/// Returns the codes of the primer's languages, English first.
pub fn languages() -> Result<Vec<String>> {
    let others = words::files()?.into_iter().map(|(code, _)| code);
    Ok(std::iter::once("en".into()).chain(others).collect())
}

/// Writes the primer's folder into a site. `stills` are the files that `xtask/course` has made, if
/// any.
pub fn write(site: &Path, stills: &[File]) -> Result<()> {
    let shell = project::shell()?;
    for (name, bytes) in files(stills)? {
        shell.write_file(site.join(name), bytes)?;
    }
    write_pictures(site, stills)
}

/// Writes the pictures that only other sites show: the picture for link previews, and the stills
/// for readers' notes. The folder of the primer must exist.
pub(crate) fn write_pictures(site: &Path, stills: &[File]) -> Result<()> {
    for code in languages()? {
        for figure in Edition::of(&code, stills)?.stills.values() {
            write_picture(&site.join(path(&code)), figure)?;
        }
    }
    let picture = Path::new(FOLDER).join("preview.png");
    Ok(project::shell()?.copy_file(picture, site.join(FOLDER))?)
}

/// Returns the primer's pages and script, by their paths from the site's root.
pub(crate) fn files(stills: &[File]) -> Result<Vec<File>> {
    let source = read("index.md")?;
    let blocks = blocks::parse(&source).context(SOURCE)?;
    let style = style(&["style.css"])?;
    let mut files = vec![(format!("{FOLDER}/primer.js"), read("primer.js")?.into())];
    let languages = languages()?;
    for code in &languages {
        let edition = Edition::of(code, stills)?;
        let page = html::page(&blocks, &edition, &languages, &style);
        files.push((path(code) + "index.html", policy::seal(&page)?.into()));
    }
    Ok(files)
}

/// A text to translate.
pub(crate) struct PrimerText {
    pub(crate) english: String,
    /// Whether the text names an idea, which the page's search lists too.
    pub(crate) is_listed: bool,
}

/// Returns all texts of the primer that need a translation.
pub(crate) fn texts() -> Result<Vec<PrimerText>> {
    let source = read("index.md")?;
    let blocks = blocks::parse(&source).context(SOURCE)?;
    let written = blocks.iter().filter_map(|block| {
        Some(PrimerText {
            english: block.text()?.into(),
            is_listed: matches!(
                block,
                PrimerLine::Idea { .. } | PrimerLine::ListedIdea { .. }
            ),
        })
    });
    let labels = LABELS.map(|label| PrimerText {
        english: label.into(),
        is_listed: false,
    });
    Ok(written.chain(labels).collect())
}

fn read(name: &str) -> Result<String> {
    let file = project::root().join(FOLDER).join(name);
    fs::read_to_string(&file).with_context(|| file.display().to_string())
}
