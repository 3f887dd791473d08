//! Advances a run by one animation frame, within the frame's time budget.
//!
//! The clock proposes how far the frame should go. The caller's [`Limits`] then cut this short
//! wherever something must be seen first, such as an author's note, a lesson's halt or a rest (the
//! automatic pause at the event that decides the outcome).

use super::{Pause, Playback, Rest, Tempo};
use crate::session::Session;
use quorumscope_engine::base::time::{Span, Time};

/// Where playback loops or stops.
#[derive(Clone, Copy, Debug, Default)]
pub struct Limits {
    /// The start and end of the played range, where given.
    pub range: (Option<Time>, Option<Time>),

    /// Whether the user is unable to choose a Byzantine node's messages, so that playback does not
    /// pause for a choice.
    pub read_only: bool,
    /// Whether playback must leave the run alone, because a figure moves the run itself, or the
    /// run's story is not known yet.
    pub is_held: bool,
    /// The instant from which there are only periodic messages. Playback ends there.
    pub steady_from: Option<Time>,
    /// The instant at which a lesson pauses playback.
    pub halt: Option<Time>,
    /// The time of the deciding event, if that event is known and lies ahead.
    pub rest: Option<Time>,
    /// The time of the author's next note. The note counts as an event, and no frame goes past it.
    pub note: Option<Time>,
    /// The current note's remaining reading time, which delays the next note or loop restart.
    pub reading_ms: f64,
    /// The time of the last beat (step) in the story of a failure, which counts as an event.
    pub beat: Option<Time>,
    /// The next event of the other runs that share this clock.
    pub others_due: Option<Time>,
    /// Whether the other runs have messages in flight, so that no time may be skipped.
    pub others_have_traffic: bool,
}

impl Limits {
    /// Returns whether only periodic messages remain at `now`.
    fn is_steady(&self, now: Time) -> bool {
        self.steady_from
            .is_some_and(|steady_from| now >= steady_from)
    }

    /// Returns the latest simulated time that this frame may reach. Playback slows down so that the
    /// author's next note does not appear before the current note has been read.
    fn note_limit(&self, now: Time, elapsed_ms: f64) -> Option<Time> {
        let note = self.note?;
        if self.reading_ms <= elapsed_ms {
            return Some(note);
        }
        let micros = note.since(now).0 as f64 * elapsed_ms / self.reading_ms;
        Some(Time(now.0 + micros as u64))
    }

    /// Returns whether playback should jump back to the start of its loop, because the played range
    /// or the run has ended.
    fn should_restart(&self, now: Time, due: Option<Time>, is_looping: bool) -> bool {
        let has_loop = is_looping || self.range != (None, None);
        let ended = due.is_none() || self.is_steady(now);
        self.range.1.is_some_and(|to| now >= to) || ended && has_loop
    }
}

impl Playback {
    /// Begins a frame at the wall time `wall_ms`. Returns the milliseconds of wall time that the
    /// frame plays.
    pub fn begin_frame(&mut self, wall_ms: f64) -> f64 {
        let is_awaited = self.is_advancing() && self.rest.is_some_and(Rest::is_awaited);
        // No frames come while playback stands still, so a long gap before the first frame does not
        // mean that the device is slow.
        let is_punctual = is_awaited && self.was_awaited;
        self.was_awaited = is_awaited;
        self.frame_ms = self.clock.frame(wall_ms, is_punctual);
        self.frame_ms
    }

    /// Begins to skip to the deciding `event`, unless the deadline leaves `reading_ms` for the caption.
    pub(super) fn keep_deadline(&mut self, event: Time, reading_ms: f64) {
        let is_last = self.clock.wait.is_some_and(|wait| wait.end >= event);
        if self.has_deadline()
            && let Some(rest) = &mut self.rest
        {
            rest.keep_deadline(reading_ms, is_last);
        }
    }

    /// Returns where this frame ends if playback is skipping to the deciding event, or `None` while
    /// there is still time to play normally.
    fn skip(&mut self, now: Time, event: Option<Time>, elapsed: f64) -> Option<Time> {
        let event = event?;
        // A caption that has begun may stay for as long as any time is left before the deadline.
        self.keep_deadline(event, 0.0);
        let skipped = self.rest?.skipped(event.since(now), elapsed)?;
        self.clock
            .set_skip_speed(Some(skipped.0 as f64 / elapsed.max(1.0)));
        Some(now + skipped)
    }

    /// Sets this frame's speed on the way to a rest, which is `left` of simulated time away.
    /// Playback does not hurry if the user has chosen the speed, or while a caption tells the story
    /// of a failure.
    fn approach_rest(&mut self, left: Span, elapsed: f64) {
        let is_telling_story = self
            .clock
            .wait
            .is_some_and(|wait| wait.tempo != Tempo::Step);
        let mut hurried_speed = None;
        if self.is_playing()
            && let Some(rest) = &mut self.rest
        {
            if is_telling_story {
                rest.note_story();
            }
            hurried_speed = rest
                .hurried_speed(left, self.clock.speed(), elapsed)
                .filter(|_| rest.is_awaited());
        }
        self.clock
            .set_skip_speed(if self.is_speed_chosen() || is_telling_story {
                None
            } else {
                hurried_speed
            });
    }

