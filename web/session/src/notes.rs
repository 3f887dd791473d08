//! Shows the timed notes of a scenario's author during playback.
//!
//! A note belongs to one instant of the run. [`NoteCursor`] follows playback, and decides which
//! note is shown, for how long, and whether it pauses the run. When a visitor edits the scenario,
//! the notes after the change may no longer be true, and [`fitting`] says how many still apply.

use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::scenario::{Note, Scenario};
use std::rc::Rc;

/// The wall time that a reader needs to notice a note, in milliseconds. Each character adds
/// `CHARACTER_MS`.
const NOTICE_MS: f64 = 1_500.0;
const CHARACTER_MS: f64 = 55.0;

/// Returns how many of the notes of `run` come before the run departs from `annotated`, the
/// scenario for which the notes were written.
pub fn fitting(run: &Scenario, annotated: &Scenario) -> usize {
    let notes = &run.commentary.notes;
    if notes.is_empty() || *notes != annotated.commentary.notes {
        return notes.len();
    }
    let setup = |scenario: &Scenario| Scenario {
        script: Vec::new(),
        until: run.until,
        ..scenario.unannotated()
    };
    // A change outside the script can affect the run from its start.
    if setup(run) != setup(annotated) {
        return 0;
    }
    let pairs = run.script.iter().zip(&annotated.script);
    let common_prefix = pairs.take_while(|(one, other)| one == other).count();
    let differing = run.script[common_prefix..]
        .iter()
        .chain(&annotated.script[common_prefix..]);
    let departure = differing.map(|action| action.at).min();
    notes.partition_point(|note| departure.is_none_or(|at| note.at < at))
}

/// Prepares a run for sharing, by removing the notes that no longer fit it.
pub fn for_others(mut run: Rc<Scenario>, annotated: &Scenario) -> Rc<Scenario> {
    let fitting = fitting(&run, annotated);
    if fitting < run.commentary.notes.len() {
        Rc::make_mut(&mut run).commentary.notes.truncate(fitting);
    }
    run
}

/// Prepares a run for an export in `format`. A scenario file belongs to its author and keeps all
/// notes. Other formats keep only the notes that still fit.
pub fn for_export(run: Rc<Scenario>, annotated: &Scenario, format: &str) -> Rc<Scenario> {
    match format {
        "scenario" => run,
        _ => for_others(run, annotated),
    }
}

/// Returns whether the notes narrate the run, and so replace its generated account. A single note
/// that does not pause is only a remark on one moment.
pub fn narrate(notes: &[Note]) -> bool {
    notes.len() > 1 || notes.iter().any(|note| note.pause)
}

/// Returns the notes of one moment, which are shown together.
pub fn at(notes: &[Note], moment: Time) -> impl Iterator<Item = &Note> {
    notes.iter().filter(move |note| note.at == moment)
}

/// Returns the time of the first note after `now`.
#[must_use]
pub fn next(notes: &[Note], now: Time) -> Option<Time> {
    notes.iter().map(|note| note.at).find(|at| *at > now)
}

/// How the user moved through time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Move {
    /// By jumping to a chosen instant.
    Seek,
    /// By stepping from event to event. A note whose time is stepped over is still shown.
    Step,
}

/// Follows the run and chooses the note to show.
#[derive(Clone, Debug, Default)]
pub struct NoteCursor {
    shown: Option<Time>,
    /// The remaining reading time of the shown note, in wall time.
    reading_ms: f64,
    /// The time of the previous update.
    previous: Time,
    moved: Option<Move>,
}

impl NoteCursor {
    /// Returns the time of the note that is shown, if any.
    #[must_use]
    pub const fn shown(&self) -> Option<Time> {
        self.shown
    }

    /// Returns the milliseconds of wall time that must pass before the shown note may be replaced.
    #[must_use]
    pub const fn reading_ms(&self) -> f64 {
        self.reading_ms
    }

    /// Counts wall time towards reading the note.
    pub fn read_for(&mut self, ms: f64) {
        self.reading_ms = (self.reading_ms - ms).max(0.0);
    }

    /// Records a seek or step. A note reached this way never pauses playback.
    pub fn on_move(&mut self, how: Move) {
        (self.shown, self.reading_ms, self.moved) = (None, 0.0, Some(how));
    }

