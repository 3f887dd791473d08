//! Precomputes the course files that the site ships, so that the page need not compute them.
//!
//! `xtask-course FOLDER` writes the chapter files, the figures' steps and the primer's stills into
//! a folder. It writes them in English, and in each language whose catalogues are in that folder.
//! See `docs/maintainers/loading.md`.
//!
//! `xtask-course FOLDER STILLS` instead writes the still of every preset into the folder `STILLS`.

mod figures;
mod gallery;
mod html;
mod preview;
mod primer;
mod screen;
#[cfg(test)]
mod tests;

use anyhow::{Context, Result, ensure};
use quorumscope_course::{library, prebuilt};
use quorumscope_engine::text::language::{Translator, load_catalogue};
use std::path::{Path, PathBuf};
use std::{env, fs, thread};

/// The suffixes of the catalogues that hold texts of lessons.
const CATALOGUES: [&str; 3] = [CHAPTERS, "-glossary.words.bin", ".words.bin"];
const CHAPTERS: &str = "-chapters.words.bin";

fn main() -> Result<()> {
    let folder = PathBuf::from(env::args_os().nth(1).context("name a folder")?);
    let languages = translations(&folder)?;
    if let Some(stills) = env::args_os().nth(2) {
        return write_gallery(&folder, &languages, Path::new(&stills));
    }
    for language in &languages {
        let mut translator = Translator::ENGLISH;
        translator.with(|| {
            load_catalogues(&folder, language)?;
            write(&folder, language)?;
            load_other_catalogues(&folder, language)?;
            write_stills(&folder, language)
        })?;
    }
    write(&folder, "en")?;
    write_stills(&folder, "en")?;
    Ok(fs::write(folder.join("chapters.json"), identifiers()?)?)
}

/// Returns the codes of the languages whose catalogues are in a folder.
fn translations(folder: &Path) -> Result<Vec<String>> {
    let mut codes = Vec::new();
    for entry in fs::read_dir(folder)? {
        let name = entry?.file_name();
        codes.extend(
            name.to_string_lossy()
                .strip_suffix(CHAPTERS)
                .map(String::from),
        );
    }
    Ok(codes)
}

/// Draws the stills of each language on a separate thread, since each thread has its own
/// translator.
fn write_gallery(catalogues: &Path, translations: &[String], stills: &Path) -> Result<()> {
    /// The stack size of each thread, which equals that of the main thread.
    const STACK: usize = 8 << 20;
    let translated = |language: &str| {
        load_catalogues(catalogues, language)?;
        load_other_catalogues(catalogues, language)?;
        gallery::write(stills, language)
    };
    thread::scope(|scope| {
        // The pseudo-locale has no pages.
        let real_languages = translations.iter().filter(|code| !code.starts_with("en-"));
        let threads = Vec::from_iter(real_languages.map(|code| {
            let thread = thread::Builder::new().stack_size(STACK);
            thread.spawn_scoped(scope, || translated(code))
        }));
        gallery::write(stills, "en")?;
        threads
            .into_iter()
            .try_for_each(|thread| thread?.join().ok().context("a still panicked")?)
    })
}

fn load_catalogues(folder: &Path, language: &str) -> Result<()> {
    for suffix in CATALOGUES {
        load(folder, language, &format!("{language}{suffix}"))?;
    }
    Ok(())
}

/// Loads the language's catalogues other than [`CATALOGUES`], which hold the words of the systems.
fn load_other_catalogues(folder: &Path, language: &str) -> Result<()> {
    for entry in fs::read_dir(folder)? {
        let name = entry?.file_name().to_string_lossy().into_owned();
        let suffix = name.strip_prefix(language).unwrap_or_default();
        if suffix.starts_with('-')
            && suffix.ends_with(".words.bin")
            && !CATALOGUES.contains(&suffix)
        {
            load(folder, language, &name)?;
        }
    }
    Ok(())
}

fn load(folder: &Path, language: &str, name: &str) -> Result<()> {
    let bytes = fs::read(folder.join(name)).with_context(|| name.to_owned())?;
    ensure!(load_catalogue(language, bytes), "{name} is no catalogue");
    Ok(())
}

fn write_stills(folder: &Path, language: &str) -> Result<()> {
    figures::write(folder, language)?;
    let file = folder.join(format!("{language}-primer.json"));
    Ok(fs::write(file, primer::stills(language)?)?)
}

/// Writes the parsed outlines and lessons, and each lesson's preview, in the current language.
fn write(folder: &Path, language: &str) -> Result<()> {
    let path = |id: &str, extension: &str| folder.join(format!("{language}-{id}.{extension}"));
    let parsed = |id: &str| prebuilt::write(id).with_context(|| format!("{id} cannot be stored"));
    for outline in prebuilt::OUTLINES.into_iter().chain([library::TOUR]) {
        fs::write(path(outline, "lesson.bin"), parsed(outline)?)?;
        let course = library::course_with(outline);
        for (index, entry) in course.lessons.iter().enumerate() {
            let number = course.reading_number(index);
            let id = &entry.lesson.id;
            let pages = preview::pages(&entry.lesson, number)?;
            fs::write(path(id, "lesson.bin"), parsed(id)?)?;
            fs::write(path(id, "steps.json"), pages.to_string())?;
        }
    }
    Ok(())
}

/// Returns the identifiers of each outline's lessons, ordered by number, as JSON.
fn identifiers() -> Result<String> {
    let listed = prebuilt::OUTLINES.map(|outline| {
        let lessons = library::course_with(outline).lessons;
        let ids = lessons.iter().map(|lesson| lesson.lesson.id.clone());
        (outline.to_owned(), ids.collect())
    });
    Ok(serde_json::to_string(&serde_json::Map::from_iter(listed))?)
}
