//! The marks of a class, prepared for the checker's table and downloads.
//!
//! The instructor can choose the gradebook's format, and whether to include students who are left
//! out by default. The files for every relevant combination are made once, when the job finishes,
//! and are kept as object URLs.

use super::ids::Ids;
use super::job::in_english;
use super::sources::Problem;
use crate::browser::{archive, download};
use quorumscope_course::curriculum::Curriculum;
use quorumscope_course::gradebook::{Gradebook, Lms, Student};
use quorumscope_course::lesson::{Lesson, Step};
use quorumscope_course::library;
use std::rc::Rc;
use web_sys::Url;

/// The result of a marking job.
pub(super) struct MarkingReport {
    pub(super) book: Gradebook,
    /// The points of each student: the total, then by chapter.
    pub(super) points: Vec<Vec<Option<usize>>>,
    pub(super) problems: Vec<Problem>,
    /// The lessons in the page's language; the instructor's come first.
    lessons: Vec<Rc<Lesson>>,
    pub(super) ids: Ids,
    /// The gradebook to import for each combination of the choices that matter, the default first.
    imports: Vec<(Choices, Import)>,
    /// The students' programs as a zip archive, if there are any.
    pub(super) programs: Option<DownloadUrl>,
    pub(super) steps: DownloadUrl,
}

/// Which of the students who are left out by default the instructor wants to import.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Choices {
    /// Whether to import students who have a step that was made by another version.
    pub(super) imports_other_versions: bool,
    /// Whether to import students who already have a grade in the worksheet or, in the other
    /// formats, have no work in one of the marked lessons.
    pub(super) replaces_grades: bool,
}

/// A gradebook that is ready to be imported into a learning management system.
pub(super) struct Import {
    pub(super) book: Gradebook,
    /// The gradebook's file in each format that its sources allow.
    pub(super) forms: Vec<(Lms, DownloadUrl)>,
}

/// The object URL of a downloadable file, valid until this value is dropped.
pub(super) struct DownloadUrl {
    pub(super) url: String,
}

impl MarkingReport {
    pub(super) fn new(
        book: Gradebook,
        own: &[Curriculum],
        problems: Vec<Problem>,
        ids: Ids,
    ) -> Self {
        let points = |student: &Student| {
            let chapters = book.chapters.iter().map(|chapter| student.points(chapter));
            [book.total(student)].into_iter().chain(chapters).collect()
        };
        let entries = own.iter().rev().flat_map(|course| &course.lessons);
        // Prepare a gradebook for each combination of choices that can make a difference.
        let mut imports = Vec::new();
        for imports_other_versions in [false, true] {
            for replaces_grades in [false, true] {
                let choices = Choices {
                    imports_other_versions,
                    replaces_grades,
                };
                if choices == choices.within(&book) {
                    imports.push((choices, Import::of(book.clone(), choices)));
                }
            }
        }
        Self {
            points: book.students.iter().map(points).collect(),
            problems,
            lessons: entries
                .map(|entry| Rc::clone(&entry.lesson))
                .chain(library::lessons())
                .collect(),
            ids,
            imports,
            programs: DownloadUrl::of_files(book.programs()),
            steps: DownloadUrl::of(|| book.steps_csv()),
            book,
        }
    }

    /// Returns whether the totals can be imported: the setup has no warnings, and at least one
    /// student is marked.
    pub(super) fn has_gradebook(&self) -> bool {
        self.book.setup_warnings().is_empty() && self.book.students.iter().any(Student::is_marked)
    }

    pub(super) fn import(&self, choices: Choices) -> &Import {
        let wanted = choices.within(&self.book);
        let index = self.imports.iter().position(|(known, _)| *known == wanted);
        &self.imports[index.unwrap_or(0)].1
    }

    /// Returns the title of the lesson with this identifier, or the identifier itself if the lesson
    /// is unknown.
    pub(super) fn title<'a>(&'a self, id: &'a str) -> &'a str {
        let lesson = self.lessons.iter().find(|lesson| lesson.id == id);
        lesson.map_or(id, |lesson| &lesson.title)
    }

    /// Finds a step by its name in result codes. Returns its index among all steps, and the step.
    pub(super) fn step(&self, name: &str) -> Option<(usize, &Rc<Step>)> {
        let steps = self.lessons.iter().flat_map(|lesson| &lesson.steps);
        steps.enumerate().find(|(_, step)| step.name == name)
    }
}

impl Choices {
    /// Returns these choices, with any that cannot make a difference to `book` turned off.
    fn within(self, book: &Gradebook) -> Self {
        Self {
            imports_other_versions: self.imports_other_versions && book.has_other_versions(),
            replaces_grades: self.replaces_grades
                && (book.has_worksheet() || book.has_missing_work()),
        }
    }
}

impl Import {
    fn of(mut book: Gradebook, choices: Choices) -> Self {
        if choices.imports_other_versions {
            book.import_other_versions();
        }
        if choices.replaces_grades {
            book.replace_grades();
        }
        let forms = Lms::ALL.iter().copied();
        let forms = forms.filter(|form| *form != Lms::MoodleWorksheet || book.has_worksheet());
        let forms = forms.map(|form| (form, DownloadUrl::of(|| book.students_csv(form))));
        Self {
            forms: forms.collect(),
            book,
        }
    }

    /// Returns the chosen export format if it is available, or else the format of the learning
    /// management system that the sources came from.
    pub(super) fn form(&self, chosen: Option<Lms>) -> Lms {
        let chosen = chosen.filter(|format| self.gradebook(*format).is_some());
        chosen.unwrap_or_else(|| self.book.lms())
    }

    /// Returns whether the file in this format has no error, and has a row for at least one
    /// student.
    pub(super) fn is_offered(&self, lms: Lms) -> bool {
        self.book.format_error(lms).is_none() && !self.book.imported(lms).is_empty()
    }

    pub(super) fn gradebook(&self, lms: Lms) -> Option<&DownloadUrl> {
        let form = self.forms.iter().find(|(format, _)| *format == lms);
        form.map(|(_, download)| download)
    }
}

impl DownloadUrl {
    /// Packs text files into a zip archive. Returns `None` if there are none.
    fn of_files(files: Vec<(String, String)>) -> Option<Self> {
        // Without files there is no archive.
        files.first()?;
        let files = files.into_iter().map(|(path, text)| (path, text.into()));
        let bytes = archive::zip(&files.collect::<Vec<_>>()).ok()?;
        let blob = download::blob(&bytes, "application/zip").ok()?;
        let url = Url::create_object_url_with_blob(&blob).ok()?;
        Some(Self { url })
    }

    /// Makes a CSV file from the result of `text`, which is called with English as the active
    /// language.
    fn of(text: impl FnOnce() -> String) -> Self {
        let blob = download::csv(&in_english(text).into());
        let url = blob.and_then(|blob| Url::create_object_url_with_blob(&blob));
        Self {
            url: url.unwrap_or_default(),
        }
    }
}

impl Drop for DownloadUrl {
    fn drop(&mut self) {
        let _ = Url::revoke_object_url(&self.url);
    }
}
