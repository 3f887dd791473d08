//! Moves a figure through its steps, either by *Play* or to a step that the reader has chosen.
//!
//! The steps lead up to the run's *point*, whose index is one past the last leading step. The
//! reader chooses among *dots*, which stand for these steps and for the further positions of the
//! controls. While the figure plays, a `Film` normally sets the pace instead of playback's clock.

use super::film::{Film, Manner};
use super::positions;
use crate::action::{Navigation, StepChoice};
use crate::state::{SLICE_MS, State};
use crate::ui::Part;
use crate::view::figure::FigureView;
use quorumscope_engine::base::time::Time;
use quorumscope_session::playback::{Pace, Pause, PlaybackCommand};
use quorumscope_session::step::StepDirection;
use std::rc::Rc;

/// Returns the figure, if the steps of the run on the stage are known.
pub(super) fn current(state: &State) -> Option<Rc<FigureView>> {
    let shown = state.track.features.figure.shown();
    shown.filter(|shown| shown.is_current)
}

/// Shows the sentence of a step, in the same frame as its picture.
fn show(state: &mut State, step: usize) {
    let is_playing = state.playback.is_playing();
    let figure = &mut state.track.features.figure;
    let is_moving = is_playing || figure.film.is_some();
    let before = figure
        .shown
        .as_ref()
        .map(|shown| (shown.step, shown.is_moving));
    if before != Some((step, is_moving)) {
        figure.change(|shown| (shown.step, shown.is_moving) = (step, is_moving));
        state.rendered_at = f64::NEG_INFINITY;
    }
}

/// Pauses at the instant `at`, and shows `step`.
fn rest(state: &mut State, step: usize, at: Time) {
    state.navigate(&Navigation::PauseAt(at));
    state.playback.apply(PlaybackCommand::Pause(Pause::Moment));
    let figure = &mut state.track.features.figure;
    (figure.film, figure.was_playing) = (None, false);
    show(state, step);
}

/// Starts a new run by resting at its point. After an action by the reader, and with `autoplay`,
/// plays the steps up to the point instead.
pub(super) fn begin(state: &mut State) -> Option<()> {
    let shown = current(state)?;
    let instant = shown.current()?;
    if !state.playback.is_playing() {
        rest(state, instant.lead.len(), instant.at);
        return Some(());
    }
    let request = state.track.features.figure.request.as_ref()?;
    let added_at = request.added().map(|index| request.run.script[index].at);
    let mut steps = instant.lead.iter();
    // `None` is less than any time, so without an added action this finds the first step.
    let first_step = steps.position(|step| Some(step.from) >= added_at);
    play_from(state, first_step.unwrap_or(instant.lead.len()))
}

/// Plays a step from its beginning, and then all later steps.
fn play_from(state: &mut State, step: usize) -> Option<()> {
    let shown = current(state)?;
    let instant = shown.current()?;
    let from = match instant.lead.get(step) {
        Some(first) => first.from,
        None if step == 0 => instant.start,
        None => instant.at,
    };
    state.navigate(&Navigation::Seek(from));
    play_on(state, step)
}

/// Continues playing from the current instant, which belongs to `step`.
fn play_on(state: &mut State, step: usize) -> Option<()> {
    let shown = current(state)?;
    let manner = Manner {
        speed: state.track.baseline.speed,
        jumps: state.ui.preferences.reduced_motion,
        loops: state.playback.is_looping(),
    };
    let now = state.track.session.destination();
    let film = Film::of_steps(shown.current()?, step, now, manner);
    let figure = &mut state.track.features.figure;
    figure.film = figure.is_steering.then_some(film);
    figure.was_playing = true;
    show(state, step);
    Some(())
}

/// Reacts to *Play* and *Pause*, and to a move of the run by a key or by the host page.
pub(super) fn follow_playback(state: &mut State) -> Option<()> {
    let playback = &state.playback;
    let is_playing = playback.is_playing();
    // If a link sets the speed, the pace or a loop, playback's own clock is used instead of a film.
    let uses_own_clock = playback.is_speed_chosen()
        || playback.pace() == Pace::Events
        || state.ui.timeline.loop_range != (None, None);
    let now = state.track.session.destination();
    let figure = &mut state.track.features.figure;
    figure.is_steering = !uses_own_clock;
    let was_playing = std::mem::replace(&mut figure.was_playing, is_playing);
    let was_moved_elsewhere = figure.film.as_ref().is_some_and(|film| film.reached != now);
    if was_moved_elsewhere || was_playing != is_playing {
        figure.film = None;
    }
    let has_film = figure.film.is_some();
    let shown = current(state)?;
    let instant = shown.current()?;
    let point_index = instant.lead.len();
    let step = instant.step_at(now, shown.step);
    // *Play* has just been pressed. Continue the current step, or start again from the first.
    if is_playing && !was_playing {
        state
            .track
            .features
            .figure
            .change(|shown| shown.was_stepped = true);
        let is_on_the_way = shown.step < point_index && step == shown.step;
        return if is_on_the_way {
            play_on(state, step)
        } else {
            play_from(state, 0)
        };
    }
    if uses_own_clock && was_playing && state.has_reached(instant.at) {
        rest(state, point_index, instant.at);
    } else if is_playing && !uses_own_clock && !has_film {
        play_on(state, step);
    } else if !has_film {
        show(state, step);
    }
    Some(())
}

