//! Decides what playback does after a change of the run.
//!
//! The caller passes a `Cue`, which says what kind of change was made. Playback then usually plays
//! the run and *rests*, which means that it pauses by itself on the event that decides the outcome.
//! A screen reader gets a single announcement, of the result.
//!
//! The deciding event comes from replays, which take several frames. A change must show at once, so
//! playback does not wait for them, and starts with a [`Rest`] whose instant is still unknown. When
//! the replays end, the event usually lies ahead, and becomes a limit for each frame. If playback
//! has already passed the event, or does not move because of reduced motion, the run jumps there.
//! Any move by the user cancels that jump.

use super::features::outcome::DecidingEvent;
use super::features::{accounts, stories};
use super::narration::announcer;
use super::{LOOK_AHEAD_MS, State};
use crate::action::Navigation;
use crate::ui::RestPoint;
use crate::view::ReasonMode;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::registry;
use quorumscope_session::playback::{Approach, Pause, PlaybackCommand, Rest};
use quorumscope_session::visibility::Fact;
use quorumscope_systems::Presentation;

/// The kind of change that playback should follow.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Cue {
    /// Nobody has asked to play the run, as after a link or an undo. Only a violation stops
    /// playback.
    Unasked,
    /// A main setting has moved.
    Setting,
    /// A button has asked for this run.
    Run,
    /// A button has added the script action with this index, at the current instant.
    Action(usize),
    /// The visitor has added or ended the script action with this index by hand. A run that the
    /// visitor has paused stays paused.
    Hand(usize),
    /// The run was written to be seen whole, as a preset is. Only a violation, or the point of a
    /// system's opening run, stops playback.
    Story,
    /// The run plays from the first instant. The second instant shows its point, and is where
    /// reduced motion goes instead.
    Passage(Time, Time),
}

/// Returns whether moving a main setting replays the run. It does unless the run is paused by the
/// user or in a lesson.
pub(crate) fn replays_settings(state: &State) -> bool {
    state.playback.is_playing() || (!state.playback.is_held() && state.lesson_limits().is_none())
}

/// Follows a change of the run: plays up to the deciding event, or jumps there if motion is
/// reduced.
pub(crate) fn follow(state: &mut State, cue: Cue) {
    if !state.ui.mode.abilities().has_timeline {
        return wait_for_figure(state, cue);
    }
    // With reduced motion, a run that plays whole jumps like any other run, once the replays have
    // found its end.
    let plays_whole = Presentation::of(&state.track.scenario).plays_whole()
        && state.ui.place.study.is_none()
        && !state.ui.preferences.reduced_motion;
    if plays_whole && (cue == Cue::Story || (cue == Cue::Setting && replays_settings(state))) {
        return follow(state, Cue::Passage(Time::ZERO, state.timeline().end()));
    }
    // Even with reduced motion, a run that the user has started keeps playing after a setting
    // moves.
    let keeps_playing = cue == Cue::Setting && state.playback.is_playing();
    let stays_still = state.ui.preferences.reduced_motion && !keeps_playing;
    let now = state.track.session.destination();
    // The instant from which playback starts. `None` leaves playback as it is.
    let start = match cue {
        Cue::Unasked => None,
        Cue::Setting => replays_settings(state).then_some(Time::ZERO),
        Cue::Run | Cue::Story => Some(Time::ZERO),
        Cue::Action(_) => Some(now),
        Cue::Hand(_) => (!state.playback.is_held()).then_some(now),
        Cue::Passage(from, point) => Some(if stays_still { point } else { from }),
    };
    if let Some(start) = start {
        // A seek also starts the nodes, so a story or a passage seeks even if the run is already
        // there.
        if start != now || matches!(cue, Cue::Story | Cue::Passage(..)) {
            state.navigate(&Navigation::Seek(start));
        }
        state
            .playback
            .apply(PlaybackCommand::Moved { is_step: false });
        state.playback.apply(if stays_still {
            PlaybackCommand::Pause(Pause::Moment)
        } else {
            PlaybackCommand::Play
        });
    }
    // Describe the rest that playback should expect.
    let (approach, action) = match cue {
        Cue::Unasked | Cue::Story | Cue::Passage(..) => (Approach::Unasked, None),
        Cue::Setting | Cue::Run => (Approach::Play, None),
        Cue::Action(index) | Cue::Hand(index) => (Approach::Play, Some(index)),
    };
    // A passage names its own point, so with reduced motion the run is already there.
    let jumps = stays_still && start.is_some() && !matches!(cue, Cue::Passage(..));
    let approach = if jumps { Approach::Jump } else { approach };
    let departure = (jumps || state.playback.is_playing()).then_some(start.unwrap_or(now));
    let mut rest = Rest::ahead(approach, action, departure);
    if cue == Cue::Setting && start.is_some() {
        rest = rest.with_deadline();
    }
    expect_rest(state, may_rest(state).then_some(rest));
    prepare_announcement(state, cue, start);
}

