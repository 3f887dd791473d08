//! Draws the picture of each figure, and decides which file it goes into.
//!
//! Any other note may use a picture, so none is ever replaced. A file is named after its contents
//! and its sentence, by which a note alone tells our sentence from its author's.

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

/// The folder beside a note that gets its new pictures, and that of a site with those of all presets.
const FOLDER: &str = "figures";

/// Writes a picture.
type Writer<'a> = &'a mut dyn FnMut(&Path, &str) -> Result<(), String>;

/// The pictures of all notes.
pub(super) struct Pictures {
    runner: Runner,
    /// Those that are drawn, by their links.
    drawn: BTreeMap<String, Rc<Drawn>>,
}

/// What is known of the picture in a line.
enum Held {
    /// It is the link's.
    Right,
    /// It is missing, or another link's. The flag says whether the line's text was written for it.
    Wrong(bool),
    /// The picture is the one that the page's own site has for the link's preset.
    Published,
    /// It stays without a comparison, for this reason.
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
        let held = match &figure.form {
            Form::Linked(picture) => self.compare(note, figure, picture, &drawn)?,
            _ => Held::Wrong(false),
        };
        let is_ours = figure.text.is_empty() || matches!(held, Held::Wrong(true));
        let sentence = is_ours.then_some(&*drawn.sentence);
        if let (Held::Unknown(cause), Form::Linked(picture)) = (&held, &figure.form) {
            warn(&format!("{picture} is not refreshed, because {cause}"));
        }
        let Held::Wrong(_) = held else {
            let assurance = match held {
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

    /// The figure of a link, if its runs are within the limits.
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

    /// Whether a text is the sentence of the picture with this name.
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

/// The part of a file's name that stands for its sentence.
fn mark_of(sentence: &str) -> String {
    format!("-{:06x}", fnv::hash32(sentence.bytes()) >> 8)
}

/// Writes a picture unless it is there, and returns its path from the note.
fn save(note: &Note, drawn: &Drawn, write: Writer<'_>) -> Result<String, String> {
    let sentence = mark_of(&drawn.sentence);
    let contents = fnv::hash32(drawn.svg.bytes()) >> 16;
    let stem = format!("{FOLDER}/{}{sentence}{contents:04x}", drawn.run);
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