/// Advances the run by the wall time of a frame.
pub(super) fn play_frame(state: &mut State) -> Option<()> {
    let shown = current(state)?;
    let instant = shown.current()?;
    let deadline = state.deadline(SLICE_MS);
    let figure = &mut state.track.features.figure;
    let session = &mut state.track.session;
    let film = figure.film.as_mut().filter(|_| !session.busy())?;
    let is_stuck = session.due().is_none() || session.is_out_of_memory();
    // A diagram or a chart shows time passing even while no message moves, so only the stage counts
    // as idle.
    let is_idle = !session.has_moving_messages() && !state.ui.mode.hidden.contains(&Part::Stage);
    let has_followed = session.now() >= film.goal() || is_stuck;
    if let Some(target) = film.advance(figure.frame_ms, has_followed, is_idle) {
        // `advance` stops early where a puppet's messages could be chosen, so call it again until
        // the run is there.
        while session.advance(target, &mut || !deadline.passed()) && !deadline.passed() {}
    }
    film.reached = session.destination();
    match film.step() {
        Some((step, speed)) => {
            // Keep a minimum speed, because highlights fade in wall time even while the run stands
            // still.
            let speed = speed.max(state.track.baseline.speed / 4.0);
            state.playback.apply(PlaybackCommand::FitSpeed(speed));
            show(state, step);
        }
        None if !state.playback.is_playing() => {
            rest(state, shown.step, instant.time_of(shown.step));
        }
        None if state.playback.is_looping() => return play_from(state, 0),
        None => rest(state, instant.lead.len(), instant.at),
    }
    Some(())
}

/// Returns the figure, if its dots are known. On the way to a position, the dots are known before
/// the steps.
pub(super) fn with_dots(state: &State) -> Option<Rc<FigureView>> {
    let shown = state.track.features.figure.shown();
    shown.filter(|shown| shown.is_current || shown.further.goal.is_some())
}

/// Goes to the dot that the reader has chosen.
pub(super) fn choose(state: &mut State, choice: StepChoice) {
    let dot = match (choice, with_dots(state)) {
        (StepChoice::Beside(direction), _) if state.options.present.is_some() => {
            return super::presenting::turn(state, direction);
        }
        (_, None) => return,
        (StepChoice::At(index), _) => index,
        (StepChoice::Beside(StepDirection::Forward), Some(shown)) => shown.dots().now + 1,
        (StepChoice::Beside(StepDirection::Back), Some(shown)) => {
            shown.dots().now.saturating_sub(1)
        }
    };
    let figure = &mut state.track.features.figure;
    figure.change(|shown| shown.was_stepped = true);
    go_to_dot(state, dot);
}

/// Goes to the step or the position of a dot. An index that is too large selects the last dot.
pub(super) fn go_to_dot(state: &mut State, dot: usize) {
    let Some(shown) = with_dots(state) else {
        return;
    };
    let dots = shown.dots();
    let dot = dot.min(dots.count - 1);
    if shown.is_among_positions() {
        positions::travel(state, dot);
    } else if dot < dots.steps {
        go_to(state, dot, dot == dots.now + 1);
    } else {
        let further = &shown.further;
        let next_position_dot = further.authors_steps + further.reached;
        positions::travel(state, next_position_dot + dot - dots.steps);
    }
}

/// Goes to a step, or to the last step if the index is too large. If `glides` is true, plays the
/// way there, unless motion is reduced.
pub(super) fn go_to(state: &mut State, step: usize, glides: bool) {
    let Some(shown) = current(state) else {
        return;
    };
    let Some(instant) = shown.current() else {
        return;
    };
    let step = step.min(instant.lead.len());
    let now = state.track.session.destination();
    let at = instant.time_of(step);
    if !glides || now >= at || state.ui.preferences.reduced_motion {
        return rest(state, step, at);
    }
    state.playback.apply(PlaybackCommand::Pause(Pause::Moment));
    let delay = state.track.scenario.latency.sampled_mean();
    let figure = &mut state.track.features.figure;
    figure.film = Some(Film::of_glide(step, now, at, delay.times(2)));
    figure.was_playing = false;
    show(state, step);
}