    /// Plays a frame of `elapsed` milliseconds, or continues a pending seek while `has_time` allows.
    /// Returns the reason if the caller is to pause.
    pub fn play_frame(
        &mut self,
        session: &mut Session,
        limits: &Limits,
        elapsed: f64,
        has_time: &mut dyn FnMut() -> bool,
    ) -> Option<Pause> {
        self.approach_rest(
            limits.rest.map_or(Span::ZERO, |at| at.since(session.now())),
            elapsed,
        );
        if session.busy() {
            session.continue_move(has_time);
            return None;
        }
        if !self.is_advancing() || limits.is_held {
            return None;
        }
        let now = session.now();
        let due = session.due();
        // Notes, beats and the events of the other runs count as events of this run.
        let [others_due, beat] =
            [limits.others_due, limits.beat].map(|time| time.filter(|at| now < *at));
        let due = [due, limits.note, others_due, beat]
            .into_iter()
            .flatten()
            .min();
        let is_idle = || !limits.others_have_traffic && !session.has_moving_messages();
        let until = match self.skip(now, limits.rest, elapsed) {
            Some(until) => until,
            None => self.clock.advance(elapsed, now, due, &is_idle),
        };
        if limits.should_restart(now, due, self.is_looping) {
            if limits.reading_ms > 0.0 {
                return None;
            }
            session.seek(limits.range.0.unwrap_or(Time::ZERO));
            session.continue_move(has_time);
            return None;
        }
        // Cut the frame short at the nearest limit.
        let ahead = |at: &Time| now < *at;
        let halt = limits.halt.or(limits.rest);
        let stops = [
            limits.range.1,
            limits.steady_from.filter(ahead),
            halt.filter(ahead),
            limits.note_limit(now, elapsed),
        ];
        let until = stops.into_iter().flatten().fold(until, Time::min);
        // The session returns true if it has stopped for the user's choice of a Byzantine node's
        // messages.
        if session.advance(until, has_time) {
            return (!limits.read_only).then_some(Pause::Choice);
        }
        let now = session.now();
        let is_over = due.is_none() || session.is_out_of_memory() || limits.is_steady(now);
        let reason = if limits.rest.is_some() {
            Pause::Rest(now)
        } else {
            Pause::Automatic
        };
        (is_over || halt.is_some_and(|at| now >= at)).then_some(reason)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::playback::PlaybackCommand;
    use quorumscope_engine::scenario::Scenario;

    fn frames(limits: &Limits, frames: usize) -> (Session, Vec<Option<Pause>>) {
        play(Playback::default(), limits, frames)
    }

    fn play(
        mut playback: Playback,
        limits: &Limits,
        frames: usize,
    ) -> (Session, Vec<Option<Pause>>) {
        let mut session = Session::open(&Scenario::default());
        playback.apply(PlaybackCommand::OverrideSpeed(20_000.0));
        playback.apply(PlaybackCommand::Play);
        let mut frame = || playback.play_frame(&mut session, limits, 50.0, &mut || true);
        let stops = (0..frames).map(|_| frame()).collect();
        (session, stops)
    }

    #[test]
    fn playback_ends_or_loops() {
        let (session, stops) = frames(&Limits::default(), 400);
        assert_eq!(stops.last(), Some(&Some(Pause::Automatic)));
        assert!(session.now() > Time::ZERO);
        let mut looping = Playback::default();
        looping.apply(PlaybackCommand::Loop(true));
        let (_, stops) = play(looping, &Limits::default(), 400);
        assert!(stops.iter().all(Option::is_none));
    }

    #[test]
    fn a_run_ends_where_only_repeats_are_left() {
        let steady_from = Some(Time(300_000));
        let limits = Limits {
            steady_from,
            ..Limits::default()
        };
        let (session, stops) = frames(&limits, 1);
        assert_eq!(stops, [Some(Pause::Automatic)]);
        assert_eq!(session.now(), Time(300_000));
        assert!(session.due().is_some(), "there would be more");
    }

    #[test]
    fn playback_halts_once_and_resumes() {
        let halt = Some(Time(60_000));
        let limits = Limits {
            halt,
            ..Limits::default()
        };
        let (session, stops) = frames(&limits, 1);
        assert_eq!(
            (session.now(), stops[0]),
            (Time(60_000), Some(Pause::Automatic))
        );
    }

    #[test]
    fn a_loop_stays_in_its_range() {
        let range = (Some(Time(20_000)), Some(Time(60_000)));
        for count in 1..20 {
            let (session, _) = frames(
                &Limits {
                    range,
                    ..Limits::default()
                },
                count,
            );
            assert!(session.now() <= Time(60_000), "{count}");
        }
    }
}