/// Arranges for a screen reader to hear one result of this change, instead of the result of the
/// previous change.
fn prepare_announcement(state: &mut State, cue: Cue, start: Option<Time>) {
    state.narration.announcer.forget_result();
    if cue != Cue::Unasked && (start.is_some() || cue == Cue::Setting) {
        state.narration.announcer.await_result();
    }
    let has_result = start.is_some() && state.playback.rest().is_some() && !state.has_comparison();
    if cue == Cue::Setting && !has_result {
        let bound = announcer::spoken_bound(state);
        state.narration.announcer.queue_user_action(bound);
    }
}

/// Follows a change in a figure, which finds its own rest. After a fault, the figure plays the
/// steps up to that rest, and otherwise it stands still.
fn wait_for_figure(state: &mut State, cue: Cue) {
    let is_fault = matches!(cue, Cue::Action(_) | Cue::Hand(_));
    if is_fault && !state.ui.preferences.reduced_motion {
        state.playback.apply(PlaybackCommand::Play);
    } else if cue != Cue::Unasked {
        // Stay at the same instant of the new run, which gives the picture closest to the coming
        // one.
        state.navigate(&Navigation::PauseAt(state.view.present.now));
    }
}

/// Replaces the rest that playback expects, and restarts the search for the deciding event.
fn expect_rest(state: &mut State, rest: Option<Rest>) {
    state.playback.apply(PlaybackCommand::ExpectRest(rest));
    state.track.features.outcomes.forget_search();
}

/// Returns whether playback may rest on the deciding event.
///
/// A lesson, a figure, an author's notes and a loop set their own pace. A run that hides something
/// has no outcome to show.
fn may_rest(state: &State) -> bool {
    let ui = &state.ui;
    let is_paced = state.lesson_limits().is_some()
        || state.playback.is_looping()
        || !ui.mode.abilities().has_timeline
        || state.narration.notes.narrate();
    !is_paced && ui.allows(Fact::GlobalState)
}

/// Returns whether a violation stops playback without being asked to. This happens only where the
/// violation's reason is shown, and never in a frame.
fn stops_at_violation(state: &State) -> bool {
    let view = &state.view;
    view.ui.mode.abilities().autoplays
        && !state.playback.is_looping()
        && view.can_explain()
        && view.has_own_reasons()
        && view.shows_reason_unasked()
}

/// Returns whether the run is its system's opening run, and the page tells its account. Playback
/// then stops at the point, because playing on would pass over the answer to the system's question.
fn stops_at_answer(state: &State) -> bool {
    let opening = registry::system(state.track.scenario.spec.name)
        .opening()
        .preset;
    let is_opening = (state.track.preset).is_some_and(|preset| Some(preset.name) == opening);
    is_opening
        && state.view.ui.mode.abilities().autoplays
        && accounts::shown_account(state).is_some()
}

