//! Works out the stories of the run's failures, which the captions and playback then follow.
//!
//! A *story* follows one failure through its *beats*: the fault, the wait, the detection and the
//! recovery. Finding the stories needs replays, which get a slice of each frame. After a visitor's
//! fault, playback waits briefly for the result, so that it does not run past the first beats.

use crate::state::narration::notes;
use crate::state::{Controller, Signal, State, settings};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::names;
use quorumscope_engine::replay::slices::{Sliced, advance};
use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::outcome::story::{self, BeatRole, Story, StoryEnding};
use quorumscope_session::visibility::Fact;
use std::rc::Rc;
use std::task::Poll;

/// The maximum time that playback waits for the story of a visitor's fault, in milliseconds.
const MAX_WAIT_MS: f64 = 2_000.0;

/// The stories of one run, and the progress of finding them.
#[derive(Default)]
pub(crate) struct Stories {
    /// The replays that are under way. They take a slice of each frame.
    work: Option<Sliced<'static, Vec<Story>>>,
    all: Option<Rc<[Story]>>,
    /// Whether `all` has arrived since the view was last refreshed.
    is_new: bool,
    /// How long playback has waited for the stories, in milliseconds.
    waited_ms: f64,
}

impl Stories {
    /// Returns all stories, once they are known.
    pub(crate) fn all(&self) -> Option<&Rc<[Story]>> {
        self.all.as_ref()
    }

    pub(crate) const fn is_working(&self) -> bool {
        self.work.is_some()
    }

    pub(super) const fn has_news(&self) -> bool {
        self.is_new
    }
}

/// The controller that finds the stories of the run's failures.
pub struct StoryController;

impl Controller for StoryController {
    fn on(&self, state: &mut State, signal: Signal<'_>) {
        match signal {
            Signal::Advanced => work(state),
            Signal::Refreshing => {
                // Start on the stories now. In a small run, a fault's first caption then already
                // comes from its story.
                if !state.track.features.stories.is_working() {
                    work(state);
                }
                state.track.features.stories.is_new = false;
            }
            _ => {}
        }
    }
}

/// Returns whether the run has failures, and the page may tell what becomes of them.
#[must_use]
pub fn needs_stories(state: &State) -> bool {
    let scenario = &state.track.scenario;
    // Replaying a user's program is costly, because a single step of it can take longer than a
    // frame.
    let is_costly = scenario.spec.is_programmable() && !state.ui.mode.has_sliders;
    story::is_possible(scenario)
        && state.ui.allows(Fact::Outcome)
        && !state.ui.shows_cards()
        && state.ui.mode.abilities().has_timeline
        && !is_costly
}

/// Returns the stories that the page may tell. There are none while the outcome is hidden.
pub(crate) fn shown_stories(state: &State) -> &[Story] {
    let stories = state.track.features.stories.all.as_deref();
    stories
        .filter(|_| state.ui.allows(Fact::Outcome))
        .unwrap_or_default()
}

/// Returns whether playback should wait for the story of a visitor's fault, and counts this frame's
/// `elapsed` milliseconds towards the limit.
///
/// Without the wait, a slow device would play past the first beats before it knows them.
pub(crate) fn is_awaited(state: &mut State, elapsed: f64) -> bool {
    let features = &mut state.track.features;
    let is_unknown = features.stories.is_working() || features.account.is_working();
    if state.edits.injected_at.is_none() || !is_unknown {
        return false;
    }
    features.stories.waited_ms += elapsed;
    features.stories.waited_ms < MAX_WAIT_MS
}

/// Returns when the run's last beat begins, which may be after its last event.
///
/// Returns zero in a lesson, whose run ends where its author saw it end.
pub(crate) fn last_beat(state: &State) -> Time {
    let last_story = shown_stories(state)
        .last()
        .filter(|story| !story.is_attack && state.ui.place.study.is_none());
    last_story.map_or(Time::ZERO, Story::end)
}

/// Returns whether a story only delays some kinds of message from the start, with no node waiting
/// for them. Such a fault merely arranges the order of events, and is told as a plain step.
fn sets_scene(story: &Story, scenario: &Scenario) -> bool {
    let arranges = |index: &usize| {
        let action = &scenario.script[*index];
        action.fault.name == names::SLOW && action.args.0.contains_key("kinds")
    };
    story.start() == Time::ZERO
        && matches!(
            story.ending,
            Some(StoryEnding::OnTime | StoryEnding::Violated)
        )
        && !story.has(BeatRole::Wait)
        && !story.has(BeatRole::Detection)
        && !story.actions.is_empty()
        && story.actions.iter().all(arranges)
}

/// Continues finding the stories, until they are known or the time for background work is up.
fn work(state: &mut State) {
    let is_due = state.track.features.stories.all.is_none()
        && needs_stories(state)
        && !settings::is_searching(state);
    if !is_due {
        state.track.features.stories.work = None;
        return;
    }
    let deadline = state.background_deadline();
    let scenario = Rc::clone(&state.track.scenario);
    let stories = &mut state.track.features.stories;
    let work = stories
        .work
        .get_or_insert_with(|| Box::pin(async move { story::stories_of(&scenario).await }));
    // The deadline is checked after a slice, so that even a slow frame makes progress.
    let mut found = loop {
        match advance(work) {
            Poll::Ready(found) => break found,
            Poll::Pending if deadline.passed() => return,
            Poll::Pending => {}
        }
    };
    found.retain(|story| !sets_scene(story, &state.track.scenario));
    stories.work = None;
    stories.all = Some(found.into());
    stories.is_new = true;
    // The last beat may begin after the last event.
    notes::update_min_end(state);
}
