//! After the user has changed the run, playback rests on the event that decides it.

use super::State;
use super::track::Explained;
use quorumscope_core::engine::base::time::Time;

/// If the event is far, playback shows the start and the end of the way at normal speed, and passes
/// quickly over the middle. These are the three durations, in milliseconds of wall time.
const START_MS: f64 = 8_000.0;
const MIDDLE_MS: f64 = 2_500.0;
const END_MS: f64 = 8_000.0;
/// The wall time in which a remainder of the middle is passed.
const REMAINDER_MS: f64 = 100.0;

/// The rest that the last change has asked for.
#[derive(Default)]
pub(crate) struct Rest {
    /// The index of the script action that the change has added, if it has.
    pub(crate) action: Option<usize>,
    /// The search for the deciding event, once it has begun.
    pub(crate) search: Option<Explained>,
    /// For how long the run has played since.
    played_ms: f64,
    /// Where playback has come to rest.
    reached: Option<Time>,
}

impl State {
    /// Lets playback rest on the deciding event of the run, or of its `action`. A lesson, an author's notes and a
    /// loop set their own pace, and a run that hides something has no outcome to show.
    pub(crate) fn expect_rest(&mut self, action: Option<usize>) {
        let ui = &self.ui;
        let is_paced = ui.place.study.is_some()
            || self.player.looping
            || self.track.scenario.note_times().next().is_some();
        let is_hidden = ui.selection.viewpoint.is_some() || ui.mode.hides_faults;
        self.track.rest = (!is_paced && !is_hidden).then(|| Rest {
            action,
            ..Rest::default()
        });
    }

    /// Whether playback has stopped at the deciding event, and is still there.
    pub(crate) fn is_resting(&self) -> bool {
        let reached = self.track.rest.as_ref().and_then(|it| it.reached);
        !self.playback.playing && reached == Some(self.track.session.now())
    }

    /// The instant ahead at which playback will rest, if that is known.
    pub(super) fn rest_ahead(&self) -> Option<Time> {
        let rest = self.track.rest.as_ref().filter(|it| it.reached.is_none())?;
        let at = rest.search.as_ref()?.deciding_event?;
        let at = self.track.steady_since().map_or(at, |end| at.min(end));
        Some(at).filter(|at| *at > self.track.session.now() && !self.has_comparison())
    }

    /// Sets the speed for the next frame of the way to `at`.
    pub(super) fn approach_rest(&mut self, at: Option<Time>, elapsed: f64) {
        let Some(rest) = self.track.rest.as_mut().filter(|_| self.playback.playing) else {
            return self.playback.hurry(None);
        };
        rest.played_ms += elapsed;
        let speed = self.playback.speed();
        let micros =
            at.map_or(0, |at| at.since(self.track.session.now()).0) as f64 - speed * END_MS;
        let needed = micros / (START_MS + MIDDLE_MS - rest.played_ms).max(REMAINDER_MS);
        let is_late = rest.played_ms > START_MS && needed > speed && !self.player.speed_chosen;
        self.playback.hurry(is_late.then_some(needed));
    }

    /// Rests at the present instant, which has an explanation of its own.
    pub(super) fn rest_here(&mut self) {
        self.track.rest = Some(Rest {
            search: Some(Explained::default()),
            ..Rest::default()
        });
        self.reach_rest();
    }

    /// Notes that playback has stopped at the deciding event.
    pub(super) fn reach_rest(&mut self) {
        if let Some(rest) = &mut self.track.rest {
            rest.reached = Some(self.track.session.now());
            self.player.paused_by_user = false;
        }
    }
}