/// Returns whether playback may stop at the deciding event, so that the search for that event is
/// worthwhile.
pub(super) fn needs_deciding_event(state: &State) -> bool {
    let is_violated = !state.track.session.final_violations().is_empty();
    let may_stop = state.playback.is_playing()
        && (is_violated && stops_at_violation(state) || stops_at_answer(state));
    state
        .playback
        .rest()
        .is_some_and(|rest| rest.approach() != Approach::Unasked || may_stop)
}

/// Returns whether playback has stopped at the deciding event, and is still there.
pub(crate) fn is_resting(state: &State) -> bool {
    state.playback.is_resting(state.track.session.now())
}

/// Returns whether the run has ended or only repeats itself. A run that plays whole is over where
/// it rests.
pub(crate) fn is_over(state: &State) -> bool {
    let track = &state.track;
    track.present.ended
        || track
            .steady_since()
            .is_some_and(|since| track.session.now() >= since)
        || is_resting(state) && Presentation::of(&track.scenario).plays_whole()
}

/// Returns whether the search for the deciding event may still move the run to that event.
pub(super) fn may_jump(state: &State) -> bool {
    let features = &state.track.features;
    // The stories are found first, so the search may not have begun yet.
    let is_searching = features.outcomes.has_search()
        || (features.stories.is_working() && needs_deciding_event(state));
    is_searching && state.playback.rest().and_then(Rest::departure).is_some()
}

/// Describes the rest at which playback stands, if it is resting.
pub(super) fn rest_point(state: &State) -> Option<RestPoint> {
    let action = state.playback.rest()?.action();
    is_resting(state).then_some(RestPoint { action })
}

/// Returns the instant, shortly before the first failure, at which a shared link should begin.
/// Returns `None` if there has been no failure yet, or if a pause or a seek has chosen another
/// moment.
pub(super) fn before_failure(state: &State) -> Option<Time> {
    /// The wall time for which the system is seen working before the failure, in milliseconds.
    const LEAD_MS: f64 = 800.0;
    let failure_at = stories::shown_stories(state)
        .iter()
        .find(|story| !story.is_attack)?
        .start();
    let lead_micros = (LEAD_MS * state.playback.speed()) as u64;
    let is_automatic =
        state.playback.is_playing() || is_resting(state) || state.has_reached(Time::NEVER);
    (failure_at <= state.track.session.now() && is_automatic && !is_stepping(state))
        .then_some(Time(failure_at.0.saturating_sub(lead_micros)))
}

/// Returns whether the user has stepped to the current event, which may lie within the instant of a
/// rest.
fn is_stepping(state: &State) -> bool {
    state.playback.has_stepped() && state.playback.is_at_chosen_moment()
}

/// Returns whether the user has paused at the current instant or has gone to it, as opposed to the
/// page stopping there by itself.
pub(super) fn is_moment_chosen(state: &State) -> bool {
    let playback = &state.playback;
    let now = state.track.session.destination();
    let study = state.ui.place.study.as_ref();
    let step_outcome = study.and_then(|study| study.runs.outcome.as_deref());
    let is_set_by_lesson = step_outcome.is_some_and(|step_outcome| {
        [step_outcome.start, step_outcome.stop].contains(&now)
            || step_outcome.evidence.is_some_and(|event| event.at == now)
    });
    let is_at_end = playback.is_at_chosen_moment() && state.has_reached(Time::NEVER);
    let is_explained = state.ui.bottom.reason == ReasonMode::Asked && !playback.is_playing();
    let is_held = (playback.is_held() || is_at_end) && !is_resting(state);
    (is_stepping(state) || (is_held || is_explained) && !is_set_by_lesson)
        && before_failure(state).is_none()
}

