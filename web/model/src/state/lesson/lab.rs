//! What follows the tests of a lab: the failed run on stage, or the program in the result code.

use crate::action::Navigation;
use crate::state::State;
use crate::study::Phase;
use crate::ui::Panel;
use quorumscope_core::course::code;
use quorumscope_core::course::lesson::Step;
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::t;

impl State {
    /// In a lab, the step's first run with the program that is on stage.
    pub(crate) fn submitted_program(&self, step: &Step) -> Option<Scenario> {
        let given = self.ui.study.as_ref()?.runs.given.as_ref();
        given
            .filter(|_| step.is_lab())?
            .with_code(&self.track.scenario.code()?)
            .ok()
    }

    /// Tells the learner, and returns true, if their result code would be unreadable with this run.
    pub(crate) fn refuse_if_too_large(&mut self, step: &Step, run: Option<String>) -> bool {
        let Some(study) = &mut self.ui.study else {
            return false;
        };
        let mut progress = (*study.progress).clone();
        progress.record_attempt(&step.name, true, run);
        let is_too_large = code::decode(&code::encode(&progress)).is_err();
        if is_too_large {
            let why = t!(
                "The tests pass, but the program does not fit into your result code, which holds 64 kB after compression. Shorten it."
            );
            (study.phase, study.runs.rejection) = (Phase::Missed, Some(why.into()));
        }
        is_too_large
    }

    /// Opens the run that a program has failed, paused at the failure.
    pub(crate) fn show_failed_run(&mut self, scenario: &Scenario, at: Time) {
        self.apply_revision(scenario);
        self.playback.set_playing(false);
        self.navigate(&Navigation::Seek(Time(at.0 + 1)));
        self.ui.side.panel = Panel::Lesson;
    }
}
