//! Records what an instructor's step asked, and finds the steps that ask something else by now.

use crate::state::State;
use crate::study::Study;
use quorumscope_core::course::lesson::{Evaluation, Step, Verdict, fingerprint};
use quorumscope_core::course::progress::{Progress, Record};
use quorumscope_core::export::link::decode;
use quorumscope_core::systems::Absent;
use std::rc::Rc;

/// Whether a recorded run reaches a step's goal as it is now.
fn still_reaches(step: &Rc<Step>, record: &Record) -> Option<bool> {
    step.goal()?;
    let (run, _) = decode(record.run.as_ref()?).ok()?;
    let outcome = Evaluation::of_changed_run(step, &run).ok()?.finish().ok()?;
    Some(matches!(outcome.verdict?, Verdict::Reached(_)))
}

/// Updates [`Study::edited`], unless a system must be loaded first.
pub(super) fn find(study: &mut Study) -> Result<(), Absent> {
    let own = study
        .curriculum
        .lessons
        .iter()
        .filter(|it| it.file.is_some());
    let mut edited = Vec::new();
    for step in own.flat_map(|entry| &entry.lesson.steps) {
        let Some(record) = study.progress.steps.get(&step.name) else {
            continue;
        };
        match fingerprint::has_changed(step, &study.progress) {
            Ok(true) if still_reaches(step, record) != Some(true) => {
                edited.push((step.name.clone(), record.clone()));
            }
            Ok(_) => {}
            Err(error) => error.problem.absent.map_or(Ok(()), Err)?,
        }
    }
    study.edited = edited.into();
    Ok(())
}

/// The fingerprint of the open step, if it is an instructor's own. A lab has none, since
/// marking tests its program again.
pub(crate) fn fingerprint(state: &State, step: &Step) -> Option<String> {
    if step.is_lab() {
        return None;
    }
    let study = state.ui.place.study.as_ref()?;
    study.curriculum.lessons[study.page.lesson()?]
        .file
        .as_ref()?;
    fingerprint::of(step, &study.progress).ok()
}

/// Records an answer to the open step with its fingerprint. It replaces an answer to an earlier
/// version of the step.
pub(crate) fn record_answer(state: &mut State, step: &Step, answer: &dyn Fn(&mut Progress)) {
    let (name, asked) = (&step.name, fingerprint(state, step));
    let study = state.ui.place.study.as_ref();
    let edited = study.map(|it| Rc::clone(&it.edited)).unwrap_or_default();
    state.record(|progress| {
        if edited
            .iter()
            .any(|it| it.0 == *name && progress.steps.get(name) == Some(&it.1))
        {
            progress.steps.remove(name);
        }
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
