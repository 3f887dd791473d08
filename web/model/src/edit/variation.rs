//! Derives the comparison run that the page shows beside the main run.
//!
//! The comparison run has the same seed, workload and faults as the first run, but differs in one
//! respect, which a [`Variation`] names: the system, the cluster size, a setting, or a missing
//! fault. Not every fault carries over to another system or size. The result therefore also lists
//! the script actions that were adapted or omitted.

mod relatives;

use super::rules;
use super::setup::{ScriptLoss, check, script_losses, with_count};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::declarations::comparable::family;
use quorumscope_engine::fault::{FaultInjection, sentence};
use quorumscope_engine::model::parameter::ParameterType;
use quorumscope_engine::model::workload::has_sizes;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::text::template::list;
use quorumscope_explain::outcome::{Cause, without};
use quorumscope_systems::comparison::{Carried, carry_over_after, equivalent};
use quorumscope_systems::{self as systems, LISTED};
use serde_json::Value as Json;
use std::fmt::{self, Display};
use std::rc::Rc;
use std::str::FromStr;

/// The cluster sizes offered, if the system allows them.
const SIZES: [u16; 9] = [3, 4, 5, 6, 7, 10, 13, 31, 100];
/// The most script actions that are offered for removal.
const MAX_ACTIONS: usize = 12;
/// The setting that is a top-level field of scenario documents.
const QUORUM: &str = "quorum";

/// How a comparison run differs. As text: `raft`, `raft,paxos`, `nodes:7`, `quorum:2`, `without:1`.
#[derive(Clone, Debug, PartialEq)]
pub enum Variation {
    /// Another system, by its name.
    System(Rc<str>),
    /// Two other systems, so that there are three runs.
    Systems([Rc<str>; 2]),
    /// The number of nodes in the first role.
    Nodes(u16),
    /// Omits the script action at this index.
    Without(usize),
    /// Omits several actions, or resets settings: `without:1,2,settings.w`.
    WithoutCauses(Rc<[Cause]>),
    /// A setting has this value.
    Setting(Rc<str>, Json),
}

impl Variation {
    /// Returns the variation that omits these causes of an outcome.
    #[must_use]
    pub fn without(causes: &[Cause]) -> Self {
        match causes {
            [Cause::Action(index)] => Self::Without(*index),
            _ => Self::WithoutCauses(causes.into()),
        }
    }

    /// Returns the variation with the other two systems, if the scenario's system belongs to a
    /// family of three.
    #[must_use]
    pub fn relatives(first: &Scenario) -> Option<Self> {
        let mut others = family(first.spec.name);
        others.retain(|name| *name != first.spec.name);
        // The conversion to an array succeeds only if exactly two other systems remain.
        Some(Self::Systems(
            <[&str; 2]>::try_from(others).ok()?.map(Rc::from),
        ))
    }

    /// Splits the variation into the variation of the second run and, if there is a third run, that
    /// of the third.
    #[must_use]
    pub fn runs(&self) -> (Self, Option<Self>) {
        match self.clone() {
            Self::Systems([second, third]) => (Self::System(second), Some(Self::System(third))),
            only => (only, None),
        }
    }

    /// Returns the names of the other systems that the variation needs.
    #[must_use]
    pub fn systems(&self) -> &[Rc<str>] {
        match self {
            Self::System(name) => std::slice::from_ref(name),
            Self::Systems(names) => names,
            _ => &[],
        }
    }
}

impl Display for Variation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::System(name) => f.write_str(name),
            Self::Systems([second, third]) => write!(f, "{second},{third}"),
            Self::Nodes(count) => write!(f, "nodes:{count}"),
            Self::Without(index) => write!(f, "without:{}", index + 1),
            Self::WithoutCauses(causes) => {
                let item = |cause: &Cause| match cause {
                    Cause::Action(index) => (index + 1).to_string(),
                    Cause::Setting(path) => path.clone(),
                    _ => String::new(),
                };
                write!(
                    f,
                    "without:{}",
                    Vec::from_iter(causes.iter().map(item)).join(",")
                )
            }
            Self::Setting(name, Json::String(value)) => write!(f, "{name}:{value}"),
            Self::Setting(name, value) => write!(f, "{name}:{value}"),
        }
    }
}

