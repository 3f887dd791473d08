//! Marks a class: points, totals and flags for each student (see `docs/guides/marking.md`).
//!
//! A [`Marking`] takes one submission at a time, so that its caller can show progress and load
//! systems in between. What needs the whole class is decided in [`Marking::finish`].

mod copies;
mod flag;
mod identity;
mod imports;
mod judging;
mod keywords;
mod names;
mod programs;
mod replays;
mod selection;
pub(crate) mod sheets;
#[cfg(test)]
mod tests;
mod tokens;
mod worksheet;

pub use copies::SharedRun;
pub use flag::Flag;
pub use replays::Replay;
pub use selection::UnknownLesson;
pub use sheets::Lms;

use crate::assignment::Learner;
use crate::code::{Finding, Marker, ReplayKey};
use crate::curriculum::Curriculum;
use crate::intake::{Content, Submission};
use crate::lesson::{Evaluation, Lesson, Task};
use crate::library;
use crate::progress::{Progress, Record};
use quorumscope_engine::t;
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The marks of a class.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Gradebook {
    /// The lessons that were set; if none is named, the built-in ones in which some student has a step.
    pub chapters: Vec<Chapter>,
    /// The students, in the order in which they first appear.
    pub students: Vec<Student>,
    /// Identical runs from several students that suggest copying; obvious solutions are left out.
    pub shared_runs: Vec<SharedRun>,
    /// Whether a student with a step that was made by another version is imported.
    imports_other_versions: bool,
    /// The title of a marked lesson that is the students' copy, without its key.
    keyless: Option<String>,
    /// Whether the instructor gave a keyword that no code of a class has.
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
    /// Its title.
    pub title: String,
    /// The number of its graded steps.
    pub possible: usize,
}

/// The marks of one student.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Student {
    /// The submission that is graded, if the student made several.
    pub submission: Submission,
    /// The result of each step in the submission, ordered by step name.
    pub marks: Vec<Mark>,
    /// What the instructor should look at.
    pub flags: Vec<Flag>,
}

/// The result of one step.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Mark {
    /// The step's name in result codes.
    pub step: String,
    /// What its replay showed.
    pub finding: Finding,
    /// Whether it earns its point; `None` if it is not graded, or cannot be.
    pub right: Option<bool>,
    /// The number of attempts.
    pub tries: u32,
    /// The number or the words that the student typed; may be empty.
    pub typed: String,
}

/// The key by which submissions are grouped into students.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Identity {
    /// The identifier in the LMS.
    Id(String),
    /// No identifier: the name in the LMS, if any, plus the whole result code, as names may
    /// coincide.
    Code(Option<String>, String),
    /// Neither an identifier nor a result code: a unique index.
    Alone(usize),
}

/// A class that is being marked.
#[derive(Clone, Debug, Default)]
pub struct Marking {
    marker: Marker,
    keyword: Option<String>,
    /// The instructor's own courses and lessons.
    curricula: Vec<Curriculum>,
    /// The lessons that are marked; if there are none, all are.
    selected: Vec<Rc<Lesson>>,
    /// The replays that were handed out to other threads.
    handed_out: BTreeSet<ReplayKey>,
    /// The marked submissions of each student.
    students: Vec<Vec<Student>>,
    known: BTreeMap<Identity, usize>,
}

