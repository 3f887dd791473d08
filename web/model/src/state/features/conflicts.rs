//! Loads the code that finds and draws conflicting values, violations and partitions.
//!
//! This code is a download of its own. `may_show_conflict` tells the page whether the runs on the
//! stage need it.

use crate::state::{Controller, State};
use quorumscope_engine::fault::Family;
use quorumscope_engine::scenario::Scenario;
use quorumscope_scene::hooks;
use quorumscope_session::present::Present;

/// The controller that enables the drawing of conflicts on the stage.
pub struct Conflicts;

impl Controller for Conflicts {
    fn start(&self, state: &mut State) {
        hooks::install_conflicts();
        state.compared.invalidate();
    }
}

/// Returns whether a run on the stage has a traitor, a violation, a partition, or values that are
/// always drawn with a fixed look.
#[must_use]
pub fn may_show_conflict(state: &State) -> bool {
    let may = |scenario: &Scenario, present: &Present| {
        let values = scenario.spec.values;
        values.is_some_and(|values| {
            values.fixed.is_some()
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
