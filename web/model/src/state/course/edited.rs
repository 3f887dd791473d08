//! Keeps a learner's answers valid when an instructor edits their own lessons.
//!
//! Progress is stored under the name of each step, but an edited step may ask a different question
//! under the same name. Each answer is therefore recorded with a fingerprint of what the step
//! asked. An answer with another fingerprint is kept apart, and does not count for the edited step.

use crate::state::State;
use crate::study::Study;
use quorumscope_course::curriculum::Curriculum;
use quorumscope_course::lesson::{Evaluation, Step, Verdict, fingerprint};
use quorumscope_course::progress::{Progress, Record};
use quorumscope_export::link::decode;
use quorumscope_systems::Absent;
use std::rc::Rc;

/// Returns the steps that come from an instructor's own files.
fn own_steps(curriculum: &Curriculum) -> impl Iterator<Item = &Rc<Step>> {
    let own_lessons = curriculum
        .lessons
        .iter()
        .filter(|entry| entry.file.is_some());
    own_lessons.flat_map(|entry| &entry.lesson.steps)
}

/// Returns whether a recorded run reaches the step's current goal, or `None` if that cannot be
/// checked. Labs are not checked, because their tests would take too long.
fn still_reaches(step: &Rc<Step>, record: &Record) -> Option<bool> {
    step.goal().filter(|goal| !goal.is_lab())?;
    let (run, _) = decode(record.run.as_ref()?).ok()?;
    let outcome = Evaluation::of_changed_run(step, &run).ok()?.finish().ok()?;
    Some(matches!(outcome.verdict?, Verdict::Reached(_)))
}

/// Updates `progress` so that each step's name holds only an answer to what the step asks now.
///
/// # Errors
/// Returns a system that must be loaded first. The steps that do not need that system are still
/// updated.
pub fn fit(curriculum: &Curriculum, progress: &mut Progress) -> Result<(), Absent> {
    let errors = own_steps(curriculum).filter_map(|step| fingerprint::fit(step, progress).err());
    let absent = errors.filter_map(|error| error.problem.absent).last();
    absent.map_or(Ok(()), Err)
}

/// Applies [`fit`] to the progress of the open lessons. A run that was kept apart counts again if
/// it reaches the new goal.
///
/// # Errors
/// Fails as [`fit`] does.
pub fn fit_open(study: &mut Study) -> Result<(), Absent> {
    let mut progress = (*study.progress).clone();
    let fitted = fit(&study.curriculum, &mut progress);
    for step in own_steps(&study.curriculum) {
        for name in fingerprint::kept_apart(&progress, &step.name) {
            let record = progress
                .steps
                .get(&name)
                .filter(|_| !progress.is_done(&step.name));
            if let Some(record) = record.filter(|record| still_reaches(step, record) == Some(true))
            {
                progress.steps.insert(step.name.clone(), record.clone());
            }
        }
    }
    if progress != *study.progress {
        study.progress = Rc::new(progress);
    }
    fitted
}

/// Returns the fingerprint of the open step, if the step is an instructor's own.
pub(crate) fn fingerprint(state: &State, step: &Step) -> Option<String> {
    let study = state.ui.place.study.as_ref()?;
    // Only an instructor's own lesson has a file, so this returns `None` for a built-in lesson.
    study.curriculum.lessons[study.page.lesson()?]
        .file
        .as_ref()?;
    fingerprint::step_fingerprint(step, &study.progress).ok()
}

/// Records an answer to the open step, together with the step's fingerprint.
pub(crate) fn record_answer(state: &mut State, step: &Step, answer: &dyn Fn(&mut Progress)) {
    let name = &step.name;
    let step_fingerprint = fingerprint(state, step);
    state.record(|progress| {
        let was_done = progress.is_done(name);
        answer(progress);
        if !was_done
            && progress.is_done(name)
            && let Some(record) = progress.steps.get_mut(name)
        {
            // A record without a run stores the fingerprint in that field instead.
            record.run = record.run.take().or(step_fingerprint);
        }
    });
}
