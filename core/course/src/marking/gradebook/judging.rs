//! Computes the marks and flags of one result code.
//!
//! For each step of the code, the marker replays the student's run or grades the answer against the
//! key. Most of the logic here handles answers that cannot be judged fairly, because the lesson was
//! edited or the code comes from another version. Such a step is flagged and left ungraded, rather
//! than marked as wrong.

use super::{Flag, Mark, Marking, grade, keywords};
use crate::code::{Finding, is_before};
use crate::intake::{Content, Submission};
use crate::lesson::{Step, Task, fingerprint};
use crate::library;
use crate::progress::{Progress, Record};
use quorumscope_export::link::ENGINE;
use std::borrow::Cow;

/// The first release in which a built-in question gets a new identifier whenever its answer
/// changes.
const FIXED_KEYS: [u32; 2] = [0, 21];

impl Marking {
    /// Returns the submission with one answer for each step. That is the answer whose fingerprint
    /// fits the lesson, or else any answer. A draft loses its code, because the student may still
    /// change it.
    pub(super) fn fitted<'a>(&mut self, submission: &'a Submission) -> Cow<'a, Submission> {
        let mut fitted = Cow::Borrowed(submission);
        if submission.is_draft() {
            fitted.to_mut().content = Content::Missing;
        }
        let answers = super::progress_of(submission)
            .into_iter()
            .flat_map(|code| &code.steps);
        for name in answers.filter_map(|(name, _)| fingerprint::step_of(name)) {
            let Content::Code(progress, _) = &mut fitted.to_mut().content else {
                continue;
            };
            if let Some(step) = self.marker.step(name) {
                // A step that cannot run has no fingerprint. The error is ignored here, because the
                // step's replay reports it.
                let _ = fingerprint::fit(&step, progress);
            }
            // If no answer fits, use one that was kept apart, and discard the others.
            for other in fingerprint::kept_apart(progress, name) {
                if !progress.is_done(name) {
                    progress.move_answer(&other, name);
                }
                progress.steps.remove(&other);
                progress.words.remove(&other);
            }
        }
        fitted
    }

    /// Marks every listed step of a code. `engine` is the version that made the code.
    pub(super) fn mark(&mut self, progress: &Progress, engine: &str) -> (Vec<Mark>, Vec<Flag>) {
        let mut flags = Vec::new();
        let mut with_keyword = progress.clone();
        let typed_keyword = progress.course.trim();
        // Check the code against the seeds of the instructor's keyword. A keyword that differs only
        // in letter case stays as it was typed, because the student's seeds came from that
        // spelling.
        let differs = |keyword: &&String| keyword.to_lowercase() != typed_keyword.to_lowercase();
        if let Some(keyword) = self.keyword.as_ref().filter(differs) {
            with_keyword.course.clone_from(keyword);
            flags.push(keywords::flag(typed_keyword));
        }
        let mut steps = progress.steps.iter();
        if !progress.steps.is_empty() && !steps.any(|(name, _)| self.is_selected(name)) {
            flags.push(Flag::OtherWork);
        }
        // Verify each step. A step that was edited since its answer is flagged and left ungraded.
        let mut marks = Vec::new();
        for (name, record) in progress.steps.iter() {
            if !self.is_listed(name) || self.is_second_name(progress, name) {
                continue;
            }
            let finding = self.marker.check(&with_keyword, name, record, engine);
            let (finding, right) = match self.marker.step(name) {
                Some(step) if is_outdated(&step, progress, finding) => {
                    flags.push(Flag::LessonChanged(name.clone()));
                    match step.task {
                        Task::OwnWords => (finding, None),
                        _ => (Finding::OtherVersion, None),
                    }
                }
                _ => self.judge(&with_keyword, engine, name, record, finding, &mut flags),
            };
            marks.push(Mark {
                step: name.clone(),
                finding,
                right,
                tries: record.tries,
                typed: progress.typed(name).unwrap_or_default().into(),
                lesson: self.lesson_of(name).into(),
                source: 0,
            });
        }
        (marks, flags)
    }

    /// Returns whether a numbered name such as `raft.1` only repeats a step that the code also has
    /// under its own name.
    fn is_second_name(&mut self, progress: &Progress, name: &str) -> bool {
        let step = self.marker.step(name).filter(|step| step.name != name);
        step.is_some_and(|step| !library::was_numbered(name) && progress.is_done(&step.name))
    }

    /// Returns a step's final finding, and whether the step earns its point. Adds any flags about
    /// the step to `flags`.
    fn judge(
        &mut self,
        progress: &Progress,
        engine: &str,
        name: &str,
        record: &Record,
        finding: Finding,
        flags: &mut Vec<Flag>,
    ) -> (Finding, Option<bool>) {
        let step = self.marker.step(name);
        let task = step.as_ref().map(|step| &step.task);
        // A step number of version 0.3.0 may belong to another question now, so the key does not
        // apply to it. Any other number has always meant the step at that place.
        let has_key = step
            .as_ref()
            .is_some_and(|step| step.name == name || !library::was_numbered(name));
        let by_key = has_key
            .then(|| self.marker.regrade(progress, name))
            .flatten();
        let is_instructors_step = self
            .curricula
            .iter()
            .any(|curriculum| curriculum.step(name).is_some());
        let may_have_changed = !is_instructors_step
            && is_before(engine, FIXED_KEYS)
            && !matches!(task, Some(Task::Accusation(_)));
        // A selection holds the number of an event, which may differ in another version's run.
        let may_be_renumbered =
            engine != ENGINE && record.right && matches!(task, Some(Task::Point(_)));
        // If the key contradicts the record and the version could explain that, the step is left
        // ungraded.
        if (may_have_changed || may_be_renumbered)
            && by_key.is_some_and(|right| right != record.right)
        {
            flags.push(Flag::Unconfirmed(name.into(), Finding::OtherVersion));
            return (Finding::OtherVersion, None);
        }
        // Flag the claims that the code does not back up.
        let lacks_number = has_key
            && matches!((task, finding), (Some(Task::Number(_)), Finding::Claimed))
            && record.right
            && progress.typed(name).is_none();
        flags.extend((record.right && by_key == Some(false)).then(|| Flag::Regraded(name.into())));
        let is_goal = matches!(task, Some(Task::Goal(_)));
        flags.extend(match finding {
            Finding::Reproduced(_) => None,
            Finding::Claimed if lacks_number => Some(Flag::NoNumber(name.into())),
            Finding::Claimed => (is_goal && record.right).then(|| Flag::NoRun(name.into())),
            _ => Some(Flag::Unconfirmed(name.into(), finding)),
        });
        let claimed = grade(task, record, finding).filter(|_| !lacks_number);
        // A code records only the version that encoded it, and may hold answers from before the
        // page stored them in full. Such an answer cannot be told from a made-up claim, so it
        // counts with a flag.
        if by_key.is_none() && finding == Finding::Claimed && claimed == Some(true) {
            flags.push(Flag::SelfReported(name.into()));
        }
        (finding, by_key.or(claimed))
    }
}

/// Returns whether a step has been edited since it was answered. A run that still reaches its goal
/// is not outdated.
fn is_outdated(step: &Step, progress: &Progress, finding: Finding) -> bool {
    let is_reached =
        step.goal().is_some() && matches!(finding, Finding::Reproduced(_) | Finding::OtherSeed);
    let is_in_doubt =
        !is_reached && finding != Finding::Unknown && !matches!(step.task, Task::Read);
    is_in_doubt && fingerprint::has_changed(step, progress).unwrap_or(false)
}
