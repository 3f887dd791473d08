//! Compares the keywords of a class, if the instructor has given none.

use super::{Flag, Student};
use std::collections::BTreeMap;

/// The flag of a code with this keyword, which is not the assignment's.
pub(super) fn flag(typed: &str) -> Flag {
    match typed.trim() {
        "" => Flag::NoKeyword,
        typed => Flag::OtherKeyword(typed.into()),
    }
}

/// Flags each code whose keyword is not that of most codes.
pub(super) fn flag_differing(students: &mut [Student]) {
    let folded = |student: &Student| Some(student.progress()?.course.trim().to_lowercase());
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    for keyword in students.iter().filter_map(folded) {
        *counts.entry(keyword).or_default() += 1;
    }
    let all: usize = counts.values().sum();
    for student in students {
        if folded(student).is_some_and(|keyword| 2 * counts[&keyword] <= all) {
            let flag = student.progress().map(|code| flag(&code.course));
            student.flags.extend(flag);
        }
    }
}
