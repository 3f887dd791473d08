//! Extracts the translatable texts from the core, the page and the course.
//!
//! The page marks its texts with `t!("…")`, or with `text!("…")` if they are translated later. The
//! core describes systems as data, so its sentences, titles and display names are extracted without
//! a marker. Heuristics and lists of exceptions keep machine-readable strings out.
//!
//! Each text is also assigned to a catalogue, such as that of its system or of the course.

use super::segments;
use crate::{primer, project};
use anyhow::{Result, anyhow};
use proc_macro2::{TokenStream, TokenTree};
use quorumscope_build::{glossary, presets};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use syn::LitStr;

/// The folders to scan.
const FOLDERS: [&str; 12] = [
    "web/model/src",
    "web/session/src",
    "web/scene/src",
    "web/src",
    "core/course/src",
    "core/engine",
    "core/explain",
    "core/exploration",
    "core/export",
    "core/bft",
    "core/systems",
    "course",
];
const GLOSSARY: &str = "core/course/glossary";
/// Path prefixes whose strings are machine-readable or belong to file formats.
const IGNORED_FILES: [&str; 13] = [
    "core/course/src/search/primer/block.rs",
    "core/course/src/marking/gradebook/lms_words.rs",
    "core/course/src/marking/intake/headings.rs",
    "core/course/src/marking/intake/html.rs",
    "core/course/src/marking/intake/paths.rs",
    "course/retired.md",
    "core/course/src/chapters",
    "core/course/src/lesson/keywords.rs",
    "core/course/src/lesson/template.md",
    "core/engine/src/registry/linked.rs",
    "core/export/src/formats",
    "core/export/src/writing",
    "core/export/src/trace_json",
];
/// What separates a message context from its text, as in gettext's compiled catalogues.
pub(super) const CONTEXT_END: char = '\u{4}';
/// The function and macros that mark a text as translatable.
const MARKERS: [&str; 3] = ["t", "t!", "text!"];
/// Functions and macros whose string arguments are not user-facing.
const IGNORED_CALLS: [&str; 23] = [
    "assert",
    "assert_eq",
    "concat",
    "contains",
    "debug_assert",
    "debug_assert_eq",
    "ends_with",
    "expect",
    "fails_with",
    "format",
    "include_str",
    "is",
    "json",
    "panic",
    "promises",
    "replace",
    "split",
    "starts_with",
    "unreachable",
    "write_str",
    "debug_struct",
    "write",
    "writeln",
];
/// Types whose string literals are all user-facing, however short.
const DISPLAY_TYPES: [&str; 5] = ["Role", "Stage", "Words", "Choice", "Verb"];

/// A translatable text, with the first file that contains it and its catalogue.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Text {
    pub(super) english: String,
    pub(super) file: String,
    /// The text's catalogue: a system, the course, its chapters or the glossary. Empty for the main
    /// catalogue.
    pub(super) part: String,
}

/// The texts of one file, each with its catalogue.
struct Found {
    file: String,
    texts: Vec<(String, String)>,
}

/// Extracts the texts of the sources, the presets and the glossary, by file.
fn found(default_system: &str) -> Result<Vec<Found>> {
    let root = project::root();
    let mut files = Vec::new();
    let mut by_file = Vec::new();
    let mut add = |file: String, source: &str, texts: Vec<String>| {
        let parts = texts
            .iter()
            .map(|english| part(&file, source, english, default_system));
        let texts = texts.iter().cloned().zip(parts).collect();
        by_file.push(Found { file, texts });
    };
    for folder in FOLDERS {
        list(&root.join(folder), &mut files)?;
    }
    files.retain(|file| !IGNORED_FILES.iter().any(|prefix| file.starts_with(prefix)));
    for file in files {
        let source = fs::read_to_string(root.join(&file))?;
        let texts = if file.ends_with(".md") {
            Ok(lesson_texts(&source))
        } else {
            source_texts(&source, file.starts_with("core"))
        };
        let texts = texts.map_err(|error| anyhow!("{file}: {error}"))?;
        // A build script marks a system's folder, whose presets have texts too.
        if let Some(system) = file.strip_suffix("/build.rs") {
            for preset in presets::read(&root.join(system).join("presets"))? {
                add(relative(&preset.path)?, "", preset.texts);
            }
        }
        add(file, &source, texts);
    }
    for topic in glossary::read(&root.join(GLOSSARY))? {
        add(relative(&topic.path)?, "", topic.texts().collect());
    }
    Ok(by_file)
}