impl FromStr for Variation {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let expected = || {
            t!("a system such as raft, two such as raft,paxos, or a change such as nodes:7")
                .to_owned()
        };
        let Some((name, value)) = text.split_once(':') else {
            let known = |name: &str| {
                let is_known = systems::names().contains(&name.trim());
                is_known.then(|| Rc::from(name.trim())).ok_or_else(expected)
            };
            return Ok(match text.split_once(',') {
                Some((second, third)) => Self::Systems([known(second)?, known(third)?]),
                None => Self::System(known(text)?),
            });
        };
        Ok(match name {
            "nodes" => Self::Nodes(value.parse().map_err(|_| expected())?),
            "without" => {
                let cause = |item: &str| match item.parse::<usize>() {
                    // Actions are counted from 1 in the text.
                    Ok(number) => number.checked_sub(1).map(Cause::Action),
                    Err(_) => Some(Cause::Setting(item.into())),
                };
                let causes: Option<Vec<Cause>> = value.split(',').map(cause).collect();
                Self::without(&causes.ok_or_else(expected)?)
            }
            name => {
                // A value that is not valid JSON is taken as a string.
                let plain = || Json::String(value.into());
                Self::Setting(
                    name.into(),
                    serde_json::from_str(value).unwrap_or_else(|_| plain()),
                )
            }
        })
    }
}

/// A derived comparison scenario.
#[derive(Clone, Debug, PartialEq)]
pub struct VariedScenario {
    /// The scenario.
    pub scenario: Scenario,
    /// Indices of actions that were dropped or reduced, with reasons.
    pub omitted: Vec<(usize, String)>,
    /// Indices of actions that were adapted, with their replacements.
    pub adapted: Vec<(usize, FaultInjection)>,
}

/// Derives the second run from the first. For a third run, see [`Variation::runs`].
///
/// # Errors
/// Fails if the result is invalid or the system is not loaded yet.
pub fn apply_variation(first: &Scenario, variation: &Variation) -> Result<VariedScenario, Problem> {
    let without_omissions = |scenario| VariedScenario {
        scenario,
        omitted: Vec::new(),
        adapted: Vec::new(),
    };
    let varied = match variation {
        Variation::System(name) | Variation::Systems([name, _]) => with_system(first, name)?,
        Variation::Nodes(count) => with_size(first, *count),
        Variation::Without(index) => {
            if *index >= first.script.len() {
                return Err(Problem::new("script", t!("has no such action")));
            }
            let mut scenario = first.clone();
            scenario.script.remove(*index);
            without_omissions(scenario)
        }
        Variation::WithoutCauses(causes) => {
            let problem = || {
                Problem::new(
                    "without",
                    t!("names an action or a changed setting that this run lacks, or needs"),
                )
            };
            without_omissions(without(first, causes).ok_or_else(problem)?)
        }
        Variation::Setting(name, value) => {
            let mut document = first.to_value();
            match &**name {
                QUORUM => document[QUORUM] = value.clone(),
                name => document["settings"][name] = value.clone(),
            }
            without_omissions(Scenario::from_value(&document)?.with_timeouts_following(first))
        }
    };
    check(&varied.scenario).map(|()| varied)
}

/// Returns the value that a [`Variation::Setting`] of this name replaces.
pub(super) fn setting_of(run: &Scenario, name: &str) -> Json {
    match name {
        QUORUM => run.votes().quorum.into(),
        name => run.to_value()["settings"][name].take(),
    }
}

/// Resizes the first role to `count` nodes, and lists the actions that lose their nodes.
fn with_size(first: &Scenario, count: u16) -> VariedScenario {
    let lost = script_losses(first, first.membership.with(0, count)).into_iter();
    let reason = |loss| match loss {
        ScriptLoss::Dropped(index) => (index, t!("its nodes do not exist in the other run").into()),
        ScriptLoss::Reduced(index) => (
            index,
            t!("some of its nodes do not exist in the other run").into(),
        ),
    };
    VariedScenario {
        scenario: with_count(first, 0, count),
        omitted: lost.map(reason).collect(),
        adapted: Vec::new(),
    }
}

