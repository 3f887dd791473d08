//! The page's translations: one `languages/CODE.po` per language.
//!
//! The English texts are in the code, `course/` and `primer/`. [`source`] extracts them, [`update`] merges
//! them into the PO files, [`check_complete`] checks that a release has all translations, and
//! [`catalogues`] compiles the binary catalogues that the page loads. An untranslated text is shown
//! in English.

#[path = "../../core/engine/src/text/language/encode.rs"]
#[expect(unreachable_pub, reason = "the core exports these items")]
mod encode;
#[path = "../../core/engine/src/base/fnv.rs"]
#[expect(unreachable_pub, reason = "the core exports these items")]
#[allow(dead_code, reason = "catalogues need only the 32-bit hash")]
mod fnv;
#[path = "../../core/course/src/lesson/segments.rs"]
mod segments;
mod source;

use crate::{boot, primer, project};
use anyhow::{Context, Result, anyhow, ensure};
use encode::catalogue;
use polib::catalog::Catalog;
use polib::message::{Message, MessageView};
use polib::metadata::CatalogMetadata;
use polib::po_file;
use source::{CONTEXT_END, Text};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

/// A pseudo-locale that brackets every translatable text, so that hard-coded ones stand out.
const PSEUDO: &str = "en-xa";

/// Updates every PO file from the sources. New texts get an empty translation. The texts are sorted
/// by their English, so that moving a source file does not reorder them.
pub fn update() -> Result<()> {
    let mut texts = source::texts()?;
    texts.sort_by(|a, b| a.english.cmp(&b.english));
    for (code, file) in files()? {
        let old_translations = translated(&file)?;
        let mut new_catalog = Catalog::new(CatalogMetadata {
            project_id_version: "Quorumscope".into(),
            mime_version: "1.0".into(),
            content_type: "text/plain; charset=UTF-8".into(),
            content_transfer_encoding: "8bit".into(),
            language: code.clone(),
            ..CatalogMetadata::default()
        });
        let mut untranslated = 0;
        for text in &texts {
            let known = old_translations.get(&text.english);
            untranslated += usize::from(known.is_none());
            let (context, english) = split(&text.english);
            let mut message = Message::build_singular();
            if let Some(context) = context {
                message.with_msgctxt(context.into());
            }
            let message = message
                .with_source(text.file.clone())
                .with_msgid(english.into())
                .with_msgstr(known.cloned().unwrap_or_default())
                .done();
            new_catalog.append_or_update(message);
        }
        po_file::write_to_file(&new_catalog, &file)?;
        println!(
            "{code}: {} texts, {untranslated} not translated",
            texts.len()
        );
        // Report the translations that do not match their English text.
        let errors = translated(&file)?
            .into_iter()
            .filter_map(|(english, translation)| mismatch(&code, &english, &translation));
        errors.for_each(|problem| println!("{problem}"));
    }
    Ok(())
}

/// Returns the English texts that the catalogues translate, sorted.
pub fn identifiers() -> Result<Vec<String>> {
    let mut texts = Vec::from_iter(source::texts()?.into_iter().map(|text| text.english));
    texts.sort();
    Ok(texts)
}

/// Compiles the catalogues of all languages, and returns them by file name.
///
/// Each language has `CODE.words.bin`, and a `CODE-PART.words.bin` for each system and for the
/// course. `CODE.titles.json` is read by the loader, and exists for English too.
pub fn catalogues() -> Result<Vec<(String, Vec<u8>)>> {
    let texts = source::texts()?;
    let pseudo = texts
        .iter()
        .map(|text| format!("⟦{}⟧", split(&text.english).1));
    let pseudo = texts.iter().map(|text| text.english.clone()).zip(pseudo);
    let mut languages = vec![(PSEUDO.to_owned(), pseudo.collect())];
    for (code, file) in files()? {
        languages.push((code, translated(&file)?));
    }
    let mut parts: BTreeSet<&str> = texts.iter().map(|text| text.part.as_str()).collect();
    // The primer is translated when it is built.
    parts.remove(primer::FOLDER);
    let mut outputs = vec![("en.titles.json".into(), boot::titles(&BTreeMap::new())?)];
    for (code, translations) in languages {
        outputs.push((format!("{code}.titles.json"), boot::titles(&translations)?));
        for part in &parts {
            let in_part = texts.iter().filter(|text| text.part == *part);
            let in_part = in_part.map(|text| text.english.as_str());
            let pairs: Vec<(&str, &str)> = in_part
                .filter_map(|english| Some((english, translations.get(english)?.as_str())))
                .collect();
            let name = match *part {
                "" => code.clone(),
                part => format!("{code}-{part}"),
            };
            let bytes = catalogue(&pairs).map_err(|error| anyhow!("{name}: {error}"))?;
            outputs.push((format!("{name}.words.bin"), bytes));
        }
    }
    Ok(outputs)
}