impl Marking {
    /// Starts with the instructor's own lessons, if any, and the keyword that codes must have.
    ///
    /// If there are such lessons, only they are marked, unless [`Self::select`] names others.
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
                marking.selected.retain(|it| it.id != entry.lesson.id);
                marking.selected.push(Rc::clone(&entry.lesson));
            }
        }
        marking
    }

    /// Tests a submission's programs ahead of [`Self::add`], for callers that must stay responsive:
    /// `drive` continues each evaluation and may yield.
    pub async fn test_programs(
        &mut self,
        submission: &Submission,
        mut drive: impl AsyncFnMut(&mut Evaluation),
    ) {
        let submission = self.fitted(submission);
        for (name, record) in progress_of(&submission)
            .into_iter()
            .flat_map(|it| &it.steps)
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
            Content::Missing => (Vec::new(), vec![Flag::NoCode]),
            Content::Unreadable(cause) => {
                let flag = Flag::Unreadable(place(&submission), cause.clone());
                (Vec::new(), vec![flag])
            }
        };
        self.enter(submission, marks, flags);
    }

    /// Lists a submission without marking it, after an interruption. Its student gets no total.
    pub fn skip(&mut self, submission: Submission) {
        match progress_of(&submission) {
            Some(_) => self.enter(submission, Vec::new(), vec![Flag::NotMarked]),
            None => self.add(submission),
        }
    }

    /// Adds a submission to those of its student.
    fn enter(&mut self, mut submission: Submission, marks: Vec<Mark>, mut flags: Vec<Flag>) {
        let next = self.students.len();
        let owner = self.adopt_id(&mut submission);
        let id = submission.id.as_deref().map_or("", str::trim);
        let identity = match (id, progress_of(&submission)) {
            ("", None) => Identity::Alone(next),
            ("", Some(code)) => {
                Identity::Code(submission.name.clone(), code.to_value().to_string())
            }
            (_, Some(code)) if owner.is_some() => Identity::Id(code.who.to_lowercase()),
            _ => Identity::Id(id.to_lowercase()),
        };
        flags.extend(owner.map(Flag::OtherId));
        let index = *self.known.entry(identity).or_insert(next);
        if index == next {
            self.students.push(Vec::new());
        }
        self.students[index].push(Student {
            submission,
            marks,
            flags,
        });
    }

    /// If the LMS gives no student id, takes the one in the result code. Returns the student who
    /// already has that id under another name, if any: a mistyped id must not merge two students.
    fn adopt_id(&self, submission: &mut Submission) -> Option<String> {
        let learner = identity::of_bare_code(submission)?;
        let known = self.known.get(&Identity::Id(learner.id.to_lowercase()));
        submission.id = Some(learner.id);
        let owner = self.students[*known?].first()?;
        names::differ(owner.name(), &learner.name).then(|| owner.label())
    }

    /// Selects each student's best submission, and flags copied work and conflicting ids.
    #[must_use]
    pub fn finish(mut self) -> Gradebook {
        identity::review(&mut self.students, &mut self.marker);
        let students = std::mem::take(&mut self.students).into_iter();
        let mut students: Vec<Student> = students.filter_map(counted).collect();
        copies::flag_codes(&mut students);
        identity::flag_shared_ids(&mut students);
        let shared_runs = copies::flag_runs(&mut students, &mut self.marker);
        let is_other = |flag: &Flag| matches!(flag, Flag::NoKeyword | Flag::OtherKeyword(_));
        let marked = || students.iter().filter(|student| student.is_marked());
        let lacks_keyword =
            marked().count() > 1 && marked().all(|student| student.flags.iter().any(is_other));
        if self.keyword.is_none() {
            keywords::flag_differing(&mut students);
        }
        let is_unnamed = self.selected.is_empty();
        let mut lessons = self.selected;
        if is_unnamed {
            lessons = selection::worked_on(&students);
        }
        let is_keyless = |it: &&Rc<Lesson>| it.steps.iter().any(|step| step.withheld);
        Gradebook {
            keyless: lessons
                .iter()
                .find(is_keyless)
                .map(|lesson| lesson.title.clone()),
            chapters: lessons.iter().map(|lesson| Chapter::of(lesson)).collect(),
            students,
            shared_runs,
            imports_other_versions: false,
            lacks_keyword,
            is_mixed: is_unnamed && lessons.len() > 1,
        }
    }
}

/// Whether a step earns its point; `None` if it is not graded. A goal counts only if it replays.
///
/// A question of an earlier version has no task any more, and counts as it was answered.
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

/// Where a submission is: its file, and its row or line.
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

/// Whether a step's name is one of the lesson with this identifier.
fn is_in(step: &str, lesson: &str) -> bool {
    let rest = step.strip_prefix(lesson);
    rest.is_some_and(|rest| rest.starts_with('.'))
}

