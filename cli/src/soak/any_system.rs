//! Generates a random scenario for any system, using only the declarations of the system and its
//! faults.
//!
//! The generator knows nothing about the constraints between fields. It proposes one random value
//! at a time, and keeps it only if the parser still accepts the scenario.

use super::generator::latency;
use crate::{SeededRng, pick, some};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::fault::Fault;
use quorumscope_engine::fault::actions;
use quorumscope_engine::model::parameter::{Parameter, ParameterType};
use quorumscope_engine::model::removable;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::{Scenario, action_from_value};
use rand::{RngExt, SeedableRng};
use serde_json::{Value, json};

/// The maximum node count of a server role and of a client role.
const MAX_NODES: (u16, u16) = (7, 3);
/// Actions start before this time, and most runs last twice as long.
const FAULTS_END_MS: u64 = 4_000;

/// Generates the scenario for a seed, skipping fields that would make it invalid.
pub(super) fn scenario(spec: &'static Spec, seed: u64) -> Scenario {
    let mut rng = SeededRng::seed_from_u64(seed);
    let membership = random_membership(&mut rng, spec);
    let roles = spec.roles.iter().enumerate();
    let counts: Value = roles
        .map(|(index, role)| (role.plural.to_owned(), Value::from(membership.count(index))))
        .collect();
    let mut scenario = Scenario::of(spec);
    let mut document = json!({});
    // This closure sets one field, and keeps the change only if the scenario still parses. An empty
    // `object` means the top level.
    let mut put = |object: &str, name: &str, value: Value| {
        let mut changed = document.clone();
        match object {
            "" => changed[name] = value,
            _ => changed[object][name] = value,
        }
        if let Ok(parsed) = Scenario::from_value(&changed) {
            (document, scenario) = (changed, parsed);
        }
    };
    put("", "protocol", spec.name.into());
    put("", "cast", counts);
    // A JSON number represents only integers below 2^53 exactly.
    put("", "seed", (seed % (1 << 53)).into());
    put("", "latency", latency(&mut rng));
    put("", "until_ms", (2 * FAULTS_END_MS).into());
    for (object, parameter) in parameters(spec) {
        let keeps_default = rng.random_ratio(2, 3);
        let value = value(&mut rng, parameter, spec, membership);
        if !keeps_default && parameter.name != "quorum" {
            put(object, parameter.name, value);
        }
    }
    put("workload", "requests", rng.random_range(1..=20).into());
    // In every fourth scenario, messages cost processing time and bandwidth.
    if seed % 4 == 3 {
        let mut rng = SeededRng::seed_from_u64(!seed);
        put(
            "",
            "processing_ms",
            pick(&mut rng, &[0.0, 0.1, 1.0, 5.0, 40.0]).into(),
        );
        put(
            "",
            "bandwidth_mbit",
            pick(&mut rng, &[0.1, 1.0, 100.0]).into(),
        );
    }
    if seed % 5 == 4 {
        scenario.set_fifo(!scenario.is_fifo());
    }
    for _ in 0..rng.random_range(0..7) {
        let action = random_action(&mut rng, spec, membership);
        if let Ok(action) = action_from_value(&action, &scenario, "") {
            scenario.script.push(action);
        }
    }
    scenario
}

/// Generates a scenario as the function `scenario` does. In a system with quorums, every third seed
/// also makes a minority of the servers fail permanently.
pub(super) fn with_lasting_faults(spec: &'static Spec, seed: u64) -> Scenario {
    let mut scenario = scenario(spec, seed);
    if seed % 3 == 2 && spec.quorums.is_some() {
        fail_minority(&mut SeededRng::seed_from_u64(!seed), &mut scenario);
    }
    scenario
}

