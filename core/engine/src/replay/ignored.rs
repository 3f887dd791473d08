//! Finds the inputs of a scenario that its run ignores, in whole or in part.
//!
//! A setting often has an effect only together with another setting. Systems declare such
//! conditions as *needs*, and this module turns each unmet need into a warning. It also warns of a
//! fault that misses messages because it is listed too late in the script.
//!
//! These warnings follow from the scenario alone. Whole actions that did nothing are reported by
//! [`no_effect`](crate::analysis::no_effect), because only the run can tell.

use crate::base::rng::mix;
use crate::base::time::Time;
use crate::declarations::needs::{self, Need, ScenarioInput};
use crate::fault::{Family, FaultInjection, names};
use crate::model::parameter::{Args, Value};
use crate::registry;
use crate::scenario::Scenario;
use crate::t;
use crate::world::open;
use litemap::LiteMap;

/// The maximum number of faults whose place in the script is examined.
const MAX_REPLAYS: usize = 10;
/// The maximum number of steps in each of those replays.
const MAX_STEPS: u64 = 200_000;

/// An input that does not have its full effect.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Ignored {
    /// The path of the input in the scenario, such as `settings.lease_ms` or `script[2].timestamp`.
    pub path: String,
    /// A sentence that says what the input lacks in order to have its effect.
    pub reason: String,
}

/// Returns every ignored input of a scenario, from its settings, its workload, the sizes of its
/// roles and its script.
#[must_use]
pub fn inputs(scenario: &Scenario) -> Vec<Ignored> {
    let system_needs = registry::system(scenario.spec.name).needs();
    // A shared need of the workload applies only if the scenario has the fields that its conditions
    // name.
    let has_subject = |need: &&Need| {
        let mut subjects = need.any.iter().filter_map(|condition| condition.subject());
        subjects.all(|name| needs::lookup(scenario, name).is_some())
    };
    let shared: Vec<Need> = needs::OF_WORKLOADS
        .iter()
        .filter(has_subject)
        .copied()
        .collect();
    let document = scenario.canonical();
    let mut ignored = Vec::new();
    let sections = [
        ("settings", &scenario.settings, &[][..]),
        ("workload", &scenario.workload, &shared),
    ];
    for (section, args, shared) in sections {
        for (name, reason) in unmet(scenario, [system_needs, shared], "", args) {
            // Warn only about the values that the scenario states.
            let path = match (document[section].get(name), document.get(name)) {
                (Some(_), _) => format!("{section}.{name}"),
                (None, Some(_)) => name.into(),
                (None, None) => continue,
            };
            ignored.push(Ignored { path, reason });
        }
    }
    // Check the number of nodes in each role, where it differs from the default.
    let mut sizes = Args::default();
    for (role, nodes) in scenario.membership.role_ranges() {
        if nodes.len() != usize::from(role.default_count) {
            sizes
                .0
                .insert(role.plural, Value::Number(nodes.len() as i64));
        }
    }
    for (name, reason) in unmet(scenario, [system_needs, &[]], "cast.", &sizes) {
        let path = format!("cast.{name}");
        ignored.push(Ignored { path, reason });
    }
    // Check the arguments of each script action.
    for (index, action) in scenario.script.iter().enumerate() {
        if action.corrupts_messages() && !scenario.spec.delivers_corruption() {
            ignored.push(Ignored {
                path: format!("script[{index}].checksum"),
                reason: t!(
                    "No effect: in this system a corrupted message cannot be parsed, so it is lost."
                )
                .into(),
            });
        }
        let prefix = format!("{}.", action.fault.name);
        for (name, reason) in unmet(
            scenario,
            [system_needs, needs::OF_ACTIONS],
            &prefix,
            &action.args,
        ) {
            let path = format!("script[{index}].{name}");
            ignored.push(Ignored { path, reason });
        }
    }
    ignored.extend(listed_too_late(scenario));
    ignored
}

