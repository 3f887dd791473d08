//! Leads playback to a rest, the automatic pause at the event that decides the outcome of a changed
//! run.
//!
//! The deciding event may be far away. Playback then shows the start and the end of the way at
//! normal speed, and hurries through the middle.
//!
//! A visitor who presses a fault's button wants to see the story, so playback waits for each
//! caption. A visitor who changes a setting wants the result, so playback has a deadline. It then
//! shows the captions that can be read in time, and skips the remainder of the way.

use quorumscope_engine::base::time::{Span, Time};

/// The durations of the three parts of a long way to the deciding event, in milliseconds of wall
/// time. The start and the end play at normal speed, and the middle is hurried.
#[derive(Clone, Copy, Debug)]
struct Schedule {
    start_ms: f64,
    middle_ms: f64,
    end_ms: f64,
}

const USUAL: Schedule = Schedule {
    start_ms: 8_000.0,
    middle_ms: 2_500.0,
    end_ms: 8_000.0,
};
/// The schedule under a deadline. It leaves some seconds in which playback can wait for captions.
const BRISK: Schedule = Schedule {
    start_ms: 5_000.0,
    middle_ms: 1_500.0,
    end_ms: 4_000.0,
};

/// The wall time within which playback must come to rest after a setting has changed, in
/// milliseconds.
const DEADLINE_MS: f64 = 14_000.0;
/// The wall time in which playback skips to the event, in milliseconds.
const SKIP_MS: f64 = 1_200.0;
/// The wall time in which playback passes what is left of the middle once the schedule has run out,
/// in milliseconds.
const REMAINDER_MS: f64 = 100.0;

/// How playback gets to the deciding event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Approach {
    /// Nobody has asked for the event, so playback stops there only if it is a violation.
    Unasked,
    /// Playback plays up to the event.
    Play,
    /// The run jumps to the event without playing, because the user prefers reduced motion.
    Jump,
}

/// The rest that the last change has asked for, and playback's progress towards it. Replays find
/// the instant of the deciding event while the run already plays.
#[derive(Clone, Copy, Debug)]
pub struct Rest {
    approach: Approach,
    action: Option<usize>,
    departure: Option<Time>,
    /// The wall time for which the run has played since its departure, in milliseconds.
    played_ms: f64,
    /// The wall time for which the end of the way plays at normal speed, in milliseconds.
    end_ms: f64,
    schedule: Schedule,
    has_deadline: bool,
    /// The value of `played_ms` at which playback will arrive, once it has begun to skip.
    arrival_ms: Option<f64>,
    reached: Option<Time>,
    /// Whether the event's instant comes from a link, and replays have not confirmed it yet.
    is_unconfirmed: bool,
}

impl Rest {
    /// Creates a rest that playback has yet to reach.
    pub const fn ahead(approach: Approach, action: Option<usize>, departure: Option<Time>) -> Self {
        Self {
            approach,
            action,
            departure,
            played_ms: 0.0,
            end_ms: USUAL.end_ms,
            schedule: USUAL,
            has_deadline: false,
            arrival_ms: None,
            reached: None,
            is_unconfirmed: false,
        }
    }

    /// Returns the same rest with a deadline and a shorter schedule.
    pub const fn with_deadline(self) -> Self {
        Self {
            end_ms: BRISK.end_ms,
            schedule: BRISK,
            has_deadline: true,
            ..self
        }
    }

    /// Lifts the deadline, because the user has taken over.
    pub(super) const fn without_deadline(self) -> Self {
        Self {
            has_deadline: false,
            arrival_ms: None,
            ..self
        }
    }

    /// Returns whether playback is on its way to the rest, and has a deadline.
    pub fn has_deadline(self) -> bool {
        self.has_deadline && self.is_awaited()
    }

    /// Returns whether playback is skipping to the event in order to meet the deadline.
    pub fn is_skipping(self) -> bool {
        self.has_deadline() && self.arrival_ms.is_some()
    }

