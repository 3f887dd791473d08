//! Maps wall time to simulated time.
//!
//! In each frame, the [`Clock`] says how far the run should advance. At the steady pace, simulated
//! time passes at a fixed speed, except that long idle intervals are fast-forwarded and that
//! playback waits until a caption has been read. At the event-by-event pace, every gap between two
//! events takes the same wall time.

use quorumscope_engine::base::time::Time;

/// How wall time maps to simulated time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pace {
    /// A number of simulated milliseconds each second.
    Steady,
    /// The same wall time for each event, however close or far apart they are.
    Events,
}

/// The slowest and fastest speed, in simulated milliseconds for each second.
pub const SPEEDS: (f64, f64) = (0.5, 20_000.0);
/// The slowest and fastest rate, in events for each second.
pub const RATES: (f64, f64) = (0.5, 60.0);
/// Caps a frame's wall time, so that a slow frame or a hidden tab does not make playback jump.
const MAX_FRAME_MS: f64 = 60.0;
/// The cap on a frame's wall time while the visitor waits for a result. With [`MAX_FRAME_MS`], a
/// slow device would make the wait several times longer.
const MAX_PUNCTUAL_FRAME_MS: f64 = 1_000.0;
/// The most wall time that an idle interval takes at a steady pace.
const MAX_IDLE_MS: f64 = 800.0;

/// The playback speed, and the progress that is left over from the last frame.
#[derive(Clone, Debug)]
pub(super) struct Clock {
    pub(super) pace: Pace,
    speed: f64,
    rate: f64,
    is_suspended: bool,
    /// The wall time of the previous frame, in milliseconds.
    last_frame: Option<f64>,
    /// The fraction of a simulated microsecond that the previous frame left over.
    carry: f64,
    interval: Option<EventInterval>,
    /// The end of the idle period being fast-forwarded, and the speed.
    fast_forward: Option<(Time, f64)>,
    /// A higher speed, for a stretch that is passed over.
    skip_speed: Option<f64>,
    /// The speed that spreads a simulated wait evenly over the wall time of its caption.
    glide: Option<f64>,
    /// The caption that playback must not outrun.
    pub(super) wait: Option<Wait>,
}

/// A wait that gives the visitor time to read a caption. Messages keep their speed before and after
/// the wait, so that it does not disguise their latency.
#[derive(Clone, Copy, Debug)]
pub struct Wait {
    /// The instant at which playback waits.
    pub at: Time,
    /// The instant at which the caption ends. No frame passes this instant, so that no step is
    /// missed.
    pub end: Time,
    /// The wall time that the caption still needs, in milliseconds.
    pub ms: f64,
    /// How time passes while the caption is shown.
    pub tempo: Tempo,
    /// The part of `ms` in which the picture stands still, because a ring of votes has just closed.
    pub hold_ms: f64,
}

/// How time passes under a caption.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tempo {
    /// At the normal speed, or faster on a long way to a rest.
    #[default]
    Step,
    /// Always at the normal speed. A beat, which is one step in the story of a failure, is never
    /// hurried.
    Beat,
    /// Evenly over the caption's wall time, however long or short the simulated interval is, so
    /// that the visitor sees timers run out.
    Wait,
}

impl Wait {
    /// Counts a frame towards the caption's wall time, and returns the latest instant that the
    /// frame may reach from `now`.
    ///
    /// If playing on at `speed` leaves enough time for the caption, the limit is the caption's end.
    /// Otherwise playback eases towards the instant at which it waits.
    fn limit(&mut self, now: Time, frame_ms: f64, speed: f64) -> Time {
        /// The approximate wall time over which playback slows down, in milliseconds.
        const EASING_MS: f64 = 120.0;
        self.ms -= frame_ms;
        if self.ms * speed <= self.end.since(now).0 as f64 {
            return self.end;
        }
        let eased_fraction = (frame_ms / EASING_MS).min(1.0);
        Time(now.0 + (self.at.since(now).0 as f64 * eased_fraction) as u64)
    }
}

/// The progress from one event to the next, in the event-by-event pace.
#[derive(Clone, Copy, Debug)]
struct EventInterval {
    from: Time,
    to: Time,
    progress: f64,
}

impl Default for Clock {
    fn default() -> Self {
        Self {
            pace: Pace::Steady,
            speed: 40.0,
            rate: 4.0,
            is_suspended: false,
            last_frame: None,
            carry: 0.0,
            interval: None,
            fast_forward: None,
            skip_speed: None,
            glide: None,
            wait: None,
        }
    }
}