/// Makes a link that plays come to rest where its sender's playback did.
pub(super) fn approach_rest(state: &mut State, RestPoint { action }: RestPoint) {
    let rest = may_rest(state).then_some(Rest::ahead(Approach::Play, action, None));
    expect_rest(state, rest);
}

/// Rests at the moment of a link, as its sender's playback did.
pub(super) fn resume_rest(state: &mut State, RestPoint { action }: RestPoint) {
    if may_rest(state) && !state.playback.is_playing() {
        let rest = Rest::of_link(action, state.track.session.destination());
        expect_rest(state, Some(rest));
        state.playback.apply(PlaybackCommand::Pause(Pause::Moment));
    }
}

/// Returns the deciding event, once it has been found. The point of a written account replaces the
/// event, unless the visitor has changed the run after that point.
fn deciding_event(state: &State) -> Option<DecidingEvent> {
    let found = state.track.features.outcomes.deciding_event()?;
    let point_at = accounts::shown_account(state).map(|account| account.point.at);
    let point_at = point_at.filter(|at| Some(*at) >= state.edits.injected_at);
    let at = point_at.unwrap_or(found.at);
    Some(DecidingEvent { at, ..found })
}

/// Returns the instant at which playback should rest, if it is known.
fn rest_at(state: &State) -> Option<Time> {
    let rest = state.playback.rest()?;
    let DecidingEvent { at, is_violation } = deciding_event(state)?;
    let is_asked_for = rest.is_awaited() && !state.has_comparison();
    let stops =
        is_asked_for || (is_violation && stops_at_violation(state)) || stops_at_answer(state);
    // Playback ends where the run only repeats itself, so it cannot rest later.
    stops.then(|| state.track.steady_since().map_or(at, |end| at.min(end)))
}

/// Returns the instant at which playback should rest, if it is known and lies ahead.
pub(super) fn rest_ahead(state: &State) -> Option<Time> {
    rest_at(state).filter(|at| *at > state.track.session.now())
}

/// Acts on the result of the search for the deciding event, once the run's end is also known.
pub(super) fn settle_rest(state: &mut State) {
    let Some(rest) = state.playback.rest() else {
        return;
    };
    let features = &state.track.features;
    let is_known = features.outcomes.is_search_over() && !features.account.is_working();
    if !is_known || state.track.session.is_precomputing() {
        return;
    }
    state.playback.apply(PlaybackCommand::SettleRest);
    if let Some(claimed) = rest.unconfirmed()
        && let Some(DecidingEvent { at, .. }) = deciding_event(state)
    {
        // A link may have been edited to claim a rest at any moment. Drop the rest if it is not at
        // the deciding event.
        if !(at.min(state.timeline().end())..=at).contains(&claimed) {
            follow(state, Cue::Unasked);
        }
    } else if let Some(from) = rest.departure() {
        jump_to_rest(state, from, rest.approach());
    }
}

/// Jumps to the deciding event if playback will not get there by itself, because motion is reduced
/// or because playback was faster than the search.
fn jump_to_rest(state: &mut State, from: Time, approach: Approach) {
    let jumps = approach == Approach::Jump;
    let at = match rest_at(state) {
        at if jumps => at.unwrap_or(state.timeline().end()).max(from),
        Some(at) if from < at && at <= state.track.session.now() => at,
        // A change at the very end leaves nothing to play.
        Some(at) if at <= from && state.has_reached(Time::NEVER) => state.track.session.now(),
        _ => return,
    };
    let deadline = state.deadline(LOOK_AHEAD_MS);
    let session = &mut state.track.session;
    // Advance instead of seeking, so that a Byzantine node that the user controls still asks for
    // its choices on the way.
    if jumps && !session.busy() && session.advance(at, &mut || !deadline.passed()) {
        return;
    }
    state.navigate(&Navigation::PauseAt(at));
    state.narration.announcer.await_result();
    let reached = state.track.session.destination();
    state
        .playback
        .apply(PlaybackCommand::Pause(Pause::Rest(reached)));
}
