//! Loads what finds and draws conflicting values, violations and partitions, for the runs that can have them.

use crate::state::{Controller, State};
use quorumscope_engine::fault::Family;
use quorumscope_engine::scenario::Scenario;
use quorumscope_scene::hooks;
use quorumscope_session::present::Present;

/// Enables conflicts on the stage.
pub struct Conflicts;

impl Controller for Conflicts {
    fn start(&self, state: &mut State) {
        hooks::install_conflicts();
        state.compared.invalidate();
    }
}

/// Whether a run on the stage has a traitor, a violation, a partition, or values that always
/// have their looks.
#[must_use]
pub fn may_show_conflict(state: &State) -> bool {
    let may = |scenario: &Scenario, present: &Present| {
        let values = scenario.spec.values;
        values.is_some_and(|it| {
            it.fixed.is_some()
                || scenario
                    .script
                    .iter()
                    .any(|action| action.fault.family == Family::Byzantine)
        }) || present.properties.iter().any(|property| !property.holds())
            || present.is_partitioned()
    };
    let view = &state.view;
    may(&view.scenario, &view.present)
        || view
            .compared_runs()
            .any(|run| may(&run.scenario, &run.present))
}
