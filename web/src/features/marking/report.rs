//! The marks of a class, prepared for the checker's table and downloads.

use super::ids::Ids;
use super::job::in_english;
use super::sources::Problem;
use js_sys::Array;
use quorumscope_core::course::curriculum::Curriculum;
use quorumscope_core::course::gradebook::{Gradebook, Lms, Student};
use quorumscope_core::course::lesson::{Lesson, Step};
use quorumscope_core::course::library;
use std::rc::Rc;
use web_sys::{Blob, Url};

/// The result of a marking job.
pub(super) struct Report {
    pub(super) book: Gradebook,
    /// The points of each student: the total, then by chapter.
    pub(super) points: Vec<Vec<Option<usize>>>,
    pub(super) problems: Vec<Problem>,
    /// The lessons in the page's language; the instructor's come first.
    lessons: Vec<Rc<Lesson>>,
    pub(super) ids: Ids,
    /// The gradebook in each export format that its sources allow.
    pub(super) forms: Vec<(Lms, Download)>,
    pub(super) steps: Download,
}

/// The object URL of a downloadable file, valid until this value is dropped.
pub(super) struct Download {
    pub(super) url: String,
}

impl Report {
    pub(super) fn new(
        book: Gradebook,
        own: &[Curriculum],
        problems: Vec<Problem>,
        ids: Ids,
    ) -> Self {
        let points = |student: &Student| {
            let chapters = book.chapters.iter().map(|it| student.points(it));
            [book.total(student)].into_iter().chain(chapters).collect()
        };
        let entries = own.iter().rev().flat_map(|it| &it.lessons);
        let forms = Lms::ALL.iter().copied();
        let forms = forms.filter(|it| *it != Lms::MoodleWorksheet || book.has_worksheet());
        Self {
            points: book.students.iter().map(points).collect(),
            problems,
            lessons: entries
                .map(|entry| Rc::clone(&entry.lesson))
                .chain(library::lessons())
                .collect(),
            ids,
            forms: forms
                .map(|it| (it, Download::of(|| book.students_csv(it))))
                .collect(),
            steps: Download::of(|| book.steps_csv()),
            book,
        }
    }

    /// The chosen export format if available, or else that of the LMS that the sources came from.
    pub(super) fn form(&self, chosen: Option<Lms>) -> Lms {
        let chosen = chosen.filter(|it| self.gradebook(*it).is_some());
        chosen.unwrap_or_else(|| self.book.lms())
    }

    pub(super) fn gradebook(&self, lms: Lms) -> Option<&Download> {
        let form = self.forms.iter().find(|(it, _)| *it == lms);
        form.map(|(_, download)| download)
    }

    /// The title of the lesson with this identifier.
    pub(super) fn title<'a>(&'a self, id: &'a str) -> &'a str {
        let lesson = self.lessons.iter().find(|lesson| lesson.id == id);
        lesson.map_or(id, |lesson| &lesson.title)
    }

    /// The step with this name in result codes, and its index among all steps.
    pub(super) fn step(&self, name: &str) -> Option<(usize, &Rc<Step>)> {
        let steps = self.lessons.iter().flat_map(|lesson| &lesson.steps);
        steps.enumerate().find(|(_, step)| step.name == name)
    }
}

impl Download {
    fn of(text: impl FnOnce() -> String) -> Self {
        let blob = Blob::new_with_str_sequence(&Array::of1(&in_english(text).into()));
        let url = blob.and_then(|blob| Url::create_object_url_with_blob(&blob));
        Self {
            url: url.unwrap_or_default(),
        }
    }
}

impl Drop for Download {
    fn drop(&mut self) {
        let _ = Url::revoke_object_url(&self.url);
    }
}
