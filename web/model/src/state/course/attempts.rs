//! Saves the learner's unfinished attempt at a step's goal, so that the attempt survives a reload.
//!
//! An attempt is the scenario as the learner has edited it, and is stored as a bookmark. Labs do
//! not use this module, because they save their own drafts.

use crate::action::Navigation;
use crate::state::State;
use crate::study::Phase;
use quorumscope_course::lesson::{Step, fingerprint};
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::{LinkExtras, decode, encode};

/// The learner's scenario, and the instant of its last change.
type Attempt = (Scenario, LinkExtras);

/// Returns the bookmark key for an attempt at `step`, or `None` if the step has no goal or is a
/// lab. The key differs for another learner, and changes when the step is edited.
fn attempt_key(state: &State, step: &Step) -> Option<String> {
    step.goal().filter(|goal| !goal.is_lab())?;
    let progress = &state.ui.place.study.as_ref()?.progress;
    let step_fingerprint = fingerprint::of_setup(step, progress).ok()?;
    Some(
        [
            &*step.name,
            &step_fingerprint,
            &progress.course,
            &progress.who,
        ]
        .join(" "),
    )
}

/// Returns the attempt that was saved for `step`, if any.
pub(super) fn saved_attempt(state: &State, step: &Step) -> Option<Attempt> {
    decode(&state.bookmarks.get(&attempt_key(state, step)?)?).ok()
}

/// Bookmarks the run on the stage if it is an unfinished attempt, and otherwise clears the
/// bookmark.
pub(crate) fn save_attempt(state: &mut State, step: &Step) {
    let (Some(key), Some(study)) = (attempt_key(state, step), &state.ui.place.study) else {
        return;
    };
    let run = &*state.track.scenario;
    let is_unfinished =
        study.runs.given.as_deref() != Some(run) && !matches!(study.phase, Phase::Reached(_));
    let extras = LinkExtras {
        moment: Some(state.track.session.destination()),
        ..LinkExtras::default()
    };
    let code = is_unfinished.then(|| encode(run, &extras));
    state.bookmarks.set(&key, &code.unwrap_or_default());
}

/// Applies an attempt to the step that has just opened, as one change that can be undone.
pub(super) fn continue_attempt(state: &mut State, step: &Step, attempt: Option<Attempt>) {
    if let Some((scenario, extras)) = attempt {
        state.track.session.propose(&scenario);
        state.on_run_changed();
        state.navigate(&Navigation::Seek(extras.moment.unwrap_or_default()));
    }
    save_attempt(state, step);
}
