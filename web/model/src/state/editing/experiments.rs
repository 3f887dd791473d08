//! Runs a one-click experiment.

use crate::state::State;
use crate::state::editing;
use crate::state::follow::{Cue, follow};
use crate::state::speed;
use quorumscope_core::analysis::experiment::{Experiment, Plan};

/// Applies an experiment, and plays the run up to its deciding event.
pub(crate) fn run_experiment(state: &mut State, experiment: &Experiment) {
    match experiment.plan(&state.track.scenario) {
        Some(Plan::Rerun(scenario)) => {
            // The same network at the same speed shows what the experiment has changed.
            let (before, baseline) = (&state.track.scenario, state.track.baseline);
            let is_alike = (&before.latency, before.until) == (&scenario.latency, scenario.until);
            editing::open_chosen(state, &scenario);
            if is_alike {
                speed::set_baseline(state, baseline);
            }
            follow(state, Cue::Run);
        }
        Some(Plan::Inject(mut action)) => {
            state.track.session.advance_until(experiment.ready);
            let reader = state.track.session.reader();
            if let Some(node) = reader.with_world(|world| experiment.target(world)) {
                action["node"] = node.0.into();
            }
            let index = state.track.scenario.script.len();
            editing::inject(state, &[action]);
            follow(state, Cue::Action(index));
        }
        None => {}
    }
}
