//! Handles a presenter's clicker, which moves through the run one step at a time.
//!
//! In projector mode, the clicker stops at the steps of the run's account, which are also the steps
//! of its figure. Going forward ends at the account's point, and going back from the first step
//! leads to the start. Outside projector mode, in a lesson, and while the outcome is hidden, the
//! clicker steps by phase instead, which gives nothing away.
//!
//! Finding the steps needs replays. The first press starts them, and all presses are queued until
//! they have finished.

use super::closing;
use crate::action::{Navigation, UiAction};
use crate::state::narration::notes;
use crate::state::{LOOK_AHEAD_MS, State};
use crate::view::telling::paced;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::replay::slices::{Sliced, advance};
use quorumscope_engine::scenario::{Note, Scenario};
use quorumscope_explain::account::{self, Focus};
use quorumscope_explain::narrator::{Line, Tone};
use quorumscope_explain::outcome::story::BeatRole;
use quorumscope_session::playback::{Pause, PlaybackCommand, Rest};
use quorumscope_session::step::{StepDirection, StepUnit};
use quorumscope_session::visibility::Fact;
use std::rc::Rc;
use std::task::Poll;

/// An instant at which the clicker stops.
struct Stop {
    at: Time,
    caption: StopCaption,
}

/// What the caption shows at a stop.
enum StopCaption {
    Step(Rc<str>),
    Point(String),
    /// The author's note for that instant.
    Note,
}

/// The clicker's stops in one run, and its position among them.
#[derive(Default)]
pub(crate) struct Clicker {
    /// The stops in order of time. Empty until they are known.
    stops: Vec<Stop>,
    work: Option<Sliced<'static, Vec<Stop>>>,
    /// The presses that wait for the stops.
    presses: Vec<StepDirection>,
    /// The index of the stop that is shown. An index is needed because several stops may share an
    /// instant.
    shown: Option<usize>,
}

impl Clicker {
    pub(crate) const fn is_working(&self) -> bool {
        self.work.is_some()
    }

    /// Returns the instant of the last stop, which may be after the last event.
    pub(crate) fn end(&self) -> Time {
        self.stops.last().map_or(Time::ZERO, |stop| stop.at)
    }

    /// Forgets the current stop. Called when the run is moved by other means.
    pub(crate) const fn leave(&mut self) {
        self.shown = None;
    }
}

/// Returns whether the clicker stops at the account's steps, rather than stepping by phase.
#[must_use]
pub fn follows_account(state: &State) -> bool {
    let ui = &state.ui;
    ui.preferences.projector
        && ui.mode.abilities().has_timeline
        && ui.place.study.is_none()
        && ui.allows(Fact::Outcome)
}

/// Handles a press: steps by phase, or delegates the press to the controller that runs the replays.
pub(crate) fn dispatch(state: &mut State, direction: StepDirection) {
    if follows_account(state) {
        state.delegate(UiAction::Clicker(direction).into());
    } else {
        state.navigate(&Navigation::Step(StepUnit::Phase, direction, 1));
    }
}

/// Returns the index of the stop at which the run stands.
fn shown(state: &State) -> Option<usize> {
    let clicker = &state.track.features.clicker;
    let is_there = |index: &usize| clicker.stops[*index].at == state.track.session.destination();
    let is_active = follows_account(state) && !state.playback.is_playing();
    clicker.shown.filter(|index| is_active && is_there(index))
}

/// Returns whether the run stands at a step of the account. An earlier note must not cover that
/// step's sentence.
pub(crate) fn is_at_step(state: &State) -> bool {
    let stops = &state.track.features.clicker.stops;
    shown(state).is_some_and(|index| !matches!(stops[index].caption, StopCaption::Note))
}

/// Returns the caption of the stop at which the run stands. A note has its own place, and gives
/// `None`.
pub(super) fn line(state: &State) -> Option<Line> {
    let track = &state.track;
    let stop = &track.features.clicker.stops[shown(state)?];
    let place = (track.present.events.saturating_sub(1), stop.at);
    match &stop.caption {
        StopCaption::Step(sentence) => Some(Line::summary(place, Tone::Step, sentence.to_string())),
        StopCaption::Point(sentence) => {
            let tone = track.session.reader().with_world(closing::tone);
            Some(Line {
                beat: Some(BeatRole::Result),
                ..Line::summary(place, tone, sentence.clone())
            })
        }
        StopCaption::Note => None,
    }
}

