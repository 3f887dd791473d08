//! Warnings about script actions that did nothing.

use crate::base::table::lookup;
use crate::fault::{FaultInjection, names};
use crate::model::parameter::ParameterType;
use crate::primitives::membership::NodeFilter;
use crate::registry;
use crate::t;
use crate::trace::event_log::ActionWarning;
use crate::world::World;

/// The actions without effect, by their index in the script, each with the reason as a sentence.
///
/// It covers as much of the run as has been computed. That a fault affected no message is known
/// when the fault or the run ends, and that a Byzantine node never deviated when the run ends.
#[must_use]
pub fn warnings(world: &dyn World) -> Vec<(u32, String)> {
    let script = (0..).zip(&world.scenario().script);
    let reasons = script.filter_map(|(index, action)| Some((index, reason(world, index, action)?)));
    reasons.collect()
}

/// Why the action at an index of the script had no effect, if it had none.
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
    if let Some(idle) = log.no_effect.get(&index) {
        return Some(idle.why().into());
    }
    let mut parameters = action.fault.parameters.iter();
    let asks = parameters
        .any(|parameter| parameter.value_type == ParameterType::Node(NodeFilter::Requesting));
    if asks
        && scenario
            .membership
            .matching(NodeFilter::Requesting)
            .next()
            .is_none()
    {
        return Some(t!("No effect: there is no client.").into());
    }
    let everybody = usize::from(scenario.total_nodes());
    let why = match (log.warnings.get(&index)?, action.args.groups("groups")) {
        (ActionWarning::NoMessage, [group]) if group.len() == everybody => {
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

/// What the behaviour of a `corrupt` action needs in order to act, if its system says so.
#[must_use]
pub fn need(system: &str, action: &FaultInjection) -> Option<&'static str> {
    let needs = registry::system(system).behaviour_needs();
    lookup(needs, action.args.name("behaviour")?)
}