impl Clock {
    /// Returns the speed, in simulated milliseconds per second.
    pub(super) fn speed(&self) -> f64 {
        self.speed
    }

    /// Returns the rate, in events per second.
    pub(super) fn rate(&self) -> f64 {
        self.rate
    }

    /// Sets the speed, clamped to [`SPEEDS`].
    pub(super) fn set_speed(&mut self, speed: f64) {
        if speed.is_finite() {
            self.speed = speed.clamp(SPEEDS.0, SPEEDS.1);
        }
    }

    /// Sets the events per second, clamped to [`RATES`].
    pub(super) fn set_rate(&mut self, rate: f64) {
        if rate.is_finite() {
            self.rate = rate.clamp(RATES.0, RATES.1);
        }
    }

    /// Multiplies or divides the speed by 1.5.
    pub(super) fn step_speed(&mut self, faster: bool) {
        let factor = if faster { 1.5 } else { 1.0 / 1.5 };
        match self.pace {
            Pace::Steady => self.set_speed(self.speed * factor),
            Pace::Events => self.set_rate(self.rate * factor),
        }
    }

    pub(super) fn set_pace(&mut self, pace: Pace) {
        self.pace = pace;
        self.reset_progress();
    }

    /// Drops the fractional progress after a seek.
    pub(super) fn reset_progress(&mut self) {
        self.carry = 0.0;
        self.interval = None;
        (self.fast_forward, self.glide) = (None, None);
    }

    /// Sets a speed that temporarily replaces the steady speed. `None` restores the steady speed.
    /// The event-by-event pace ignores this.
    pub(super) fn set_skip_speed(&mut self, speed: Option<f64>) {
        self.skip_speed = if self.pace == Pace::Steady {
            speed
        } else {
            None
        };
    }

    /// Returns whether a long stretch is being passed over.
    pub(super) const fn has_skip_speed(&self) -> bool {
        self.skip_speed.is_some()
    }

    /// Returns whether an idle interval or a long stretch is being fast-forwarded.
    pub(super) fn is_fast_forwarding(&self) -> bool {
        let is_compressed = self.glide.is_some_and(|glide| glide > 1.5 * self.speed);
        self.fast_forward.is_some() || self.skip_speed.is_some() || is_compressed
    }

    /// Stops the clock while nobody sees the run, or starts it again. Suspension does not count as
    /// a pause.
    pub(super) fn set_suspended(&mut self, is_suspended: bool) {
        self.is_suspended = is_suspended;
        if is_suspended {
            self.last_frame = None;
        }
    }

    pub(super) const fn is_suspended(&self) -> bool {
        self.is_suspended
    }

    /// Begins a frame, and returns the capped wall time since the last frame, in milliseconds. If
    /// `is_punctual` is true, the cap is higher, so that playback jumps instead of falling behind.
    pub(super) fn frame(&mut self, wall_ms: f64, is_punctual: bool) -> f64 {
        let elapsed_ms = self
            .last_frame
            .map_or(0.0, |last_wall_ms| wall_ms - last_wall_ms);
        self.last_frame = (!self.is_suspended).then_some(wall_ms);
        let max_ms = if is_punctual {
            MAX_PUNCTUAL_FRAME_MS
        } else {
            MAX_FRAME_MS
        };
        elapsed_ms.clamp(0.0, max_ms)
    }

    /// Returns the current speed, in simulated microseconds per millisecond of wall time.
    pub(super) fn micros_per_ms(&self) -> f64 {
        match (self.pace, self.interval) {
            (Pace::Events, Some(interval)) => {
                interval.to.since(interval.from).0.max(1) as f64 * self.rate / 1000.0
            }
            _ => (self
                .glide
                .or(self.skip_speed)
                .or(self.fast_forward.map(|idle| idle.1)))
            .unwrap_or(self.speed),
        }
    }

