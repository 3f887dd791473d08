//! Applies the actions that move through the run without changing it: playing, pausing, stepping
//! and seeking.
//!
//! A long seek may not finish within one action. The session then stays busy, and continues in the
//! following frames.

use super::narration::notes;
use super::{LOOK_AHEAD_MS, State};
use crate::action::Navigation;
use quorumscope_session::notes::Move;
use quorumscope_session::playback::{Pause, PlaybackCommand};

use quorumscope_engine::base::time::Time;
use quorumscope_session::step::StepDirection;

impl State {
    /// Moves to another instant, or plays or pauses.
    pub(crate) fn navigate(&mut self, navigation: &Navigation) {
        let is_step = matches!(navigation, Navigation::Step(..) | Navigation::GoTo(_));
        let plays_afterwards = match navigation {
            Navigation::Toggle => !self.playback.is_playing(),
            Navigation::Seek(_) | Navigation::Tenth(_) | Navigation::Restart => {
                self.playback.is_playing()
            }
            Navigation::Step(..)
            | Navigation::PauseAt(_)
            | Navigation::GoTo(_)
            | Navigation::End => false,
            Navigation::DropEventLog => true,
        };
        // Tell playback, the announcer, the clicker and the notes about the move, before making it.
        self.playback.apply(PlaybackCommand::Moved { is_step });
        match navigation {
            Navigation::End => self.narration.announcer.await_result(),
            _ => self.narration.announcer.unpin(),
        }
        self.ui.selection.sign = None;
        self.track.features.clicker.leave();
        match navigation {
            Navigation::Toggle | Navigation::DropEventLog => {}
            Navigation::Step(..) => self.narration.notes.cursor.on_move(Move::Step),
            _ => {
                self.narration.notes.cursor.on_move(Move::Seek);
                self.ui.timeline.hovered = None;
            }
        }
        match *navigation {
            // Pressing Play at the end starts the run again.
            Navigation::Toggle if plays_afterwards && self.is_played_out() => {
                self.track.session.seek(Time::ZERO);
            }
            Navigation::Toggle => {}
            Navigation::Step(unit, direction, count) => {
                // After the last event, only notes are left to step to.
                let ended =
                    direction == StepDirection::Forward && self.track.session.due().is_none();
                match notes::next_note(self) {
                    Some(at) if ended => self.track.session.seek(at),
                    _ => self.track.session.step(unit, direction, count),
                }
            }
            Navigation::Seek(at) | Navigation::PauseAt(at) => self.track.session.seek(at),
            Navigation::GoTo(event) => self.track.session.go_to(event),
            Navigation::Tenth(tenth) => {
                let at = self.timeline().time_at(f64::from(tenth) / 10.0);
                self.track.session.seek(at);
            }
            // The first press goes to where the run begins to repeat itself. From there, it goes to
            // the time limit.
            Navigation::End => {
                let now = self.track.session.now();
                let until = self.track.scenario.until;
                let steady_since = self
                    .track
                    .steady_since()
                    .filter(|steady_since| now < *steady_since);
                self.track.session.seek(steady_since.unwrap_or(until));
            }
            Navigation::Restart => self.track.session.seek(Time::ZERO),
            Navigation::DropEventLog => {
                self.track.session.free_memory();
            }
        }
        let deadline = self.deadline(LOOK_AHEAD_MS);
        self.track.session.continue_move(&mut || !deadline.passed());
        let is_over = matches!(navigation, Navigation::End) || self.has_reached(Time::NEVER);
        let reason = if is_over { Pause::Moment } else { Pause::User };
        self.playback.apply(if plays_afterwards {
            PlaybackCommand::Play
        } else {
            PlaybackCommand::Pause(reason)
        });
    }

    /// Returns whether nothing is left to play, because the run has ended or only repeats itself.
    fn is_played_out(&self) -> bool {
        let session = &self.track.session;
        let is_steady = self
            .track
            .steady_since()
            .is_some_and(|at| session.now() >= at);
        is_steady || session.due().is_none() && notes::next_note(self).is_none()
    }

    /// Returns whether playback has reached `at`, or cannot advance further.
    pub(crate) fn has_reached(&self, at: Time) -> bool {
        let session = &self.track.session;
        !session.busy()
            && (session.now() >= at || self.is_played_out() || session.is_out_of_memory())
    }
}
