//! Decides what a host page may read of the run.
//!
//! The host of an exercise chose the run itself, and may read its scenario. The faults that a
//! lesson's step hides are a secret from the host too.

use super::State;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::exercise;
use quorumscope_session::notes::for_export;
use quorumscope_session::visibility::Fact;
use serde_json::{Value, json};
use std::rc::Rc;

/// Returns whether a lesson's step hides the script.
fn has_secret(state: &State) -> bool {
    !state.ui.allows(Fact::Script) && state.ui.place.study.is_some()
}

/// Builds the reply to `getScenario`. If a step hides faults, the reply has only the visible
/// scenario and no link.
#[must_use]
pub fn scenario_for_host(state: &State) -> Value {
    let track = &state.track;
    let fragment = state.track.features.link.fragment();
    let (scenario, link) = if has_secret(state) {
        (&track.visible_scenario, "")
    } else {
        (&track.scenario, &*fragment)
    };
    json!({ "scenario": scenario.to_value(), "link": Some(link).filter(|link| !link.is_empty()) })
}

/// Returns the scenario and the format for an export, or `None` if the export is refused. While the
/// script is hidden, the format's variant for exercises is used.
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
