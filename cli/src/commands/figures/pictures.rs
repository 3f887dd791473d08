//! Draws the picture of each figure, and decides which file it goes into.

use super::files::{self, Note};
use super::markdown::{Form, Found};
use crate::commands::file::identity;
use crate::commands::runner::Runner;
use crate::commands::style;
use percent_encoding::percent_decode_str;
use quorumscope_core::analysis::outcome::slices::finish;
use quorumscope_core::export::link;
use quorumscope_model::address;
use quorumscope_model::address::share::markdown_text;
use quorumscope_model::state::snippet::{Drawn, Snippet, StoredPicture};
use std::collections::{BTreeMap, BTreeSet};
use std::io::ErrorKind;
use std::ops::Range;
use std::path::{Path, PathBuf};

/// The folder beside a note that gets its new pictures.
const FOLDER: &str = "figures";

/// A range of a note, and what takes its place.
type Edit = (Range<usize>, String);
/// Writes a picture.
type Writer<'a> = &'a mut dyn FnMut(&Path, &str) -> Result<(), String>;

/// The pictures of all notes, by the [identity] of their files.
pub(super) struct Pictures {
    runner: Runner,
    /// Those that the notes name.
    reserved: BTreeSet<PathBuf>,
    /// Those that are done.
    done: BTreeMap<PathBuf, Done>,
}

struct Done {
    /// The note and the line of the first figure that has it.
    place: String,
    svg: String,
    /// What the file held before.
    former: Vec<u8>,
}

impl Pictures {
    pub(super) const fn new(runner: Runner) -> Self {
        Self {
            runner,
            reserved: BTreeSet::new(),
            done: BTreeMap::new(),
        }
    }

    /// Keeps the files of these figures from new ones.
    pub(super) fn reserve(&mut self, note: &Note, figures: &[Found]) {
        for figure in figures {
            if let Form::Linked(picture) = &figure.form {
                let file = local(picture).map(|path| note.folder().join(path));
                self.reserved.extend(file.map(|file| identity(&file)));
            }
        }
    }

    /// Writes the picture of a figure if it differs, and returns the edits of its line, in order.
    pub(super) fn refresh(
        &mut self,
        note: &Note,
        figure: &Found,
        place: &str,
        write: Writer<'_>,
    ) -> Result<Vec<Edit>, String> {
        let warn = |text: &str| style::warn(&format!("{place}: {text}"));
        let picture = match &figure.form {
            Form::Unusable(cause) => return Err((*cause).into()),
            Form::Linked(picture) => Some(picture),
            Form::Bare => None,
        };
        let snippet = self.snippet(&figure.link, &warn)?;
        let path = match picture.map(|picture| (picture, local(picture))) {
            Some((picture, None)) if picture.contains(':') => return Ok(Vec::new()),
            Some((picture, None)) => {
                warn(&format!(
                    "{picture} is not refreshed: give an SVG file by its path from the note"
                ));
                return Ok(Vec::new());
            }
            Some((_, path)) => path,
            None => None,
        };
        let drawn = finish(snippet.draw("", "en"));
        let path = path.unwrap_or_else(|| self.new_path(note, &drawn));
        let file = note.folder().join(&path);
        let former = self.former(&file, &drawn)?;
        let stored = StoredPicture::of(&former);
        if stored.is_none() && !former.is_empty() {
            warn(&format!(
                "{path} is not refreshed, because Quorumscope has not drawn it"
            ));
            return Ok(Vec::new());
        } else if stored.is_some_and(|stored| !stored.is_english()) {
            warn(&format!(
                "{path} is not refreshed: only Share in the page draws a translation"
            ));
            return Ok(Vec::new());
        } else if let Some(language) = snippet.language.filter(|code| *code != "en") {
            warn(&format!(
                "the picture is in English, and only the live figure has lang={language}"
            ));
        }
        if former != drawn.svg.as_bytes() {
            write(&file, &drawn.svg)?;
        }
        let is_ours = stored.is_some_and(|stored| stored.says(&figure.text));
        let edits = edits(figure, &drawn.sentence, &path, is_ours);
        let (place, svg) = (place.into(), drawn.svg);
        let done = self.done.entry(identity(&file));
        done.or_insert(Done { place, svg, former });
        Ok(edits)
    }

    /// The figure of a link, if its run is within the limits.
    fn snippet(&self, link: &str, warn: &dyn Fn(&str)) -> Result<Snippet, String> {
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
        let world = self.runner.run(&run.scenario);
        let end = world.map_err(|exceeded| exceeded.to_string())?.now();
        if let Some(at) = snippet.moment.filter(|at| *at > end) {
            warn(&format!("the instant is {at}, but the run ends at {end}"));
        }
        Ok(snippet)
    }

    /// What the file held before this command; empty if there was none.
    fn former(&self, file: &Path, drawn: &Drawn) -> Result<Vec<u8>, String> {
        let name = file.display();
        match self.done.get(&identity(file)) {
            Some(Done { place, svg, .. }) if *svg != drawn.svg => Err(format!(
                "{name} is also the picture of another figure, at {place}: give this one another name"
            )),
            Some(done) => Ok(done.former.clone()),
            None => match files::read(file) {
                Err(error) if error.kind() == ErrorKind::NotFound => Ok(Vec::new()),
                read => read.map_err(|error| format!("{name}: {error}")),
            },
        }
    }

    /// The path from a note to a file that is free, or that has this very picture.
    fn new_path(&self, note: &Note, drawn: &Drawn) -> String {
        let is_free = |path: &String| {
            let file = identity(&note.folder().join(path));
            match self.done.get(&file) {
                Some(done) => done.svg == drawn.svg,
                None if self.reserved.contains(&file) => false,
                None => {
                    files::read(&file).map_or(!file.exists(), |old| old == drawn.svg.as_bytes())
                }
            }
        };
        let mut paths = (1..).map(|number| match number {
            1 => format!("{FOLDER}/{}.svg", drawn.name),
            _ => format!("{FOLDER}/{}-{number}.svg", drawn.name),
        });
        paths.find(is_free).unwrap_or_default()
    }
}

/// The path of an SVG file from its note; `None` for any other picture.
fn local(picture: &str) -> Option<String> {
    let path = picture.split(['?', '#']).next()?;
    let path = percent_decode_str(path).decode_utf8().ok()?;
    let is_relative = !path.contains(':') && !path.starts_with(['/', '\\']);
    (is_relative && path.to_ascii_lowercase().ends_with(".svg")).then(|| path.into())
}

/// The edits that give a line its picture, and its sentence unless its text is the author's.
fn edits(figure: &Found, sentence: &str, path: &str, is_ours: bool) -> Vec<Edit> {
    let text = figure.text_range.clone();
    let has_new_text = text.is_empty() || is_ours && figure.text != sentence;
    let sentence = has_new_text.then(|| (text.clone(), markdown_text(sentence)));
    if !matches!(figure.form, Form::Bare) {
        return Vec::from_iter(sentence);
    }
    // What followed the image's text now follows that of the link, so the link keeps every byte.
    let opening = (figure.start..figure.start, "[".into());
    let picture = (text.end..text.end, format!("]({path})"));
    Vec::from_iter(
        [Some(opening), sentence, Some(picture)]
            .into_iter()
            .flatten(),
    )
}