fn relative(path: &Path) -> Result<String> {
    let path = path.strip_prefix(project::root())?;
    Ok(path.to_string_lossy().replace('\\', "/"))
}

/// Returns all translatable texts, without duplicates.
pub(super) fn texts() -> Result<Vec<Text>> {
    let mut texts = Vec::<Text>::new();
    let mut index_by_text = BTreeMap::new();
    let default_system = crate::boot::default_system()?;
    for Found { file, texts: found } in found(&default_system)? {
        for (english, part) in found {
            let index = *index_by_text.entry(english.clone()).or_insert(texts.len());
            match texts.get_mut(index) {
                // A text that two catalogues share moves to the main one.
                Some(text) if text.part != part => text.part.clear(),
                Some(_) => {}
                None => texts.push(Text {
                    part,
                    english,
                    file: file.clone(),
                }),
            }
        }
    }
    // Add the primer's texts. The names of its ideas go with the glossary, because the search lists
    // them.
    for primer::PrimerText { english, is_listed } in primer::texts()? {
        let part = if is_listed {
            "glossary"
        } else {
            primer::FOLDER
        };
        let index = *index_by_text.entry(english.clone()).or_insert(texts.len());
        match texts.get_mut(index) {
            Some(text) if is_listed && text.part != part => text.part.clear(),
            Some(_) => {}
            None => texts.push(Text {
                english,
                file: primer::SOURCE.into(),
                part: part.into(),
            }),
        }
    }
    Ok(texts)
}

/// Returns the catalogue for a text of a file.
///
/// Each system's title and question go into the main catalogue, because the list of systems shows
/// them. So do all texts of the default system, which is always loaded.
fn part(file: &str, source: &str, english: &str, default_system: &str) -> String {
    let system = file
        .strip_prefix("core/systems/")
        .and_then(|file| file.split_once('/'));
    match system {
        Some((system, _)) if system == default_system => "",
        Some(("all", _)) => "",
        Some((_, "src/spec.rs")) if is_listed(source, english) => "",
        Some((system, _)) => system,
        None if file.starts_with(GLOSSARY) || file.starts_with("core/course/src/glossary") => {
            "glossary"
        }
        None if file.starts_with("core/course/src/search") => "",
        None if file.starts_with("core/course/") => "course",
        // The search lists the chapters beside the glossary's terms.
        None if file.starts_with("course/") && is_title_or_summary(source, english) => "glossary",
        None if file.starts_with("course/") => "chapters",
        None => "",
    }
    .into()
}

/// Returns whether a text is the first title or question in a `spec.rs`, which are those of the
/// system itself.
fn is_listed(spec: &str, english: &str) -> bool {
    let tokens = Vec::from_iter(spec.parse::<TokenStream>().unwrap_or_default());
    ["title", "question"].into_iter().any(|method| {
        let argument = tokens.windows(2).find_map(|pair| match pair {
            [TokenTree::Ident(name), TokenTree::Group(group)] if name == method => {
                group.stream().into_iter().next()
            }
            _ => None,
        });
        argument.is_some_and(|argument| string(argument) == english)
    })
}

fn is_title_or_summary(lesson: &str, english: &str) -> bool {
    let front_matter = lesson.lines().skip(1).take_while(|line| *line != "---");
    let mut fields = front_matter.filter_map(|line| line.split_once(": "));
    fields.any(|(key, value)| {
        matches!(key, "title" | "summary") && value.trim_matches('"') == english
    })
}

/// Collects the source files below a folder, except tests.
fn list(folder: &Path, files: &mut Vec<String>) -> Result<()> {
    let mut entries = fs::read_dir(folder)?.collect::<Result<Vec<_>, _>>()?;
    entries.sort_by_key(fs::DirEntry::path);
    for entry in entries {
        let path = entry.path();
        let name = relative(&path)?;
        match () {
            () if name.contains("tests") || name.contains("/.") => {}
            () if path.is_dir() => list(&path, files)?,
            () if name.ends_with(".rs") || name.ends_with(".md") => files.push(name),
            () => {}
        }
    }
    Ok(())
}

/// Extracts the texts of a lesson or course file.
fn lesson_texts(source: &str) -> Vec<String> {
    let texts = RefCell::new(Vec::new());
    segments::replaced(source, &|english| {
        texts.borrow_mut().push(english.to_owned());
        english.into()
    });
    texts.into_inner()
}

