//! Shows the author's notes as playback reaches them, and pauses where a note asks for it.
//!
//! A note is written for one particular run, and may be false after an edit. `Track::annotated`
//! holds the scenario for which the notes were written. Only the notes that still fit the current
//! scenario are shown, and the others are called *outdated*.

use crate::address::RequestedRun;
use crate::state::State;
use crate::state::features::stories;
use crate::state::track::Track;
use crate::ui::Part;
use crate::view::mode::Appearance;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::scenario::Note;
use quorumscope_engine::t;
use quorumscope_explain::narrator::caption::stale_span;
use quorumscope_session::notes::{self, NoteCursor};
use quorumscope_session::playback::{Pause, PlaybackCommand};
use std::rc::Rc;

/// The scenario author's timed notes for the main run.
#[derive(Default)]
pub(crate) struct Notes {
    pub(crate) all: Rc<[Note]>,
    pub(crate) cursor: NoteCursor,
    /// The simulated time for which a note stays after its moment.
    linger: Span,
}

impl Notes {
    /// Returns whether the notes tell the run and set its pace, instead of the run's account.
    pub(crate) fn narrate(&self) -> bool {
        notes::narrate(&self.all)
    }
}

/// Loads the notes of a new or changed scenario. No notes are loaded if the caption is hidden.
pub(crate) fn load_notes(state: &mut State) {
    let track = &mut state.track;
    // If the notes themselves have changed, they count as written for the current scenario.
    if track.annotated.commentary.notes != track.scenario.commentary.notes {
        track.annotated = Rc::clone(&track.scenario);
    }
    let scenario = &track.visible_scenario;
    let mut shown_notes = scenario.reached_notes();
    shown_notes.truncate(fitting(track));
    if state.ui.mode.hidden.contains(&Part::Caption) {
        shown_notes.clear();
    }
    state.narration.notes = Notes {
        all: shown_notes.into(),
        cursor: NoteCursor::default(),
        linger: stale_span(scenario.latency.sampled_mean()),
    };
    update_min_end(state);
}

/// Returns how many of the first notes still fit the run.
fn fitting(track: &Track) -> usize {
    notes::fitting(&track.scenario, &track.annotated)
}

/// Hides the outdated notes of a link. The link's run must already be on the stage.
pub(crate) fn follow_link(state: &mut State, requested: &RequestedRun) {
    if let Some(annotated) = &requested.annotated {
        state.track.annotated = Rc::clone(annotated);
        state.on_run_changed();
    }
}

/// If the last change has hidden notes, extends the notice to say so, and how to get them back.
pub(crate) fn report_outdated(state: &mut State) {
    let track = &state.track;
    if state.ui.mode.appearance != Appearance::Page
        || !state.ui.is_own_run()
        || !are_outdated(track)
    {
        return;
    }
    let before = track.session.previous_scenario();
    let has_hidden_notes = !track.session.last_change().is_unrelated
        && before.is_some_and(|before| notes::fitting(&before, &track.annotated) > fitting(track));
    let text = t!(
        "Notes that were written for the run before this change are now hidden. To show them again, apply them in the scenario editor."
    );
    let existing_text = state.notice.as_ref().map_or("", |notice| &notice.text);
    if has_hidden_notes && !existing_text.contains(text) {
        let joined = format!("{existing_text} {text}");
        state.notice.get_or_insert_default().text = joined.trim_start().into();
    }
}

/// Returns whether some of a run's notes were written before a change, and no longer fit.
pub(crate) fn are_outdated(track: &Track) -> bool {
    fitting(track) < track.scenario.commentary.notes.len()
}

/// Lets the clock run until the last note, the last beat of a story, the clicker's last stop and
/// the end of the other runs.
pub(crate) fn update_min_end(state: &mut State) {
    let last_note_at = state
        .narration
        .notes
        .all
        .last()
        .map_or(Time::ZERO, |note| note.at);
    let end = last_note_at
        .max(other_runs_end(state))
        .max(stories::last_beat(state))
        .max(state.track.features.clicker.end());
    state.track.session.set_min_end(end);
}

/// Chooses the author's note to show at the current time, unless a seek is in progress.
pub(crate) fn sync_notes(state: &mut State) {
    let session = &state.track.session;
    let notes = &mut state.narration.notes;
    if session.busy() {
        return;
    }
    let now = session.now();
    let playing = state.playback.is_playing();
    if notes.cursor.update(&notes.all, now, notes.linger, playing) {
        state
            .playback
            .apply(PlaybackCommand::Pause(Pause::Automatic));
    }
}

/// Returns the time of the next note, or otherwise the end of the other runs. Playback continues
/// until then, even without events.
pub(crate) fn next_note(state: &State) -> Option<Time> {
    let now = state.track.session.now();
    let end = Some(other_runs_end(state)).filter(|end| now < *end);
    notes::next(&state.narration.notes.all, now).or(end)
}

/// Returns the end of a lesson's second run, or of the later of two comparison runs.
fn other_runs_end(state: &State) -> Time {
    state
        .lesson_limits()
        .map_or(state.compared.clock().end, |limits| limits.end)
}
