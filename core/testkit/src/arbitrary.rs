//! Proptest strategies that generate random scenarios for any system.
//!
//! The strategies know no system by name. They read a system's `Spec` and the declarations of the
//! faults, and generate a value for each parameter from its type. Independent values may conflict,
//! so each setting and action is offered to the parser, and is dropped if the parser rejects it.
//!
//! The public strategies are boxed, so that no test program compiles them again.

use crate::expected::expected;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use quorumscope_engine::base::rng::{below, mix};
use quorumscope_engine::fault::actions;
use quorumscope_engine::fault::{Behaviour, Fault};
use quorumscope_engine::model::parameter::{Parameter, ParameterType};
use quorumscope_engine::model::removable;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::network::latency::KNOWN_REGIONS;
use quorumscope_engine::primitives::membership::{Membership, NodeFilter};
use quorumscope_engine::scenario::{Scenario, action_from_value};
use serde_json::{Map, Value, json};

/// The maximum node count of a server role and of a client role.
const MAX_NODES: (u16, u16) = (16, 3);
/// The latest start time of an action, in microseconds.
const LATEST_ACTION: u64 = 20_000_000;

/// Generates any scenario of a system, with up to 8 script actions of any kind.
pub fn scenarios_of(spec: &'static Spec) -> BoxedStrategy<Scenario> {
    memberships(spec)
        .prop_flat_map(move |membership| {
            let script = vec(action(spec, membership, LATEST_ACTION), 0..8);
            (document(spec, membership), script)
                .prop_map(|(document, script)| with_actions(document, script))
        })
        .boxed()
}

/// Generates a scenario with up to 3 random actions, the actions in `before`, and one action with
/// this fault and Byzantine behaviour.
pub fn scenarios_with(
    spec: &'static Spec,
    fault: &'static Fault,
    behaviour: Option<&'static Behaviour>,
    before: Value,
) -> BoxedStrategy<Scenario> {
    const SOON: u64 = 2_500_000;
    memberships(spec).prop_flat_map(move |membership| {
        let before = before.clone();
        let script = vec(action(spec, membership, SOON), 0..4);
        let settings = settings(spec, membership);
        let required = action_of(spec, membership, SOON, fault, behaviour);
        (settings, script, required).prop_map(move |(settings, mut script, required)| {
            let base = json!({ "protocol": spec.name, "cast": counts(spec, membership), "until_ms": 8000,
                "workload": workload_with(spec, 5) });
            let document = settings.into_iter().flatten().fold(base, with_setting);
            script.extend(before.as_array().cloned().into_iter().flatten());
            script.push(required);
            with_actions(document, script)
        })
    }).boxed()
}

/// Adds an action that corrupts one node's messages undetected, for up to three seconds. `bits`
/// decides the details. A random action hardly ever has the arguments that this takes.
pub(crate) fn with_corruption(mut scenario: Scenario, bits: u64) -> Scenario {
    // Derive several independent random numbers from the same bits, one for each purpose.
    let draw = |purpose: u64, count: u64| below(mix(bits ^ purpose), count);
    let direction = ["send", "receive"][draw(1, 2) as usize];
    let action = json!({ "do": "omit", "cause": "corruption", "checksum": false,
        "direction": direction, "node": draw(2, scenario.total_nodes().into()),
        "per_mille": 1 + draw(3, 1000), "until_ms": 1 + draw(4, 3000) });
    let action = action_from_value(&action, &scenario, "").expect("every system takes it");
    scenario.script.push(action);
    scenario
}

/// Parses the document with those actions of `script` that are valid in it.
fn with_actions(mut document: Value, script: Vec<Value>) -> Scenario {
    let mut scenario = Scenario::from_value(&document).expect("all of its fields are in bounds");
    let fits = |action: &Value| {
        let read = action_from_value(action, &scenario, "");
        read.map(|action| scenario.script.push(action)).is_ok()
    };
    document["script"] = script.into_iter().filter(fits).collect();
    Scenario::from_value(&document).expect("its orders were read one by one")
}

/// Generates the number of nodes in each role, with at least one node in all.
fn memberships(spec: &'static Spec) -> impl Strategy<Value = Membership> {
    let roles = spec.roles.iter();
    let counts: Vec<_> = roles
        .map(|role| {
            let max = if role.serves {
                MAX_NODES.0
            } else {
                MAX_NODES.1
            };
            role.bounds.0..=role.bounds.1.min(max)
        })
        .collect();
    counts.prop_map(|counts| {
        let counts = counts.into_iter().enumerate();
        counts.fold(
            Membership::with_default_counts(spec.roles),
            |membership, (role, count)| membership.with(role, count),
        )
    })
}

fn counts(spec: &Spec, membership: Membership) -> Value {
    let roles = spec.roles.iter().enumerate();
    let counts =
        roles.map(|(index, role)| (role.plural.to_owned(), membership.count(index).into()));
    Value::Object(counts.collect())
}

