//! Decides which lessons were set, since only those are marked and counted.
//!
//! A result code holds all of a student's progress, which may include earlier weeks. The instructor
//! can name the lessons with [`Marking::select`]. Otherwise the lessons are inferred from the
//! instructor's files and from the students' work.

use super::{Marking, Student};
use crate::curriculum::Curriculum;
use crate::lesson::Lesson;
use crate::{labs, library};
use quorumscope_engine::base::json::clipped;
use quorumscope_engine::t;
use std::collections::BTreeSet;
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
    /// Returns the instructor's own courses and lessons.
    #[must_use]
    pub fn curricula(&self) -> &[Curriculum] {
        &self.curricula
    }

    /// Restricts marking to the lessons in `names`, which are separated by commas or spaces. Call
    /// this before [`Self::add`]. An empty list changes nothing.
    ///
    /// A name is the identifier or number of a lesson, as in a link, or the identifier of a course,
    /// such as `course` or `labs`. The instructor's own lessons take precedence.
    ///
    /// # Errors
    /// Returns the first name that is unknown, and changes nothing.
    pub fn select(&mut self, names: &str) -> Result<(), UnknownLesson> {
        let names = names.split(|character: char| character == ',' || character.is_whitespace());
        let mut selected: Vec<Rc<Lesson>> = Vec::new();
        for name in names.filter(|name| !name.is_empty()) {
            let mut own_curricula = self.curricula.iter().rev();
            let found = own_curricula.find_map(|curriculum| named(curriculum, name));
            let found = found.or_else(|| built_in(&name.to_lowercase()));
            for lesson in found.ok_or_else(|| UnknownLesson(name.into()))? {
                if selected.iter().all(|other| other.id != lesson.id) {
                    selected.push(lesson);
                }
            }
        }
        if !selected.is_empty() {
            self.selected = selected;
            self.is_named = true;
        }
        Ok(())
    }

    /// Returns whether a step belongs to a lesson that was set. If no lesson is selected, every
    /// step does.
    pub(super) fn is_selected(&self, step: &str) -> bool {
        let id = self.lesson_of(step);
        self.selected.is_empty() || self.selected.iter().any(|lesson| lesson.id == id)
    }

    /// Returns the identifier of a step's lesson. An instructor's identifiers may contain dots, so
    /// `week.2.quiz` could be a step of `week` or of `week.2`.
    pub(super) fn lesson_of<'a>(&'a self, step: &'a str) -> &'a str {
        let candidates = self.curricula.iter().flat_map(|course| &course.lessons);
        let candidates = candidates
            .map(|entry| &entry.lesson)
            .filter(|lesson| is_in(step, &lesson.id));
        // Prefer a lesson that really has the step, and then the longest identifier.
        match candidates.max_by_key(|lesson| (lesson.step(step).is_some(), lesson.id.len())) {
            Some(lesson) => &lesson.id,
            None => step.split('.').next().unwrap_or(step),
        }
    }

    /// Returns the lessons that get a column. A lesson counts as not set if the instructor has not
    /// named it and no student has a step in it.
    pub(super) fn lessons_set(&self) -> Vec<Rc<Lesson>> {
        let codes = self.students.iter().flatten().filter_map(Student::progress);
        let steps = codes.flat_map(|code| &code.steps);
        let worked_on = BTreeSet::from_iter(steps.map(|(step, _)| self.lesson_of(step)));
        if self.selected.is_empty() {
            // Only the built-in chapters and labs that are needed are parsed.
            let ids = library::by_number().map(String::from).chain(labs::ids());
            let ids = ids.filter(|id| worked_on.contains(id.as_str()));
            return ids
                .filter_map(|id| library::chapter(&id).map(Rc::new))
                .collect();
        }
        let mut lessons = self.selected.clone();
        let has_work = |lesson: &Rc<Lesson>| worked_on.contains(lesson.id.as_str());
        if !self.is_named && lessons.iter().any(has_work) {
            lessons.retain(has_work);
        }
        lessons
    }

    /// Returns whether a step gets a row. An unknown step does, because its lesson's file may be
    /// missing.
    pub(super) fn is_listed(&mut self, step: &str) -> bool {
        self.is_selected(step) || self.marker.step(step).is_none() && !library::was_numbered(step)
    }
}

/// Returns whether a step's name begins with this lesson's identifier and a dot.
pub(super) fn is_in(step: &str, lesson: &str) -> bool {
    let rest = step.strip_prefix(lesson);
    rest.is_some_and(|rest| rest.starts_with('.'))
}

/// Returns the built-in lessons that a name stands for, or `None` if the name is unknown.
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

/// Returns the lessons of a curriculum that a name stands for. The lesson of a single-lesson
/// curriculum cannot be named by a number.
fn named(curriculum: &Curriculum, name: &str) -> Option<Vec<Rc<Lesson>>> {
    let lessons = curriculum
        .lessons
        .iter()
        .map(|lesson| Rc::clone(&lesson.lesson));
    match curriculum.find(name) {
        Some(index) if lessons.len() > 1 || curriculum.lessons[index].lesson.id == name => {
            Some(lessons.skip(index).take(1).collect())
        }
        _ => (curriculum.id == name).then(|| lessons.collect()),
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
