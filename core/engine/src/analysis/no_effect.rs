//! Explains why a script action had no effect, so that the user can be warned.
//!
//! The simulation notes such actions in the event log. This module turns those notes into
//! sentences, and adds the cases that the scenario alone reveals, such as an action after the end
//! of the run.

use crate::base::table::lookup;
use crate::fault::{FaultInjection, names};
use crate::model::parameter::ParameterType;
use crate::primitives::membership::NodeFilter;
use crate::registry;
use crate::t;
use crate::trace::event_log::ActionWarning;
use crate::world::World;

/// Returns the script index of each action that had no effect, with a sentence that gives the
/// reason.
///
/// The result covers only the part of the run that has been computed. A fault that affected no
/// message is reported once the fault or the run ends. A Byzantine node that never deviated is
/// reported once the run ends.
#[must_use]
pub fn warnings(world: &dyn World) -> Vec<(u32, String)> {
    let script = (0..).zip(&world.scenario().script);
    let reasons = script.filter_map(|(index, action)| Some((index, reason(world, index, action)?)));
    reasons.collect()
}

/// Returns why the action at `index` in the script had no effect, or `None` if there is no warning.
#[must_use]
pub fn warning(world: &dyn World, index: u32) -> Option<String> {
    reason(world, index, world.scenario().script.get(index as usize)?)
}

fn reason(world: &dyn World, index: u32, action: &FaultInjection) -> Option<String> {
    let scenario = world.scenario();
    let log = world.event_log();
    if action.at > scenario.until {
        let end = scenario.until;
        return Some(t!("No effect: the run ends before it, at {end}.", end));
    }
    if let Some(cause) = log.no_effect.get(&index) {
        return Some(cause.why().into());
    }
    let mut parameters = action.fault.parameters.iter();
    let needs_client = parameters
        .any(|parameter| parameter.value_type == ParameterType::Node(NodeFilter::Requesting));
    if needs_client
        && scenario
            .membership
            .matching(NodeFilter::Requesting)
            .next()
            .is_none()
    {
        return Some(t!("No effect: there is no client.").into());
    }
    // The remaining cases come from the warnings in the log. Some faults have their own wording.
    let node_count = usize::from(scenario.total_nodes());
    let why = match (log.warnings.get(&index)?, action.args.groups("groups")) {
        (ActionWarning::NoMessage, [group]) if group.len() == node_count => {
            t!("No effect: its one group contains every node.")
        }
        (ActionWarning::NoMessage, _) if action.fault.name == names::WEAKEN => {
            t!("No effect: it slowed no work.")
        }
        (ActionWarning::NoMessage, _) if action.fault.name == names::WEAR => {
            t!("No effect: no node crashed.")
        }
        (ActionWarning::NoMessage, _) if action.fault.name == names::PAUSE => {
            t!("No effect: the node had nothing to do.")
        }
        (warning @ (ActionWarning::NoDeviation | ActionWarning::NoConflict), _) => {
            if let Some(need) = need(scenario.spec.name, action) {
                return Some(format!("{} {}", warning.why(), t(need)));
            }
            warning.why()
        }
        (warning, _) => warning.why(),
    };
    Some(why.into())
}

/// Returns what the behaviour of a `corrupt` action needs before it can act, if the system declares
/// that.
#[must_use]
pub fn need(system: &str, action: &FaultInjection) -> Option<&'static str> {
    let needs = registry::system(system).behaviour_needs();
    lookup(needs, action.args.name("behaviour")?)
}
