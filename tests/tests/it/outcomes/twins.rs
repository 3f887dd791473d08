//! Two scenarios with the same run have the same reason.

use crate::attacks::opening;
use quorumscope_systems as systems;
use quorumscope_testkit::{report_on, run};
use serde_json::{Value, json};

/// Returns the opening run of each system with each lasting fault of the menus, and an instant at
/// which that fault may end. The fault begins after a fifth of the run. Other lasting faults are
/// left out, because `heal` would end them.
fn faulty_openings() -> Vec<(Value, u64)> {
    let mut all = Vec::new();
    for system in systems::ALL {
        let mut opening = opening(system.spec);
        opening
            .script
            .retain(|action| !action.fault.has_duration && action.fault.name != "heal");
        let at = run(&opening).now().ms() as u64 / 5 + 1;
        // At one instant, a time limit comes before other actions, and `heal` after them.
        let is_free = |ms: &u64| opening.script.iter().all(|action| action.at.0 != ms * 1000);
        let end = (3 * at..u64::MAX).find(is_free).expect("an instant");
        let others = Vec::from_iter((0..opening.total_nodes()).filter(|node| *node != 1));
        for mut fault in [
            json!({ "do": "partition", "groups": [[1], others] }),
            json!({ "do": "isolate", "node": 0 }),
            json!({ "do": "cut", "from": 0, "to": 1 }),
            json!({ "do": "slow", "extra_ms": 300 }),
            json!({ "do": "omit", "per_mille": 300 }),
        ] {
            fault["at_ms"] = at.into();
            all.push((with(&opening.to_value(), fault), end));
        }
    }
    all
}

fn with(document: &Value, action: Value) -> Value {
    let mut document = document.clone();
    document["script"]
        .as_array_mut()
        .expect("a script")
        .push(action);
    document
}

/// Returns what a report says about the outcome and the guarantees.
fn told(report: &Value) -> Value {
    let properties = report["properties"].as_array().expect("a list").iter();
    json!([
        report["outcome"],
        Value::from_iter(properties.map(|property| property["why_not_guaranteed"].clone()))
    ])
}

#[track_caller]
fn assert_twins(pairs: &[[Value; 2]]) {
    let differing = pairs.iter().filter(|[one, other]| told(one) != told(other));
    let lines = differing.map(|[one, other]| {
        format!(
            "{} {}\n{}\n{}\n",
            other["scenario"]["protocol"],
            other["scenario"]["script"],
            told(one),
            told(other)
        )
    });
    let lines = String::from_iter(lines);
    assert!(lines.is_empty(), "{lines}");
    assert!(pairs.len() > 3 * systems::ALL.len(), "{}", pairs.len());
}

#[test]
#[ignore = "slow tier"]
fn healing_is_told_like_a_time_limit() {
    let pairs = faulty_openings().into_iter().map(|(mut document, end)| {
        let healed = with(&document, json!({ "do": "heal", "at_ms": end }));
        let script = document["script"].as_array_mut().expect("a script");
        script.last_mut().expect("a fault")["until_ms"] = end.into();
        [report_on(&document), report_on(&healed)]
    });
    assert_twins(&Vec::from_iter(pairs));
}

#[test]
#[ignore = "slow tier"]
fn an_idle_fault_changes_no_word() {
    let pairs = faulty_openings().into_iter().filter_map(|(document, _)| {
        let idle = json!({ "do": "cut", "from": 1, "to": 0, "at_ms": 1, "until_ms": 2 });
        let both = [report_on(&document), report_on(&with(&document, idle))];
        let [fewer, more] = [0, 1].map(|index| both[index]["no_effect"].as_array().map(Vec::len));
        (fewer < more).then_some(both)
    });
    assert_twins(&Vec::from_iter(pairs));
}
