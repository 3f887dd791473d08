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

/// The identifier of the outline that would list a lesson of this name.
#[must_use]
pub fn outline_for(name: &str) -> &'static str {
    match stem(name) {
        TOUR => TOUR,
        name if labs::contains(name) => labs::ID,
        _ => library::INDEX,
    }
}

/// Whether a chapter or a lab has this identifier.
#[must_use]
pub fn is_lesson(id: &str) -> bool {
    labs::is_lesson(id) || library::by_number().any(|it| it == id)
}

/// Makes the file of an outline, the tour, a chapter or a lab, in the current language.
#[must_use]
pub fn write(id: &str) -> Option<Vec<u8>> {
    match OUTLINES.contains(&id) {
        _ if id == TOUR => postcard::to_vec(&tour()?).ok(),
        true => postcard::to_vec(&outline(id)?).ok(),
        false => postcard::to_vec(&library::chapter(id)?).ok(),
    }
}

/// The tour with the results of all its choices; `None` until its system is loaded.
fn tour() -> Option<Curriculum> {
    let mut tour = library::curriculum(TOUR);
    let steps = &mut Rc::make_mut(&mut tour.lessons[0].lesson).steps;
    steps.iter_mut().try_for_each(precompute)?;
    Some(tour)
}

fn outline(id: &str) -> Option<Curriculum> {
    let both = OUTLINES.map(library::curriculum);
    let entries = both.iter().flat_map(|it| &it.lessons);
    let lessons: Vec<_> = entries.map(|entry| Rc::clone(&entry.lesson)).collect();
    let mut outline = both.into_iter().find(|it| it.id == id)?;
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

/// Reads the file of an outline; `None` if it is not one.
#[must_use]
pub fn read_outline(file: &[u8]) -> Option<Curriculum> {
    let outline: Curriculum = postcard::from_bytes(file).ok()?;
    (OUTLINES.contains(&&*outline.id) || outline.id == TOUR).then_some(outline)
}

/// Whether an entry still lacks its lesson's text and runs.
#[must_use]
pub const fn is_outline(entry: &Entry) -> bool {
    entry.is_outline
}

/// An outline's entry with the whole lesson from its file; `None` if that is another file.
#[must_use]
pub fn complete(entry: &Entry, file: &[u8]) -> Option<Entry> {
    let lesson: Rc<Lesson> = postcard::from_bytes(file).ok()?;
    let mut whole = entry.clone();
    (whole.lesson, whole.is_outline) = (lesson, false);
    (whole.lesson.id == entry.lesson.id).then_some(whole)
}

/// The step that progress calls `name`, if it has a personal seed. An outline also knows those of
/// the other outline and of earlier versions.
#[must_use]
pub fn personal_step<'a>(curriculum: &'a Curriculum, name: &str) -> Option<&'a Rc<Step>> {
    let other = || curriculum.other_steps.iter().find(|it| it.0 == name);
    let step = curriculum.step(name).or_else(|| Some(&other()?.1));
    step.filter(|step| step.has_personal_seed())
}
