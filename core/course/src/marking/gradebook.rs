//! Marks a class: points, totals and flags for each student (see `docs/guides/marking.md`).
//!
//! A [`Marking`] takes one submission at a time, so that its caller can show progress and load
//! systems in between. It verifies each step of the submission's result code, and groups the
//! submissions by student.
//!
//! Decisions that need the whole class are made in [`Marking::finish`]. That method picks each
//! student's best code for each lesson, and flags copied work and doubtful identities. The
//! resulting [`Gradebook`] can be written as CSV for a learning management system (LMS).

mod best;
mod columns;
mod copies;
mod flag;
mod identity;
mod imports;
mod judging;
mod keywords;
mod lms_words;
mod names;
mod programs;
mod replays;
mod selection;
mod setup;
pub(crate) mod sheets;
#[cfg(test)]
mod tests;
mod tokens;
mod worksheet;

pub use copies::SharedRun;
pub use flag::Flag;
pub use replays::Replay;
pub use selection::UnknownLesson;
pub use setup::{DuplicateLesson, LessonFile};
pub use sheets::Lms;

use crate::assignment::Learner;
use crate::code::{Finding, Marker, ReplayKey};
use crate::curriculum::Curriculum;
use crate::intake::record::TableRecord;
use crate::intake::{Content, Submission};
use crate::lesson::{Evaluation, Lesson, Task};
use crate::library;
use crate::progress::{Progress, Record};
use quorumscope_engine::t;
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::Arc;

/// The marks of a class.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Gradebook {
    /// The lessons that [`Marking::select`] names. If none were named, the lessons in which some
    /// student has a step, taken from the instructor's own lessons or else from the built-in
    /// course.
    pub chapters: Vec<Chapter>,
    /// The students, in the order in which they first appear.
    pub students: Vec<Student>,
    /// Identical runs from several students that suggest copying. Obvious solutions are left out.
    pub shared_runs: Vec<SharedRun>,
    /// Whether a student with a step that was made by another version is imported.
    imports_other_versions: bool,
    /// Whether the import may replace a worksheet's grades, or the marks of lessons without work.
    replaces_grades: bool,
    /// Whether the input has the worksheets of more than one Moodle assignment.
    has_several_assignments: bool,
    /// The title of a marked lesson that is the students' copy, without its key.
    keyless: Option<String>,
    /// Whether the instructor gave a keyword that no code of some lesson has.
    lacks_keyword: bool,
    /// Whether no lesson was named, and the codes have work in several.
    is_mixed: bool,
}

/// A lesson as a column of a gradebook.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Chapter {
    /// The lesson's identifier.
    pub id: String,
    /// The lesson's title.
    pub title: String,
    /// The number of graded steps in the lesson.
    pub possible: usize,
}

/// The marks of one student.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Student {
    /// The first of the [submissions that count](Self::submissions), which identifies the student.
    pub submission: Submission,
    /// The result of each step, from the best code for its lesson, ordered by step name.
    pub marks: Vec<Mark>,
    /// The remarks that the instructor should look at.
    pub flags: Vec<Flag>,
    /// The submissions that count for the lessons in which `submission` is not the best.
    further: Vec<Submission>,
    /// The student's rows in all grading worksheets, with or without a code.
    worksheet_rows: Vec<Arc<TableRecord>>,
}

/// The result of one step.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Mark {
    /// The step's name in result codes.
    pub step: String,
    /// The result of verifying the step by replay.
    pub finding: Finding,
    /// Whether the step earns its point, or `None` if it is not graded or cannot be graded.
    pub right: Option<bool>,
    /// The number of attempts.
    pub tries: u32,
    /// The number or the words that the student typed; may be empty.
    pub typed: String,
    /// The identifier of the step's lesson.
    lesson: String,
    /// The index in [`Student::submissions`] of the code that this mark comes from.
    source: usize,
}

/// The key by which submissions are grouped into students.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Identity {
    /// The identifier in the LMS.
    Id(String),
    /// A student without an identifier: the name in the LMS, if any, and the whole result code,
    /// since names may coincide.
    Code(Option<String>, String),
    /// A submission with neither an identifier nor a result code, told apart by a unique index.
    Alone(usize),
}

