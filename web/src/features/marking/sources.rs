//! Reads the files, folders and text that the checker is given, and finds the submissions and
//! lessons in them.
//!
//! A source is read only once, and its contents are cached for later marking jobs. Submissions are
//! parsed in English, because they end up in downloads, while problems are reported in the page's
//! language.

use super::job::{MarkingProgress, TimeSlicer, in_english};
use crate::browser::folders::FileSource;
use crate::browser::language;
use crate::widgets::encoding::Decoder;
use js_sys::Uint8Array;
use quorumscope_course::curriculum::Bundle;
use quorumscope_course::gradebook::place;
use quorumscope_course::intake::{self, Content, Submission};
use quorumscope_course::lesson::MAX_BYTES;
use quorumscope_engine::t;
use quorumscope_model::edit::lesson_draft::is_lesson;
use std::cell::OnceCell;
use std::rc::Rc;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

/// The maximum size of a file, in MiB.
const MAX_MIB: u32 = 64;

/// A file or folder in the checker's list.
pub(super) struct Source {
    pub(super) name: String,
    chosen: FileSource,
    pub(super) decoder: Decoder,
    /// The parsed contents, once read.
    pub(super) found: OnceCell<SourceContents>,
}

/// The parsed contents of a source.
#[derive(Default)]
pub(super) struct SourceContents {
    /// The submissions, with error messages in English.
    pub(super) submissions: Vec<Submission>,
    pub(super) problems: Vec<Problem>,
    /// Set if the source is a lesson or course file.
    pub(super) lesson: Option<Bundle>,
}

/// An entry that cannot be read.
#[derive(Clone)]
pub(super) struct Problem {
    /// The entry's file and row, and its student if that is known.
    pub(super) place: String,
    pub(super) cause: String,
}

impl Source {
    pub(super) fn new(chosen: FileSource) -> Rc<Self> {
        Rc::new(Self {
            name: chosen.name(),
            chosen,
            decoder: Decoder::new(None),
            found: OnceCell::new(),
        })
    }

    /// Returns a copy of the source that will be read again, in the given encoding.
    pub(super) fn in_encoding(&self, encoding: &'static str) -> Rc<Self> {
        Rc::new(Self {
            name: self.name.clone(),
            chosen: self.chosen.clone(),
            decoder: Decoder::new(Some(encoding)),
            found: OnceCell::new(),
        })
    }

    /// Parses the source, or returns the cached result; `None` if the job was cancelled.
    ///
    /// `index` and `count` give its position among the sources, for the progress bar.
    pub(super) async fn read(
        &self,
        slicer: &mut TimeSlicer<'_>,
        index: usize,
        count: usize,
    ) -> Option<&SourceContents> {
        if let Some(contents) = self.found.get() {
            return Some(contents);
        }
        let mut contents = SourceContents::default();
        let files = self.chosen.files().await.unwrap_or_else(|cause| {
            contents.add_problem(&self.name, cause);
            Vec::new()
        });
        if files.is_empty() && contents.problems.is_empty() {
            contents.add_problem(&self.name, t!("no result code was found").into());
        }
        for (done, (path, file)) in files.iter().enumerate() {
            // Each source gets an equal share of the bar, which is divided among its files.
            let stage = MarkingProgress::Reading(index * files.len() + done, count * files.len());
            slicer.maybe_yield(stage).await?;
            match bytes(file.as_ref()).await {
                Ok(bytes) => {
                    let is_alone = matches!(self.chosen, FileSource::File(_));
                    self.decoder
                        .apply(|| contents.add_file(path, &bytes, is_alone));
                }
                Err(cause) => contents.add_problem(path, cause),
            }
        }
        Some(self.found.get_or_init(|| contents))
    }
}

impl SourceContents {
    /// Parses pasted text.
    pub(super) fn pasted(text: &str) -> Self {
        let mut found = Self::default();
        if !text.trim().is_empty() {
            found.add(|| t!("pasted text"), text.as_bytes());
        }
        found
    }

    /// Adds a file as a lesson or as submissions.
    ///
    /// A lesson inside a folder may be a student's, so only a lesson that `is_chosen_by_itself` is
    /// used as the answer key.
    fn add_file(&mut self, path: &str, bytes: &[u8], is_chosen_by_itself: bool) {
        // A file too large to be a lesson is not decoded. UTF-16 may take twice the lesson's limit.
        let text = (bytes.len() <= 2 * MAX_BYTES).then(|| Bundle::decode_file(bytes).ok());
        match text.flatten().filter(|text| is_lesson(text)) {
            Some(text) if is_chosen_by_itself => self.lesson = Some(Bundle::new(path, &text)),
            Some(_) if intake::read(path, bytes).is_empty() => self.add_problem(
                path,
                t!("a lesson inside a folder is not used: add the file by itself").into(),
            ),
            _ => self.add(|| path, bytes),
        }
    }

    /// Adds the submissions in a file, whose name may depend on the language.
    fn add<'a>(&mut self, name: impl Fn() -> &'a str, bytes: &[u8]) {
        let submissions = in_english(|| intake::read(name(), bytes));
        if submissions.is_empty() {
            self.add_problem(name(), t!("no result code was found").into());
        }
        let mut problems: Vec<Problem> = submissions.iter().filter_map(problem).collect();
        // Parse the file a second time, only to get its problems in the page's language.
        if !problems.is_empty() && language::current() != "en" {
            let translated = intake::read(name(), bytes);
            problems = translated.iter().filter_map(problem).collect();
        }
        self.problems.extend(problems);
        self.submissions.extend(submissions);
    }

    fn add_problem(&mut self, file: &str, cause: String) {
        let place = file.into();
        self.problems.push(Problem { place, cause });
    }
}

fn problem(submission: &Submission) -> Option<Problem> {
    let Content::Unreadable(cause) = &submission.content else {
        return None;
    };
    let student_label = submission.name.as_ref().or(submission.id.as_ref());
    Some(Problem {
        place: place(submission)
            + &student_label
                .map(|student| format!(" ({student})"))
                .unwrap_or_default(),
        cause: cause.clone(),
    })
}

async fn bytes(file: Option<&File>) -> Result<Vec<u8>, String> {
    let unreadable = || t!("the browser cannot read it").to_owned();
    let file = file.ok_or_else(unreadable)?;
    if file.size() > f64::from(MAX_MIB << 20) {
        return Err(t!(
            "it is larger than {most} MiB: unpack or split it",
            most = MAX_MIB
        ));
    }
    let buffer = JsFuture::from(file.array_buffer()).await;
    Ok(Uint8Array::new(&buffer.map_err(|_| unreadable())?).to_vec())
}
