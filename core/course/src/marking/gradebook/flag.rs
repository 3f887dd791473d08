//! The flags of a gradebook, which tell an instructor what to look at before giving a mark.
//!
//! Each [`Flag`] is shown as a short phrase in the current language. A flag about a single step
//! holds the step's name as its first field.

use crate::code::Finding;
use quorumscope_engine::t;
use std::fmt::{self, Display};

/// The maximum number of names or places that a flag lists.
const LISTED: usize = 3;

/// A remark on a student's submission. A flag by itself takes no point away.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Flag {
    /// The student is listed without a code.
    NoCode,
    /// A submission cannot be read. Holds its location (file and row) and the reason.
    Unreadable(String, String),
    /// The same code was handed in several times, and counts once. Holds the places where it was
    /// found.
    Repeated(String),
    /// The student submitted differing result codes. Holds their count and the graded one's
    /// location.
    SeveralCodes(usize, String),
    /// The instructor has a keyword, and the code has none.
    NoKeyword,
    /// The code has a keyword other than the instructor's. Holds the code's keyword.
    OtherKeyword(String),
    /// Other students handed in the same code, with the same name in it. Holds a list of those
    /// students.
    SameCode(String),
    /// Another code has the same name, and no identifier tells whether it is the same student's.
    SameName,
    /// Other students handed in the same run. Holds the step and a list of those students.
    SameRun(String, String),
    /// A goal is reported as solved, but has no run to replay. Holds the step.
    NoRun(String),
    /// The typed number is missing for a question whose answer differs between students. Holds the
    /// step.
    NoNumber(String),
    /// The code has the identifier of another student. Holds that student's label.
    OtherId(String),
    /// A step earns no point. Holds the step, and the finding that is the reason.
    Unconfirmed(String, Finding),
    /// Neither the name nor the id in the code matches its row in the LMS export. Holds the code's
    /// name and id.
    OtherAuthor(String),
    /// The code claims that an answer is right, but the lesson's key disagrees. Holds the step.
    Regraded(String),
    /// The id in the code differs from the id in its row, although most codes agree with their
    /// rows. Holds the code's id.
    UnlistedId(String),
    /// The codes of other students have the same id, and therefore the same variant. Holds a list
    /// of those students.
    SharedId(String),
    /// Other students handed in the same program, apart from comments and white space. Holds the
    /// lab's step and a list of those students.
    SameProgram(String, String),
    /// The code has steps, but none in a lesson that is marked.
    OtherWork,
    /// Marking was interrupted before this code.
    NotMarked,
    /// A step had another question, another run or other options when it was answered. Holds the
    /// step.
    LessonChanged(String),
    /// A step earns its point only on the code's own claim, because the code has no answer that the
    /// key can grade. Holds the step.
    SelfReported(String),
    /// The student has work in only some of the marked lessons. Holds a list of the lessons without
    /// work.
    NoWork(String),
    /// The grading worksheet says that the student has not submitted the code yet.
    Draft,
}

impl Flag {
    /// Returns the step that the flag is about, or `None` if it is about the whole submission.
    #[must_use]
    pub fn step(&self) -> Option<&str> {
        match self {
            Self::SameRun(step, _)
            | Self::SameProgram(step, _)
            | Self::NoRun(step)
            | Self::Regraded(step)
            | Self::LessonChanged(step)
            | Self::NoNumber(step)
            | Self::SelfReported(step)
            | Self::Unconfirmed(step, _) => Some(step),
            _ => None,
        }
    }
}

impl Display for Flag {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&match self.clone() {
            Self::NoCode => t!("no code was handed in").into(),
            Self::Unreadable(from, cause) => t!("{from} cannot be read: {cause}", from, cause),
            Self::Repeated(from) => t!("handed in more than once, counted once: {from}", from),
            Self::SeveralCodes(count, from) => t!(
                "{count:one code was|# codes were} handed in, and the best counts: {from}",
                count,
                from
            ),
            Self::NoKeyword => t!("the code has no keyword").into(),
            Self::OtherKeyword(some) => t!("the code has another keyword: {some}", some),
            Self::SameCode(by) => t!("the same code as {by}", by),
            Self::SameName => t!("another code has the same name").into(),
            Self::SameRun(run, by) => t!("{run}: the same run as {by}", run, by),
            Self::NoRun(run) => t!("{run}: claimed without a run", run),
            Self::NoNumber(run) => t!("{run}: claimed without the typed number", run),
            Self::OtherAuthor(by) => t!("the code has another name or id: {by}", by),
            Self::UnlistedId(by) => t!("the code has another id: {by}", by),
            Self::SharedId(by) => t!("the same id in the code as {by}", by),
            Self::SameProgram(run, by) => t!("{run}: the same program as {by}", run, by),
            Self::OtherWork => t!("the code has no step of what is marked").into(),
            Self::NotMarked => t!("not marked, because marking was interrupted").into(),
            Self::Regraded(run) => t!("{run}: claimed as right, but wrong by the key", run),
            Self::LessonChanged(run) => t!("{run}: answered in another version of the lesson, with another question, another run or other options", run),
            Self::SelfReported(run) => t!("{run}: counted as claimed, because the code has no answer that the key can grade", run),
            Self::NoWork(some) => t!("no work was handed in for {some}", some),
            Self::Draft => t!("the submission is still a draft, and is not graded").into(),
            Self::OtherId(by) => t!("the code has the id of {by}", by),
            Self::Unconfirmed(step, finding) => format!("{step}: {}", t(finding.name())),
        })
    }
}

/// Lists the first few of `count` names or places, and says how many more there are.
pub(super) fn list(items: impl Iterator<Item = String>, count: usize) -> String {
    let listed = items.take(LISTED).collect::<Vec<_>>().join(" & ");
    match count.saturating_sub(LISTED) {
        0 => listed,
        count => t!(
            "{some} and {count:one other|# others}",
            some = listed,
            count
        ),
    }
}
