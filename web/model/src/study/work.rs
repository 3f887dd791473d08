//! Defines assignments, and the rules for attributing and merging a learner's work.
//!
//! An instructor sets an assignment with a keyword in a link. A learner's [`Work`] is their
//! progress under one name and keyword, and a browser may store the work of several learners. The
//! functions here decide whose work a record is, who may open it, and how two records of one
//! learner are merged.

use super::visitor::Visitor;
use quorumscope_course::assignment::{KEYWORD, Learner, MAX_KEYWORD, folded_id, lacks_seed};
use quorumscope_course::curriculum::Curriculum;
use quorumscope_course::lesson::{Lesson, Step, fingerprint};
use quorumscope_course::prebuilt;
use quorumscope_course::progress::Progress;
use quorumscope_course::xapi::Reporter;
use quorumscope_engine::t;
use quorumscope_export::link::query_of;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Metadata of the current learner's progress, and the other progress records saved in this
/// browser.
#[derive(Clone, Debug, Default)]
pub struct Ownership {
    /// The assignment that the URL sets.
    pub assignment: Option<Assignment>,
    /// When each step of the current progress was answered.
    pub journal: Journal,
    /// This browser's own progress, set aside while imported progress (a result code) is being
    /// viewed.
    pub suspended: Option<Work>,
    /// The other progress records saved in this browser, which can be resumed.
    pub others: Vec<Work>,
    /// Who has signed in since the link was opened.
    pub visitor: Option<Visitor>,
    /// Whether any student has worked in this browser, so that every visitor is asked who they are.
    pub has_students: bool,
    /// Whether a learning management system keeps the work, and so has identified its student.
    pub is_from_lms: bool,
    /// Whether the student has just left their work to change their name or ID.
    pub may_correct_id: bool,
}

/// The xAPI statement about an answer, with the student's name and without.
#[derive(Debug)]
pub struct Statements {
    /// With the name and ID, if there are any.
    pub named: Value,
    /// With the anonymous account.
    pub anonymous: Value,
    /// Whether the name was entered in this page, and not merely found in storage.
    pub is_name_given: bool,
}

/// The parameters of an assignment link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assignment {
    /// The keyword with which the instructor identifies the assignment.
    pub keyword: String,
    /// The student whom a personal link is for.
    pub student: Option<Learner>,
}

/// The data that xAPI statements need in addition to the progress.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Journal {
    /// The account id used while the learner is anonymous.
    pub account: String,
    /// The time of each step's answer, in ISO 8601.
    pub times: BTreeMap<String, String>,
}

/// A learner's answers and their timestamps, under one assignment keyword.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Work {
    /// The answers.
    pub progress: Progress,
    /// When each answer was given.
    pub journal: Journal,
}

impl Assignment {
    /// Returns the assignment that an address sets, if the address has a keyword.
    ///
    /// # Errors
    /// Refuses a keyword that does not fit into a result code.
    pub fn of(address: &str) -> Result<Option<Self>, String> {
        let query = query_of(address);
        let found = query
            .iter()
            .find(|(name, _)| name.eq_ignore_ascii_case(KEYWORD));
        let keyword = found.map_or("", |(_, value)| value.trim());
        if keyword.chars().count() > MAX_KEYWORD {
            return Err(t!(
                "The keyword in this link has more than {most} characters, so it was ignored. Ask your instructor for a new link.",
                most = MAX_KEYWORD
            ));
        }
        Ok((!keyword.is_empty()).then(|| Self {
            keyword: keyword.into(),
            student: Learner::in_link(address),
        }))
    }

    /// Returns whether `progress` has this assignment's keyword and a learner's name. If the
    /// assignment link is for one student, the name must be that student's.
    #[must_use]
    pub fn is_met_by(&self, progress: &Progress) -> bool {
        let is_addressed = self
            .student
            .iter()
            .all(|student| student.who() == progress.who);
        let has_keyword =
            !progress.course.is_empty() && keywords_agree(&progress.course, &self.keyword);
        has_keyword && !progress.who.is_empty() && is_addressed
    }
}

