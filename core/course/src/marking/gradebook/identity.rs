//! Compares the name and identifier in a code with those that the LMS gives.
//!
//! A mismatch is only flagged. Points are withheld if a code is another listed student's.

use super::imports::has_internal_id;
use super::{Flag, Student, flag, names, progress_of};
use crate::assignment::{Learner, folded_id};
use crate::code::{Finding, Marker};
use crate::intake::Submission;
use std::collections::BTreeMap;

/// The name and id in a result code; `None` if the code has no id, or if the LMS gives an id or a
/// different name.
pub(super) fn of_bare_code(submission: &Submission) -> Option<Learner> {
    let learner = Learner::of(&progress_of(submission)?.who);
    let listed = submission.name.as_deref().unwrap_or_default();
    let is_bare = submission.id.is_none() && !names::differ(listed, &learner.name);
    (is_bare && !learner.id.is_empty()).then_some(learner)
}

/// One submission, with the identity in its code.
struct SubmissionRow<'a> {
    /// The index of its student in the class.
    index: usize,
    student: &'a Student,
    typed: Learner,
    /// The normalized id in the code; may be empty.
    id: String,
    /// The student's ids in the LMS, as pairs of column heading (or `""`) and normalized value.
    listed: Vec<(&'a str, String)>,
}

impl<'a> SubmissionRow<'a> {
    fn new(index: usize, student: &'a Student) -> Self {
        let typed = student.progress().map(|code| Learner::of(&code.who));
        let typed = typed.unwrap_or_default();
        let columns = student.submission.columns.iter();
        let mut listed: Vec<_> = columns.map(|(kind, id)| (&**kind, folded_id(id))).collect();
        let own = folded_id(student.id());
        if listed.iter().all(|(_, id)| *id != own) {
            listed.push(("", own));
        }
        listed.retain(|(_, id)| !id.is_empty());
        Self {
            index,
            student,
            id: folded_id(&typed.id),
            typed,
            listed,
        }
    }

    /// Whether the id in the code is this listed one, or the user name in this mail address.
    fn has(&self, listed: &str) -> bool {
        !self.id.is_empty() && (self.id == listed || listed.split('@').next() == Some(&self.id))
    }

    fn has_own_id(&self) -> bool {
        self.listed.iter().any(|(_, id)| self.has(id))
    }

    fn listed_name(&self) -> &str {
        self.student.submission.name.as_deref().unwrap_or_default()
    }

    /// Whether the name in the code may be that of its row.
    fn has_own_name(&self) -> bool {
        names::resemble(self.listed_name(), &self.typed.name)
    }

    /// Whether the code has another student's name, and not that of its row.
    fn has_name_of(&self, other: &Self) -> bool {
        names::agree(&self.typed.name, other.student.name()) && !self.has_own_name()
    }

    /// Whether the name in a code with another id is not that of its row either. Without names:
    /// whether the row has an id of the same form, since another kind of id proves nothing.
    fn has_other_author(&self) -> bool {
        let shape = |id: &str| id.replace(|sign: char| sign.is_ascii_digit(), "0");
        if self.listed_name().is_empty() || self.typed.name.is_empty() {
            (self.listed.iter()).any(|(_, id)| shape(id) == shape(&self.id))
        } else {
            !self.has_own_name()
        }
    }
}

/// All submissions, indexed by their ids.
#[derive(Default)]
struct Class<'a> {
    /// The rows that list an id, each with the heading of its column.
    listing: BTreeMap<&'a str, Vec<(&'a SubmissionRow<'a>, &'a str)>>,
    /// The rows whose own codes have an id beside their listed name.
    bearing: BTreeMap<&'a str, Vec<&'a SubmissionRow<'a>>>,
    /// For each column: how many codes have the id in it, and how many have any id.
    agreement: BTreeMap<&'a str, (usize, usize)>,
}

