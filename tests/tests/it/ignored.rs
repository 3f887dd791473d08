//! The contract of inputs: whatever a scenario can state is refused, gets a warning, or changes a run.
//!
//! Each input of each system is tried under each value of each choice and flag, in the system's
//! presets, counterexamples and random scenarios.

mod inputs;
mod reported;

use inputs::{Input, inputs_of, variants_of};
use quorumscope::soak::{self, Plan};
use quorumscope_engine::analysis::no_effect;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry;
use quorumscope_engine::replay::ignored;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_exploration::search::{Coverage, FaultClass, Search, Trial};
use quorumscope_export::report::without_outcome;
use quorumscope_systems as systems;
use quorumscope_testkit::channels::with;
use quorumscope_testkit::expected::{configurations, expected};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

const MAX_STEPS: u64 = 2_500;
const RANDOM_SCENARIOS: u64 = 24;
/// The number of pairs of runs that each of the later documents gets.
const PAIRS: usize = 3;
/// The number of scenarios in which a warning is checked to be true.
const WARNED_RUNS: usize = 3;

/// Returns documents in which many things happen, and in which no rule is removed.
fn bases(spec: &'static Spec) -> Vec<Value> {
    let rules = registry::system(spec.name).removable().iter();
    let stored = rules.map(|rule| serde_json::from_str(rule.counterexample).unwrap());
    let presets = registry::system(spec.name).presets().iter();
    let random = (0..RANDOM_SCENARIOS).map(|seed| soak::scenario(Plan::Given, &[spec], seed));
    let rare = expected(spec.name).rare_scenarios.into_iter();
    let named = |document| with(document, &json!({ "protocol": spec.name }));
    let written = configurations(spec.name).into_iter().chain(rare.map(named));
    let busy = json!({ "workload": { "requests": 20, "gap_ms": 5, "reads_per_mille": 300 } });
    let busy = Scenario::from_value(&named(busy)).ok();
    let parsed = written
        .chain(stored)
        .map(|document| Scenario::from_value(&document).unwrap());
    let all = busy
        .into_iter()
        .chain(parsed)
        .chain(presets.map(|preset| preset.scenario()))
        .chain(random);
    let small = all.filter(|scenario| scenario.total_nodes() <= 32);
    let intact = |mut scenario: Scenario| {
        scenario.settings = spec.with(&scenario.settings, "broken", None);
        scenario.unannotated().canonical()
    };
    small.map(intact).collect()
}

fn run(scenario: &Scenario) -> Box<dyn World> {
    let mut world = open(scenario);
    world.run_until(Time::NEVER, MAX_STEPS);
    world
}

/// Returns whether two runs differ. An added action is an event itself, so it must change more than
/// that.
fn differ(one: &dyn World, other: &dyn World, is_added: bool) -> bool {
    let visible = |world: &dyn World| {
        let mut report = without_outcome(world);
        let roles = world.scenario().spec.roles.iter();
        let nodes = roles.flat_map(|role| report[role.plural].as_array().unwrap().clone());
        let states: Value = nodes.map(|mut node| node["state"].take()).collect();
        let verdicts = world
            .properties()
            .iter()
            .map(|status| (status.checked, status.holds()));
        let verdicts: Vec<_> = verdicts.collect();
        json!([
            states,
            verdicts,
            report["messages"].take(),
            report["metrics"].take()
        ])
    };
    let has_other_events = if is_added {
        one.events() != other.events() + 1
    } else {
        one.trace_hash() != other.trace_hash()
    };
    has_other_events || visible(one) != visible(other)
}

#[derive(Debug, Default)]
struct Findings {
    /// Whether some scenario accepted the input without a warning.
    is_accepted: bool,
    /// The values that were accepted without a warning.
    values: BTreeSet<String>,
    has_effect: bool,
    /// A scenario in which the input has an effect despite a warning.
    false_warning: Option<Value>,
}

/// Tries an input in these documents, until it has an effect without a warning.
fn try_input(input: &Input, documents: &[Value]) -> Findings {
    let mut found = Findings::default();
    let mut warned = 0;
    // The first documents get all values, nodes and times. Each later document gets a few of them,
    // in turn.
    let some = |(index, document)| {
        let all = input.pairs(document);
        let stride = if index < 2 {
            1
        } else {
            all.len().div_ceil(PAIRS).max(1)
        };
        all.into_iter().skip(index % stride).step_by(stride)
    };
    for (without, with) in documents.iter().enumerate().flat_map(some) {
        let (Ok(without), Ok(with)) = (Scenario::from_value(&without), Scenario::from_value(&with))
        else {
            continue;
        };
        if with == without {
            continue;
        }
        let path = input.path(&with);
        let mut warnings = ignored::inputs(&with).into_iter();
        if let Some(warning) = warnings.find(|warning| path.contains(&warning.path)) {
            warned += 1;
            let is_checked = warned <= WARNED_RUNS && warning.reason.starts_with("No effect");
            if is_checked && differ(&*run(&with), &*run(&without), input.adds_action()) {
                found.false_warning = Some(with.canonical());
            }
            continue;
        }
        let world = run(&with);
        let last = with.script.len().wrapping_sub(1) as u32;
        if input.is_of_action() && no_effect::warning(&*world, last).is_some() {
            continue;
        }
        // An optional choice has one value that means the same as leaving it out.
        found.values.extend(input.choice_in(&with));
        found.is_accepted = found.values.len() != 1;
        if differ(&*world, &*run(&without), input.adds_action()) {
            found.has_effect = true;
            break;
        }
    }
    found
}