/// Extracts the marked texts of a Rust file, and with `implicit` also its unmarked prose.
fn source_texts(source: &str, implicit: bool) -> Result<Vec<String>, String> {
    let stream: TokenStream = source.parse().map_err(|error| format!("{error}"))?;
    let mut texts = Vec::new();
    extract(stream, "", implicit, &mut texts);
    Ok(texts)
}

/// Collects the texts of a token group; `parent` is the identifier before it, empty for a whole
/// file.
fn extract(stream: TokenStream, parent: &str, implicit: bool, texts: &mut Vec<String>) {
    let implicit = implicit && !IGNORED_CALLS.contains(&parent.trim_end_matches('!'));
    let mut previous_name = String::new();
    let mut is_first_token = true;
    // The last identifier that was read. For a literal in a struct, this is the name of its field.
    let mut field = String::new();
    let mut tokens = stream.into_iter().peekable();
    while let Some(token) = tokens.next() {
        match token {
            // Skip an attribute or a doc comment.
            TokenTree::Punct(punct) if punct.as_char() == '#' => {
                while !matches!(tokens.next(), None | Some(TokenTree::Group(_))) {}
            }
            TokenTree::Punct(punct) if punct.as_char() == '!' => previous_name.push('!'),
            TokenTree::Punct(_) => previous_name.clear(),
            TokenTree::Ident(name) if previous_name == "mod" && name == "tests" => {
                while !matches!(tokens.next(), None | Some(TokenTree::Group(_))) {}
            }
            TokenTree::Ident(name) => (previous_name, field) = (name.to_string(), name.to_string()),
            TokenTree::Group(group) => {
                // A nested list inherits the enclosing display type.
                let inner = if previous_name.is_empty() && DISPLAY_TYPES.contains(&parent) {
                    parent
                } else {
                    &previous_name
                };
                // A system's aliases are identifiers.
                extract(group.stream(), inner, implicit && field != "aliases", texts);
                previous_name.clear();
            }
            TokenTree::Literal(literal) => {
                let mut text = string(TokenTree::Literal(literal));
                let is_marked = is_first_token && MARKERS.contains(&parent);
                // In `t!("context" | "text")`, the first literal is the message's context.
                if is_marked && tokens.next_if(|next| next.to_string() == "|").is_some() {
                    text.push(CONTEXT_END);
                    text.extend(tokens.next().map(string));
                }
                let is_display_name =
                    implicit && DISPLAY_TYPES.contains(&parent) && !text.is_empty();
                if is_marked || is_display_name || (implicit && is_prose(&text)) {
                    texts.push(text);
                }
            }
        }
        is_first_token = false;
    }
}

/// Returns the value of a string literal, or an empty string for any other token.
fn string(token: TokenTree) -> String {
    let text = syn::parse2::<LitStr>(token.into());
    text.map(|text| text.value()).unwrap_or_default()
}

/// Returns whether an unmarked string is user-facing, which is assumed of several words or a
/// capitalised word.
fn is_prose(text: &str) -> bool {
    let mut letters = text.chars();
    let text = text.trim_start();
    let is_json = text.starts_with('{')
        && !text[1..].starts_with(|next: char| next.is_ascii_alphabetic() || next == '?');
    let starts_with_capital = letters
        .next()
        .is_some_and(|letter| letter.is_ascii_uppercase());
    let is_capitalised_word = starts_with_capital
        && letters
            .next()
            .is_some_and(|letter| letter.is_ascii_lowercase());
    let words = text
        .split_whitespace()
        .filter(|word| word.contains(|letter: char| letter.is_ascii_alphabetic()));
    !is_json && (is_capitalised_word || words.count() > 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_user_facing_strings_are_extracted() {
        let source = r##"
            //! A comment is none.
            const LOST: &str = "{Who} loses it.";
            const ROLE: Role = Role { name: "replica", ..Role::SERVES };
            const KNOB: Knob = Knob::optional("view_ms", "How \
                long.");
            fn says() { text.expect("it is there"); t!("only {count}", count = "once"); format!("{} by {}", t("a"), 1) }
            const DOCUMENT: &str = r#"{ "nodes": 4 }"#;
            mod tests { const NOT: &str = "This is none."; }
        "##;
        let all = source_texts(source, true).unwrap();
        assert_eq!(
            all,
            [
                "{Who} loses it.",
                "replica",
                "How long.",
                "only {count}",
                "a"
            ]
        );
        assert_eq!(source_texts(source, false).unwrap(), ["only {count}", "a"]);
        let with_context = source_texts(r#"text!("verb" | "Crash")"#, true);
        assert_eq!(with_context.unwrap(), ["verb\u{4}Crash"]);
    }
}
