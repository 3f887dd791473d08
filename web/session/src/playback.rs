//! Controls playback: whether the run plays, how fast, and why it stands still.
//!
//! Many things pause a run: the user, the end of the run, an author's note, a menu, or a Byzantine
//! node that awaits the user's choice. What happens next depends on the cause. A pause therefore
//! always has one [`Pause`] as its reason, and playing again clears the reason, so that no flag can
//! outlive the pause that set it. The fields of [`Playback`] are private. They change only through
//! a [`PlaybackCommand`], or as wall time passes in [`Playback::begin_frame`] and
//! [`Playback::play_frame`].
//!
//! Playback knows nothing of lessons, notes or compared runs. In each frame the caller passes their
//! demands as [`Limits`], which are derived anew and so cannot outlast their cause. This also lets
//! the first download play a run before the rest of the page has arrived.
//!
//! The position in the run belongs to the `Session`. The submodules are:
//!
//! - `clock`, which converts wall time to simulated time, and waits for captions;
//! - `frame`, which advances a session up to the nearest limit;
//! - `rest`, which leads playback to a rest, the automatic pause at the event that decides a
//!   changed run;
//! - `speed`, which fits the speed to a run.

mod clock;
mod command;
mod frame;
mod rest;
mod speed;

pub use clock::{Pace, RATES, SPEEDS, Tempo, Wait, format_speed, from_slider, to_slider};
pub use command::{Pacing, PlaybackCommand};
pub use frame::Limits;
pub use rest::{Approach, Rest};
pub use speed::{default_speed, exact_speed};

use clock::Clock;
use quorumscope_engine::base::time::{Span, Time};

/// The duration of an event's flash on the stage, in milliseconds of wall time.
pub const FLASH_MS: f64 = 700.0;

/// Why playback stands still.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pause {
    /// The user or the page's address has paused before the end. The address records the instant,
    /// and changing a main setting does not replay the run.
    User,
    /// The page shows an instant on request: the end, a result, or the run behind a dialog. The
    /// address records the instant, but changing a main setting replays the run.
    Moment,
    /// The page has stopped by itself: before the start, at the end or at a note.
    Automatic,
    /// Playback rests on the event that decides the outcome, which happens at this instant.
    Rest(Time),
    /// A Byzantine node awaits the user's choice of its messages.
    Choice,
    /// The context menu is open.
    Menu,
}

/// The playback of the runs on the stage.
#[derive(Clone, Debug)]
pub struct Playback {
    clock: Clock,
    /// The reason for the pause, or `None` while the run plays.
    pause: Option<Pause>,
    /// The speed that the user or the address has set. A lesson may use a different speed for one
    /// step.
    chosen_speed: Option<f64>,
    is_looping: bool,
    has_stepped: bool,
    /// How often the run has been moved to another instant.
    moves: u32,
    rest: Option<Rest>,
    /// Whether playback was on its way to a rest in the last frame.
    was_awaited: bool,
    /// The wall time that the last frame played, in milliseconds.
    frame_ms: f64,
}

impl Default for Playback {
    fn default() -> Self {
        Self {
            clock: Clock::default(),
            pause: Some(Pause::Automatic),
            chosen_speed: None,
            is_looping: false,
            has_stepped: false,
            moves: 0,
            rest: None,
            was_awaited: false,
            frame_ms: 0.0,
        }
    }
}

impl Playback {
    /// Returns whether the run is playing, even if playback is suspended because nobody sees it.
    #[must_use]
    pub const fn is_playing(&self) -> bool {
        self.pause.is_none()
    }

    /// Returns whether the run is playing and is not suspended.
    pub const fn is_advancing(&self) -> bool {
        self.is_playing() && !self.clock.is_suspended()
    }

    /// Returns whether the user or the address has paused before the end.
    pub fn is_held(&self) -> bool {
        self.pause == Some(Pause::User)
    }

    /// Returns whether playback is paused at an instant that was asked for.
    pub const fn is_at_chosen_moment(&self) -> bool {
        matches!(self.pause, Some(Pause::User | Pause::Moment))
    }

    /// Returns whether the present instant was reached by a step, so that the caption describes
    /// that step.
    pub const fn has_stepped(&self) -> bool {
        self.has_stepped
    }

    /// Returns a counter that changes with every seek or step, even while the run plays.
    #[must_use]
    pub const fn moves(&self) -> u32 {
        self.moves
    }

    /// Returns whether the run restarts at its end.
    #[must_use]
    pub const fn is_looping(&self) -> bool {
        self.is_looping
    }

    /// Returns whether the user or the address has set the speed.
    pub const fn is_speed_chosen(&self) -> bool {
        self.chosen_speed.is_some()
    }

    /// Returns whether playback is paced by time or by events.
    pub const fn pace(&self) -> Pace {
        self.clock.pace
    }

    /// Returns the speed, in simulated milliseconds per second.
    pub fn speed(&self) -> f64 {
        self.clock.speed()
    }

    /// Returns the rate of the event-by-event pace, in events per second.
    pub fn rate(&self) -> f64 {
        self.clock.rate()
    }

    /// Returns the simulated microseconds that a millisecond of wall time currently covers.
    #[must_use]
    pub fn micros_per_ms(&self) -> f64 {
        self.clock.micros_per_ms()
    }

    /// Returns the simulated time for which an event flashes at the present speed.
    #[must_use]
    pub fn flash_span(&self) -> Span {
        Span((FLASH_MS * self.micros_per_ms()) as u64)
    }

    /// Returns whether playback is hurrying through a long stretch on its way to a rest.
    pub const fn has_skip_speed(&self) -> bool {
        self.clock.has_skip_speed()
    }

    /// Returns whether playback is fast-forwarding through a long stretch or an idle interval.
    pub fn is_fast_forwarding(&self) -> bool {
        self.is_playing() && self.clock.is_fast_forwarding()
    }

    /// Returns the wait that gives the visitor time to read the present caption, if there is one.
    pub const fn wait(&self) -> Option<Wait> {
        self.clock.wait
    }

    /// Returns the rest that the last change of the run has asked for.
    pub const fn rest(&self) -> Option<Rest> {
        self.rest
    }

    /// Returns whether playback must reach the rest by a deadline. There is no deadline if the user
    /// has chosen the speed.
    pub fn has_deadline(&self) -> bool {
        !self.is_speed_chosen() && self.rest.is_some_and(Rest::has_deadline)
    }

    /// Returns whether playback is skipping ahead to the rest, in order to meet the deadline.
    pub fn is_skipping(&self) -> bool {
        self.rest.is_some_and(Rest::is_skipping)
    }

    /// Returns the wall time that the last frame played, in milliseconds.
    pub const fn frame_ms(&self) -> f64 {
        self.frame_ms
    }

    /// Returns whether playback has stopped on the deciding event, and is still there at `now`.
    pub fn is_resting(&self, now: Time) -> bool {
        !self.is_playing() && self.rest.is_some_and(|rest| rest.reached() == Some(now))
    }
}
