//! Playback: whether the run plays, how fast, and why it stands still.
//!
//! Many things pause a run: the user, its end, an author's note, a menu, a traitor that awaits its
//! orders. What happens next depends on which one did. So a pause always has one [`Pause`] as its
//! reason, and playing again forgets it. No flag can outlive the pause that set it.
//!
//! The fields are private. A [`PlaybackCommand`] changes them, and otherwise only the passing of wall time
//! does, in [`Playback::begin_frame`] and [`Playback::play_frame`].
//!
//! Playback knows nothing of lessons, notes or compared runs. Each frame hands it their demands as
//! [`Limits`], which are derived anew, and so end with whatever made them. That also lets the first
//! download play a run before the rest of the page has arrived.
//!
//! The position in the run belongs to the `Session`. The parts here are:
//!
//! - `clock`, which converts wall time to simulated time, and waits for captions;
//! - `frame`, which advances a session up to the nearest limit;
//! - `rest`, the way to the event that decides a changed run;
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
    /// The user or the address has paused before the end. The address holds the instant, and a main
    /// setting does not replay the run.
    User,
    /// The page shows an instant on request: the end, a result, or the run behind a dialog. The
    /// address holds the instant, but a main setting replays the run.
    Moment,
    /// The page has stopped by itself: before the start, at the end or at a note.
    Automatic,
    /// Playback rests on the deciding event, at this instant.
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
    /// `None` while it plays.
    pause: Option<Pause>,
    /// The speed that the user or the address has set. A lesson may play at another for one step.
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
    /// Whether it plays, even if nobody sees it.
    #[must_use]
    pub const fn is_playing(&self) -> bool {
        self.pause.is_none()
    }

    /// Whether it plays and is not suspended.
    pub const fn is_advancing(&self) -> bool {
        self.is_playing() && !self.clock.is_suspended()
    }

    /// Whether the user or the address has paused before the end.
    pub fn is_held(&self) -> bool {
        self.pause == Some(Pause::User)
    }

    /// Whether it stands at an instant that somebody has asked for.
    pub const fn is_at_chosen_moment(&self) -> bool {
        matches!(self.pause, Some(Pause::User | Pause::Moment))
    }

    /// Whether the present instant was reached by a step, so that the caption describes that step.
    pub const fn has_stepped(&self) -> bool {
        self.has_stepped
    }

    /// A number that changes whenever the run is moved, also while it plays.
    #[must_use]
    pub const fn moves(&self) -> u32 {
        self.moves
    }

    /// Whether the run restarts at its end.
    #[must_use]
    pub const fn is_looping(&self) -> bool {
        self.is_looping
    }

    /// Whether the user or the address has set the speed.
    pub const fn is_speed_chosen(&self) -> bool {
        self.chosen_speed.is_some()
    }

    /// Whether playback is paced by time or by events.
    pub const fn pace(&self) -> Pace {
        self.clock.pace
    }

    /// Simulated milliseconds for each second.
    pub fn speed(&self) -> f64 {
        self.clock.speed()
    }

    /// Events for each second.
    pub fn rate(&self) -> f64 {
        self.clock.rate()
    }

    /// The simulated microseconds that a millisecond of wall time covers just now.
    #[must_use]
    pub fn micros_per_ms(&self) -> f64 {
        self.clock.micros_per_ms()
    }

    /// The simulated time for which an event flashes at the present speed.
    #[must_use]
    pub fn flash_span(&self) -> Span {
        Span((FLASH_MS * self.micros_per_ms()) as u64)
    }

    /// Whether a long stretch is being passed over.
    pub const fn has_skip_speed(&self) -> bool {
        self.clock.has_skip_speed()
    }

    /// Whether that, or an idle interval, is being fast-forwarded.
    pub fn is_fast_forwarding(&self) -> bool {
        self.is_playing() && self.clock.is_fast_forwarding()
    }

    /// The wait for the present caption.
    pub const fn wait(&self) -> Option<Wait> {
        self.clock.wait
    }

    /// The rest that the last change has asked for.
    pub const fn rest(&self) -> Option<Rest> {
        self.rest
    }

    /// Whether playback must reach that rest by a deadline. A speed that the user has chosen has none.
    pub fn has_deadline(&self) -> bool {
        !self.is_speed_chosen() && self.rest.is_some_and(Rest::has_deadline)
    }

    /// Whether playback skips to the rest, to keep that deadline.
    pub fn is_skipping(&self) -> bool {
        self.rest.is_some_and(Rest::is_skipping)
    }

    /// The wall time that the last frame played, in milliseconds.
    pub const fn frame_ms(&self) -> f64 {
        self.frame_ms
    }

    /// Whether it has stopped on the deciding event, and stands there at `now`.
    pub fn is_resting(&self, now: Time) -> bool {
        !self.is_playing() && self.rest.is_some_and(|it| it.reached() == Some(now))
    }
}