/// A class that is being marked.
#[derive(Clone, Debug, Default)]
pub struct Marking {
    marker: Marker,
    keyword: Option<String>,
    /// The instructor's own courses and lessons.
    curricula: Vec<Curriculum>,
    /// The lessons that are marked. An empty list stands for all lessons.
    selected: Vec<Rc<Lesson>>,
    /// Whether the instructor has named the selected lessons with [`Self::select`].
    is_named: bool,
    /// The replays that were handed out to other threads.
    handed_out: BTreeSet<ReplayKey>,
    /// The marked submissions of each student.
    students: Vec<Vec<Student>>,
    known: BTreeMap<Identity, usize>,
}

impl Marking {
    /// Starts marking with the instructor's own lessons, if any, and the keyword that codes must
    /// have.
    ///
    /// If the instructor has own lessons, only those are marked, unless [`Self::select`] names
    /// others. A lesson replaces an earlier lesson with the same identifier: see
    /// [`DuplicateLesson`].
    #[must_use]
    pub fn new(curricula: &[Curriculum], keyword: Option<&str>) -> Self {
        let mut marking = Self {
            keyword: keyword.map(|keyword| keyword.trim().into()),
            curricula: curricula.into(),
            ..Self::default()
        };
        for curriculum in curricula {
            marking.marker.add(curriculum);
            for entry in &curriculum.lessons {
                marking
                    .selected
                    .retain(|lesson| lesson.id != entry.lesson.id);
                marking.selected.push(Rc::clone(&entry.lesson));
            }
        }
        marking
    }

    /// Tests a submission's programs ahead of [`Self::add`], for callers that must stay responsive.
    /// `drive` continues each evaluation, and may yield.
    pub async fn test_programs(
        &mut self,
        submission: &Submission,
        mut drive: impl AsyncFnMut(&mut Evaluation),
    ) {
        let submission = self.fitted(submission);
        for (name, record) in progress_of(&submission)
            .into_iter()
            .flat_map(|progress| &progress.steps)
        {
            if self.is_selected(name) {
                self.marker.test_program(name, record, &mut drive).await;
            }
        }
    }

    /// Marks one submission, and replays its runs.
    pub fn add(&mut self, mut submission: Submission) {
        if let Cow::Owned(fitted) = self.fitted(&submission) {
            submission = fitted;
        }
        let (marks, flags) = match &submission.content {
            Content::Code(progress, engine) => self.mark(progress, engine),
            Content::Missing if submission.is_draft() => (Vec::new(), vec![Flag::Draft]),
            Content::Missing => (Vec::new(), vec![Flag::NoCode]),
            Content::Unreadable(cause) => {
                let flag = Flag::Unreadable(place(&submission), cause.clone());
                (Vec::new(), vec![flag])
            }
        };
        self.enter(submission, marks, flags);
    }

    /// Lists a submission without marking it, after an interruption. The student gets no total.
    pub fn skip(&mut self, submission: Submission) {
        match progress_of(&submission) {
            Some(_) => self.enter(submission, Vec::new(), vec![Flag::NotMarked]),
            None => self.add(submission),
        }
    }

    /// Files a marked submission under its student, and adds the student if they are new.
    fn enter(&mut self, mut submission: Submission, marks: Vec<Mark>, mut flags: Vec<Flag>) {
        let new_index = self.students.len();
        let owner = self.adopt_id(&mut submission);
        let id = submission.lasting_id().map_or("", str::trim);
        let identity = match (id, progress_of(&submission)) {
            ("", None) => Identity::Alone(new_index),
            ("", Some(code)) => {
                Identity::Code(submission.name.clone(), code.to_value().to_string())
            }
            // If the id belongs to somebody else, the name becomes part of the key, which keeps the
            // two students apart.
            (_, Some(code)) if owner.is_some() => Identity::Id(code.who.to_lowercase()),
            _ => Identity::Id(id.to_lowercase()),
        };
        flags.extend(owner.map(Flag::OtherId));
        let index = *self.known.entry(identity).or_insert(new_index);
        if index == new_index {
            self.students.push(Vec::new());
        }
        self.students[index].push(Student {
            worksheet_rows: Vec::from_iter(submission.worksheet_row().cloned()),
            submission,
            marks,
            flags,
            further: Vec::new(),
        });
    }

    /// Takes the student's id from the result code, if the LMS gives none.
    ///
    /// Returns the label of a student who already has that id under another name, if any. A
    /// mistyped id must not merge two students.
    fn adopt_id(&self, submission: &mut Submission) -> Option<String> {
        let learner = identity::of_bare_code(submission)?;
        let known = self.known.get(&Identity::Id(learner.id.to_lowercase()));
        submission.id = Some(learner.id);
        let owner = self.students[*known?].first()?;
        names::differ(owner.name(), &learner.name).then(|| owner.label())
    }

