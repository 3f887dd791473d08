//! Records a run as the frames of an exported animation.
//!
//! The recording drives a real `State` without a browser, and notes the instant and the caption of
//! each frame. The animation therefore has the same pace as the page, and hides the same facts in
//! an exercise, without a second definition of either.
//!
//! The recording ends at the *point* of the run's account, which is the step that shows the
//! outcome.

use super::features::captions::Captions;
use super::features::outcome::Explaining;
use super::features::stories::{self, StoryController};
use super::follow::{self, Cue};
use super::{State, still, update};
use crate::action::{External, Navigation};
use crate::address::link_view::LinkView;
use crate::view::telling::{WORD_MS, as_played};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::replay::slices::pause;
use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::narrator::Line;
use quorumscope_session::visibility::Fact;
use std::rc::Rc;

/// The wall time of one frame, in milliseconds.
const FRAME_MS: u32 = 50;
/// The maximum playing time, in milliseconds. After this time, the animation cuts to the run's
/// point.
const MAX_MS: u32 = 45_000;
/// The minimum and maximum wall time for reading the point or an author's note, in milliseconds.
const READING_MS: (u32, u32) = (2_000, 9_000);

/// A frame of the animation: an instant of the run, and how long it is shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnimationFrame {
    /// The simulated time that the frame shows.
    pub at: Time,
    /// How long the frame is shown, in milliseconds of wall time.
    pub ms: u32,
    /// The caption.
    pub caption: Rc<str>,
}

/// Plays a run with the speed and the viewpoint of `shown`, and returns its frames. The work is
/// done in [slices](quorumscope_engine::replay::slices). `normal_speed` is the speed that the page
/// calls 1×.
pub async fn frames(
    scenario: &Scenario,
    shown: &LinkView,
    normal_speed: Option<f64>,
    hides_faults: bool,
) -> Vec<AnimationFrame> {
    let mut state = still::page(scenario, shown, normal_speed, hides_faults);
    // Install the controllers for the stories, the captions and the explanation, in this order.
    state.install(0, &StoryController);
    state.install(1, &Captions);
    state.install(2, &Explaining);
    let point = if state.ui.allows(Fact::Outcome) {
        Some(as_played(scenario).await.point)
    } else {
        None
    };
    let mut camera = Camera {
        frames: Vec::new(),
        state,
        wall: 0.0,
    };
    camera
        .record(point.as_ref().map_or(Time::NEVER, |point| point.at))
        .await;
    match point {
        Some(point) => {
            let caption = super::strip::titled(&point);
            let at = point.at;
            let ms = reading_ms(&caption);
            let caption = caption.into();
            camera.frames.push(AnimationFrame { at, ms, caption });
        }
        None => camera.add(READING_MS.0),
    }
    camera.frames
}

/// Drives a page with an artificial clock, and collects the frames that the page shows.
struct Camera {
    frames: Vec<AnimationFrame>,
    state: State,
    wall: f64,
}

impl Camera {
    /// Gives the page an animation frame after `ms` more milliseconds of wall time.
    fn advance(&mut self, ms: u32) {
        self.wall += f64::from(ms);
        drop(update(&mut self.state, External::Frame(self.wall).into()));
        self.state.refresh();
    }

    /// Lets the replays and any seek finish, while no wall time passes.
    async fn settle(&mut self) {
        loop {
            self.advance(0);
            pause().await;
            let features = &self.state.track.features;
            let session = &self.state.track.session;
            let is_replaying = features.outcomes.is_working()
                || features.stories.is_working()
                || features.account.is_working();
            if !(is_replaying || session.busy() || session.is_precomputing()) {
                return self.advance(0);
            }
        }
    }

    /// Records playback until the instant `end`, or until the last rest before it. At an earlier
    /// rest, playback continues with the next fault or repair.
    async fn record(&mut self, end: Time) {
        self.settle().await;
        follow::follow(&mut self.state, Cue::Run);
        self.settle().await;
        let mut played_ms = 0;
        while played_ms < MAX_MS && self.state.view.present.now < end {
            let is_resting = follow::is_resting(&self.state);
            if self.state.playback.is_playing() {
                self.add(FRAME_MS);
                played_ms += FRAME_MS;
            } else if let Some(action) = self.next_action()
                && is_resting
            {
                follow::follow(&mut self.state, Cue::Action(action));
                self.settle().await;
                played_ms += FRAME_MS;
            } else {
                // The page waits for a press at an author's note, and where a traitor must choose.
                // Allow time for reading, and then press Play.
                let view = &self.state.view;
                let last_frame = self.frames.last();
                let is_stuck = last_frame.is_some_and(|last_frame| {
                    last_frame.at == view.present.now && last_frame.ms >= READING_MS.0
                });
                if is_resting || self.state.has_reached(Time::NEVER) || is_stuck {
                    return;
                }
                let notes = view.notes.iter().filter(|note| note.at == view.present.now);
                let notes_ms: u32 = notes.map(|note| reading_ms(&note.text)).sum();
                self.add(notes_ms.max(READING_MS.0));
                played_ms += notes_ms.max(READING_MS.0);
                self.state.navigate(&Navigation::Toggle);
            }
            self.advance(FRAME_MS);
            pause().await;
        }
    }

    /// Returns the script index of the next fault or repair that has a story.
    fn next_action(&self) -> Option<usize> {
        let shown = stories::shown_stories(&self.state);
        let now = self.state.track.session.now();
        let later_stories = shown.iter().filter(|story| story.start() > now);
        later_stories
            .flat_map(|story| &story.actions)
            .next()
            .copied()
    }

    /// Shows the current instant and its caption for `ms` milliseconds. Extends the last frame if
    /// it shows the same.
    fn add(&mut self, ms: u32) {
        let view = &self.state.view;
        let text = view
            .caption
            .as_deref()
            .map_or_else(String::new, Line::titled);
        let at = view.present.now;
        let caption = view.with_operations(&text).into();
        match self.frames.last_mut() {
            Some(last) if (last.at, &last.caption) == (at, &caption) => last.ms += ms,
            _ => self.frames.push(AnimationFrame { at, ms, caption }),
        }
    }
}

/// Returns the time needed to read `text`, in milliseconds.
fn reading_ms(text: &str) -> u32 {
    let words = text.split_whitespace().count() as u32;
    WORD_MS
        .saturating_mul(words)
        .clamp(READING_MS.0, READING_MS.1)
}
