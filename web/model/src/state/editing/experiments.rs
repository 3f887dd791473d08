//! Runs a one-click experiment.

use crate::action::Navigation;
use crate::state::State;
use quorumscope_core::analysis::experiment::{Experiment, Plan};
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::trace::EventKind;
use quorumscope_core::engine::world::World;
use serde_json::Value;

impl State {
    /// Applies an experiment, and plays the run up to the violation that it causes, if any.
    pub(crate) fn run_experiment(&mut self, experiment: &Experiment) {
        match experiment.plan(&self.track.scenario) {
            Some(Plan::Rerun(scenario)) => {
                self.open_and_play(&scenario);
                self.player.pause_at = self.track.session.reader().with_world(worst_violation_time);
            }
            Some(Plan::Inject(action)) => {
                self.track.session.advance_until(experiment.ready);
                match self
                    .track
                    .session
                    .reader()
                    .with_world(|world| scripted_time(world, &action))
                {
                    Some(at) => self.navigate(&Navigation::Seek(at)),
                    None => self.inject(&[action]),
                }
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

/// The future time, if any, at which the script already applies this action to the current leader.
/// Injecting it again would have no effect.
fn scripted_time(world: &dyn World, action: &Value) -> Option<Time> {
    let scenario = world.scenario();
    let is_for_leader = matches!(action["node"].as_str(), Some("leader" | "primary"));
    let mut same = scenario
        .script
        .iter()
        .filter(|it| is_for_leader && it.at > world.now() && action["do"] == it.fault.name);
    let found = same.find(|it| {
        it.args
            .node("node")
            .is_some_and(|node| node.0 < scenario.servers() && world.sketch(node).leads)
    });
    Some(found?.at)
}
