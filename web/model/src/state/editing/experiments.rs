//! Runs a one-click experiment.

use crate::state::State;
use quorumscope_core::analysis::experiment::{Experiment, Plan};
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::trace::EventKind;
use quorumscope_core::engine::world::World;

impl State {
    /// Applies an experiment, and plays the run up to the violation that it causes, if any.
    pub(crate) fn run_experiment(&mut self, experiment: &Experiment) {
        match experiment.plan(&self.track.scenario) {
            Some(Plan::Rerun(scenario)) => {
                self.open_and_play(&scenario);
                self.player.pause_at = self.track.session.reader().with_world(worst_violation_time);
            }
            Some(Plan::Inject(mut action)) => {
                self.track.session.advance_until(experiment.ready);
                let reader = self.track.session.reader();
                if let Some(node) = reader.with_world(|world| experiment.target(world)) {
                    action["node"] = node.0.into();
                }
                self.inject(&[action]);
                self.playback
                    .set_playing(!self.ui.preferences.reduced_motion);
            }
            None => {}
        }
    }
}

/// When the most severe violated property first fails, in the run simulated so far.
fn worst_violation_time(world: &dyn World) -> Option<Time> {
    let properties = world.scenario().spec.promises;
    let violations = world
        .event_log()
        .events
        .iter()
        .rev()
        .filter_map(|event| match event.what {
            EventKind::Broken { promise, .. } => {
                Some((properties.get(usize::from(promise))?.gravity, event.at))
            }
            _ => None,
        });
    Some(violations.max_by_key(|(severity, _)| *severity)?.1)
}