/// Splits a text into its message context, if it has one, and the text itself.
fn split(english: &str) -> (Option<&str>, &str) {
    let parts = english.split_once(CONTEXT_END);
    parts.map_or((None, english), |(context, text)| (Some(context), text))
}

/// Reads a PO file's translations, keyed by the English text.
fn translated(file: &Path) -> Result<BTreeMap<String, String>> {
    // Editors write empty comments, on which the parser panics.
    let text = std::fs::read_to_string(file)?;
    let entries = String::from_iter(text.split_inclusive('\n').filter(|line| line.trim() != "#"));
    let catalog = po_file::parse_from_reader(entries.as_bytes())
        .map_err(|error| anyhow!("{}: {error}", file.display()))?;
    let messages = catalog.messages().filter(|message| message.is_translated());
    let pair = |message: &dyn MessageView| {
        let context = message
            .msgctxt()
            .map(|context| format!("{context}{CONTEXT_END}"));
        let key = context.unwrap_or_default() + message.msgid();
        Some((key, message.msgstr().ok()?.into()))
    };
    Ok(messages.filter_map(pair).collect())
}

/// Returns the translations of a language, keyed by the English text. English has none.
pub(crate) fn of_language(code: &str) -> Result<BTreeMap<String, String>> {
    let file = files()?.into_iter().find(|(other, _)| other == code);
    file.map_or_else(|| Ok(BTreeMap::new()), |(_, file)| translated(&file))
}

/// Lists the PO files, with their language codes.
pub(crate) fn files() -> Result<Vec<(String, PathBuf)>> {
    let folder = project::root().join("languages");
    let entries = fs::read_dir(&folder).with_context(|| folder.display().to_string())?;
    let mut files = Vec::new();
    for entry in entries {
        let file = entry?.path();
        let code = file.file_stem().unwrap_or_default().to_string_lossy();
        if file.extension().is_some_and(|extension| extension == "po") && !code.starts_with('.') {
            files.push((code.into_owned(), file));
        }
    }
    files.sort();
    Ok(files)
}

/// Fails if a language lacks a text. Only a release requires this.
pub fn check_complete() -> Result<()> {
    let texts = source::texts()?;
    let mut problems = Vec::new();
    for (code, file) in files()? {
        problems.extend(missing(&code, &texts, &translated(&file)?));
    }
    ensure!(
        problems.is_empty(),
        "missing translations: {}; `cargo xtask words` adds them to languages/ to be filled in\n{}",
        problems.len(),
        problems[..problems.len().min(20)].join("\n")
    );
    Ok(())
}

/// Returns an error line for each text that has no translation.
fn missing(code: &str, texts: &[Text], translated: &BTreeMap<String, String>) -> Vec<String> {
    let untranslated = texts
        .iter()
        .filter(|text| !translated.contains_key(&text.english));
    untranslated
        .map(|Text { english, file, .. }| format!("{code} lacks {english:?} of {file}"))
        .collect()
}

