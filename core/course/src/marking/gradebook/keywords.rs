//! Checks the course keywords in a class's codes.
//!
//! The keyword decides the students' personal seeds, so a code with another keyword answers other
//! questions. If the instructor gives a keyword, the codes are compared with it. Otherwise they are
//! compared with the keyword that most of the class used.

use super::{Chapter, Flag, Student};
use std::collections::BTreeMap;

/// Returns the flag for a code whose keyword, `typed`, is not the assignment's.
pub(super) fn flag(typed: &str) -> Flag {
    match typed.trim() {
        "" => Flag::NoKeyword,
        typed => Flag::OtherKeyword(typed.into()),
    }
}

/// Returns whether the instructor's keyword is missing from all codes of the class, or from all
/// codes of one lesson. A single code is not enough to decide that.
pub(super) fn is_lacking(codes: &[Student], chapters: &[Chapter]) -> bool {
    let is_other = |flag: &Flag| matches!(flag, Flag::NoKeyword | Flag::OtherKeyword(_));
    let lessons = chapters.iter().map(|chapter| Some(chapter.id.as_str()));
    // The final `None` stands for the whole class.
    lessons.chain([None]).any(|lesson| {
        let mut group = Vec::from_iter(codes.iter().filter(|code| code.is_marked()));
        group.retain(|code| lesson.is_none_or(|lesson| code.has_work_in(lesson)));
        group.len() > 1 && group.iter().all(|code| code.flags.iter().any(is_other))
    })
}

/// Flags each code whose keyword is used neither by most codes, nor by most codes for its lesson.
/// The second test is needed because each week may have its own keyword.
pub(super) fn flag_differing(codes: &mut [Student]) {
    let folded = |code: &Student| Some(code.progress()?.course.trim().to_lowercase());
    let lesson_of = |code: &Student| Some(code.marks.first()?.lesson.clone());
    // Count the keywords for each lesson. The key `None` holds the counts over all codes.
    let mut counts: BTreeMap<Option<String>, BTreeMap<String, usize>> = BTreeMap::new();
    for code in codes.iter() {
        for lesson in lesson_of(code).map(Some).into_iter().chain([None]) {
            if let Some(keyword) = folded(code) {
                *counts
                    .entry(lesson)
                    .or_default()
                    .entry(keyword)
                    .or_default() += 1;
            }
        }
    }
    for code in codes {
        let Some(keyword) = folded(code) else {
            continue;
        };
        let is_usual_in = |lesson: &Option<String>, min_count: usize| {
            let count = counts[lesson][&keyword];
            count >= min_count && 2 * count > counts[lesson].values().sum::<usize>()
        };
        if !is_usual_in(&None, 1) && !is_usual_in(&lesson_of(code), 2) {
            let flag = code.progress().map(|progress| flag(&progress.course));
            code.flags.extend(flag);
        }
    }
}
