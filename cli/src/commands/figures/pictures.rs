//! Draws the picture of each figure, and decides which file it goes into.
//!
//! A picture file is never replaced, because another note may use it. A changed picture gets a new
//! file instead.
//!
//! The file name includes hashes of the picture and of its generated sentence. Even when the file
//! is missing, the note alone therefore shows whether a sentence was generated and may be updated,
//! or was written by the author and must be kept.

use super::files::{self, Note};
use super::markdown::{Edit, Form, RunPicture};
use crate::commands::runner::Runner;
use crate::commands::style;
use percent_encoding::percent_decode_str;
use quorumscope_engine::base::fnv;
use quorumscope_engine::registry;
use quorumscope_export::link;
use quorumscope_model::address;
use quorumscope_model::state::snippet::{Drawn, Snippet, StoredPicture};
use quorumscope_systems::presets;
use std::collections::BTreeMap;
use std::io::ErrorKind;
use std::path::Path;
use std::rc::Rc;

/// The folder beside a note that receives its new pictures. The page's site keeps the pictures of
/// all presets in a folder of the same name.
const FOLDER: &str = "figures";

/// A callback that writes a picture's SVG to a path.
type Writer<'a> = &'a mut dyn FnMut(&Path, &str) -> Result<(), String>;

/// The pictures of all notes.
pub(super) struct Pictures {
    runner: Runner,
    /// The pictures drawn so far, by link.
    drawn: BTreeMap<String, Rc<Drawn>>,
}

/// How the picture that a note currently shows compares with the figure's link.
enum Held {
    /// The picture matches the link.
    Right,
    /// The picture is missing, or belongs to another link. The flag says whether the figure's text
    /// is the sentence generated for that picture.
    Wrong(bool),
    /// The picture is the one that the page's own site has for the link's preset.
    Published,
    /// The picture cannot be compared, for the given reason, and is kept.
    Unknown(&'static str),
}

/// How far a figure's picture is known to show its link.
#[derive(Clone, Copy)]
pub(super) enum Assurance {
    /// The picture was compared with the link, and replaced if it differed.
    Compared,
    /// The page's own site draws it anew with each release, so it cannot be outdated.
    Published,
    /// The picture could not be compared, and may show any run.
    Unknown,
}

impl Pictures {
    pub(super) const fn new(runner: Runner) -> Self {
        Self {
            runner,
            drawn: BTreeMap::new(),
        }
    }

    /// Gives a figure the picture of its link. Returns the edits of its line, and how far its
    /// picture was checked.
    pub(super) fn refresh(
        &mut self,
        note: &Note,
        figure: &RunPicture,
        place: &str,
        write: Writer<'_>,
    ) -> Result<(Vec<Edit>, Assurance), String> {
        let warn = |text: &str| style::warn(&format!("{place}: {text}"));
        if let Form::Unusable(cause) = figure.form {
            return Err(cause.into());
        }
        let drawn = self.draw(&figure.link, &warn)?;
        let current = match &figure.form {
            Form::Linked(picture) => self.compare(note, figure, picture, &drawn)?,
            _ => Held::Wrong(false),
        };
        // A sentence is replaced only if it is empty or was generated, so the author's own sentence
        // is kept.
        let may_replace_sentence = figure.text.is_empty() || matches!(current, Held::Wrong(true));
        let sentence = may_replace_sentence.then_some(&*drawn.sentence);
        if let (Held::Unknown(cause), Form::Linked(picture)) = (&current, &figure.form) {
            warn(&format!("{picture} is not refreshed, because {cause}"));
        }
        // Only a picture that is known to be wrong is replaced.
        let Held::Wrong(_) = current else {
            let assurance = match current {
                Held::Published => Assurance::Published,
                Held::Unknown(_) => Assurance::Unknown,
                Held::Right | Held::Wrong(_) => Assurance::Compared,
            };
            return Ok((figure.edits(&note.text, sentence, None), assurance));
        };
        if language(&figure.link) != "en" {
            let language = language(&figure.link);
            warn(&format!(
                "the picture is in English, and only the live figure has lang={language}"
            ));
        }
        let path = save(note, &drawn, write)?;
        let is_new = !matches!(&figure.form, Form::Linked(picture) if *picture == path);
        Ok((
            figure.edits(&note.text, sentence, is_new.then_some(&path)),
            Assurance::Compared,
        ))
    }