impl<'a> Class<'a> {
    fn new(rows: &'a [SubmissionRow<'a>]) -> Self {
        let mut class = Self::default();
        for row in rows {
            for (kind, id) in &row.listed {
                class.listing.entry(id).or_default().push((row, kind));
                let (agreeing, all) = class.agreement.entry(kind).or_default();
                *agreeing += usize::from(row.has(id));
                *all += usize::from(!row.id.is_empty());
            }
            if !row.id.is_empty() && names::agree(row.listed_name(), &row.typed.name) {
                class.bearing.entry(&row.id).or_default().push(row);
            }
        }
        class
    }

    /// Whether most codes have the id that is in this column of their row.
    fn is_id_column(&self, kind: &str) -> bool {
        let counts = self.agreement.get(kind);
        counts.is_some_and(|(agreeing, all)| agreeing * 2 > *all)
    }

    /// The other student whose id a code has.
    ///
    /// The LMS may number students in another way than the codes do, so an equal number alone
    /// proves nothing. It counts if the other student's own code has it too, if the code also has
    /// that student's name, or if most codes agree with their rows in this kind of id. Where the
    /// LMS does not list the id, the other student's own code must have both the id and the name.
    fn owner(&self, row: &SubmissionRow<'_>) -> Option<&'a SubmissionRow<'a>> {
        let listing = self.listing.get(&*row.id).into_iter().flatten();
        let listing = listing.filter(|(owner, kind)| {
            owner.id == row.id || row.has_name_of(owner) || self.is_id_column(kind)
        });
        let bearing = self.bearing.get(&*row.id).filter(|_| !row.has_own_name());
        let bearing = bearing.into_iter().flatten();
        let bearing = bearing.filter(|owner| row.has_name_of(owner));
        let mut owners = listing.map(|(owner, _)| owner).chain(bearing);
        owners.find(|owner| owner.index != row.index).copied()
    }

    /// The flag for a code whose id is not that of its row, and whether the code is another's.
    fn judge(&self, row: &SubmissionRow<'_>) -> Option<(Flag, bool)> {
        if row.id.is_empty() || row.has_own_id() {
            return None;
        }
        if let Some(owner) = self.owner(row) {
            // Beside any other name, the id may just be mistyped.
            let is_foreign = row.typed.name.is_empty() || row.has_name_of(owner);
            return Some((Flag::OtherId(owner.student.label()), is_foreign));
        }
        if row.has_other_author() {
            return Some((Flag::OtherAuthor(row.typed.who()), false));
        }
        let should_agree = row.listed.iter().any(|(kind, _)| self.is_id_column(kind));
        (should_agree && !has_internal_id(row.student))
            .then(|| (Flag::UnlistedId(row.typed.id.clone()), false))
    }
}

/// Flags each code whose identity is not that of its row, and withholds the personal points of one
/// that is another listed student's. `students` has all submissions of each student.
pub(super) fn review(students: &mut [Vec<Student>], marker: &mut Marker) {
    let rows = students.iter().enumerate();
    let rows =
        rows.flat_map(|(index, all)| all.iter().map(move |it| SubmissionRow::new(index, it)));
    let rows: Vec<SubmissionRow<'_>> = rows.collect();
    let class = Class::new(&rows);
    let verdicts: Vec<_> = rows.iter().map(|row| class.judge(row)).collect();
    for (student, verdict) in students.iter_mut().flatten().zip(verdicts) {
        if let Some((flag, is_foreign)) = verdict {
            if is_foreign {
                withhold(student, marker);
            }
            student.flags.push(flag);
        }
    }
}

/// Takes away the points for goals, and for questions that vary by student.
fn withhold(student: &mut Student, marker: &mut Marker) {
    for mark in &mut student.marks {
        let step = marker.step(&mark.step);
        let is_personal = step.is_some_and(|step| step.varies || step.goal().is_some());
        if is_personal && mark.right == Some(true) {
            (mark.finding, mark.right) = (Finding::OtherSeed, Some(false));
            let flag = Flag::Unconfirmed(mark.step.clone(), mark.finding);
            student.flags.push(flag);
        }
    }
}

/// Flags students whose codes have one id, and so one variant, except the id's only listed owner.
/// `authors` tells whose code each entry is, since a student may have one for each lesson.
pub(super) fn flag_shared_ids(students: &mut [Student], authors: &[usize]) {
    let mut groups: BTreeMap<String, Vec<(usize, bool)>> = BTreeMap::new();
    for (index, student) in students.iter().enumerate() {
        let row = SubmissionRow::new(index, student);
        if !row.id.is_empty() {
            let member = (index, row.has_own_id());
            let group = groups.entry(row.id).or_default();
            if group
                .last()
                .is_none_or(|(last, _)| authors[*last] != authors[index])
            {
                group.push(member);
            }
        }
    }
    for group in groups.values().filter(|group| group.len() > 1) {
        let owners = group.iter().filter(|(_, is_own)| *is_own).count();
        for &(index, is_own) in group {
            let mut flags = students[index].flags.iter();
            let is_told = flags.any(|flag| matches!(flag, Flag::OtherId(_) | Flag::SameCode(_)));
            if is_told || is_own && owners == 1 {
                continue;
            }
            let others = group.iter().filter(|(other, _)| *other != index);
            let others = others.map(|(other, _)| students[*other].label());
            let others = flag::list(others, group.len() - 1);
            students[index].flags.push(Flag::SharedId(others));
        }
    }
}
