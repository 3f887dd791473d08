//! Records what an instructor's step asked, and keeps answers to other questions apart.

use crate::state::State;
use crate::study::Study;
use quorumscope_course::curriculum::Curriculum;
use quorumscope_course::lesson::{Evaluation, Step, Verdict, fingerprint};
use quorumscope_course::progress::{Progress, Record};
use quorumscope_export::link::decode;
use quorumscope_systems::Absent;
use std::rc::Rc;

fn own_steps(curriculum: &Curriculum) -> impl Iterator<Item = &Rc<Step>> {
    let own = curriculum
        .lessons
        .iter()
        .filter(|entry| entry.file.is_some());
    own.flat_map(|entry| &entry.lesson.steps)
}

/// Whether a recorded run reaches a step's goal as it is now. A lab's tests would take too long.
fn still_reaches(step: &Rc<Step>, record: &Record) -> Option<bool> {
    step.goal().filter(|goal| !goal.is_lab())?;
    let (run, _) = decode(record.run.as_ref()?).ok()?;
    let outcome = Evaluation::of_changed_run(step, &run).ok()?.finish().ok()?;
    Some(matches!(outcome.verdict?, Verdict::Reached(_)))
}

/// Leaves under the name of each step only an answer to what it asks now.
///
/// # Errors
/// Names a system that must be loaded first. The steps that do not need it are fitted.
pub fn fit(curriculum: &Curriculum, progress: &mut Progress) -> Result<(), Absent> {
    let errors = own_steps(curriculum).filter_map(|step| fingerprint::fit(step, progress).err());
    let absent = errors.filter_map(|error| error.problem.absent).last();
    absent.map_or(Ok(()), Err)
}

/// [`fit`]s the open progress. A run that was kept apart also counts if it reaches the new goal.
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

/// The fingerprint of the open step, if it is an instructor's own.
pub(crate) fn fingerprint(state: &State, step: &Step) -> Option<String> {
    let study = state.ui.place.study.as_ref()?;
    study.curriculum.lessons[study.page.lesson()?]
        .file
        .as_ref()?;
    fingerprint::of(step, &study.progress).ok()
}

/// Records an answer to the open step with its fingerprint.
pub(crate) fn record_answer(state: &mut State, step: &Step, answer: &dyn Fn(&mut Progress)) {
    let name = &step.name;
    let asked = fingerprint(state, step);
    state.record(|progress| {
        let was_done = progress.is_done(name);
        answer(progress);
        if !was_done
            && progress.is_done(name)
            && let Some(record) = progress.steps.get_mut(name)
        {
            record.run = record.run.take().or(asked);
        }
    });
}
