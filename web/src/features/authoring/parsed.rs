//! Parses the lesson editor's draft into a lesson or a course, and collects its errors and
//! warnings.
//!
//! While the open file has an error, its last valid version is kept, so that the preview has
//! something to show as the author types.

use quorumscope_course::curriculum::Curriculum;
use quorumscope_course::lesson::check::Diagnostic;
use quorumscope_course::lesson::{Lesson, Step};
use quorumscope_engine::t;
use quorumscope_model::edit::lesson_draft::LessonDraft;
use quorumscope_model::edit::lesson_text::LessonSection;
use quorumscope_model::study::OwnLessons;
use std::rc::Rc;

/// An error or a warning in a file of the draft.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Finding {
    pub(super) file: String,
    /// The line and column, both counted from 1, if they are known.
    pub(super) position: Option<(usize, usize)>,
    pub(super) is_error: bool,
    pub(super) message: String,
}

/// A parsed file.
pub(super) enum Document {
    Lesson(Rc<Lesson>),
    Course(Rc<Curriculum>),
}

/// The result of the most recent parse of the draft.
pub(super) struct Parsed {
    pub(super) own: Rc<OwnLessons>,
    pub(super) is_course: bool,
    /// The course that all files form together, or their first error.
    pub(super) course: Result<Rc<Curriculum>, Finding>,
    /// The parsed open file. While the file has an error, this is its last valid version.
    pub(super) document: Option<Document>,
    /// Why the open file cannot be shown.
    pub(super) error: Option<Finding>,
    /// The parser's warnings about all files, and missing images.
    pub(super) warnings: Vec<Finding>,
}

impl Finding {
    pub(super) fn of(file: &str, diagnostic: &Diagnostic) -> Self {
        Self {
            file: file.into(),
            position: diagnostic.error.position.map(|at| (at.line, at.column)),
            is_error: diagnostic.is_error,
            message: diagnostic.message(),
        }
    }
}

impl Parsed {
    /// Parses a draft; `previous` is kept if the open file has an error.
    pub(super) fn of(draft: &LessonDraft, previous: Option<Document>) -> Self {
        let bundle = &draft.bundle;
        let is_course = bundle.is_course();
        let invalid = |file: &str, error| Finding::of(file, &Diagnostic::error(error));
        let course = bundle.open().map(Rc::new);
        let course = course.map_err(|failure| invalid(&failure.file, failure.error));
        // The main file was parsed with the bundle. Any other open file is parsed on its own.
        let document = match &course {
            _ if draft.file != bundle.main => Lesson::parse(draft.text())
                .map(|lesson| Document::Lesson(Rc::new(lesson)))
                .map_err(|error| invalid(&draft.file, error)),
            Ok(course) if is_course => Ok(Document::Course(Rc::clone(course))),
            Ok(course) => Ok(Document::Lesson(Rc::clone(&course.lessons[0].lesson))),
            Err(error) => Err(error.clone()),
        };
        let mut warnings = Vec::new();
        for entry in course.iter().flat_map(|course| &course.lessons) {
            let lesson_warnings = entry
                .lesson
                .warnings
                .iter()
                .cloned()
                .map(Diagnostic::warning);
            warnings.extend(
                lesson_warnings
                    .filter_map(|warning| Some(Finding::of(entry.file.as_ref()?, &warning))),
            );
        }
        let missing = bundle.missing_images();
        warnings.extend(missing.iter().map(|path| missing_image(draft, path)));
        Self {
            own: Rc::new(OwnLessons {
                bundle: bundle.clone(),
                path: None,
            }),
            is_course,
            error: document.as_ref().err().cloned(),
            document: document.ok().or(previous),
            course,
            warnings,
        }
    }

    pub(super) fn lesson(&self) -> Option<&Lesson> {
        match self.document.as_ref()? {
            Document::Lesson(lesson) => Some(lesson),
            Document::Course(_) => None,
        }
    }

    /// Returns the step for `section`, or `None` if the section is not a step. If the parsed lesson
    /// has too few steps, returns the last one.
    pub(super) fn step(&self, section: LessonSection) -> Option<&Rc<Step>> {
        let (LessonSection::Step(index), steps) = (section, &self.lesson()?.steps) else {
            return None;
        };
        steps.get(index).or(steps.last())
    }
}

/// Returns a warning about a missing image, placed at the first line that mentions the image.
fn missing_image(draft: &LessonDraft, path: &str) -> Finding {
    let name = path.rsplit('/').next().unwrap_or(path);
    let mention = draft.bundle.files.iter().find_map(|(file, text)| {
        let line = text.lines().position(|line| line.contains(name))?;
        Some((file, (line + 1, 1)))
    });
    Finding {
        file: mention.map_or(&draft.file, |(file, _)| file).clone(),
        position: mention.map(|(_, position)| position),
        is_error: false,
        message: t!("the image {path} is missing: add it to the draft", path),
    }
}