    /// Builds the gradebook. Selects the best code for each student and lesson, and flags copied
    /// work and conflicting ids.
    #[must_use]
    pub fn finish(mut self) -> Gradebook {
        identity::review(&mut self.students, &mut self.marker);
        let lessons = self.lessons_set();
        let chapters = Vec::from_iter(lessons.iter().map(|lesson| Chapter::of(lesson)));
        let has_several_assignments = worksheet::has_several_assignments(&self.students);
        // Select the codes that count, and compare them with each other.
        let mut best = best::BestSubmissions::select(self.students, &chapters);
        copies::flag_codes(&mut best.codes);
        identity::flag_shared_ids(&mut best.codes, &best.owners);
        let mut shared_runs = copies::flag_runs(&mut best.codes, &mut self.marker);
        // The shared runs list codes, so convert those indices to the indices of students.
        for index in shared_runs.iter_mut().flat_map(|run| &mut run.students) {
            *index = best.owners[*index];
        }
        let lacks_keyword = keywords::is_lacking(&best.codes, &chapters);
        if self.keyword.is_none() {
            keywords::flag_differing(&mut best.codes);
        }
        // Merge each student's codes, and build the gradebook.
        let mut students = best.into_students();
        let is_mixed = self.selected.is_empty() && lessons.len() > 1;
        if !is_mixed {
            best::flag_missing_lessons(&mut students, &chapters);
        }
        let mut keyless_lesson = lessons.iter();
        let keyless_lesson =
            keyless_lesson.find(|lesson| lesson.steps.iter().any(|step| step.withheld));
        Gradebook {
            keyless: keyless_lesson.map(|lesson| lesson.title.clone()),
            chapters,
            students,
            shared_runs,
            imports_other_versions: false,
            replaces_grades: false,
            has_several_assignments,
            lacks_keyword,
            is_mixed,
        }
    }
}

/// Returns whether a step earns its point, or `None` if it is not graded. A goal counts only if its
/// replay succeeds.
///
/// `task` is `None` for a question of an earlier version that no longer exists. Such a question
/// counts as it was recorded.
#[must_use]
pub fn grade(task: Option<&Task>, record: &Record, finding: Finding) -> Option<bool> {
    match (finding, task) {
        (Finding::Unknown | Finding::OtherVersion, _) => None,
        (Finding::Reproduced(_), _) => Some(true),
        (Finding::NotReproduced | Finding::OtherSeed, _) => Some(false),
        (Finding::Claimed, Some(Task::OwnWords | Task::Read)) => None,
        (Finding::Claimed, Some(Task::Goal(_))) if record.right => None,
        (Finding::Claimed, _) => Some(record.right),
    }
}

/// Describes where a submission was found: its file, and its row or line.
#[must_use]
pub fn place(submission: &Submission) -> String {
    let from = submission.file.clone();
    match submission.row {
        None => from,
        Some(row) if submission.columns.is_empty() => {
            t!("{from}, line {some}", from, some = row.to_string())
        }
        Some(row) => t!("{from}, row {some}", from, some = row.to_string()),
    }
}

const fn progress_of(submission: &Submission) -> Option<&Progress> {
    match &submission.content {
        Content::Code(progress, _) => Some(progress),
        Content::Unreadable(_) | Content::Missing => None,
    }
}

impl Chapter {
    fn of(lesson: &Lesson) -> Self {
        let steps = lesson.steps.iter();
        let graded = steps.filter(|step| !matches!(step.task, Task::Read | Task::OwnWords));
        Self {
            id: lesson.id.clone(),
            title: lesson.title.clone(),
            possible: graded.count(),
        }
    }

    /// Returns the cap on points in this chapter: the number of steps in its current or its earlier
    /// version, whichever is greater.
    fn limit(&self) -> usize {
        let earlier_steps =
            (1..).take_while(|number| library::was_numbered(&format!("{}.{number}", self.id)));
        self.possible.max(earlier_steps.count())
    }
}

impl Mark {
    /// Returns the stars that the step earned, if it is a scored goal.
    #[must_use]
    pub const fn stars(&self) -> Option<u8> {
        match self.finding {
            Finding::Reproduced(stars) => stars,
            _ => None,
        }
    }

    /// Returns whether the replay contradicts the student's self-reported result.
    #[must_use]
    pub const fn is_refuted(&self) -> bool {
        matches!(self.finding, Finding::NotReproduced | Finding::OtherSeed)
    }
}