/// Builds the equivalent of `first` in the system `name`. The seed, network, workload and faults
/// carry over as far as that system supports them.
fn with_system(first: &Scenario, name: &str) -> Result<VariedScenario, Problem> {
    let spec = systems::find(name)
        .ok_or_else(|| Problem::new("protocol", t!("is a system that is not here yet")))?;
    let defaults = equivalent(first, spec).unwrap_or_else(|| Scenario {
        membership: matching_membership(&first.membership, Scenario::of(spec).membership),
        ..Scenario::of(spec)
    });
    // Copy the seed, the network and the time limit.
    let mut scenario = Scenario {
        seed: first.seed,
        latency: first.latency.clone(),
        until: first.until,
        ..defaults.clone()
    };
    scenario.set_processing(first.processing());
    scenario.set_bandwidth_kbit(first.bandwidth_kbit().filter(|_| has_sizes(spec.workload)));
    scenario = scenario.with_timeouts_following(&defaults);
    if first.is_fifo() != first.is_fifo_by_default() {
        scenario.set_fifo(first.is_fifo());
    }
    // Copy the workload parameters that both systems declare with the same type.
    for parameter in spec.workload {
        let is_shared = first.spec.workload.iter().any(|first_parameter| {
            (first_parameter.name, first_parameter.value_type)
                == (parameter.name, parameter.value_type)
        });
        if let Some(value) = first.workload.0.get(parameter.name)
            && is_shared
        {
            scenario.workload.0.insert(parameter.name, value.clone());
        }
    }
    // A workload or region map may be invalid in the other system, which then keeps its own
    // defaults.
    if check(&scenario).is_err() {
        scenario.workload = defaults.workload;
    }
    if check(&scenario).is_err() {
        scenario.latency = defaults.latency;
    }
    // Carry over the script. Within a family, a whole attack may replace the first actions, and the
    // rest are mapped one by one.
    let mut omitted = Vec::new();
    let mut adapted = Vec::new();
    let mut replaced_count = 0;
    if family(name).contains(&first.spec.name) {
        scenario = relatives::with_shared_settings(first, scenario);
        if let Some(attack) = relatives::own_attack(first, &scenario) {
            (scenario, replaced_count) = (attack.scenario, attack.replaced);
            adapted.extend((0..attack.traitors).zip(scenario.script.iter().cloned()));
        }
    }
    for (index, carried) in
        (replaced_count..).zip(carry_over_after(first, replaced_count, &mut scenario))
    {
        match carried {
            Carried::Same => {}
            Carried::As(action) => adapted.push((index, action)),
            Carried::Not(reason) => omitted.push((index, reason)),
        }
    }
    Ok(VariedScenario {
        scenario,
        omitted,
        adapted,
    })
}

/// Returns `defaults` with the server and client counts of `first`, where both have a single role
/// of that kind.
fn matching_membership(first: &Membership, defaults: Membership) -> Membership {
    // Returns the index, the node count and the bounds of each server role, or of each client role.
    let parts = |membership: &Membership, serves: bool| {
        let parts = membership.role_ranges().enumerate();
        let roles: Vec<(usize, u16, (u16, u16))> = parts
            .filter(|(_, (role, _))| role.serves == serves)
            .map(|(index, (role, nodes))| (index, nodes.len() as u16, role.bounds))
            .collect();
        roles
    };
    [true, false]
        .into_iter()
        .fold(defaults, |membership, serves| {
            match (
                parts(first, serves).as_slice(),
                parts(&membership, serves).as_slice(),
            ) {
                ([(_, count, _)], [(index, _, (min, max))]) => {
                    membership.with(*index, (*count).clamp(*min, *max))
                }
                _ => membership,
            }
        })
}

