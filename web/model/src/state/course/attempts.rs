//! Bookmarks the attempt at a goal, so that it outlasts a reload. A lab has its drafts instead.

use crate::action::Navigation;
use crate::state::State;
use crate::study::Phase;
use quorumscope_course::lesson::{Step, fingerprint};
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::{LinkExtras, decode, encode};

/// The learner's scenario, and the instant of its last change.
type Attempt = (Scenario, LinkExtras);

/// The key of the bookmark. Another learner or an edited step has another.
fn attempt_key(state: &State, step: &Step) -> Option<String> {
    step.goal().filter(|goal| !goal.is_lab())?;
    let progress = &state.ui.place.study.as_ref()?.progress;
    let asked = fingerprint::of_setup(step, progress).ok()?;
    Some([&*step.name, &asked, &progress.course, &progress.who].join(" "))
}

pub(super) fn saved_attempt(state: &State, step: &Step) -> Option<Attempt> {
    decode(&state.bookmarks.get(&attempt_key(state, step)?)?).ok()
}

/// Bookmarks the run on the stage if it is an unfinished attempt, and else clears the bookmark.
pub(crate) fn save_attempt(state: &mut State, step: &Step) {
    let (Some(key), Some(study)) = (attempt_key(state, step), &state.ui.place.study) else {
        return;
    };
    let run = &*state.track.scenario;
    let is_open =
        study.runs.given.as_deref() != Some(run) && !matches!(study.phase, Phase::Reached(_));
    let extras = LinkExtras {
        moment: Some(state.track.session.destination()),
        ..LinkExtras::default()
    };
    let code = is_open.then(|| encode(run, &extras));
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