/// Returns a key for the student who owns some work: their ID, or their name if they have an
/// assignment but no ID. The key is empty for practice, which belongs to nobody.
#[must_use]
pub fn student(progress: &Progress) -> String {
    match Learner::of(&progress.who) {
        Learner { id, .. } if !id.is_empty() => format!("[{}]", folded_id(&id)),
        _ if progress.course.is_empty() => String::new(),
        Learner { name, .. } => name.to_lowercase(),
    }
}

/// Returns whether the student of the `open` work may switch to the `other` work, which must be
/// their own or nobody's.
#[must_use]
pub fn may_open(open: &Progress, other: &Progress) -> bool {
    [String::new(), student(open)].contains(&student(other))
}

/// Returns whether `who` may keep some work under their name. The work must be nobody's or their
/// own, or they must have just given the same name with a mistyped ID.
#[must_use]
pub fn may_claim(progress: &Progress, who: &str, is_confirmed: bool) -> bool {
    let [before, now] = [&*progress.who, who].map(Learner::of);
    let has_same_name =
        !now.name.is_empty() && before.name.to_lowercase() == now.name.to_lowercase();
    student(progress).is_empty()
        || belongs_to(progress, who, "")
        || has_same_name && (is_confirmed || before.id.is_empty())
}

/// Returns whether two assignment keywords are compatible: equal ignoring case, or one of them
/// empty.
#[must_use]
pub fn keywords_agree(one: &str, other: &str) -> bool {
    let [one, other] = [one, other].map(|keyword| keyword.trim().to_lowercase());
    one.is_empty() || other.is_empty() || one == other
}

/// Returns whether `progress` belongs to the student `who` and has a compatible assignment keyword.
/// Students are compared by ID if the progress has one, and otherwise by name.
#[must_use]
pub fn belongs_to(progress: &Progress, who: &str, keyword: &str) -> bool {
    let owner = Learner::of(&progress.who);
    let claimant = Learner::of(who);
    let is_same_student = if owner.id.is_empty() {
        !who.is_empty() && progress.who == who
    } else {
        !claimant.id.is_empty() && folded_id(&owner.id) == folded_id(&claimant.id)
    };
    is_same_student && keywords_agree(&progress.course, keyword)
}

/// Returns whether two progress records conflict in neither learner nor keyword.
#[must_use]
pub fn may_merge(local: &Progress, imported: &Progress) -> bool {
    let is_either_unnamed = local.who.is_empty() || imported.who.is_empty();
    belongs_to(local, &imported.who, &imported.course)
        || is_either_unnamed && keywords_agree(&local.course, &imported.course)
}

/// Returns whether a step's goal was reached without the learner's current personal seed, which
/// depends on the name and the assignment keyword. Such a solution earns no point.
#[must_use]
pub fn is_outdated(progress: &Progress, step: &Step) -> bool {
    step.has_personal_seed() && lacks_seed(progress, &step.name)
}

/// Returns the goals for which [`is_outdated`] holds, including those of an earlier version of the
/// course.
#[must_use]
pub fn outdated_goals(progress: &Progress, curriculum: &Curriculum) -> Vec<Rc<Step>> {
    let names = progress.steps.iter().map(|(name, _)| name);
    names
        .filter(|name| lacks_seed(progress, name))
        .filter_map(|name| prebuilt::personal_step(curriculum, name).cloned())
        .collect()
}

/// Changes the name and keyword. Removes answers to per-student questions whose seed changes, since
/// they would be graded against another variant, and returns their number.
pub fn rename(progress: &mut Progress, who: &str, keyword: &str, lessons: &Curriculum) -> usize {
    let before = progress.clone();
    (progress.who, progress.course) = (who.into(), keyword.into());
    for (name, _) in &before.steps {
        let varies = lessons.step(name).is_some_and(|step| step.varies);
        if varies && before.seed(name) != progress.seed(name) {
            progress.steps.remove(name);
            progress.words.remove(name);
        }
    }
    before.steps.len() - progress.steps.len()
}

/// Lists the lessons in which `progress` was made, if none of them is in the curriculum.
#[must_use]
pub fn foreign_lessons(progress: &Progress, curriculum: &Curriculum) -> Option<String> {
    let names = progress.steps.iter().map(|(name, _)| name);
    // A step's name begins with its lesson's identifier and a dot.
    let mut lessons: Vec<&str> = names.filter_map(|name| name.split('.').next()).collect();
    lessons.dedup();
    let mut known = curriculum.lessons.iter();
    let is_known = known.any(|entry| lessons.contains(&&*entry.lesson.id))
        || curriculum.is_built_in && lessons.iter().any(|id| prebuilt::is_lesson(id));
    (!is_known && !lessons.is_empty()).then(|| lessons.join(", "))
}