/// Returns a short title for a variation.
#[must_use]
pub fn title(first: &Scenario, variation: &Variation) -> String {
    match variation {
        Variation::System(name) => {
            let titles = systems::titles().into_iter();
            let title = titles.clone().find(|(known, _)| *known == &**name);
            let title = title.map_or(&**name, |(_, title)| t(title));
            // Keep only the part before a comma or a colon.
            title.split([',', ':']).next().unwrap_or_default().into()
        }
        Variation::Systems(names) => list(
            &names
                .clone()
                .map(|name| title(first, &Variation::System(name))),
        ),
        Variation::Nodes(count) => {
            let role = first.membership.role_ranges().next();
            role.map_or_else(|| count.to_string(), |(role, _)| role.counted(*count))
        }
        Variation::Without(index) => {
            let noun = first.script.get(*index).map_or("", |action| action.noun());
            t!("Without {what}", what = noun)
        }
        Variation::WithoutCauses(causes) => {
            t!("Without the {count:cause|causes}", count = causes.len())
        }
        Variation::Setting(..) if *variation == rules::restored() => t!("With all rules").into(),
        Variation::Setting(name, value) => {
            let mut parameters = first.spec.parameters.iter();
            let parameter = parameters.find(|parameter| parameter.name == &**name);
            let setting = parameter
                .filter(|parameter| !parameter.title.is_empty())
                .map_or(&**name, |parameter| parameter.title);
            let value = match value {
                Json::Bool(true) => t!("on").into(),
                Json::Bool(false) => t!("off").into(),
                Json::String(value) => rules::choice_label(first.spec, name, value),
                value => value.to_string(),
            };
            t!("{setting}: {value}", setting, value)
        }
    }
}

