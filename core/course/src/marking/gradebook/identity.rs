//! Compares the name and identifier in each code with those that the LMS gives for its row.
//!
//! A student types their own name and id into the page, and the id decides their personal seeds. A
//! mismatch with the LMS is often harmless: it may be a typing error, or the LMS may use another
//! kind of id. So a mismatch is normally only flagged. Points are withheld only if the code
//! evidently belongs to another listed student.
//!
//! To tell these cases apart, [`Class`] indexes the ids of the whole class, and learns which column
//! of the LMS agrees with most codes.

use super::imports::has_internal_id;
use super::{Flag, Student, flag, names, progress_of};
use crate::assignment::{Learner, folded_id};
use crate::code::{Finding, Marker};
use crate::intake::Submission;
use std::collections::BTreeMap;

/// Returns the name and id in a result code. Returns `None` if the code has no id, or if the LMS
/// gives an id or a different name.
pub(super) fn of_bare_code(submission: &Submission) -> Option<Learner> {
    let learner = Learner::of(&progress_of(submission)?.who);
    let listed = submission.name.as_deref().unwrap_or_default();
    let is_bare = submission.id.is_none() && !names::differ(listed, &learner.name);
    (is_bare && !learner.id.is_empty()).then_some(learner)
}

/// A submission, with the identity in its code and the ids that the LMS lists for it.
struct SubmissionRow<'a> {
    /// The index of the submission's student in the class.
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
        let in_code = student.progress().map(|code| Learner::of(&code.who));
        let in_code = in_code.unwrap_or_default();
        let columns = student.submission.columns.iter();
        let mut listed: Vec<_> = columns
            .map(|(heading, id)| (&**heading, folded_id(id)))
            .collect();
        // The student's main id is listed without a heading if no column holds it.
        let main_id = folded_id(student.id());
        if listed.iter().all(|(_, id)| *id != main_id) {
            listed.push(("", main_id));
        }
        listed.retain(|(_, id)| !id.is_empty());
        Self {
            index,
            student,
            id: folded_id(&in_code.id),
            typed: in_code,
            listed,
        }
    }

    /// Returns whether the id in the code equals `listed`, or is the user name in that mail
    /// address.
    fn has(&self, listed: &str) -> bool {
        !self.id.is_empty() && (self.id == listed || listed.split('@').next() == Some(&self.id))
    }

    fn has_own_id(&self) -> bool {
        self.listed.iter().any(|(_, id)| self.has(id))
    }

    fn listed_name(&self) -> &str {
        self.student.submission.name.as_deref().unwrap_or_default()
    }

    /// Returns whether the name in the code resembles the name in its row.
    fn has_own_name(&self) -> bool {
        names::resemble(self.listed_name(), &self.typed.name)
    }

    /// Returns whether the code has the name of the student in `other`, and not the name in its own
    /// row.
    fn has_name_of(&self, other: &Self) -> bool {
        names::agree(&self.typed.name, other.student.name()) && !self.has_own_name()
    }

    /// Returns whether a code with a mismatched id seems to come from somebody else, because its
    /// name does not match either.
    ///
    /// If a name is missing, returns whether the row has an id of the same form, since another kind
    /// of id proves nothing.
    fn has_other_author(&self) -> bool {
        let shape = |id: &str| id.replace(|character: char| character.is_ascii_digit(), "0");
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
    /// For each id, the rows that list it, each with the heading of the column.
    listing: BTreeMap<&'a str, Vec<(&'a SubmissionRow<'a>, &'a str)>>,
    /// For each id, the rows whose own codes have that id together with their listed name.
    bearing: BTreeMap<&'a str, Vec<&'a SubmissionRow<'a>>>,
    /// For each column, the number of codes whose id matches that column, and the number of codes
    /// with any id.
    agreement: BTreeMap<&'a str, (usize, usize)>,
}

