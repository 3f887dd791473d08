//! The way to the deciding event, on which playback comes to rest after a change.
//!
//! A button asks for a story, so playback waits for each of its captions. A visitor who moves a setting
//! asks for a result, so that way has a deadline: playback tells the captions that can be read in
//! time, and skips the rest of the way.

use quorumscope_engine::base::time::{Span, Time};

/// If the event is far, playback shows the start and the end of the way at normal speed, and passes
/// quickly over the middle. These are the three durations, in milliseconds of wall time.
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
/// The schedule under a deadline, which leaves some seconds for the waits of captions.
const BRISK: Schedule = Schedule {
    start_ms: 5_000.0,
    middle_ms: 1_500.0,
    end_ms: 4_000.0,
};

/// The wall time after a change of a setting by which playback rests, in milliseconds.
const DEADLINE_MS: f64 = 14_000.0;
/// The wall time in which playback skips to the event, in milliseconds.
const SKIP_MS: f64 = 1_200.0;
/// The wall time in which a remainder of the middle is passed.
const REMAINDER_MS: f64 = 100.0;

/// How playback gets to the deciding event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Approach {
    /// Nobody has asked for it, so playback stops there only if it is a violation.
    Unasked,
    /// Playback plays up to it.
    Play,
    /// The run goes there without playing, because the user prefers reduced motion.
    Jump,
}

/// The rest that the last change has asked for. Replays find its instant meanwhile.
#[derive(Clone, Copy, Debug)]
pub struct Rest {
    approach: Approach,
    action: Option<usize>,
    departure: Option<Time>,
    /// For how long the run has played since then.
    played_ms: f64,
    /// For how long the end of the way plays at normal speed.
    end_ms: f64,
    schedule: Schedule,
    has_deadline: bool,
    /// Once playback skips to the event, the value of `played_ms` at which it arrives.
    arrival_ms: Option<f64>,
    reached: Option<Time>,
    /// Whether only a link says where the event is.
    is_unconfirmed: bool,
}

impl Rest {
    /// A rest that is still to come.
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

    /// The same rest, reached by the deadline.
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

    /// Whether playback is on its way, and has a deadline.
    pub fn has_deadline(self) -> bool {
        self.has_deadline && self.is_awaited()
    }

    /// Whether playback skips to the event, to keep the deadline.
    pub fn is_skipping(self) -> bool {
        self.has_deadline() && self.arrival_ms.is_some()
    }

    /// Begins to skip unless there is time for a caption that still needs `reading_ms`. After any
    /// caption but the last, there must also be time to skip.
    pub(super) fn keep_deadline(&mut self, reading_ms: f64, is_last: bool) {
        let needed_ms = reading_ms.max(0.0) + if is_last { 0.0 } else { SKIP_MS };
        if self.has_deadline() && self.played_ms + needed_ms > DEADLINE_MS {
            let arrival_ms = DEADLINE_MS.min(self.played_ms + SKIP_MS);
            self.arrival_ms.get_or_insert(arrival_ms);
        }
    }

    /// While playback skips, how much of the way that is `left` a frame passes.
    pub(super) fn skipped(self, left: Span, frame_ms: f64) -> Option<Span> {
        let later_ms = self.arrival_ms.filter(|_| self.has_deadline())? - self.played_ms;
        if later_ms <= 0.0 {
            return Some(left);
        }
        Some(Span(
            (left.0 as f64 * frame_ms / (frame_ms + later_ms)) as u64,
        ))
    }

    /// The rest at the moment of a link.
    pub const fn of_link(action: Option<usize>, at: Time) -> Self {
        Self {
            reached: Some(at),
            is_unconfirmed: true,
            ..Self::ahead(Approach::Play, action, None)
        }
    }

    /// How playback gets to the deciding event.
    pub const fn approach(self) -> Approach {
        self.approach
    }

    /// The index of the script action that the change has added, if it has.
    pub const fn action(self) -> Option<usize> {
        self.action
    }

    /// Where playback set out, until the deciding event is known or the user has moved.
    pub const fn departure(self) -> Option<Time> {
        self.departure
    }

    /// For how long the run has played towards it, in milliseconds.
    pub const fn played_ms(self) -> f64 {
        self.played_ms
    }

    /// Where playback has come to rest.
    pub(super) const fn reached(self) -> Option<Time> {
        self.reached
    }

    /// Where a link says that the deciding event is, until the replays have confirmed that.
    pub const fn unconfirmed(self) -> Option<Time> {
        if self.is_unconfirmed {
            self.reached
        } else {
            None
        }
    }

    /// Whether it was asked for, and playback has yet to get there.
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

    /// Notes that a story is being told. It is never hurried, so a long one shortens the end instead.
    pub(super) fn note_story(&mut self) {
        let Schedule {
            start_ms,
            middle_ms,
            end_ms,
        } = self.schedule;
        let left_ms = start_ms + middle_ms + end_ms - self.played_ms;
        self.end_ms = left_ms.clamp(end_ms / 2.0, end_ms);
    }

    /// Counts a frame of the way, of which `left` remains. Returns the speed that passes its middle
    /// in time, if `speed` is too slow for that.
    pub(super) fn hurried_speed(&mut self, left: Span, speed: f64, frame_ms: f64) -> Option<f64> {
        self.played_ms += frame_ms;
        let middle = left.0 as f64 - speed * self.end_ms;
        let Schedule {
            start_ms,
            middle_ms,
            ..
        } = self.schedule;
        let needed = middle / (start_ms + middle_ms - self.played_ms).max(REMAINDER_MS);
        (self.played_ms > start_ms && needed > speed).then_some(needed)
    }
}
