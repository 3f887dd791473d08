//! Compares the keywords of a class with the instructor's, or with each other.

use super::{Chapter, Flag, Student};
use std::collections::BTreeMap;

/// The flag of a code with this keyword, which is not the assignment's.
pub(super) fn flag(typed: &str) -> Flag {
    match typed.trim() {
        "" => Flag::NoKeyword,
        typed => Flag::OtherKeyword(typed.into()),
    }
}

/// Whether the instructor's keyword is in none of the codes of the class, or of one of its lessons.
pub(super) fn is_lacking(codes: &[Student], chapters: &[Chapter]) -> bool {
    let is_other = |flag: &Flag| matches!(flag, Flag::NoKeyword | Flag::OtherKeyword(_));
    let lessons = chapters.iter().map(|chapter| Some(chapter.id.as_str()));
    lessons.chain([None]).any(|lesson| {
        let mut group = Vec::from_iter(codes.iter().filter(|code| code.is_marked()));
        group.retain(|code| lesson.is_none_or(|lesson| code.has_work_in(lesson)));
        group.len() > 1 && group.iter().all(|code| code.flags.iter().any(is_other))
    })
}

/// Flags each code whose keyword is neither that of most codes, nor that of most codes for its
/// lesson. Each week may have a keyword of its own.
pub(super) fn flag_differing(codes: &mut [Student]) {
    let folded = |code: &Student| Some(code.progress()?.course.trim().to_lowercase());
    let lesson_of = |code: &Student| Some(code.marks.first()?.lesson.clone());
    // The counts without a lesson are those of all codes.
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
        let is_usual_in = |lesson: &Option<String>, least: usize| {
            let count = counts[lesson][&keyword];
            count >= least && 2 * count > counts[lesson].values().sum::<usize>()
        };
        if !is_usual_in(&None, 1) && !is_usual_in(&lesson_of(code), 2) {
            let flag = code.progress().map(|progress| flag(&progress.course));
            code.flags.extend(flag);
        }
    }
}