    /// Returns the simulated time that the run should reach after `frame_ms` of wall time.
    ///
    /// `due` is the time of the next event, and `is_idle` returns whether no message is moving.
    pub(super) fn advance(
        &mut self,
        frame_ms: f64,
        now: Time,
        due: Option<Time>,
        is_idle: &dyn Fn() -> bool,
    ) -> Time {
        self.glide = None;
        match self.pace {
            Pace::Steady => {
                // The picture stands still during a hold, which counts towards the caption's time.
                if let Some(wait) = self.wait.as_mut().filter(|wait| wait.hold_ms > 0.0) {
                    wait.hold_ms -= frame_ms;
                    wait.ms -= frame_ms;
                    return now;
                }
                // Spread the remaining simulated time of the caption evenly over its remaining wall
                // time.
                if let Some(wait) = self
                    .wait
                    .as_mut()
                    .filter(|wait| wait.tempo == Tempo::Wait && now < wait.end)
                {
                    let end = wait.end;
                    let remaining_ms = wait.ms.max(frame_ms).max(1.0);
                    wait.ms -= frame_ms;
                    (self.glide, self.fast_forward) =
                        (Some(end.since(now).0 as f64 / remaining_ms), None);
                    return if remaining_ms <= frame_ms {
                        end
                    } else {
                        self.by_time(frame_ms, now).min(end)
                    };
                }
                match self.skip_speed {
                    Some(_) => self.fast_forward = None,
                    None => self.detect_idle(now, due, is_idle),
                }
                let target = self.by_time(frame_ms, now);
                let speed = self.micros_per_ms();
                let wait = self.wait.as_mut().filter(|wait| now < wait.end);
                wait.map_or(target, |wait| target.min(wait.limit(now, frame_ms, speed)))
            }
            Pace::Events => self.by_events(frame_ms, now, due),
        }
    }

    /// Advances at the current speed, but not beyond the end of an idle interval that is being
    /// fast-forwarded.
    fn by_time(&mut self, frame_ms: f64, now: Time) -> Time {
        // A speed in ms/s equals the same number in µs/ms.
        let micros = frame_ms * self.micros_per_ms() + self.carry;
        let whole_micros = micros.floor();
        self.carry = micros - whole_micros;
        let target = Time(now.0.saturating_add(whole_micros as u64));
        self.fast_forward.map_or(target, |(end, _)| target.min(end))
    }

    /// Starts fast-forwarding if no message is moving and the next event is more than `MAX_IDLE_MS`
    /// of wall time away.
    fn detect_idle(&mut self, now: Time, due: Option<Time>, is_idle: &dyn Fn() -> bool) {
        // A fast-forward that is under way keeps its speed until the event.
        if self
            .fast_forward
            .is_some_and(|(end, _)| due == Some(end) && now < end)
        {
            return;
        }
        let due_and_speed = due.map(|due| (due, due.since(now).0 as f64 / MAX_IDLE_MS));
        self.fast_forward = due_and_speed.filter(|(_, speed)| *speed > self.speed && is_idle());
    }

    /// Advances towards the next event, so that every gap between two events takes the same wall
    /// time.
    fn by_events(&mut self, frame_ms: f64, now: Time, due: Option<Time>) -> Time {
        let Some(due) = due else {
            return now;
        };
        // Continue the interval of the last frame, unless the next event has changed or the run has
        // moved back.
        let mut interval = match self.interval {
            Some(interval) if interval.to == due && interval.from <= now => interval,
            _ => EventInterval {
                from: now,
                to: due,
                progress: 0.0,
            },
        };
        interval.progress += frame_ms * self.rate / 1000.0;
        if interval.progress >= 1.0 {
            self.interval = None;
            return due;
        }
        self.interval = Some(interval);
        let length = interval.to.since(interval.from).0 as f64;
        Time(interval.from.0 + (length * interval.progress) as u64)
    }
}

/// Maps a value in `range` to a position from 0 to 1000 on a logarithmic slider.
#[must_use]
pub fn to_slider(value: f64, range: (f64, f64)) -> f64 {
    (1000.0 * libm::log(value / range.0) / libm::log(range.1 / range.0)).clamp(0.0, 1000.0)
}

/// Maps a slider position back to a value, rounded to two significant digits. This is the inverse
/// of [`to_slider`].
#[must_use]
pub fn from_slider(position: f64, range: (f64, f64)) -> f64 {
    let value = range.0 * libm::pow(range.1 / range.0, position.clamp(0.0, 1000.0) / 1000.0);
    // The place value of the second significant digit.
    let unit = libm::pow(10.0, libm::log10(value).floor() - 1.0);
    (value / unit).round() * unit
}

/// Formats a speed with at most three significant digits and no trailing zeros.
#[must_use]
pub fn format_speed(value: f64) -> String {
    let digits = match value {
        100.0.. => 0,
        10.0.. => 1,
        1.0.. => 2,
        _ => 3,
    };
    let text = format!("{value:.digits$}");
    if text.contains('.') {
        text.trim_end_matches('0').trim_end_matches('.').into()
    } else {
        text
    }
}

#[cfg(test)]
mod tests;