/// Heals the network, and then lets up to f servers fail permanently. The run is made long enough
/// for a stall to violate liveness.
fn fail_minority(rng: &mut SeededRng, scenario: &mut Scenario) {
    let n = u64::from(scenario.servers());
    let f = u64::from(scenario.votes().f);
    let count = rng.random_range(f.min(1)..=f);
    let minority = some(rng, count, n);
    let rest = Vec::from_iter((0..n).filter(|node| !minority.contains(node)));
    // The minority is cut off as a group, is isolated node by node, or keeps crashing at random.
    let mut actions = vec![json!({ "do": "heal" }), json!({ "do": "request" })];
    match rng.random_range(0..3) {
        0 => actions.push(json!({ "do": "partition", "groups": [minority, rest] })),
        1 => actions.extend(minority.iter().map(|node| json!({ "do": "isolate", "node": node }))),
        _ => actions.extend(minority.iter().map(|node| {
            json!({ "do": "wear", "node": node, "mttf_ms": rng.random_range(50..3000), "mttr_ms": rng.random_range(1..1000) })
        })),
    }
    scenario.until = Time::ZERO + Span::from_ms(30 * FAULTS_END_MS);
    for mut action in actions {
        action["at_ms"] = FAULTS_END_MS.into();
        scenario
            .script
            .extend(action_from_value(&action, scenario, ""));
    }
}

/// Returns the parameters to randomise, each with the name of its object. The setting `broken` is
/// excluded, because a soak tests the correct protocol.
pub(super) fn parameters(
    spec: &'static Spec,
) -> impl Iterator<Item = (&'static str, &'static Parameter)> {
    let settings = spec
        .parameters
        .iter()
        .filter(|parameter| parameter.name != removable::SETTING);
    let settings = settings.map(|parameter| ("settings", parameter));
    settings.chain(
        // The default program serves only the default workload.
        spec.workload
            .iter()
            .filter(|parameter| {
                !registry::system(spec.name).means(parameter.name, Meaning::Problem)
            })
            .map(|parameter| ("workload", parameter)),
    )
}

pub(super) fn random_membership(rng: &mut SeededRng, spec: &'static Spec) -> Membership {
    let roles = spec.roles.iter().enumerate();
    roles.fold(
        Membership::with_default_counts(spec.roles),
        |membership, (index, role)| {
            let max = if role.serves {
                MAX_NODES.0
            } else {
                MAX_NODES.1
            };
            let min = role.bounds.0;
            let max = role.bounds.1.min(max);
            membership.with(index, rng.random_range(min..=max.max(min)))
        },
    )
}

/// Returns a random script action that the system supports, including Byzantine behaviours.
fn random_action(rng: &mut SeededRng, spec: &'static Spec, membership: Membership) -> Value {
    let offered: Vec<&Fault> = actions::accepted_by(spec).collect();
    let system_actions = spec.actions;
    let fault = if !system_actions.is_empty() && rng.random_ratio(1, 3) {
        pick(rng, system_actions)
    } else {
        pick(rng, &offered)
    };
    // A system without clients does most of its work in the first message delays.
    let is_brief = spec.workload.is_empty() && rng.random_ratio(1, 2);
    let start_ms = rng.random_range(
        0..if is_brief {
            FAULTS_END_MS / 20
        } else {
            FAULTS_END_MS
        },
    );
    let mut action = json!({ "do": fault.name, "at_ms": start_ms });
    if fault.has_duration && rng.random_ratio(2, 3) {
        action["until_ms"] = rng.random_range(start_ms + 1..=FAULTS_END_MS + 1).into();
    }
    for parameter in fault.parameters {
        set_random_argument(rng, &mut action, parameter, spec, membership);
    }
    set_behaviour_arguments(rng, &mut action, spec, membership);
    if action.get("node").is_some() && rng.random_ratio(1, 6) {
        action["node"] = pick(rng, &["leader", "follower", "crashed"]).into();
    }
    action
}

/// Returns an action that gives a node a random Byzantine behaviour from the start.
pub(super) fn random_corruption(rng: &mut SeededRng, scenario: &Scenario, node: u64) -> Value {
    let behaviour = pick(rng, scenario.spec.behaviours).name;
    let mut action = json!({ "do": "corrupt", "node": node, "behaviour": behaviour });
    set_behaviour_arguments(rng, &mut action, scenario.spec, scenario.membership);
    action
}