    /// Draws the figure of a link, or returns the cached drawing. Fails if the link is invalid or
    /// its runs exceed the limits.
    fn draw(&mut self, link: &str, warn: &dyn Fn(&str)) -> Result<Rc<Drawn>, String> {
        if let Some(drawn) = self.drawn.get(link) {
            return Ok(Rc::clone(drawn));
        }
        let run = address::read(link).map_err(|problem| problem.to_string())?;
        if let Some(notice) = run.notices.first() {
            return Err(notice.to_string());
        }
        let snippet = Snippet::of(&run.scenario, link)?;
        for warning in link::warnings(link, run.scenario.spec)
            .iter()
            .chain(snippet.warnings())
        {
            warn(warning);
        }
        let world = self.runner.run_figure(&snippet);
        let end = world.map_err(|exceeded| exceeded.to_string())?.now();
        if let Some(at) = snippet.moment.filter(|at| *at > end) {
            warn(&format!("the instant is {at}, but the run ends at {end}"));
        }
        let drawn = self.runner.complete(&run.scenario, snippet.draw("", "en"));
        let drawn = Rc::new(drawn.map_err(|exceeded| exceeded.to_string())?);
        self.drawn.insert(link.into(), Rc::clone(&drawn));
        Ok(drawn)
    }

    /// Compares the picture at the address `picture` with the one that was just drawn for the
    /// figure's link.
    fn compare(
        &mut self,
        note: &Note,
        figure: &RunPicture,
        picture: &str,
        drawn: &Drawn,
    ) -> Result<Held, String> {
        let address = picture.split(['?', '#']).next().unwrap_or_default();
        let path = percent_decode_str(address).decode_utf8_lossy();
        let name = path
            .rsplit('/')
            .next()
            .and_then(|name| name.strip_suffix(".svg"));
        // A URL or an absolute path does not name a file beside the note.
        if path.contains(':') || path.starts_with(['/', '\\']) {
            // The page's own site has the picture of each preset, under the preset's name.
            let page = figure.link.split(['?', '#']).next().unwrap_or_default();
            let gallery = format!(
                "{}/{FOLDER}/",
                page.trim_end_matches("index.html").trim_end_matches('/')
            );
            return Ok(match name.filter(|_| address.starts_with(&gallery)) {
                Some(name) if name == drawn.name => Held::Published,
                Some(name) if presets::find(name).is_some() => {
                    Held::Wrong(self.has_written(name, &figure.text))
                }
                _ => Held::Unknown("it is no file beside the note"),
            });
        }
        let bytes = match (files::read(&note.folder().join(&*path)), name) {
            (Err(error), Some(name)) if error.kind() == ErrorKind::NotFound => {
                return Ok(Held::Wrong(self.has_written(name, &figure.text)));
            }
            (read, _) => read.map_err(|error| format!("{path}: {error}"))?,
        };
        Ok(match StoredPicture::of(&bytes) {
            None => Held::Unknown("Quorumscope has not drawn it"),
            Some(_) if bytes == drawn.svg.as_bytes() => Held::Right,
            Some(stored) if !stored.is_english() => {
                Held::Unknown("only Share in the page draws a translation")
            }
            Some(stored) => Held::Wrong(stored.has_sentence(&figure.text)),
        })
    }

    /// Returns whether `text` is the sentence that was generated for the picture called `name`.
    fn has_written(&mut self, name: &str, text: &str) -> bool {
        let point = presets::find(name)
            .and_then(|preset| registry::system(preset.scenario().spec.name).point(name));
        match point {
            Some(point) => self
                .draw(&point.link(), &|_| ())
                .is_ok_and(|drawn| drawn.sentence == text),
            None => name.contains(&mark_of(text)),
        }
    }
}

fn language(link: &str) -> &'static str {
    address::read(link)
        .ok()
        .and_then(|run| run.view.language)
        .unwrap_or("en")
}

/// Returns the part of a picture's file name that is a hash of its sentence.
fn mark_of(sentence: &str) -> String {
    // The top 24 bits of the hash give six hexadecimal digits.
    format!("-{:06x}", fnv::hash32(sentence.bytes()) >> 8)
}

/// Writes a picture unless an identical file exists, and returns its path relative to the note. A
/// number is appended if the name is taken.
fn save(note: &Note, drawn: &Drawn, write: Writer<'_>) -> Result<String, String> {
    let sentence_mark = mark_of(&drawn.sentence);
    let picture_hash = fnv::hash32(drawn.svg.bytes()) >> 16;
    let stem = format!("{FOLDER}/{}{sentence_mark}{picture_hash:04x}", drawn.run);
    let mut path = format!("{stem}.svg");
    let mut number = 1;
    loop {
        let file = note.folder().join(&path);
        match files::read(&file) {
            Ok(bytes) if bytes == drawn.svg.as_bytes() => return Ok(path),
            _ if !file.exists() => return write(&file, &drawn.svg).map(|()| path),
            _ => number += 1,
        }
        path = format!("{stem}-{number}.svg");
    }
}
