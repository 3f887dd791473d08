//! The instructor's own lessons that the checker marks against.

use super::sources::Problem;
use quorumscope_core::course::curriculum::{Bundle, Curriculum};
use quorumscope_model::study::OwnLessons;
use std::rc::Rc;

/// Pairs the instructor's lessons with their title.
pub(super) fn titled(own: Rc<OwnLessons>) -> (Rc<OwnLessons>, String) {
    let title = own.bundle.open().map(|course| course.title);
    (own, title.unwrap_or_default())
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
