//! Defines the commands that change playback, and applies them.

use super::{Pace, Pause, Playback, Rest, Wait};
use crate::step::StepDirection;
use quorumscope_engine::base::time::Time;

/// A change of the playback speed.
#[derive(Clone, Copy, Debug)]
pub enum Pacing {
    /// Simulated milliseconds per second.
    Speed(f64),
    /// Events per second.
    Rate(f64),
    /// Makes playback one step faster or slower.
    StepSpeed(StepDirection),
    /// Paces by time or by events.
    SetPace(Pace),
    /// Toggles between pacing by time and by events.
    TogglePace,
}

/// A change of playback.
#[derive(Clone, Copy, Debug)]
pub enum PlaybackCommand {
    /// Starts or continues playback.
    Play,
    /// Pauses for a reason.
    Pause(Pause),
    /// Continues playback, but only if it is paused for this reason.
    Resume(Pause),
    /// Stops the clock while nobody sees the run, or starts it again. Suspension does not count as
    /// a pause.
    Suspend(bool),
    /// Sets whether the run restarts at its end.
    Loop(bool),
    /// Reports that the run has been moved to another instant, which ends the approach to a rest.
    Moved {
        /// Whether the move was a step to an event, and not a seek.
        is_step: bool,
    },
    /// Applies the user's choice of a speed. From then on, the page does not fit the speed to the
    /// run.
    Choose(Pacing),
    /// Applies the pace and the rate of a link, without marking the speed as chosen.
    RestorePace(Pace, f64),
    /// Sets the speed that fits the run, unless one was chosen.
    FitSpeed(f64),
    /// Sets the speed of a lesson's step, even if another was chosen.
    OverrideSpeed(f64),
    /// Lets the page fit the speed again.
    ForgetSpeed,
    /// Sets the caption that playback must not outrun.
    WaitFor(Option<Wait>),
    /// Replaces the rest (the automatic pause at the deciding event), after the run has changed or
    /// was requested again.
    ExpectRest(Option<Rest>),
    /// Skips to the deciding event, which is at this instant, if the caption would miss the deadline.
    KeepDeadline(Time),
    /// Reports that the deciding event is known. No jump is pending any more, and the rest of a
    /// link is confirmed.
    SettleRest,
    /// Forgets everything but the user's choices, before another workspace takes the stage.
    Reset,
}

impl Playback {
    /// Applies a command.
    pub fn apply(&mut self, command: PlaybackCommand) {
        match command {
            PlaybackCommand::Play => self.set_pause(None),
            PlaybackCommand::Pause(reason) => self.pause_for(reason),
            PlaybackCommand::Resume(reason) if self.pause == Some(reason) => self.set_pause(None),
            PlaybackCommand::Suspend(on) => self.clock.set_suspended(on),
            PlaybackCommand::Loop(on) => self.is_looping = on,
            PlaybackCommand::Moved { is_step } => {
                self.has_stepped = is_step;
                self.moves = self.moves.wrapping_add(1);
                self.rest = self
                    .rest
                    .map(|rest| rest.without_departure().without_deadline());
                self.clock.reset_progress();
            }
            PlaybackCommand::Choose(pacing) => self.choose(pacing),
            PlaybackCommand::RestorePace(pace, rate) => {
                self.clock.set_pace(pace);
                self.clock.set_rate(rate);
            }
            PlaybackCommand::FitSpeed(speed) if !self.is_speed_chosen() => {
                self.clock.set_speed(speed);
            }
            PlaybackCommand::OverrideSpeed(speed) => self.clock.set_speed(speed),
            PlaybackCommand::ForgetSpeed => self.chosen_speed = None,
            PlaybackCommand::WaitFor(wait) => self.clock.wait = wait,
            PlaybackCommand::ExpectRest(rest) => {
                self.rest = rest;
                self.clock.reset_progress();
            }
            PlaybackCommand::KeepDeadline(event) => {
                self.keep_deadline(event, self.clock.wait.map_or(0.0, |wait| wait.ms));
            }
            PlaybackCommand::SettleRest => self.rest = self.rest.map(Rest::settled),
            PlaybackCommand::Reset => self.reset(),
            PlaybackCommand::Resume(_) | PlaybackCommand::FitSpeed(_) => {}
        }
    }

    fn set_pause(&mut self, pause: Option<Pause>) {
        self.pause = pause;
        self.clock.reset_progress();
    }

    /// Pauses for `reason`. If playback is already paused, the earlier reason may take precedence.
    fn pause_for(&mut self, reason: Pause) {
        let keeps_reason = match reason {
            // Closing the menu must not start a run that stood still before.
            Pause::Menu => !self.is_playing(),
            // An existing reason is more specific and is kept, except for the menu, whose closing
            // would resume the run.
            Pause::Automatic => self.pause.is_some_and(|pause| pause != Pause::Menu),
            _ => false,
        };
        if !keeps_reason {
            self.set_pause(Some(reason));
        }
        if let (Pause::Rest(at), Some(rest)) = (reason, &mut self.rest) {
            rest.reach(at);
        }
        if reason == Pause::User {
            self.rest = self.rest.map(Rest::without_deadline);
        }
    }

    /// Applies the user's change of the pacing, and remembers that the speed was chosen.
    fn choose(&mut self, pacing: Pacing) {
        let clock = &mut self.clock;
        match pacing {
            Pacing::Speed(speed) => clock.set_speed(speed),
            Pacing::Rate(rate) => clock.set_rate(rate),
            Pacing::StepSpeed(direction) => clock.step_speed(direction == StepDirection::Forward),
            Pacing::SetPace(pace) => clock.set_pace(pace),
            Pacing::TogglePace => clock.set_pace(match clock.pace {
                Pace::Steady => Pace::Events,
                Pace::Events => Pace::Steady,
            }),
        }
        self.chosen_speed = Some(clock.speed());
    }

    fn reset(&mut self) {
        self.set_pause(Some(Pause::Automatic));
        self.has_stepped = false;
        self.rest = None;
        self.clock.wait = None;
        self.clock.set_skip_speed(None);
        if let Some(speed) = self.chosen_speed {
            self.clock.set_speed(speed);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::PlaybackCommand::{Choose, FitSpeed, OverrideSpeed, Play, Reset, Resume};
    use super::*;

    fn after(commands: &[PlaybackCommand]) -> Playback {
        let mut playback = Playback::default();
        for command in commands {
            playback.apply(*command);
        }
        playback
    }

    #[test]
    fn closing_the_menu_ends_only_its_own_pause() {
        let open = PlaybackCommand::Pause(Pause::Menu);
        let close = Resume(Pause::Menu);
        assert!(!after(&[Play, open]).is_playing());
        assert!(after(&[Play, open, open, close]).is_playing());
        for reason in [Pause::User, Pause::Automatic, Pause::Choice] {
            let pause = PlaybackCommand::Pause(reason);
            assert_eq!(after(&[Play, pause, open, close]).pause, Some(reason));
            assert_eq!(after(&[Play, open, pause, close]).pause, Some(reason));
        }
    }

    #[test]
    fn a_chosen_speed_returns_after_a_step() {
        let chosen = Choose(Pacing::Speed(7.0));
        assert_eq!(after(&[chosen, FitSpeed(9.0)]).speed(), 7.0);
        assert_eq!(after(&[chosen, OverrideSpeed(9.0)]).speed(), 9.0);
        assert_eq!(after(&[chosen, OverrideSpeed(9.0), Reset]).speed(), 7.0);
    }
}
