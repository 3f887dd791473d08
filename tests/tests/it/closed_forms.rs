//! Tests that runs agree with every closed-form curve that a sweep draws.
//!
//! Each system with formulas has a file `tests/closed-forms.json`, with scenarios that meet the
//! formulas' assumptions. The test also changes those scenarios in one field at a time, which takes
//! many of them outside the assumptions.

use quorumscope_engine::model::parameter::ParameterType;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_exploration::sweep::{Results, Sweep};
use quorumscope_systems::{self as systems, FrontEndFields};
use quorumscope_tests::{files, read, run};
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeSet;

#[derive(Deserialize)]
struct Case {
    scenario: Value,
    seeds: u64,
    /// The greatest relative error of the mean.
    tolerance: f64,
}

/// Returns the value of the theoretical line that a sweep draws for a metric, if it draws one.
fn drawn(scenario: &Scenario, name: &str) -> Option<f64> {
    let vary = json!([{ "field": "until_ms", "values": scenario.until.ms().to_string() }]);
    let plan = json!({ "vary": vary, "seeds": 1, "metrics": [name] });
    let sweep = Sweep::new(scenario, &plan).expect("a sweep");
    let results = Results::new(&sweep, registry::system(scenario.spec.name).closed_forms())
        .expect("valid cells");
    results.points(sweep.metrics()[0])[0].theory
}

/// Returns new values to try for single fields, by their JSON pointers.
fn changes(base: &Scenario) -> Vec<(String, Value)> {
    let mut script = base.to_value()["script"].take();
    let crash = json!({ "at_ms": 15, "do": "crash", "node": 0 });
    script.as_array_mut().expect("a script").push(crash);
    let mut all = vec![
        ("/script".into(), script),
        ("/processing_ms".into(), json!(3)),
        ("/bandwidth_mbit".into(), json!(1)),
        ("/workload/concurrency".into(), json!(2)),
    ];
    for (index, role) in base.spec.roles.iter().enumerate() {
        all.push((
            format!("/cast/{}", role.plural),
            json!(base.membership.count(index) + 1),
        ));
    }
    for (section, parameters) in [
        ("settings", base.spec.parameters),
        ("workload", base.spec.workload),
    ] {
        for parameter in parameters {
            let values = match parameter.value_type {
                ParameterType::Flag => vec![json!(false), json!(true)],
                ParameterType::Choice(names) => names.iter().map(|name| json!(name)).collect(),
                _ if parameter.name.ends_with("timeout_ms") => vec![json!(15)],
                _ => Vec::new(),
            };
            let pointer = format!("/{section}/{}", parameter.name);
            all.extend(values.into_iter().map(|value| (pointer.clone(), value)));
        }
    }
    all
}

fn changed(base: &Scenario, pointer: &str, value: &Value) -> Option<Scenario> {
    let mut document = base.canonical();
    if pointer.starts_with("/cast/") {
        document
            .as_object_mut()?
            .retain(|key, _| key != "nodes" && key != "clients");
        for (index, role) in base.spec.roles.iter().enumerate() {
            document["cast"][role.plural] = base.membership.count(index).into();
        }
    }
    let keys = pointer.split('/').skip(1);
    keys.fold(&mut document, |object, key| &mut object[key])
        .clone_from(value);
    Scenario::from_value(&document)
        .ok()
        .filter(|scenario| scenario != base)
}

fn metrics(spec: &Spec) -> BTreeSet<&'static str> {
    registry::system(spec.name)
        .closed_forms()
        .iter()
        .map(|form| form.metric)
        .collect()
}

/// Returns the metrics whose theoretical line the runs of a scenario miss.
fn misses(scenario: &Scenario, case: &Case) -> Vec<String> {
    let with_seed = |seed| {
        run(&Scenario {
            seed,
            ..scenario.clone()
        })
    };
    let runs = std::cell::LazyCell::new(|| Vec::from_iter((1..=case.seeds).map(with_seed)));
    let miss = |name| {
        let theory = drawn(scenario, name)?;
        let mut known = registry::system(scenario.spec.name).metrics().iter();
        let measure = known
            .find(|metric| metric.name == name)
            .expect(name)
            .measure;
        let sum: f64 = runs
            .iter()
            .map(|world| measure(&**world).unwrap_or(f64::INFINITY))
            .sum();
        let mean = sum / case.seeds as f64;
        ((mean - theory).abs() > case.tolerance * theory + 1e-9)
            .then(|| format!("{name} is {mean}, not {theory}"))
    };
    metrics(scenario.spec)
        .into_iter()
        .filter_map(miss)
        .collect()
}

#[test]
#[ignore = "slow tier"]
fn every_line_that_is_drawn_agrees_with_the_runs() {
    let mut wrong = Vec::new();
    for spec in systems::known()
        .into_iter()
        .filter(|spec| !metrics(spec).is_empty())
    {
        let system = spec.name;
        let text = files::read(&format!("core/systems/{system}/tests/closed-forms.json"));
        let mut undrawn = metrics(spec);
        for mut case in serde_json::from_str::<Vec<Case>>(&text).unwrap() {
            case.scenario["protocol"] = system.into();
            let base = read(&case.scenario);
            undrawn.retain(|name| drawn(&base, name).is_none());
            wrong.extend(
                misses(&base, &case)
                    .iter()
                    .map(|miss| format!("{system}: {miss}")),
            );
            for (pointer, value) in changes(&base) {
                let found =
                    changed(&base, &pointer, &value).map(|scenario| misses(&scenario, &case));
                let describe = |miss| format!("{system} with {pointer} = {value}: {miss}");
                wrong.extend(found.into_iter().flatten().map(describe));
            }
        }
        wrong.extend(
            undrawn
                .iter()
                .map(|name| format!("{system}: no case has a line for {name}")),
        );
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