/// Returns the breaches of the contract in a system, and the number of pairs of input and variant
/// that were tried.
fn breaches(spec: &'static Spec) -> (Vec<String>, usize) {
    let bases = bases(spec);
    let unseen = expected(spec.name).inputs_without_trace;
    let mut silent = BTreeMap::<_, Vec<_>>::new();
    let mut faults = BTreeSet::new();
    let mut tried = 0;
    let inputs = inputs_of(spec);
    for (setting, value) in variants_of(spec) {
        // With the other settings at their defaults, no unstated need is met by chance.
        let plain = |base: &Value| {
            let mut document = base.clone();
            document["settings"] = json!({});
            if !setting.is_empty() {
                document["settings"][setting] = value.clone();
            }
            Scenario::from_value(&document).is_ok().then_some(document)
        };
        let documents: Vec<_> = bases.iter().filter_map(plain).collect();
        // A setting that is ignored here, or that no run reads, gives the default runs again.
        let first = documents
            .first()
            .map(|document| Scenario::from_value(document).unwrap());
        let warnings = first.iter().flat_map(ignored::inputs);
        let is_idle = warnings
            .map(|warning| warning.path)
            .any(|path| path == format!("settings.{setting}"));
        if is_idle || unseen.contains_key(setting) {
            continue;
        }
        for input in inputs.iter().filter(|input| input.is_tried_under(setting)) {
            let name = input.name();
            if unseen.contains_key(&name) || unseen.contains_key(&format!("{name} under {setting}"))
            {
                continue;
            }
            let found = try_input(input, &documents);
            tried += 1;
            if let Some(scenario) = found.false_warning {
                faults.insert(format!("{name} acts despite its warning in {scenario}"));
            }
            if found.is_accepted && !found.has_effect {
                // Some inputs act only in rare runs, which the stored settings bring about.
                let pinned = |document: &Value| match setting {
                    "" => document.clone(),
                    _ => with(document.clone(), &json!({ "settings": { setting: value } })),
                };
                let whole: Vec<_> = bases.iter().map(pinned).collect();
                if !input.is_rule() || !try_input(input, &whole).has_effect {
                    silent
                        .entry(name)
                        .or_default()
                        .push(format!("{setting}={value}"));
                }
            }
        }
    }
    let silent = silent.into_iter();
    faults
        .extend(silent.map(|(name, under)| format!("{name} is ignored under {}", under.join(" "))));
    let named = faults
        .into_iter()
        .map(|fault| format!("{}: {fault}", spec.name));
    let named: Vec<_> = named.collect();
    println!("{}: {tried} inputs tried, {named:?}", spec.name);
    (named, tried)
}

#[test]
#[ignore = "slow tier"]
fn every_input_is_refused_or_gets_a_warning_or_has_an_effect() {
    let only = std::env::var("SYSTEMS").ok();
    let mut specs: Vec<_> = systems::ALL.iter().map(|system| system.spec).collect();
    specs.retain(|spec| {
        only.as_ref()
            .is_none_or(|names| names.split(',').any(|part| part == spec.name))
    });
    let queue = std::sync::Mutex::new(specs);
    let work = || {
        let next = || queue.lock().unwrap().pop();
        std::iter::from_fn(next).map(breaches).collect::<Vec<_>>()
    };
    let all = std::thread::scope(|scope| {
        let other = scope.spawn(work);
        [work(), other.join().unwrap()].concat()
    });
    let tried: usize = all.iter().map(|result| result.1).sum();
    let faults: Vec<_> = all.into_iter().flat_map(|result| result.0).collect();
    println!("{tried} pairs of an input and a variant");
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn no_preset_or_counterexample_states_what_is_ignored() {
    let mut faults = Vec::new();
    for spec in systems::ALL.iter().map(|system| system.spec) {
        let presets = registry::system(spec.name).presets().iter();
        let rules = registry::system(spec.name).removable().iter();
        let stored = rules.map(|rule| (rule.name, Scenario::parse(rule.counterexample).unwrap()));
        for (name, scenario) in presets
            .map(|preset| (preset.name, preset.scenario()))
            .chain(stored)
        {
            let each = ignored::inputs(&scenario).into_iter();
            faults.extend(each.map(|input| format!("{name}: {}: {}", input.path, input.reason)));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
#[ignore = "slow tier"]
fn a_search_injects_each_allowed_class_of_faults_or_says_that_it_cannot() {
    let mut faults = Vec::new();
    for spec in systems::ALL.iter().map(|system| system.spec) {
        for (index, &class) in FaultClass::ALL.iter().enumerate() {
            let mut document = Search::new(&Scenario::of(spec)).to_value();
            for other in FaultClass::ALL {
                document["faults"][other.name()] = (*other == class).into();
            }
            let Ok(search) = Search::from_value(&document) else {
                continue;
            };
            let mut coverage = Coverage::default();
            let is_injected = (0..40).any(|number| {
                // The first trials leave out clock faults and membership changes.
                Trial::new(&search, 100 + number).finish(3, &mut coverage);
                coverage.faults[index] > 0
            });
            if is_injected != search.faults.warnings(&search.scenario).is_empty() {
                faults.push(format!(
                    "{}: {}, injected: {is_injected}",
                    spec.name,
                    class.name()
                ));
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