    /// Begins to skip, unless the deadline leaves time for a caption that still needs `reading_ms`.
    /// Unless that caption `is_last`, there must also be time to skip after it.
    pub(super) fn keep_deadline(&mut self, reading_ms: f64, is_last: bool) {
        let needed_ms = reading_ms.max(0.0) + if is_last { 0.0 } else { SKIP_MS };
        if self.has_deadline() && self.played_ms + needed_ms > DEADLINE_MS {
            let arrival_ms = DEADLINE_MS.min(self.played_ms + SKIP_MS);
            self.arrival_ms.get_or_insert(arrival_ms);
        }
    }

    /// Returns how much of the simulated time that is `left` a frame of `frame_ms` skips, or `None`
    /// if playback is not skipping.
    pub(super) fn skipped(self, left: Span, frame_ms: f64) -> Option<Span> {
        let remaining_ms = self.arrival_ms.filter(|_| self.has_deadline())? - self.played_ms;
        if remaining_ms <= 0.0 {
            return Some(left);
        }
        Some(Span(
            (left.0 as f64 * frame_ms / (frame_ms + remaining_ms)) as u64,
        ))
    }

    /// Creates a rest that is already reached, at the instant that a link gives.
    pub const fn of_link(action: Option<usize>, at: Time) -> Self {
        Self {
            reached: Some(at),
            is_unconfirmed: true,
            ..Self::ahead(Approach::Play, action, None)
        }
    }

    /// Returns how playback gets to the deciding event.
    pub const fn approach(self) -> Approach {
        self.approach
    }

    /// Returns the index of the script action that the change has added, if it added one.
    pub const fn action(self) -> Option<usize> {
        self.action
    }

    /// Returns the instant from which playback set out. This becomes `None` once the deciding event
    /// is known or the user has moved the run.
    pub const fn departure(self) -> Option<Time> {
        self.departure
    }

    /// Returns the wall time for which the run has played towards the rest, in milliseconds.
    pub const fn played_ms(self) -> f64 {
        self.played_ms
    }

    /// Returns the instant at which playback has come to rest, if it has.
    pub(super) const fn reached(self) -> Option<Time> {
        self.reached
    }

    /// Returns the instant that a link gives for the deciding event, until the replays have
    /// confirmed it.
    pub const fn unconfirmed(self) -> Option<Time> {
        if self.is_unconfirmed {
            self.reached
        } else {
            None
        }
    }

    /// Returns whether the rest was asked for, and playback has yet to reach it.
    pub fn is_awaited(self) -> bool {
        self.approach != Approach::Unasked && self.reached.is_none()
    }

    /// Records that playback has come to rest at this time.
    pub const fn reach(&mut self, at: Time) {
        self.reached = Some(at);
    }

    pub(super) const fn without_departure(self) -> Self {
        Self {
            departure: None,
            ..self
        }
    }

    pub(super) const fn settled(self) -> Self {
        Self {
            is_unconfirmed: false,
            ..self.without_departure()
        }
    }

    /// Records that the story of a failure is being told. A story is never hurried, so a long story
    /// shortens the end of the way instead, by half at most.
    pub(super) fn note_story(&mut self) {
        let Schedule {
            start_ms,
            middle_ms,
            end_ms,
        } = self.schedule;
        let left_ms = start_ms + middle_ms + end_ms - self.played_ms;
        self.end_ms = left_ms.clamp(end_ms / 2.0, end_ms);
    }

    /// Counts a frame towards the time played. Returns the speed that passes the middle of the way
    /// on schedule, or `None` if playback need not hurry. `left` is the simulated time up to the
    /// event, and `speed` is the normal speed.
    pub(super) fn hurried_speed(&mut self, left: Span, speed: f64, frame_ms: f64) -> Option<f64> {
        self.played_ms += frame_ms;
        // The middle is what remains of the way once the end, which plays at normal speed, is set
        // aside.
        let middle_micros = left.0 as f64 - speed * self.end_ms;
        let Schedule {
            start_ms,
            middle_ms,
            ..
        } = self.schedule;
        let needed_speed =
            middle_micros / (start_ms + middle_ms - self.played_ms).max(REMAINDER_MS);
        (self.played_ms > start_ms && needed_speed > speed).then_some(needed_speed)
    }
}
