//! Shrinks a failing scenario to a minimal one that still fails.
//!
//! The search is greedy. Each step removes a script action, lowers the number of requests or resets
//! a parameter, and keeps the first such change after which the scenario still fails.

use quorumscope_engine::model::parameter::{self, Value};
use quorumscope_engine::model::workload;
use quorumscope_engine::scenario::Scenario;

/// Simplifies a scenario step by step for as long as `fails` holds, and returns the result.
#[must_use]
pub fn shrink(scenario: &Scenario, fails: impl Fn(&Scenario) -> bool) -> Scenario {
    let mut best = scenario.clone();
    while let Some(smaller) = simpler(&best)
        .into_iter()
        .find(|candidate| fails(candidate))
    {
        best = smaller;
    }
    best
}

/// Returns the scenarios that are simpler than this one in exactly one respect.
fn simpler(scenario: &Scenario) -> Vec<Scenario> {
    let mut candidates = Vec::new();
    for index in 0..scenario.script.len() {
        let mut fewer = scenario.clone();
        fewer.script.remove(index);
        candidates.push(fewer);
    }
    let mut with = |change: &dyn Fn(&mut Scenario)| {
        let mut changed = scenario.clone();
        change(&mut changed);
        if changed != *scenario {
            candidates.push(changed);
        }
    };
    let requests = scenario.workload.number("requests").unwrap_or(1);
    for fewer in [requests / 2, requests - 1] {
        with(&|s| {
            s.workload.0.insert("requests", Value::Number(fewer.max(1)));
        });
    }
    for parameter in scenario
        .spec
        .workload
        .iter()
        .filter(|parameter| parameter.name != "requests")
    {
        with(&|s| {
            let usual = parameter::with(s.spec.workload, &s.workload, parameter.name, None);
            if workload::check(&usual).is_ok() {
                s.workload = usual;
            }
        });
    }
    for parameter in scenario.spec.parameters {
        with(&|s| {
            let reset = s.spec.with(&s.settings, parameter.name, None);
            if (s.spec.check)(&reset, &s.membership).is_ok() {
                s.settings = reset;
            }
        });
    }
    candidates
}
