//! The lessons that were set, which alone are marked and counted.

use super::{Marking, Student, is_in};
use crate::curriculum::Curriculum;
use crate::lesson::Lesson;
use crate::{labs, library};
use quorumscope_engine::base::json::clipped;
use quorumscope_engine::t;
use std::fmt::{self, Display};
use std::rc::Rc;

/// A name given to [`Marking::select`] that no lesson has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnknownLesson(String);

impl Display for UnknownLesson {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&t!(
            "There is no chapter, lab or lesson \"{some}\". Give a chapter's number or name, a lab such as lab-echo, or the id of a lesson whose file is given.",
            some = clipped(&self.0)
        ))
    }
}

impl std::error::Error for UnknownLesson {}

impl Marking {
    /// The instructor's own courses and lessons.
    #[must_use]
    pub fn curricula(&self) -> &[Curriculum] {
        &self.curricula
    }

    /// Marks only the lessons in a list of names that commas or spaces separate. Call it before
    /// [`Self::add`]. An empty list changes nothing.
    ///
    /// A name is the identifier or number of a lesson, as in a link, or the identifier of a
    /// course, such as `course` or `labs`. The instructor's own come first.
    ///
    /// # Errors
    /// Returns the first name that is unknown, and changes nothing.
    pub fn select(&mut self, names: &str) -> Result<(), UnknownLesson> {
        let names = names.split(|sign: char| sign == ',' || sign.is_whitespace());
        let mut selected: Vec<Rc<Lesson>> = Vec::new();
        for name in names.filter(|name| !name.is_empty()) {
            let mut own = self.curricula.iter().rev();
            let found = own.find_map(|it| named(it, name));
            let found = found.or_else(|| built_in(&name.to_lowercase()));
            for lesson in found.ok_or_else(|| UnknownLesson(name.into()))? {
                if selected.iter().all(|it| it.id != lesson.id) {
                    selected.push(lesson);
                }
            }
        }
        if !selected.is_empty() {
            self.selected = selected;
        }
        Ok(())
    }

    /// Whether a step belongs to a lesson that was set. If none is named, all do.
    pub(super) fn is_selected(&self, step: &str) -> bool {
        self.selected.is_empty() || self.selected.iter().any(|it| is_in(step, &it.id))
    }

    /// Whether a step gets a row. An unknown one does, because its lesson's file may be missing.
    pub(super) fn is_listed(&mut self, step: &str) -> bool {
        self.is_selected(step) || self.marker.step(step).is_none() && !library::was_numbered(step)
    }
}

/// The built-in chapters, then labs, in which some student has a step. Only they are parsed.
pub(super) fn worked_on(students: &[Student]) -> Vec<Rc<Lesson>> {
    let steps = || {
        students
            .iter()
            .filter_map(Student::progress)
            .flat_map(|it| &it.steps)
    };
    let ids = library::by_number().map(String::from).chain(labs::ids());
    let used = ids.filter(|id| steps().any(|(name, _)| is_in(name, id)));
    used.filter_map(|id| library::chapter(&id).map(Rc::new))
        .collect()
}

/// The built-in lessons that a name stands for.
fn built_in(name: &str) -> Option<Vec<Rc<Lesson>>> {
    let ids = match (name, name.parse::<usize>()) {
        (library::INDEX, _) => library::by_number().map(String::from).collect(),
        (labs::ID, _) => labs::ids().collect(),
        (_, Ok(number)) => vec![library::by_number().nth(number.checked_sub(1)?)?.into()],
        _ => vec![name.to_owned()],
    };
    ids.iter()
        .map(|id| library::chapter(id).map(Rc::new))
        .collect()
}

/// The lessons of a curriculum that a name stands for. A single lesson has no number.
fn named(curriculum: &Curriculum, name: &str) -> Option<Vec<Rc<Lesson>>> {
    let all = curriculum
        .lessons
        .iter()
        .map(|lesson| Rc::clone(&lesson.lesson));
    match curriculum.find(name) {
        Some(index) if all.len() > 1 || curriculum.lessons[index].lesson.id == name => {
            Some(all.skip(index).take(1).collect())
        }
        _ => (curriculum.id == name).then(|| all.collect()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_and_numbers_are_those_of_the_course() {
        let ids = |lessons: Vec<Rc<Lesson>>| {
            Vec::from_iter(lessons.iter().map(|lesson| lesson.id.clone()))
        };
        let all = ids(library::lessons().collect());
        let listed = library::by_number().map(String::from).chain(labs::ids());
        assert_eq!(listed.collect::<Vec<_>>(), all);
        let mut marking = Marking::default();
        marking.select("17, LAB-ECHO raft").unwrap();
        assert_eq!(ids(marking.selected.clone()), [&all[16], "lab-echo"]);
        for name in ["0", "retired", "lab-"] {
            assert_eq!(marking.select(name), Err(UnknownLesson(name.into())));
        }
    }
}
