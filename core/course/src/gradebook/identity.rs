//! Compares the name and identifier in a code with those that the LMS gives.

use super::{Flag, Student, progress_of};
use crate::assignment::Learner;
use crate::intake::Submission;
use std::collections::{BTreeMap, BTreeSet};

/// The student in a code that has an identifier, unless its file names somebody else or has one.
pub(super) fn of_bare_code(submission: &Submission) -> Option<Learner> {
    let learner = Learner::of(&progress_of(submission)?.who);
    let listed = submission.name.as_deref().unwrap_or_default();
    let is_bare = submission.id.is_none() && !names_differ(listed, &learner.name);
    (is_bare && !learner.id.is_empty()).then_some(learner)
}

/// Whether both names are given, and each has a word that the other lacks.
pub(super) fn names_differ(one: &str, other: &str) -> bool {
    let (one, other) = (words(one), words(other));
    !one.is_subset(&other) && !other.is_subset(&one)
}

fn words(name: &str) -> BTreeSet<String> {
    let words = name.split(|sign: char| !sign.is_alphanumeric());
    let words = words.filter(|word| !word.is_empty());
    words.map(str::to_lowercase).collect()
}

/// An identifier as it is compared; spreadsheets drop leading zeros.
fn folded(id: &str) -> String {
    let id = Learner::new("", id).id;
    id.trim_start_matches('0').to_lowercase()
}

/// All that the LMS calls a student, each with its kind: the heading of its column, if it has one.
fn listed_ids(student: &Student) -> Vec<(&str, String)> {
    let columns = student.submission.columns.iter();
    let mut ids: Vec<_> = columns.map(|(kind, id)| (&**kind, folded(id))).collect();
    let id = folded(student.id());
    if ids.iter().all(|(_, listed)| *listed != id) {
        ids.push(("", id));
    }
    ids
}

/// Flags each student whose code has the identifier of another.
///
/// The LMS may number students in another way than the codes do, so an equal number alone proves
/// nothing. It counts if the other student's own code has it too, if the code also has that
/// student's name, or if most codes agree with their rows in this kind of identifier.
pub(super) fn flag_ids(students: &mut [Student]) {
    let typed = |it: &Student| it.progress().map(|code| Learner::of(&code.who));
    let typed: Vec<Learner> = (students.iter().map(typed))
        .map(Option::unwrap_or_default)
        .collect();
    let mut owners: BTreeMap<String, Vec<(usize, &str)>> = BTreeMap::new();
    let mut agreeing: BTreeMap<&str, usize> = BTreeMap::new();
    let mut doubtful = Vec::new();
    for (index, student) in students.iter().enumerate() {
        let (code, mut agrees) = (folded(&typed[index].id), false);
        let ids = listed_ids(student).into_iter();
        for (kind, id) in ids.filter(|(_, id)| !id.is_empty()) {
            agrees |= id == code;
            *agreeing.entry(kind).or_default() += usize::from(id == code);
            owners.entry(id).or_default().push((index, kind));
        }
        doubtful.extend((!agrees).then_some((index, code)));
    }
    let with_id = typed.iter().filter(|it| !it.id.is_empty()).count();
    let mut flags = Vec::new();
    for (index, code) in doubtful {
        let name = &typed[index].name;
        let is_proven = |(owner, kind): &&(usize, &str)| {
            let has_name = names_differ(name, students[index].name())
                && words(name) == words(students[*owner].name());
            has_name || folded(&typed[*owner].id) == code || agreeing[kind] * 2 > with_id
        };
        let owner = owners.get(&code).and_then(|all| all.iter().find(is_proven));
        flags.extend(owner.map(|(owner, _)| (index, students[*owner].label())));
    }
    for (index, owner) in flags {
        students[index].flags.push(Flag::OtherId(owner));
    }
}