/// Returns whether a setting's needs are met, even if the scenario does not state that setting.
#[must_use]
pub fn has_effect(scenario: &Scenario, setting: &str) -> bool {
    let Some(value) = scenario.settings.0.get(setting) else {
        return true;
    };
    let needs = registry::system(scenario.spec.name).needs();
    let holds = |condition: &needs::Condition| condition.holds(scenario, value);
    let is_met = |need: &Need| {
        !matches!(need.input, ScenarioInput::Setting(name) if name == setting)
            || need.any.iter().any(holds)
    };
    needs.iter().all(is_met)
}

/// Returns the names of the arguments that have an unmet need, each with the reason for the first
/// such need.
fn unmet(
    scenario: &Scenario,
    needs: [&[Need]; 2],
    prefix: &str,
    args: &Args,
) -> Vec<(&'static str, String)> {
    let mut found = Vec::new();
    for (name, value) in &args.0 {
        let mut all_needs = needs.into_iter().flatten();
        let unmet_need = all_needs.find(|need| {
            need.input.is(prefix, name, value)
                && !need
                    .any
                    .iter()
                    .any(|condition| condition.holds(scenario, value))
        });
        found.extend(unmet_need.map(|need| (*name, need.reason(scenario))));
    }
    found
}

/// Finds the faults that miss a message because an earlier action of the same instant sends it.
///
/// To test a fault, this moves it before that action, and checks whether the fate of any message
/// changes.
fn listed_too_late(scenario: &Scenario) -> Vec<Ignored> {
    let script = &scenario.script;
    let is_fault = |action: &FaultInjection| {
        action.fault.has_duration || action.fault.family == Family::Byzantine
    };
    let may_send = |action: &FaultInjection| !is_fault(action) && action.fault.name != names::CRASH;
    // For each instant, the first action so far that may send a message.
    let mut senders = LiteMap::<Time, usize>::new();
    let candidates = script.iter().enumerate().filter_map(|(index, action)| {
        let sender = senders.get(&action.at).copied();
        // A fault that follows a heal is not meant to be healed, so it is never moved before one.
        if action.fault.name == names::HEAL {
            senders.remove(&action.at);
        } else if sender.is_none() && may_send(action) {
            senders.insert(action.at, index);
        }
        let is_candidate = is_fault(action) && action.at <= scenario.until;
        Some((sender.filter(|_| is_candidate)?, index))
    });
    // Move the fault just before the sender, and compare the messages of that instant in both runs.
    let missed = |(sender, fault_index): (usize, usize)| {
        let mut moved = scenario.clone();
        moved.script[sender..=fault_index].rotate_right(1);
        let at = script[fault_index].at;
        (in_flight(scenario, at)? != in_flight(&moved, at)?).then(|| Ignored {
            path: format!("script[{fault_index}]"),
            reason: t!(
                "It misses messages that are sent at the same instant, because actions begin in the order of the script: list it before {sender}.",
                sender = format!("script[{sender}]")
            ),
        })
    };
    candidates.take(MAX_REPLAYS).filter_map(missed).collect()
}

/// Returns a checksum of where and when the messages that are sent at an instant will arrive.
/// Returns `None` if the run takes too many steps to reach that instant.
fn in_flight(scenario: &Scenario, at: Time) -> Option<u64> {
    let mut world = open(scenario);
    let mut sum = 0u64;
    // Give up if the run does not reach the instant within the limit.
    world.run_until(at, MAX_STEPS).then_some(())?;
    // Hash each message's link, arrival time and loss. A sum does not depend on the order of the
    // messages.
    world.in_flight(&mut |message| {
        let link = u64::from(message.transit.from.0) << 16 | u64::from(message.transit.to.0);
        let fate = mix(message.arrives_at.0 ^ u64::from(message.lost.is_some()) << 63);
        if message.transit.sent == at {
            sum = sum.wrapping_add(mix(link ^ fate));
        }
    });
    Some(sum)
}