fn set_behaviour_arguments(
    rng: &mut SeededRng,
    action: &mut Value,
    spec: &'static Spec,
    membership: Membership,
) {
    let behaviour = action["behaviour"]
        .as_str()
        .and_then(|name| spec.behaviour(name));
    for parameter in behaviour.map_or(&[][..], |behaviour| behaviour.parameters) {
        set_random_argument(rng, action, parameter, spec, membership);
    }
}

fn set_random_argument(
    rng: &mut SeededRng,
    action: &mut Value,
    parameter: &Parameter,
    spec: &'static Spec,
    membership: Membership,
) {
    let left_out = !parameter.is_required() && rng.random_ratio(1, 2);
    let value = value(rng, parameter, spec, membership);
    if !left_out {
        action[parameter.name] = value;
    }
}

/// Returns a random value for a parameter. If no node or name fits, returns `null`, which the
/// parser rejects.
pub(super) fn value(
    rng: &mut SeededRng,
    parameter: &Parameter,
    spec: &'static Spec,
    membership: Membership,
) -> Value {
    let total = u64::from(membership.total());
    let is = |meaning| registry::system(spec.name).means(parameter.name, meaning);
    match parameter.value_type {
        ParameterType::Node(filter) => {
            let candidates: Vec<u16> = membership.matching(filter).map(|node| node.0).collect();
            if candidates.is_empty() {
                Value::Null
            } else {
                pick(rng, &candidates).into()
            }
        }
        ParameterType::NodeOrAll => rng.random_range(0..total).into(),
        ParameterType::Nodes => random_subset(rng, total).into(),
        ParameterType::Members => random_subset(rng, membership.servers().max(1).into()).into(),
        ParameterType::Groups => {
            let (first_group, second_group): (Vec<_>, Vec<_>) = random_subset(rng, total)
                .into_iter()
                .partition(|_| rng.random_ratio(1, 2));
            json!([first_group, second_group])
        }
        // Majorities always intersect.
        ParameterType::Paths if is(Meaning::Quorums) => {
            let majority = |first| -> Value {
                (first..=first + total / 2)
                    .map(|node| node % total)
                    .collect()
            };
            (0..total).map(majority).collect()
        }
        ParameterType::Numbers { .. } if is(Meaning::Identifiers) => {
            some(rng, total, total.max(64)).into()
        }
        ParameterType::Numbers { .. } if is(Meaning::Weights) => {
            (0..total).map(|_| rng.random_range(1..=9)).collect()
        }
        ParameterType::Paths => json!([random_subset(rng, total), random_subset(rng, total)]),
        ParameterType::Span | ParameterType::Period => rng.random_range(1..=2_000).into(),
        ParameterType::Number { min, max } => rng
            .random_range(min..=max.min(min.saturating_add(100)))
            .into(),
        ParameterType::Votes => rng
            .random_range(1..=u64::from(membership.servers().max(1)))
            .into(),
        ParameterType::Flag => rng.random_ratio(1, 2).into(),
        ParameterType::Kinds => json!([random_name(rng, spec, parameter.value_type)]),
        ParameterType::TEXT if parameter.name == "body" => json!({ "type": "echo", "echo": 1 }),
        ParameterType::TEXT => pick(rng, &["a", "b", "c", "a b\nb c"]).into(),
        value_type => random_name(rng, spec, value_type),
    }
}

fn random_subset(rng: &mut SeededRng, total: u64) -> Vec<u64> {
    let count = rng.random_range(1..=total);
    some(rng, count, total)
}

fn random_name(rng: &mut SeededRng, spec: &'static Spec, takes: ParameterType) -> Value {
    let names = spec.names(takes);
    if names.is_empty() {
        Value::Null
    } else {
        pick(rng, &names).into()
    }
}
