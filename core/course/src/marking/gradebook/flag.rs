//! The flags of a gradebook: what an instructor should look at before giving a mark.

use crate::code::Finding;
use quorumscope_engine::t;
use std::fmt::{self, Display};

/// The most names or places that a flag lists.
const LISTED: usize = 3;

/// A remark on a student's submission. A flag by itself takes no point away.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Flag {
    /// The student is listed without a code.
    NoCode,
    /// A submission cannot be read. Holds its location (file and row) and the reason.
    Unreadable(String, String),
    /// One code was handed in at all these places, and counts once.
    Repeated(String),
    /// The student submitted differing result codes. Holds their count and the graded one's
    /// location.
    SeveralCodes(usize, String),
    /// The instructor has a keyword, and the code has none.
    NoKeyword,
    /// The code has this keyword, and not the instructor's.
    OtherKeyword(String),
    /// These other students handed in the same code, with the same name in it.
    SameCode(String),
    /// Another code has the same name, and no identifier tells whether it is the same student's.
    SameName,
    /// In this step, these other students handed in the same run.
    SameRun(String, String),
    /// This goal step is reported as solved, but has no run to replay.
    NoRun(String),
    /// The typed number is missing for this question, whose answer differs between students.
    NoNumber(String),
    /// The code has the identifier of this other student.
    OtherId(String),
    /// This step earns no point because of this finding.
    Unconfirmed(String, Finding),
    /// The result code contains this name and id, and neither matches its row in the LMS export.
    OtherAuthor(String),
    /// The code calls its answer to this question right, but the lesson's key does not.
    Regraded(String),
    /// The code has this id, which is not that of its row, although most codes have theirs.
    UnlistedId(String),
    /// The codes of these other students have the same id, and so the same variant.
    SharedId(String),
    /// In this lab, these other students handed in the same program, but for comments and white
    /// space.
    SameProgram(String, String),
    /// The code has steps, but none of a lesson that is marked.
    OtherWork,
    /// Marking was interrupted before this code.
    NotMarked,
    /// The lesson gave this step another question, another run or other options when it was answered.
    LessonChanged(String),
    /// This step earns its point on the word of the code, which has no answer to grade by the key.
    SelfReported(String),
    /// The student has work in some of the lessons that are marked, but none in these.
    NoWork(String),
    /// The grading worksheet says that the student has not submitted the code yet.
    Draft,
}

impl Flag {
    /// The step that it is about; `None` if it is about the whole submission.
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

/// The first few of `count` names or places, and how many more there are.
pub(super) fn list(items: impl Iterator<Item = String>, count: usize) -> String {
    let some = items.take(LISTED).collect::<Vec<_>>().join(" & ");
    match count.saturating_sub(LISTED) {
        0 => some,
        count => t!("{some} and {count:one other|# others}", some, count),
    }
}