impl<'a> Class<'a> {
    fn new(rows: &'a [SubmissionRow<'a>]) -> Self {
        let mut class = Self::default();
        for row in rows {
            for (heading, id) in &row.listed {
                class.listing.entry(id).or_default().push((row, heading));
                let (agreeing, with_id) = class.agreement.entry(heading).or_default();
                *agreeing += usize::from(row.has(id));
                *with_id += usize::from(!row.id.is_empty());
            }
            if !row.id.is_empty() && names::agree(row.listed_name(), &row.typed.name) {
                class.bearing.entry(&row.id).or_default().push(row);
            }
        }
        class
    }

    /// Returns whether most codes have the id that is in this column of their row.
    fn is_id_column(&self, heading: &str) -> bool {
        let counts = self.agreement.get(heading);
        counts.is_some_and(|(agreeing, with_id)| agreeing * 2 > *with_id)
    }

    /// Finds the other student whose id the code in `row` has.
    ///
    /// The LMS may number students differently from the codes, so an equal number alone proves
    /// nothing. The number counts in three cases: the other student's own code has it too, the code
    /// also has that student's name, or most codes agree with their rows in this kind of id. If the
    /// LMS does not list the id, the other student's own code must have both the id and the name.
    fn owner(&self, row: &SubmissionRow<'_>) -> Option<&'a SubmissionRow<'a>> {
        let listed_owners = self.listing.get(&*row.id).into_iter().flatten();
        let listed_owners = listed_owners.filter(|(owner, heading)| {
            owner.id == row.id || row.has_name_of(owner) || self.is_id_column(heading)
        });
        let owners_by_code = self.bearing.get(&*row.id).filter(|_| !row.has_own_name());
        let owners_by_code = owners_by_code.into_iter().flatten();
        let owners_by_code = owners_by_code.filter(|owner| row.has_name_of(owner));
        let mut owners = listed_owners.map(|(owner, _)| owner).chain(owners_by_code);
        owners.find(|owner| owner.index != row.index).copied()
    }

    /// Returns the flag for a code whose id does not match its row, and whether the code belongs to
    /// another student.
    fn judge(&self, row: &SubmissionRow<'_>) -> Option<(Flag, bool)> {
        if row.id.is_empty() || row.has_own_id() {
            return None;
        }
        if let Some(owner) = self.owner(row) {
            // If the code has any other name than the owner's, the id may just be mistyped.
            let is_foreign = row.typed.name.is_empty() || row.has_name_of(owner);
            return Some((Flag::OtherId(owner.student.label()), is_foreign));
        }
        if row.has_other_author() {
            return Some((Flag::OtherAuthor(row.typed.who()), false));
        }
        let should_agree = row
            .listed
            .iter()
            .any(|(heading, _)| self.is_id_column(heading));
        (should_agree && !has_internal_id(row.student))
            .then(|| (Flag::UnlistedId(row.typed.id.clone()), false))
    }
}

/// Flags each code whose identity does not match its row. If the code belongs to another listed
/// student, also withholds its personal points. `students` holds all submissions of each student.
pub(super) fn review(students: &mut [Vec<Student>], marker: &mut Marker) {
    let rows = students.iter().enumerate();
    let rows = rows.flat_map(|(index, submissions)| {
        submissions
            .iter()
            .map(move |student| SubmissionRow::new(index, student))
    });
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

/// Flags the students whose codes have the same id, and therefore the same variant. A student who
/// is the id's only listed owner is not flagged.
///
/// `authors` gives the student of each entry, since a student may have one code for each lesson.
pub(super) fn flag_shared_ids(students: &mut [Student], authors: &[usize]) {
    let mut groups: BTreeMap<String, Vec<(usize, bool)>> = BTreeMap::new();
    for (index, student) in students.iter().enumerate() {
        let row = SubmissionRow::new(index, student);
        if !row.id.is_empty() {
            let member = (index, row.has_own_id());
            let group = groups.entry(row.id).or_default();
            // A student's codes are adjacent, so this check counts each student once.
            if group
                .last()
                .is_none_or(|(last_index, _)| authors[*last_index] != authors[index])
            {
                group.push(member);
            }
        }
    }
    for group in groups.values().filter(|group| group.len() > 1) {
        let owner_count = group.iter().filter(|(_, owns_id)| *owns_id).count();
        for &(index, owns_id) in group {
            let mut flags = students[index].flags.iter();
            let is_already_flagged =
                flags.any(|flag| matches!(flag, Flag::OtherId(_) | Flag::SameCode(_)));
            if is_already_flagged || owns_id && owner_count == 1 {
                continue;
            }
            let others = group.iter().filter(|(other, _)| *other != index);
            let others = others.map(|(other, _)| students[*other].label());
            let others = flag::list(others, group.len() - 1);
            students[index].flags.push(Flag::SharedId(others));
        }
    }
}
