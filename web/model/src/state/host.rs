//! What a host page may read of the run. It chose the run of an exercise itself, but the faults
//! that a step hides are a secret from it too.

use super::State;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::exercise;
use quorumscope_session::notes::for_export;
use quorumscope_session::visibility::Fact;
use serde_json::{Value, json};
use std::rc::Rc;

fn has_secret(state: &State) -> bool {
    !state.ui.allows(Fact::Script) && state.ui.place.study.is_some()
}

/// The reply to `getScenario`.
#[must_use]
pub fn scenario_for_host(state: &State) -> Value {
    let track = &state.track;
    let fragment = state.track.features.link.fragment();
    let (scenario, link) = if has_secret(state) {
        (&track.visible_scenario, "")
    } else {
        (&track.scenario, &*fragment)
    };
    json!({ "scenario": scenario.to_value(), "link": Some(link).filter(|it| !it.is_empty()) })
}

/// The scenario and the format of an export; `None` if it is refused.
#[must_use]
pub fn export_for_host(
    state: &State,
    format: &'static str,
) -> Option<(Rc<Scenario>, &'static str)> {
    let format = if state.ui.allows(Fact::Script) {
        format
    } else {
        exercise::variant_of(format)?
    };
    let run = Rc::clone(&state.track.scenario);
    Some((for_export(run, &state.track.annotated, format), format))
}
