//! The instructor's own lessons that the checker marks against.

use super::sources::Problem;
use quorumscope_course::curriculum::{Bundle, Curriculum};
use quorumscope_course::intake::{Content, Submission};
use quorumscope_engine::t;
use quorumscope_model::study::OwnLessons;
use quorumscope_model::study::work::foreign_lessons;
use std::rc::Rc;

/// The instructor's lessons that the page shows.
#[derive(Clone, Default, PartialEq)]
pub(super) struct OnScreen {
    open: Option<Rc<OwnLessons>>,
    /// The lesson editor's draft, if that is newer.
    draft: Option<Rc<Bundle>>,
}

impl OnScreen {
    pub(super) fn new(mut open: Option<Rc<OwnLessons>>, draft: Option<Rc<Bundle>>) -> Self {
        open.take_if(|open| {
            draft
                .as_ref()
                .is_some_and(|draft| draft.main == open.bundle.main)
        });
        Self { open, draft }
    }

    /// The title of each, and where it is.
    pub(super) fn listed(&self) -> Vec<(String, &'static str)> {
        let title = |bundle: &Bundle| {
            bundle
                .open()
                .map_or_else(|_| bundle.main.clone(), |course| course.title)
        };
        let open = self
            .open
            .iter()
            .map(|own| (title(&own.bundle), t!("the open lesson or course")));
        let draft = self
            .draft
            .iter()
            .map(|draft| (title(draft), t!("the draft in the lesson editor")));
        open.chain(draft).collect()
    }

    /// The lessons to mark with. A draft that no code is for may be next week's.
    pub(super) fn bundles(&self, submissions: &[Submission]) -> Vec<Bundle> {
        let is_for = |course: &Curriculum, submission: &Submission| match &submission.content {
            Content::Code(progress, _) => foreign_lessons(progress, course).is_none(),
            _ => false,
        };
        let is_wanted = |course: Curriculum| submissions.iter().any(|code| is_for(&course, code));
        // The error of an invalid draft is reported.
        let draft = self
            .draft
            .as_deref()
            .filter(|draft| draft.open().map_or(true, is_wanted));
        let open = self.open.iter().map(|own| &own.bundle);
        open.chain(draft).cloned().collect()
    }
}

/// Joins each course file with its lessons, which are found by name; other lessons stand alone.
///
/// Of two files with one name, the later counts.
pub(super) fn assemble(files: &[&Bundle]) -> Vec<Bundle> {
    let named = |path: &str| {
        let name = path.rsplit('/').next();
        files.iter().rposition(|file| Some(&*file.main) == name)
    };
    let (mut bundles, mut listed) = (Vec::new(), Vec::new());
    for (index, file) in files.iter().enumerate() {
        if named(&file.main) != Some(index) {
            continue;
        }
        let mut bundle = (*file).clone();
        for path in bundle.missing_lessons() {
            if let Some(lesson) = named(&path).filter(|lesson| *lesson != index) {
                bundle.files.insert(path, files[lesson].text().into());
                listed.push(&files[lesson].main);
            }
        }
        bundles.push(bundle);
    }
    bundles.retain(|bundle| !listed.contains(&&bundle.main));
    bundles
}

/// Parses the bundles in the current language: those that are valid, and the errors of the others.
pub(super) fn open(bundles: &[Bundle]) -> (Vec<Curriculum>, Vec<Problem>) {
    let (mut courses, mut problems) = (Vec::new(), Vec::new());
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