/// Selects the student's submission to grade: the one with the most points, the last on a tie. One
/// that is not marked comes first, since it may be the best.
fn counted(all: Vec<Student>) -> Option<Student> {
    let rank = |student: &&Student| {
        let is_something = student.submission.content != Content::Missing;
        let points = student.marks.iter().filter(|mark| mark.right == Some(true));
        let has_code = student.progress().is_some();
        (has_code, is_something, !student.is_marked(), points.count())
    };
    let mut best = all.iter().max_by_key(rank)?.clone();
    let (mut codes, mut are_equal) = (Vec::new(), true);
    for other in all {
        if other.progress().is_some() {
            are_equal &= other.progress() == best.progress();
            codes.push(place(&other.submission));
        } else if other.submission.content != Content::Missing
            && other.submission != best.submission
        {
            best.flags.extend(other.flags);
        }
    }
    if codes.len() > 1 && best.is_marked() {
        best.flags.push(match are_equal {
            true => Flag::Repeated(flag::list(codes.iter().cloned(), codes.len())),
            false => Flag::SeveralCodes(codes.len(), place(&best.submission)),
        });
    }
    Some(best)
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

    /// The cap on points in this chapter: the step count of its current or earlier version,
    /// whichever is greater.
    fn limit(&self) -> usize {
        let earlier = (1..).take_while(|it| library::was_numbered(&format!("{}.{it}", self.id)));
        self.possible.max(earlier.count())
    }
}

impl Mark {
    /// The stars of a scored goal.
    #[must_use]
    pub const fn stars(&self) -> Option<u8> {
        match self.finding {
            Finding::Reproduced(stars) => stars,
            _ => None,
        }
    }

    /// Whether the replay contradicts the student's self-reported result.
    #[must_use]
    pub const fn is_refuted(&self) -> bool {
        matches!(self.finding, Finding::NotReproduced | Finding::OtherSeed)
    }
}

impl Student {
    /// The progress in the graded submission, if it has a readable result code.
    #[must_use]
    pub const fn progress(&self) -> Option<&Progress> {
        progress_of(&self.submission)
    }

    /// The student's id in the LMS, or else the id in their result code; may be empty.
    #[must_use]
    pub fn id(&self) -> &str {
        self.submission.id.as_deref().unwrap_or_default()
    }

    /// The name in the code, or else that in the LMS; may be empty.
    #[must_use]
    pub fn who(&self) -> &str {
        let typed = self
            .progress()
            .map(|progress| match Learner::parts(&progress.who) {
                (_, "") => progress.who.as_str(),
                (name, _) => name,
            });
        let typed = typed.filter(|name| !name.trim().is_empty());
        typed.or(self.submission.name.as_deref()).unwrap_or("")
    }

    /// The name in the LMS, or else that in the code; may be empty.
    #[must_use]
    pub fn name(&self) -> &str {
        let listed = self.submission.name.as_deref();
        listed.unwrap_or_else(|| self.who()).trim()
    }

    /// The name and identifier for a sentence; without either, the place of the submission.
    #[must_use]
    pub fn label(&self) -> String {
        match (self.name(), self.id()) {
            ("", "") => place(&self.submission),
            (only, "") | ("", only) => only.into(),
            (name, id) => format!("{name} ({id})"),
        }
    }

    /// Whether the student has a readable code, and marking was not interrupted before it.
    #[must_use]
    pub fn is_marked(&self) -> bool {
        self.progress().is_some() && !self.flags.contains(&Flag::NotMarked)
    }

    /// The points in a chapter; `None` unless the student [is marked](Self::is_marked).
    #[must_use]
    pub fn points(&self, chapter: &Chapter) -> Option<usize> {
        let earns = |mark: &&Mark| mark.right == Some(true) && is_in(&mark.step, &chapter.id);
        let earned = self.marks.iter().filter(earns).count();
        self.is_marked().then(|| earned.min(chapter.limit()))
    }
}

impl Gradebook {
    /// A student's points in all chapters; `None` unless the student [is marked](Student::is_marked)
    /// and it is known which chapters were set.
    #[must_use]
    pub fn total(&self, student: &Student) -> Option<usize> {
        let points = self
            .chapters
            .iter()
            .filter_map(|chapter| student.points(chapter));
        (student.is_marked() && !self.is_mixed).then(|| points.sum())
    }

    /// The number of graded steps in all chapters.
    #[must_use]
    pub fn possible(&self) -> usize {
        self.chapters.iter().map(|chapter| chapter.possible).sum()
    }
}