    /// Advances the cursor to `now`, and returns whether playback should pause.
    ///
    /// A note stays for `linger` of simulated time, and at least until there has been time to read
    /// it.
    pub fn update(&mut self, notes: &[Note], now: Time, linger: Span, playing: bool) -> bool {
        let previous = std::mem::replace(&mut self.previous, now);
        let moved = self.moved.take();
        // A move back in time forgets the note that was shown.
        let previously_shown = self.shown.filter(|_| now >= previous);
        let latest = notes.iter().map(|note| note.at).rfind(|at| *at <= now);
        self.shown = latest.filter(|moment| {
            let stays = previously_shown == latest && (self.reading_ms > 0.0 || !playing);
            let stepped_over = moved == Some(Move::Step) && previous < *moment;
            stays || stepped_over || now.since(*moment) <= linger
        });
        let Some(moment) = self.shown.filter(|_| playing) else {
            // While playback is paused, the reader sets the pace.
            self.reading_ms = 0.0;
            return false;
        };
        // Only a note that has just appeared pauses playback or starts its reading time.
        if previously_shown == self.shown {
            return false;
        }
        let pauses = moved.is_none() && moment == now && at(notes, moment).any(|note| note.pause);
        let characters: usize = at(notes, moment).map(|n| n.text.chars().count()).sum();
        self.reading_ms = if pauses {
            0.0
        } else {
            NOTICE_MS + CHARACTER_MS * characters as f64
        };
        pauses
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::playback::{Limits, Playback, PlaybackCommand};
    use crate::session::Session;
    use quorumscope_engine::scenario::Note;
    use quorumscope_engine::scenario::Scenario;

    const FRAME_MS: f64 = 50.0;
    const LINGER: Span = Span(500_000);

    /// Plays at top speed until playback stops; returns the note of each frame, and the instant.
    fn play(document: &str) -> (Vec<Option<Time>>, Time) {
        let scenario = Scenario::parse(document).expect("a scenario");
        let notes = scenario.reached_notes();
        let mut session = Session::open(&scenario);
        session.set_min_end(notes.last().map_or(Time::ZERO, |note| note.at));
        let mut playback = Playback::default();
        let mut cursor = NoteCursor::default();
        playback.apply(PlaybackCommand::OverrideSpeed(20_000.0));
        playback.apply(PlaybackCommand::Play);
        let mut shown = Vec::new();
        while !cursor.update(&notes, session.now(), LINGER, true) && shown.len() < 1_000 {
            shown.push(cursor.shown());
            cursor.read_for(FRAME_MS);
            let rounds = Limits {
                note: next(&notes, session.now()),
                reading_ms: cursor.reading_ms(),
                ..Limits::default()
            };
            if playback
                .play_frame(&mut session, &rounds, FRAME_MS, &mut || true)
                .is_some()
            {
                break;
            }
        }
        (shown, session.now())
    }

    #[test]
    fn each_of_two_close_notes_has_its_reading_time_at_top_speed() {
        let (shown, _) = play(
            r#"{ "notes": [{ "at_ms": 10, "text": "The first of two." },
                { "at_ms": 11, "text": "The second." }, { "at_ms": 300, "text": "The last." }] }"#,
        );
        for at in [Time(10_000), Time(11_000)] {
            let frames = shown.iter().filter(|note| **note == Some(at)).count();
            assert!(frames as f64 * FRAME_MS >= NOTICE_MS, "{at}: {frames}");
        }
    }

    #[test]
    fn a_note_after_the_last_event_or_the_time_limit_is_reached() {
        let at = |ms| {
            play(&format!(
                r#"{{ "notes": [{{ "at_ms": {ms}, "text": "x", "pause": true }}] }}"#
            ))
            .1
        };
        assert_eq!(at(15_000), Time(15_000_000));
        assert_eq!(at(50_000), Scenario::default().until);
    }

    #[test]
    fn a_step_shows_a_note_that_it_passes_and_a_seek_only_a_recent_one() {
        let notes = [Note::new(Time(1_000), "x", true)];
        let after = |how, now| {
            let mut cursor = NoteCursor::default();
            cursor.on_move(how);
            assert!(!cursor.update(&notes, Time(now), LINGER, true));
            cursor.shown()
        };
        assert_eq!(after(Move::Seek, 1_000), Some(Time(1_000)));
        assert_eq!(after(Move::Seek, 9_000_000), None);
        assert_eq!(after(Move::Step, 9_000_000), Some(Time(1_000)));
    }
}
