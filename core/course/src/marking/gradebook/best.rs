//! Selects the best code for each student and lesson.
//!
//! A student may hand in one code for each week, or one code with the work of several weeks. So
//! the codes compete in each lesson separately, and a student's marks may come from several codes.

use super::{Chapter, Flag, Student, flag, place};
use crate::intake::Content;
use std::collections::BTreeSet;

/// The submissions of a class that count. Each keeps only the marks of the lessons in which it is
/// its student's best.
#[derive(Default)]
pub(super) struct BestSubmissions {
    pub(super) codes: Vec<Student>,
    /// For each code, the index of its student in the gradebook. The indices never decrease.
    pub(super) owners: Vec<usize>,
}

impl BestSubmissions {
    /// Selects the submissions that count. `class` holds all marked submissions of each student.
    pub(super) fn select(class: Vec<Vec<Student>>, chapters: &[Chapter]) -> Self {
        let mut best = Self::default();
        for (owner, submissions) in class.into_iter().enumerate() {
            best.codes.extend(counted(&submissions, chapters));
            best.owners.resize(best.codes.len(), owner);
        }
        best
    }

    /// Merges the codes of each student into one entry of the gradebook.
    pub(super) fn into_students(self) -> Vec<Student> {
        let mut students: Vec<Student> = Vec::new();
        for (code, owner) in self.codes.into_iter().zip(self.owners) {
            match students.get_mut(owner) {
                Some(student) => join(student, code),
                None => students.push(code),
            }
        }
        students
    }
}

/// Returns the submissions of one student that count. There is always at least one.
fn counted(submissions: &[Student], chapters: &[Chapter]) -> Vec<Student> {
    let lessons = chapters.iter().map(|chapter| Some(chapter.id.as_str()));
    let mut best: Vec<(usize, Student)> = Vec::new();
    // A code that was not marked may be the best in any lesson, so its student gets no points.
    let is_interrupted = |code: &Student| code.flags.contains(&Flag::NotMarked);
    if !submissions.iter().any(is_interrupted) {
        // Choose the best code for each lesson. The final `None` stands for the steps outside all
        // marked lessons.
        for lesson in lessons.chain([None]) {
            let parts = submissions.iter().enumerate();
            let parts =
                parts.filter_map(|(index, code)| Some((index, part(code, lesson, chapters)?)));
            let Some((index, winner)) = best_of(parts.collect()) else {
                continue;
            };
            match best
                .iter_mut()
                .find(|(known_index, _)| *known_index == index)
            {
                Some((_, code)) => absorb(code, winner),
                None => best.push((index, winner)),
            }
        }
    }
    // If no code has won a lesson, the best whole submission represents the student.
    if best.is_empty() {
        best.extend(best_of(submissions.iter().cloned().enumerate().collect()));
    }
    // The first code also carries the flags of unreadable submissions, and all of the student's
    // worksheet rows.
    if let Some((_, first)) = best.first_mut() {
        for code in submissions {
            if matches!(code.submission.content, Content::Unreadable(_)) {
                add_flags(first, code.flags.clone());
            }
        }
        let rows = submissions.iter().flat_map(|code| &code.worksheet_rows);
        first.worksheet_rows = rows.cloned().collect();
    }
    best.into_iter().map(|(_, code)| code).collect()
}

/// Returns a copy of a code with only the marks and flags of one lesson, or `None` if the code has
/// no step there. If `lesson` is `None`, keeps the unknown steps that belong to none of the
/// `chapters`.
fn part(code: &Student, lesson: Option<&str>, chapters: &[Chapter]) -> Option<Student> {
    let marks = code.marks.iter().filter(|mark| match lesson {
        Some(lesson) => mark.lesson == lesson,
        None => chapters.iter().all(|chapter| chapter.id != mark.lesson),
    });
    let steps = BTreeSet::from_iter(marks.map(|mark| mark.step.as_str()));
    if steps.is_empty() {
        return None;
    }
    let mut part = code.clone();
    part.marks.retain(|mark| steps.contains(mark.step.as_str()));
    part.flags
        .retain(|flag| flag.step().is_none_or(|step| steps.contains(step)));
    Some(part)
}

/// Returns the candidate with the most points, with its index. A tie goes to a code that this
/// version can judge, and then to the last code. The winner is flagged if there were several codes.
fn best_of(mut candidates: Vec<(usize, Student)>) -> Option<(usize, Student)> {
    let codes = Vec::from_iter(
        candidates
            .iter()
            .filter(|(_, code)| code.progress().is_some()),
    );
    let places = Vec::from_iter(codes.iter().map(|(_, code)| place(&code.submission)));
    let are_equal = codes
        .iter()
        .all(|(_, code)| code.progress() == codes[0].1.progress());
    // The best candidate sorts last. A readable code ranks above an unreadable one, which ranks
    // above a missing one.
    candidates.sort_by_key(|(_, code)| {
        let points = code.marks.iter().filter(|mark| mark.right == Some(true));
        let has_content = code.submission.content != Content::Missing;
        let kind = (code.progress().is_some(), has_content, !code.is_marked());
        (
            kind,
            points.count(),
            !code.has_only_unknown_steps(),
            !code.has_other_version(),
            code.submission.is_draft(),
        )
    });
    let (index, mut best) = candidates.pop()?;
    let count = places.len();
    if count > 1 && best.is_marked() {
        best.flags.push(if are_equal {
            Flag::Repeated(flag::list(places.into_iter(), count))
        } else {
            Flag::SeveralCodes(count, place(&best.submission))
        });
    }
    Some((index, best))
}

fn add_flags(student: &mut Student, flags: Vec<Flag>) {
    for flag in flags {
        if !student.flags.contains(&flag) {
            student.flags.push(flag);
        }
    }
}

/// Adds the marks and flags of `other`, which belong to another lesson, to `student`.
fn absorb(student: &mut Student, other: Student) {
    student.marks.extend(other.marks);
    student
        .marks
        .sort_by(|one, other| one.step.cmp(&other.step));
    add_flags(student, other.flags);
}

/// Adds a further code to `student`. That code is the student's best in other lessons.
fn join(student: &mut Student, mut code: Student) {
    student.further.push(code.submission.clone());
    // Index 0 is the student's first submission, so the new code's index is the length of
    // `further`.
    for mark in &mut code.marks {
        mark.source = student.further.len();
    }
    // The exports of two weeks need not have the same columns.
    let columns = &mut student.submission.columns;
    for (heading, value) in &code.submission.columns {
        if columns.iter().all(|(known, _)| known != heading) {
            columns.push((heading.clone(), value.clone()));
        }
    }
    // The flag `OtherWork` would wrongly deny the work in the student's first code.
    code.flags.retain(|flag| *flag != Flag::OtherWork);
    absorb(student, code);
}

/// Flags each student who has work in some of the chapters, but not in all.
pub(super) fn flag_missing_lessons(students: &mut [Student], chapters: &[Chapter]) {
    for student in students.iter_mut().filter(|student| student.is_marked()) {
        let missing = chapters
            .iter()
            .filter(|chapter| student.points(chapter).is_none());
        let titles = Vec::from_iter(missing.map(|chapter| chapter.title.clone()));
        let count = titles.len();
        if count > 0 {
            student
                .flags
                .push(Flag::NoWork(flag::list(titles.into_iter(), count)));
        }
    }
}