/// Reports a translation whose fields, placeholders or links differ from the English, or whose
/// brackets are unbalanced.
fn mismatch(code: &str, english: &str, translation: &str) -> Option<String> {
    let actual = fields(translation);
    let expected = fields(english);
    let known = |name: &&String| {
        expected
            .iter()
            .any(|other| other.eq_ignore_ascii_case(name))
    };
    let unknown = actual.iter().find(|name| !known(name));
    let missing = expected
        .iter()
        .find(|name| !actual.iter().any(|other| other.eq_ignore_ascii_case(name)));
    let unbalanced = ["{}", "[]"].iter().any(|pair| {
        let mut chars = pair.chars();
        let opening = chars.next().unwrap_or_default();
        let closing = chars.next().unwrap_or_default();
        translation.matches(opening).count() != translation.matches(closing).count()
    });
    let problem = match (unknown, missing) {
        (Some(name), _) => format!("names {{{name}}}, which the English does not"),
        (_, Some(name)) => format!("does not name {{{name}}}"),
        _ if unbalanced => "leaves a bracket open".into(),
        _ if fixed_parts(translation) != fixed_parts(english) => {
            "changes a placeholder or a link".into()
        }
        _ => return None,
    };
    Some(format!("{code}: {translation:?} {problem}"))
}

/// Returns the placeholders and link targets in a lesson's text, which a translation must keep.
fn fixed_parts(text: &str) -> BTreeSet<&str> {
    let between = |(open, close)| {
        let parts = text.split::<&str>(open).skip(1);
        parts.filter_map(move |part| Some(part.split_once::<&str>(close)?.0))
    };
    [("{{", "}}"), ("](", ")")]
        .into_iter()
        .flat_map(between)
        .collect()
}

/// Returns the field names in a template, except fields that only select a word form, which a
/// translation may omit.
fn fields(template: &str) -> Vec<String> {
    let parts = template.split('{').skip(1);
    let placeholders = parts
        .filter_map(|part| part.split_once('}'))
        .map(|(field, _)| field);
    let placeholders = placeholders.filter(|field| !field.contains(':') || field.contains('#'));
    let name = |field: &str| {
        field
            .split([':', '|'])
            .next()
            .unwrap_or_default()
            .to_owned()
    };
    let names = placeholders.map(name).filter(|name| !name.is_empty());
    names
        .filter(|name| {
            name.bytes()
                .all(|byte| byte == b'_' || byte == b'?' || byte.is_ascii_alphanumeric())
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn translations_have_the_placeholders_of_their_english() {
        let files = files().unwrap();
        assert!(files.len() >= 2);
        for (code, file) in files {
            let all = translated(&file).unwrap();
            assert!(all.len() > 1000, "{code}");
            let errors = all
                .iter()
                .filter_map(|(english, translation)| mismatch(&code, english, translation));
            assert_eq!(errors.collect::<Vec<_>>(), [""; 0]);
        }
    }

    #[test]
    fn a_missing_translation_is_named_with_its_file() {
        let texts = ["Play", "Pause"].map(|english| Text {
            english: english.into(),
            file: "a.rs".into(),
            part: String::new(),
        });
        let translated = BTreeMap::from([("Play".into(), "Abspielen".into())]);
        assert_eq!(
            missing("de", &texts, &translated),
            ["de lacks \"Pause\" of a.rs"]
        );
    }

    #[test]
    fn mismatched_placeholders_are_detected() {
        let english = "{count:one message|# messages} to {node}[ from {peer}]";
        assert_eq!(
            mismatch("de", english, "{count:eine|#} an {node}[ von {peer}]"),
            None
        );
        assert!(mismatch("de", english, "{count:eine|#} an {note}[ von {peer}]").is_some());
        assert!(mismatch("de", english, "{count:eine|#} an {node}").is_some());
        let lesson = "A [quorum](term:quorum) of {{ votes }}";
        assert_eq!(
            mismatch("de", lesson, "{{ votes }}: [Quorum](term:quorum)"),
            None
        );
        assert!(mismatch("de", lesson, "{{ Stimmen }}: [Quorum](term:quorum)").is_some());
        assert!(mismatch("de", lesson, "{{ votes }}: Quorum").is_some());
        assert!(mismatch("de", english, "{count:eine|#} an {node}[ von {peer}").is_some());
    }
}