/// Returns the variations on offer for a scenario, each as its group's heading, the variation and
/// its title.
#[must_use]
pub fn available_variations(first: &Scenario) -> Vec<(&'static str, Variation, String)> {
    let mut offers: Vec<(&'static str, Variation, String)> = Vec::new();
    if let Some(relatives) = Variation::relatives(first) {
        offers.push((
            t!("Two related systems"),
            relatives.clone(),
            title(first, &relatives),
        ));
    }
    let other_systems = LISTED
        .iter()
        .filter(|listed| listed.name != first.spec.name);
    let other_systems = other_systems.map(|listed| Variation::System(listed.name.into()));
    let other_systems =
        other_systems.map(|system| (t!("Another system"), title(first, &system), system));
    offers.extend(other_systems.map(|(group, title, system)| (group, system, title)));
    let current_count = first.membership.count(0);
    let sizes = SIZES
        .into_iter()
        .filter(|count| *count != current_count)
        .map(Variation::Nodes);
    let settings = setting_variations(first);
    let groups = [
        (t!("Another cluster size"), sizes.collect()),
        (t!("One setting changed"), settings),
    ];
    for (group, variations) in groups {
        let variations: Vec<Variation> = variations;
        let valid = variations
            .into_iter()
            .filter(|variation| apply_variation(first, variation).is_ok());
        offers.extend(valid.map(|variation| (group, variation.clone(), title(first, &variation))));
    }
    for (index, action) in first.script.iter().enumerate().take(MAX_ACTIONS) {
        let description = sentence(&action.unbound(), first, None, false).text;
        offers.push((
            t!("Without one fault"),
            Variation::Without(index),
            description,
        ));
    }
    offers
}

/// Returns variations of the settings that have few values: flags, choices and quorum sizes.
fn setting_variations(first: &Scenario) -> Vec<Variation> {
    let mut variations = Vec::new();
    for parameter in first.spec.parameters {
        let with = |value: Json| Variation::Setting(parameter.name.into(), value);
        match parameter.value_type {
            ParameterType::Flag => {
                variations.push(with((!first.settings.flag(parameter.name)).into()));
            }
            ParameterType::Choice(names) => {
                let current = first.settings.name(parameter.name);
                let others = names.iter().filter(|name| Some(**name) != current);
                variations.extend(others.map(|name| with((*name).into())));
            }
            ParameterType::Votes => {
                let current = first
                    .settings
                    .number(parameter.name)
                    .unwrap_or(i64::from(first.votes().quorum));
                variations.extend([current - 1, current + 1].map(|votes| with(votes.into())));
            }
            _ => {}
        }
    }
    variations
}

#[cfg(test)]
mod across_systems;

#[cfg(test)]
mod tests {
    use super::super::setup::tests::bound;
    use super::super::setup::{parse_actions, with_nodes, with_traitors};
    use super::*;
    use serde_json::json;

    fn scenario(entries: &[Json]) -> Scenario {
        let mut scenario = Scenario::default();
        scenario.script = parse_actions(entries, &scenario).expect("a sound script");
        scenario
    }

    #[test]
    fn variation_round_trips_through_text() {
        for text in [
            "raft",
            "raft,paxos",
            "nodes:7",
            "without:1",
            "without:1,3,settings.w",
            "quorum:2",
            "reads:local",
            "no_op:true",
        ] {
            assert_eq!(text.parse::<Variation>().unwrap().to_string(), text);
        }
        for text in [
            "zab",
            "nodes:many",
            "without:0",
            "raft,",
            "raft,zab",
            "raft,paxos,pbft",
        ] {
            assert!(text.parse::<Variation>().is_err(), "{text}");
        }
    }

    #[test]
    fn other_system_gets_the_faults_it_supports() {
        let crash = json!({ "at_ms": 30, "do": "crash", "node": 0 });
        let lie = json!({ "do": "corrupt", "node": 3, "behaviour": "lying-state" });
        let first = scenario(&[crash, lie]);
        let VariedScenario {
            scenario, omitted, ..
        } = apply_variation(&first, &Variation::System("raft".into())).unwrap();
        assert_eq!(
            (scenario.spec.name, scenario.servers(), scenario.seed),
            ("raft", 4, first.seed)
        );
        assert_eq!(
            scenario.workload.number("requests"),
            first.workload.number("requests")
        );
        let kept: Vec<_> = scenario
            .script
            .iter()
            .map(|action| (action.at, action.fault.name))
            .collect();
        assert_eq!(kept, [(first.script[0].at, "crash")]);
        assert_eq!(omitted.len(), 1);
        assert_eq!(omitted[0].0, 1);
    }

    #[test]
    fn variation_changes_only_one_thing() {
        let first = scenario(&[
            json!({ "do": "crash", "node": 3 }),
            json!({ "do": "crash", "node": 2 }),
        ]);
        let without = apply_variation(&first, &Variation::Without(0)).unwrap();
        assert_eq!(without.scenario.script, first.script[1..]);
        let larger = apply_variation(&first, &Variation::Nodes(7)).unwrap();
        assert_eq!(
            larger,
            VariedScenario {
                scenario: with_nodes(&first, 7),
                omitted: Vec::new(),
                adapted: Vec::new()
            }
        );
        let smaller = apply_variation(&first, &Variation::Nodes(3)).unwrap();
        assert_eq!(smaller.omitted.len(), 1);
        let quorum = apply_variation(&first, &"quorum:2".parse().unwrap()).unwrap();
        assert_eq!(quorum.scenario.votes().quorum, 2);
        assert!(apply_variation(&first, &Variation::Without(2)).is_err());
        assert!(apply_variation(&first, &"quorum:9".parse().unwrap()).is_err());
    }

    #[test]
    fn menu_shows_node_references_unresolved() {
        let written = scenario(&[json!({ "at_ms": 30, "do": "crash", "node": "primary" })]);
        let (_, _, description) = available_variations(&bound(&written)).pop().unwrap();
        assert_eq!(description, "The primary crashes.");
    }

    #[test]
    fn offered_variations_are_valid_in_every_system() {
        for spec in systems::known() {
            let first = with_traitors(&Scenario::of(spec), 0, "silent");
            for (group, variation, title) in available_variations(&first) {
                assert!(
                    apply_variation(&first, &variation).is_ok(),
                    "{} {group} {title}",
                    spec.name
                );
                assert_eq!(variation.to_string().parse(), Ok(variation));
            }
        }
    }
}