/// Generates a scenario document without a script.
fn document(spec: &'static Spec, membership: Membership) -> impl Strategy<Value = Value> {
    let parts = (
        0..1u64 << 53,
        latency(),
        0..50u32,
        settings(spec, membership),
        0..60_000_000u64,
    );
    parts.prop_map(move |(seed, latency, requests, settings, until)| {
        let document = json!({
            "protocol": spec.name, "cast": counts(spec, membership), "seed": seed, "latency": latency,
            "until_ms": ms(until), "workload": workload_with(spec, requests),
        });
        settings.into_iter().flatten().fold(document, with_setting)
    })
}

/// Returns a workload with this many requests per client, or an empty workload for a system without
/// clients.
fn workload_with(spec: &Spec, requests: u32) -> Value {
    if spec.workload.is_empty() {
        json!({})
    } else {
        json!({ "requests": requests })
    }
}

/// A field of a document: its parent object (empty at the top level) and its name.
type FieldPath = (&'static str, String);

/// Generates an optional value for each setting and workload parameter. The values may conflict.
fn settings(
    spec: &'static Spec,
    membership: Membership,
) -> Vec<BoxedStrategy<Option<(FieldPath, Value)>>> {
    let place = |parameter: &'static Parameter| match parameter.name {
        "quorum" => (parameter, ""),
        _ => (parameter, "settings"),
    };
    let few = |parameter: &&Parameter| parameter.name != "requests";
    let workload = spec
        .workload
        .iter()
        .filter(few)
        .map(|parameter| (parameter, "workload"));
    // Skip the setting `broken`: with a rule removed, a protocol has no guarantees to test.
    let is_correct = |parameter: &&Parameter| parameter.name != removable::SETTING;
    let parameters = spec
        .parameters
        .iter()
        .filter(is_correct)
        .map(place)
        .chain(workload);
    parameters
        .map(|(parameter, object)| {
            let values = value(parameter, None, spec, membership);
            let placed = move |(name, value)| ((object, name), value);
            values.prop_map(move |given| given.map(placed)).boxed()
        })
        .collect()
}

/// Adds a setting to the document, unless that makes it invalid.
fn with_setting(document: Value, setting: (FieldPath, Value)) -> Value {
    let ((object, name), value) = setting;
    let mut changed = document.clone();
    match object {
        "" => changed[name] = value,
        _ => changed[object][name] = value,
    }
    match Scenario::from_value(&changed) {
        Ok(_) => changed,
        Err(_) => document,
    }
}

/// Generates a latency model with random parameters.
fn latency() -> impl Strategy<Value = Value> {
    let span = || (0..500_000u64).prop_map(ms);
    let pair = || (0..500_000u64, 0..500_000u64);
    prop_oneof![
        span().prop_map(|ms| json!({ "model": "constant", "ms": ms })),
        pair().prop_map(|(min, more)| {
            json!({ "model": "uniform", "min_ms": ms(min), "max_ms": ms(min + more) })
        }),
        (span(), span()).prop_map(|(m, s)| json!({ "model": "normal", "mean_ms": m, "sd_ms": s })),
        (span(), span()).prop_map(|(mean, min)| {
            json!({ "model": "exponential", "mean_ms": mean, "min_ms": min })
        }),
        (pair(), 1..9000u32).prop_map(|((min, more), shape)| {
            let shape = f64::from(shape) / 1000.0;
            json!({ "model": "pareto", "min_ms": ms(min), "shape": shape, "max_ms": ms(min + more) })
        }),
        (1..=KNOWN_REGIONS.len(), span()).prop_map(|(places, jitter)| {
            json!({ "model": "regions", "places": KNOWN_REGIONS[..places], "of": [0], "jitter_ms": jitter })
        }),
    ]
}

/// Converts microseconds to a JSON number of milliseconds.
fn ms(micros: u64) -> Value {
    json!(micros as f64 / 1000.0)
}

/// Generates any script action that starts before `latest`. The action may be invalid.
fn action(
    spec: &'static Spec,
    membership: Membership,
    latest: u64,
) -> impl Strategy<Value = Value> {
    let faults: Vec<_> = applicable(spec).collect();
    let behaviours = spec.behaviours.iter().copied().map(Some);
    let behaviours: Vec<_> = behaviours
        .chain(spec.behaviours.is_empty().then_some(None))
        .collect();
    (select(faults), select(behaviours)).prop_flat_map(move |(fault, behaviour)| {
        action_of(spec, membership, latest, fault, behaviour)
    })
}

