//! Collects the instructor's own lessons, against which the checker marks.
//!
//! The lessons come from the lesson that is open on the page, from the lesson editor's draft, and
//! from files added to the dialog.

use super::sources::Problem;
use quorumscope_course::curriculum::{Bundle, Curriculum};
use quorumscope_course::gradebook::{DuplicateLesson, LessonFile};
use quorumscope_course::intake::{Content, Submission};
use quorumscope_engine::t;
use quorumscope_model::study::OwnLessons;
use std::rc::Rc;

/// The instructor's lessons that the page shows.
#[derive(Clone, Default, PartialEq)]
pub(super) struct OnScreen {
    open: Option<Rc<OwnLessons>>,
    /// The lesson editor's draft, if that is newer.
    draft: Option<Rc<Bundle>>,
}

impl OnScreen {
    pub(super) const fn new(open: Option<Rc<OwnLessons>>, draft: Option<Rc<Bundle>>) -> Self {
        Self { open, draft }
    }

    /// Returns the open lesson or course, unless the draft is a newer version of it.
    fn open_bundle(&self) -> Option<&Bundle> {
        let open = &self.open.as_ref()?.bundle;
        let id = |bundle: &Bundle| Some(bundle.open().ok()?.id);
        let draft_id = self.draft.as_deref().and_then(id);
        (draft_id.is_none() || draft_id != id(open)).then_some(open)
    }

    /// Returns the title of each of these lessons, and where on the page it is.
    pub(super) fn listed(&self) -> Vec<(String, &'static str)> {
        let title = |bundle: &Bundle| {
            bundle
                .open()
                .map_or_else(|_| bundle.main.clone(), |course| course.title)
        };
        let open = self.open_bundle().into_iter();
        let open = open.map(|bundle| (title(bundle), t!("the open lesson or course")));
        let draft = self
            .draft
            .iter()
            .map(|draft| (title(draft), t!("the draft in the lesson editor")));
        open.chain(draft).collect()
    }

    /// Returns the lessons to mark with. A lesson that no result code mentions is left out, since
    /// it was not assigned; it may be next week's.
    pub(super) fn bundles(&self, submissions: &[Submission]) -> Vec<Bundle> {
        let is_for = |course: &Curriculum, submission: &Submission| match &submission.content {
            Content::Code(progress, _) => course.lessons.iter().any(|entry| {
                let prefix = format!("{}.", entry.lesson.id);
                progress
                    .steps
                    .iter()
                    .any(|(step, _)| step.starts_with(&prefix))
            }),
            _ => false,
        };
        let is_wanted = |course: Curriculum| submissions.iter().any(|code| is_for(&course, code));
        // An invalid draft is kept, so that its error is reported.
        let bundles = self.open_bundle().into_iter().chain(self.draft.as_deref());
        let wanted = bundles.filter(|bundle| bundle.open().map_or(true, is_wanted));
        wanted.cloned().collect()
    }
}

/// Joins each course file with its lessons, which are found by name; other lessons stand alone.
///
/// A course takes the later of two files with one name, and the earlier one stands alone.
pub(super) fn assemble(files: &[&Bundle]) -> Vec<Bundle> {
    let named = |path: &str| {
        let name = path.rsplit('/').next();
        files.iter().rposition(|file| Some(&*file.main) == name)
    };
    let mut bundles = Vec::new();
    let mut in_a_course = Vec::new();
    for (index, file) in files.iter().enumerate() {
        let mut bundle = (*file).clone();
        for path in bundle.missing_lessons() {
            if let Some(lesson) = named(&path).filter(|lesson| *lesson != index) {
                bundle.files.insert(path, files[lesson].text().into());
                in_a_course.push(lesson);
            }
        }
        bundles.push((index, bundle));
    }
    bundles.retain(|(index, _)| !in_a_course.contains(index));
    bundles.into_iter().map(|(_, bundle)| bundle).collect()
}

/// Finds two different lessons with the same identifier among the added files.
pub(super) fn find_duplicate(bundles: &[Bundle]) -> Option<DuplicateLesson> {
    let valid = bundles
        .iter()
        .filter_map(|bundle| Some((bundle, bundle.open().ok()?)));
    let valid = Vec::from_iter(valid);
    DuplicateLesson::find(valid.iter().map(|(bundle, curriculum)| LessonFile {
        name: &bundle.main,
        bundle,
        curriculum,
    }))
}

/// Parses the bundles in the current language. Returns those that are valid, and the errors of the
/// others.
pub(super) fn open(bundles: &[Bundle]) -> (Vec<Curriculum>, Vec<Problem>) {
    let mut courses = Vec::new();
    let mut problems = Vec::new();
    for bundle in bundles {
        match bundle.open() {
            Ok(course) => courses.push(course),
            Err(error) => problems.push(Problem {
                place: error.file,
                cause: error.error.to_string(),
            }),
        }
    }
    (courses, problems)
}
