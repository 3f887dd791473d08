//! Warnings on standard error about inputs without effect and about stalled runs.

use crate::commands::style;
use quorumscope_engine::analysis::no_effect;
use quorumscope_engine::analysis::verdict::{Stall, stall};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::sentence;
use quorumscope_engine::replay::ignored;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use std::io::{self, Write};

/// The maximum number of warnings of one kind.
pub(super) const MOST: usize = 10;

/// Returns the index of each script action that had no effect, with the reason as a sentence.
pub(super) fn no_effect(world: &dyn World) -> Vec<(usize, String)> {
    let warnings = no_effect::warnings(world).into_iter();
    warnings
        .map(|(index, reason)| (index as usize, reason))
        .collect()
}

/// Warns of the settings and arguments that a scenario's run ignores.
pub(in crate::commands) fn warn_of_ignored(scenario: &Scenario) {
    let inputs = ignored::inputs(scenario);
    for ignored in inputs.iter().take(MOST) {
        style::warn(&format!("{}: {}", ignored.path, ignored.reason));
    }
    if inputs.len() > MOST {
        style::warn(&format!(
            "the report's warnings list all {} such inputs",
            inputs.len()
        ));
    }
}

/// Warns about ignored inputs, about script actions up to the time `to` that had no effect, and
/// about Byzantine programs that stopped.
pub(in crate::commands) fn warn(world: &dyn World, to: Time) {
    warn_of_ignored(world.scenario());
    let scenario = world.scenario();
    let mut no_effect = no_effect(world);
    no_effect.retain(|(index, _)| scenario.script[*index].at <= to);
    for (index, reason) in no_effect.iter().take(MOST) {
        let action = &scenario.script[*index];
        let at = action.at;
        let description = sentence(action, scenario, None, false).text;
        style::warn(&format!("script[{index}] at {at}: {description} {reason}"));
    }
    super::console::warn_of_stopped_traitors(world);
    if no_effect.len() > MOST {
        let count = no_effect.len();
        style::warn(&format!(
            "{count} actions had no effect; the report's no_effect lists them"
        ));
    }
}

/// Notes that the run ended without making progress, if it did.
pub(super) fn note_stall(world: &dyn World) {
    if let Some(stall) = stall(world) {
        let _ = writeln!(io::stderr(), "note: {}", style::plain(&stalled(&stall)));
    }
}

/// Describes a stall, with its reason if that is known.
pub(super) fn stalled(stall: &Stall) -> String {
    match &stall.why {
        Some(why) => format!("Stalled. {why}; no response since {}", stall.since),
        None => stall.description(),
    }
}