/// Pauses, and goes to the next or the previous stop as soon as the stops are known.
pub(super) fn press(state: &mut State, direction: StepDirection) {
    if state.playback.is_playing() {
        state.playback.apply(PlaybackCommand::Pause(Pause::User));
    }
    let scenario = Rc::clone(&state.track.scenario);
    let notes = &state.narration.notes;
    let clicker = &mut state.track.features.clicker;
    clicker.presses.push(direction);
    if clicker.stops.is_empty() && !clicker.is_working() {
        let added_action = state.playback.rest().and_then(Rest::action);
        let all_notes = Rc::clone(&notes.all);
        let notes_narrate = notes.narrate();
        clicker.work = Some(Box::pin(async move {
            if notes_narrate {
                with_notes(Vec::new(), &all_notes)
            } else {
                with_notes(
                    steps(&scenario.without_commentary(), added_action).await,
                    &all_notes,
                )
            }
        }));
    }
    work(state);
}

/// Builds the stops from a run's account. `added` is the index of the action that the visitor has
/// added, which the account then tells.
async fn steps(run: &Scenario, added: Option<usize>) -> Vec<Stop> {
    let moment = None;
    let account = account::build(run, Focus { moment, added }).await;
    let lead = paced(&account.lead, account.point.at, run.latency.sampled_mean());
    let lead = (lead.into_iter()).map(|step| (step.at, StopCaption::Step(step.sentence)));
    let point = (account.point.at, StopCaption::Point(account.point.sentence));
    Vec::from_iter(
        lead.chain([point])
            .map(|(at, caption)| Stop { at, caption }),
    )
}

/// Adds a stop for each instant that has notes.
fn with_notes(mut stops: Vec<Stop>, notes: &[Note]) -> Vec<Stop> {
    for same_instant in notes.chunk_by(|one, next| one.at == next.at) {
        let at = same_instant[0].at;
        let caption = StopCaption::Note;
        stops.insert(
            stops.partition_point(|stop| stop.at <= at),
            Stop { at, caption },
        );
    }
    stops
}

/// Gives the replays most of a frame, and carries out the presses once they have ended.
pub(super) fn work(state: &mut State) {
    let deadline = state.deadline(LOOK_AHEAD_MS);
    while let Some(work) = &mut state.track.features.clicker.work {
        match advance(work) {
            Poll::Ready(stops) => {
                let clicker = &mut state.track.features.clicker;
                (clicker.stops, clicker.work) = (stops, None);
                notes::update_min_end(state);
            }
            Poll::Pending if deadline.passed() => return,
            Poll::Pending => {}
        }
    }
    for direction in std::mem::take(&mut state.track.features.clicker.presses) {
        go(state, direction);
        // Force a render in this frame.
        state.rendered_at = f64::NEG_INFINITY;
    }
}

/// Moves to the next or the previous stop. Going back from the first stop leads to the start of the
/// run.
fn go(state: &mut State, direction: StepDirection) {
    let now = state.track.session.destination();
    let stops = &state.track.features.clicker.stops;
    let stops_before = stops.partition_point(|stop| stop.at < now);
    let target = match (direction, shown(state)) {
        (StepDirection::Forward, Some(index)) => Some(index + 1),
        (StepDirection::Forward, None) => Some(stops_before),
        (StepDirection::Back, index) => index.unwrap_or(stops_before).checked_sub(1),
    };
    // Nothing happens beyond the last stop. No target means a move back from the first stop.
    let at = match target.map(|index| stops.get(index)) {
        Some(Some(stop)) => stop.at,
        Some(None) => return,
        None => Time::ZERO,
    };
    state.navigate(&Navigation::PauseAt(at));
    state.track.features.clicker.shown = target;
}