/// Merges imported progress. Existing answers are kept, except that a solution that uses the
/// learner's personal seed replaces one that does not.
///
/// Both records are first given the same learner name and assignment keyword. Returns the number of
/// answers that [`rename`] removed.
pub fn merge(progress: &mut Progress, mut imported: Progress, lessons: &Curriculum) -> usize {
    let either = |local: &str, other: &str| if local.is_empty() { other } else { local }.to_owned();
    let who = either(&progress.who, &imported.who);
    let keyword = either(&progress.course, &imported.course);
    let removed =
        rename(progress, &who, &keyword, lessons) + rename(&mut imported, &who, &keyword, lessons);
    // An imported answer to another version of a question is kept apart.
    for (name, record) in &progress.steps {
        let imported_fingerprint = imported.steps.get(name).and_then(fingerprint::recorded);
        if fingerprint::recorded(record).is_some_and(|local| Some(local) != imported_fingerprint) {
            fingerprint::set_apart(&mut imported, name);
        }
    }
    for (name, words) in imported.words {
        if !progress.is_done(&name) && !progress.words.contains_key(&name) {
            progress.words.insert(name, words);
        }
    }
    for (name, record) in imported.steps {
        if !progress.is_done(&name) {
            progress.steps.insert(name, record);
        } else if record.run.is_some() && lacks_seed(progress, &name) {
            // Try the imported solution, and put the earlier one back if the imported one also
            // lacks the personal seed.
            let earlier = progress.steps.insert(name.clone(), record);
            if let Some(earlier) = earlier
                && lacks_seed(progress, &name)
            {
                progress.steps.insert(name, earlier);
            }
        }
    }
    removed
}

impl Journal {
    /// Returns the xAPI statement about a step of a lesson. `home` is the page's address on the
    /// web.
    #[must_use]
    pub fn statement(
        &self,
        progress: &Progress,
        lesson: &Lesson,
        step: usize,
        home: Option<&str>,
    ) -> Option<Value> {
        let time = self.times.get(&lesson.steps.get(step)?.name);
        Reporter::new(home, &self.account).statement(
            progress,
            lesson,
            step,
            time.map(String::as_str),
        )
    }
}

impl Work {
    /// Adds other work of the same person, as [`merge`] does.
    pub fn absorb(&mut self, other: Self, lessons: &Curriculum) -> usize {
        for (name, time) in other.journal.times {
            if !self.progress.is_done(&name) {
                self.journal.times.insert(name, time);
            }
        }
        merge(&mut self.progress, other.progress, lessons)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_course::curriculum::Bundle;
    use quorumscope_course::library;

    #[test]
    fn a_restored_code_adds_answers_and_replaces_none() {
        let mut local = Progress::default();
        let mut imported = Progress::default();
        local.record_number("a.1", "3", true);
        local.record_attempt("a.2", false, None);
        imported.record_number("a.1", "4", false);
        imported.record_attempt("a.2", true, None);
        imported.record_words("a.3", "Quorums intersect.");
        assert_eq!(merge(&mut local, imported, &library::course()), 0);
        assert_eq!(local.typed("a.1"), Some("3"));
        assert!(local.is_done("a.2"));
        assert_eq!(local.typed("a.3"), Some("Quorums intersect."));
    }

    #[test]
    fn an_answer_to_another_variant_is_not_merged() {
        let text = include_str!("../../../../cli/tests/variants.md");
        let lessons = Bundle::new("week5.md", text).open().unwrap();
        for (who, removed) in [("student [S1]", 0), ("Student [s2]", 1)] {
            let mut local = Progress::default();
            let mut imported = Progress::default();
            rename(&mut local, who, "ds27", &lessons);
            rename(&mut imported, "Student [s1]", "ds27", &lessons);
            imported.record_number("week5.when", "500", true);
            assert_eq!(merge(&mut local, imported, &lessons), removed);
            assert_eq!(local.is_done("week5.when"), removed == 0);
        }
    }
}
