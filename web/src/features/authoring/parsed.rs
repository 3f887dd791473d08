//! The parsed draft: its lesson or course, and its errors and warnings.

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
    /// Its line and column.
    pub(super) position: Option<(usize, usize)>,
    pub(super) is_error: bool,
    pub(super) message: String,
}

/// A parsed file.
pub(super) enum Document {
    Lesson(Rc<Lesson>),
    Course(Rc<Curriculum>),
}

/// The draft as it was parsed last.
pub(super) struct Parsed {
    pub(super) own: Rc<OwnLessons>,
    pub(super) is_course: bool,
    /// All files together, or their first error.
    pub(super) course: Result<Rc<Curriculum>, Finding>,
    /// The open file; while that has an error, its last valid version.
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
        let course = course.map_err(|it| invalid(&it.file, it.error));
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
            let all = entry
                .lesson
                .warnings
                .iter()
                .cloned()
                .map(Diagnostic::warning);
            warnings.extend(all.filter_map(|it| Some(Finding::of(entry.file.as_ref()?, &it))));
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

    pub(super) fn step(&self, section: LessonSection) -> Option<&Rc<Step>> {
        let (LessonSection::Step(index), steps) = (section, &self.lesson()?.steps) else {
            return None;
        };
        steps.get(index).or(steps.last())
    }
}

/// A warning at the first line that names the image.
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
