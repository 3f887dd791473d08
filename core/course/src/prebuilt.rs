//! The built-in course as binary files, which the page reads without the parsers and the library.
//!
//! Each chapter and lab is one file. The course and the labs also have an outline each: a
//! [`Curriculum`] whose lessons lack their text and runs. The tour is one whole curriculum. Only the
//! build that wrote a file reads it, so the format may change at any time.

use crate::curriculum::{Curriculum, Entry, stem};
use crate::labs;
use crate::lesson::precomputed::precompute;
use crate::lesson::{Lesson, Step};
use crate::library::{self, TOUR};
use std::rc::Rc;

/// The identifiers of the outlines.
pub const OUTLINES: [&str; 2] = [library::INDEX, labs::ID];

/// Returns the identifier of the outline that would list a lesson of this name.
#[must_use]
pub fn outline_for(name: &str) -> &'static str {
    match stem(name) {
        TOUR => TOUR,
        name if labs::contains(name) => labs::ID,
        _ => library::INDEX,
    }
}

/// Returns whether a chapter or a lab has this identifier.
#[must_use]
pub fn is_lesson(id: &str) -> bool {
    labs::is_lesson(id) || library::by_number().any(|chapter| chapter == id)
}

/// Builds the file of an outline, the tour, a chapter or a lab, in the current language.
#[must_use]
pub fn write(id: &str) -> Option<Vec<u8>> {
    if id == TOUR {
        postcard::to_vec(&tour()?).ok()
    } else if OUTLINES.contains(&id) {
        postcard::to_vec(&outline(id)?).ok()
    } else {
        postcard::to_vec(&library::chapter(id)?).ok()
    }
}

/// Returns the tour with the results of all its choices, or `None` if the tour's system is not
/// loaded.
fn tour() -> Option<Curriculum> {
    let mut tour = library::curriculum(TOUR);
    let steps = &mut Rc::make_mut(&mut tour.lessons[0].lesson).steps;
    steps.iter_mut().try_for_each(precompute)?;
    Some(tour)
}

/// Builds the outline of the course or of the labs. The outline also records all other steps with
/// personal seeds, for [`personal_step`].
fn outline(id: &str) -> Option<Curriculum> {
    let both = OUTLINES.map(library::curriculum);
    let entries = both.iter().flat_map(|course| &course.lessons);
    let lessons: Vec<_> = entries.map(|entry| Rc::clone(&entry.lesson)).collect();
    let mut outline = both.into_iter().find(|course| course.id == id)?;
    outline.other_steps = library::named_steps(&lessons)
        .into_iter()
        .filter(|(name, step)| step.has_personal_seed() && outline.step(name).is_none())
        .map(|(name, step)| (name, step.outline()))
        .collect();
    for entry in &mut outline.lessons {
        (entry.lesson, entry.is_outline) = (Rc::new(entry.lesson.outline()), true);
    }
    Some(outline)
}

/// Reads the file of an outline or of the tour. Returns `None` for any other file.
#[must_use]
pub fn read_outline(file: &[u8]) -> Option<Curriculum> {
    let outline: Curriculum = postcard::from_bytes(file).ok()?;
    (OUTLINES.contains(&&*outline.id) || outline.id == TOUR).then_some(outline)
}

/// Returns whether an entry still lacks its lesson's text and runs.
#[must_use]
pub const fn is_outline(entry: &Entry) -> bool {
    entry.is_outline
}

/// Returns an outline's entry with the whole lesson, which is read from `file`. Returns `None` if
/// the file does not hold that lesson.
#[must_use]
pub fn complete(entry: &Entry, file: &[u8]) -> Option<Entry> {
    let lesson: Rc<Lesson> = postcard::from_bytes(file).ok()?;
    let mut whole = entry.clone();
    (whole.lesson, whole.is_outline) = (lesson, false);
    (whole.lesson.id == entry.lesson.id).then_some(whole)
}

/// Returns the step that progress calls `name`, if it has a personal seed. An outline also knows
/// such steps of the other outline and of earlier versions.
#[must_use]
pub fn personal_step<'a>(curriculum: &'a Curriculum, name: &str) -> Option<&'a Rc<Step>> {
    let other = || curriculum.other_steps.iter().find(|named| named.0 == name);
    let step = curriculum.step(name).or_else(|| Some(&other()?.1));
    step.filter(|step| step.has_personal_seed())
}
