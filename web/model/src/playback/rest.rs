//! The way to the deciding event, on which playback comes to rest after a change.

use quorumscope_engine::base::time::{Span, Time};

/// If the event is far, playback shows the start and the end of the way at normal speed, and passes
/// quickly over the middle. These are the three durations, in milliseconds of wall time.
const START_MS: f64 = 8_000.0;
const MIDDLE_MS: f64 = 2_500.0;
const END_MS: f64 = 8_000.0;
/// The wall time in which a remainder of the middle is passed.
const REMAINDER_MS: f64 = 100.0;

/// How playback gets to the deciding event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Approach {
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
    reached: Option<Time>,
    /// Whether only a link says where the event is.
    is_unconfirmed: bool,
}

impl Rest {
    /// A rest that is still to come.
    pub(crate) const fn ahead(
        approach: Approach,
        action: Option<usize>,
        departure: Option<Time>,
    ) -> Self {
        Self {
            approach,
            action,
            departure,
            played_ms: 0.0,
            end_ms: END_MS,
            reached: None,
            is_unconfirmed: false,
        }
    }

    /// The rest at the moment of a link.
    pub(crate) const fn of_link(action: Option<usize>, at: Time) -> Self {
        Self {
            reached: Some(at),
            is_unconfirmed: true,
            ..Self::ahead(Approach::Play, action, None)
        }
    }

    pub(crate) const fn approach(self) -> Approach {
        self.approach
    }

    /// The index of the script action that the change has added, if it has.
    pub(crate) const fn action(self) -> Option<usize> {
        self.action
    }

    /// Where playback set out, until the deciding event is known or the user has moved.
    pub(crate) const fn departure(self) -> Option<Time> {
        self.departure
    }

    /// For how long the run has played towards it, in milliseconds.
    pub(crate) const fn played_ms(self) -> f64 {
        self.played_ms
    }

    /// Where playback has come to rest.
    pub(super) const fn reached(self) -> Option<Time> {
        self.reached
    }

    /// Where a link says that the deciding event is, until the replays have confirmed that.
    pub(crate) const fn unconfirmed(self) -> Option<Time> {
        if self.is_unconfirmed {
            self.reached
        } else {
            None
        }
    }

    /// Whether it was asked for, and playback has yet to get there.
    pub(crate) fn is_awaited(self) -> bool {
        self.approach != Approach::Unasked && self.reached.is_none()
    }

    pub(super) const fn reach(&mut self, at: Time) {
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
        let left_ms = START_MS + MIDDLE_MS + END_MS - self.played_ms;
        self.end_ms = left_ms.clamp(END_MS / 2.0, END_MS);
    }

    /// Counts a frame of the way, of which `left` remains. Returns the speed that passes its middle
    /// in time, if `speed` is too slow for that.
    pub(super) fn hurried_speed(&mut self, left: Span, speed: f64, frame_ms: f64) -> Option<f64> {
        self.played_ms += frame_ms;
        let middle = left.0 as f64 - speed * self.end_ms;
        let needed = middle / (START_MS + MIDDLE_MS - self.played_ms).max(REMAINDER_MS);
        (self.played_ms > START_MS && needed > speed).then_some(needed)
    }
}