impl Student {
    /// Returns the submissions that count: the best for each lesson, each listed once.
    pub fn submissions(&self) -> impl Iterator<Item = &Submission> {
        std::iter::once(&self.submission).chain(&self.further)
    }

    /// Returns the places of the submissions that count, joined into one text.
    #[must_use]
    pub fn places(&self) -> String {
        Vec::from_iter(self.submissions().map(place)).join(" & ")
    }

    /// Returns the submission that one of the student's marks comes from.
    #[must_use]
    pub fn submission_for(&self, mark: &Mark) -> &Submission {
        let source = self.submissions().nth(mark.source);
        source.unwrap_or(&self.submission)
    }

    /// Returns the progress that one of the student's marks comes from.
    #[must_use]
    pub fn progress_for(&self, mark: &Mark) -> Option<&Progress> {
        progress_of(self.submission_for(mark))
    }

    /// Returns the progress in [`Self::submission`], if that has a readable result code.
    #[must_use]
    pub const fn progress(&self) -> Option<&Progress> {
        progress_of(&self.submission)
    }

    /// Returns the student's id in the LMS, or else the id in their result code. May be empty.
    #[must_use]
    pub fn id(&self) -> &str {
        self.submission.id.as_deref().unwrap_or_default()
    }

    /// Returns the name in the result code, or else the name in the LMS. May be empty.
    #[must_use]
    pub fn who(&self) -> &str {
        let name_in_code = self
            .progress()
            .map(|progress| match Learner::parts(&progress.who) {
                (_, "") => progress.who.as_str(),
                (name, _) => name,
            });
        let name_in_code = name_in_code.filter(|name| !name.trim().is_empty());
        name_in_code
            .or(self.submission.name.as_deref())
            .unwrap_or("")
    }

    /// Returns the name in the LMS, or else the name in the result code. May be empty.
    #[must_use]
    pub fn name(&self) -> &str {
        let listed = self.submission.name.as_deref();
        listed.unwrap_or_else(|| self.who()).trim()
    }

    /// Returns the student's name and identifier for use in a sentence. If both are missing,
    /// returns the place of the submission.
    #[must_use]
    pub fn label(&self) -> String {
        match (self.name(), self.id()) {
            ("", "") => place(&self.submission),
            (only, "") | ("", only) => only.into(),
            (name, id) => format!("{name} ({id})"),
        }
    }

    /// Returns whether the student has a readable code, and marking was not interrupted before that
    /// code.
    #[must_use]
    pub fn is_marked(&self) -> bool {
        self.progress().is_some() && !self.flags.contains(&Flag::NotMarked)
    }

    /// Returns the student's points in a chapter. The result is `None` rather than 0 if the student
    /// [is not marked](Self::is_marked), or has only handed in work for other chapters.
    #[must_use]
    pub fn points(&self, chapter: &Chapter) -> Option<usize> {
        let marks = self.marks_in(&chapter.id);
        let earned = marks.filter(|mark| mark.right == Some(true)).count();
        let has_points = self.has_work_in(&chapter.id) || self.has_only_unknown_steps();
        (self.is_marked() && has_points).then(|| earned.min(chapter.limit()))
    }

    fn marks_in(&self, lesson: &str) -> impl Iterator<Item = &Mark> {
        self.marks.iter().filter(move |mark| mark.lesson == lesson)
    }

    fn has_work_in(&self, lesson: &str) -> bool {
        self.marks_in(lesson).next().is_some()
    }

    fn has_only_unknown_steps(&self) -> bool {
        let mut marks = self.marks.iter();
        marks.all(|mark| mark.finding == Finding::Unknown)
    }

    fn has_other_version(&self) -> bool {
        let mut marks = self.marks.iter();
        marks.any(|mark| mark.finding == Finding::OtherVersion)
    }
}

impl Gradebook {
    /// Returns a student's points in all chapters. The result is `None` unless the student [is
    /// marked](Student::is_marked) and it is known which chapters were set.
    #[must_use]
    pub fn total(&self, student: &Student) -> Option<usize> {
        let points = self
            .chapters
            .iter()
            .filter_map(|chapter| student.points(chapter));
        (student.is_marked() && !self.is_mixed).then(|| points.sum())
    }

    /// Returns the number of graded steps in all chapters.
    #[must_use]
    pub fn possible(&self) -> usize {
        self.chapters.iter().map(|chapter| chapter.possible).sum()
    }
}