/// Returns the faults that a system supports.
pub fn applicable(spec: &'static Spec) -> impl Iterator<Item = &'static Fault> {
    actions::accepted_by(spec)
}

/// Generates an action with this fault. If the fault takes a Byzantine behaviour, the behaviour's
/// parameters are generated too.
fn action_of(
    spec: &'static Spec,
    membership: Membership,
    latest: u64,
    fault: &'static Fault,
    behaviour: Option<&'static Behaviour>,
) -> BoxedStrategy<Value> {
    let is_byzantine = fault
        .parameters
        .iter()
        .any(|parameter| parameter.value_type == ParameterType::Behaviour);
    let behaviour_parameters = behaviour
        .filter(|_| is_byzantine)
        .map_or(&[][..], |chosen| chosen.parameters);
    let parameters = fault.parameters.iter().chain(behaviour_parameters);
    let parameters: Vec<_> = parameters
        .map(|parameter| value(parameter, behaviour, spec, membership))
        .collect();
    (times(fault, latest), parameters)
        .prop_map(move |(times, parameters)| {
            let mut entry: Map<String, Value> = times;
            entry.insert("do".into(), fault.name.into());
            entry.extend(parameters.into_iter().flatten());
            Value::Object(entry)
        })
        .boxed()
}

/// Generates an action's start time, and possibly an end time if the fault has a duration.
fn times(fault: &Fault, latest: u64) -> impl Strategy<Value = Map<String, Value>> + use<> {
    let lasts = if fault.has_duration {
        any::<bool>().boxed()
    } else {
        Just(false).boxed()
    };
    (0..latest, 1..latest, lasts).prop_map(|(at, lasting, ends)| {
        let mut entry = Map::new();
        entry.insert("at_ms".into(), ms(at));
        if ends {
            entry.insert("until_ms".into(), ms(at + lasting));
        }
        entry
    })
}

/// Generates a parameter's name with a value of its type, or sometimes `None` if the parameter is
/// optional.
fn value(
    parameter: &'static Parameter,
    behaviour: Option<&'static Behaviour>,
    spec: &'static Spec,
    membership: Membership,
) -> BoxedStrategy<Option<(String, Value)>> {
    let total = membership.total();
    let values: BoxedStrategy<Value> = match parameter.value_type {
        ParameterType::Node(among) => one_node(membership, among),
        ParameterType::NodeOrAll => one_node(membership, NodeFilter::Any),
        ParameterType::Votes => (1..=membership.servers().max(1))
            .prop_map(Value::from)
            .boxed(),
        ParameterType::Nodes => some_nodes(total).prop_map(|nodes| json!(nodes)).boxed(),
        ParameterType::Members => some_nodes(membership.servers().max(1))
            .prop_map(|nodes| json!(nodes))
            .boxed(),
        ParameterType::Groups => groups(total).boxed(),
        ParameterType::Paths => vec(some_nodes(total).prop_shuffle(), 1..9)
            .prop_map(|paths| json!(paths))
            .boxed(),
        ParameterType::Span | ParameterType::Period => (1..3_000_000u64).prop_map(ms).boxed(),
        ParameterType::Number { min, max } => {
            let small = min..=max.min(min.saturating_add(100));
            prop_oneof![min..=max, small].prop_map(Value::from).boxed()
        }
        ParameterType::Numbers { min, max } => {
            let small = min..=max.min(min.saturating_add(9));
            prop_oneof![vec(min..=max, 1..4), vec(small, 1..4)]
                .prop_map(|numbers| json!(numbers))
                .boxed()
        }
        ParameterType::Kinds => vec(any::<Index>(), 1..4)
            .prop_map(|picks| kinds(spec, &picks))
            .boxed(),
        ParameterType::Behaviour => Just(json!(behaviour.map(|one| one.name))).boxed(),
        ParameterType::Flag => any::<bool>().prop_map(Value::from).boxed(),
        ParameterType::TEXT => match expected(spec.name).text_samples.remove(parameter.name) {
            Some(sample) => Just(sample).boxed(),
            None => select(vec!["a", "b", "c", "To be,\nor not\nto be"])
                .prop_map(Value::from)
                .boxed(),
        },
        ParameterType::ByzantineChoice | ParameterType::Disk | ParameterType::Choice(_) => {
            select(spec.names(parameter.value_type))
                .prop_map(Value::from)
                .boxed()
        }
    };
    let named = values.prop_map(|value| Some((parameter.name.to_owned(), value)));
    if !parameter.is_required() {
        return prop_oneof![Just(None), named].boxed();
    }
    named.boxed()
}

/// Generates a node that passes the filter. If there is none, generates `null`, which the parser
/// rejects.
fn one_node(membership: Membership, among: NodeFilter) -> BoxedStrategy<Value> {
    let nodes: Vec<u16> = membership.matching(among).map(|node| node.0).collect();
    if nodes.is_empty() {
        Just(Value::Null).boxed()
    } else {
        select(nodes).prop_map(Value::from).boxed()
    }
}

fn kinds(spec: &Spec, picks: &[Index]) -> Value {
    picks.iter().map(|pick| pick.get(spec.kinds).name).collect()
}

fn some_nodes(total: u16) -> impl Strategy<Value = Vec<u16>> {
    let nodes: Vec<u16> = (0..total).collect();
    proptest::sample::subsequence(nodes, 1..=usize::from(total))
}

/// Generates up to three groups that share no node. Some nodes may be in no group.
fn groups(total: u16) -> impl Strategy<Value = Value> {
    // Give each node one of four sides. The fourth side is no group.
    vec(0..4usize, usize::from(total)).prop_map(|sides| {
        let group = |side| -> Vec<usize> {
            (0..sides.len())
                .filter(|node| sides[*node] == side)
                .collect()
        };
        let groups = (0..3).map(group).filter(|group| !group.is_empty());
        groups.collect::<Vec<_>>().into()
    })
}
