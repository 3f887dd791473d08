//! Guarantees when messages outlive a restart of their recipient.

use quorumscope::soak::{self, Plan, flaw};
use quorumscope_engine::scenario::action_from_value;
use quorumscope_testkit::short_runs::verdict;
use quorumscope_testkit::{read, report_on};
use quorumscope_tests::expected::configurations;
use quorumscope_tests::sample;
use quorumscope_tests::systems;
use serde_json::json;

/// Reproduces the bug of Tencent/phxpaxos#145.
#[test]
fn old_promises_break_paxos_only_if_the_proposer_forgets_its_ballot() {
    for (keeps, old, expected) in [
        ("nothing", true, ("violated", false)),
        ("nothing", false, ("holds", false)),
        ("everything", true, ("holds", true)),
    ] {
        let report = report_on(&json!({ "protocol": "paxos", "until_ms": 3000,
            "latency": { "model": "constant", "ms": 10 },
            "settings": { "starters": 0, "retry_ms": 0 },
            "script": [
                { "do": "propose", "node": 3, "value": "A" },
                { "at_ms": 10, "do": "duplicate", "kinds": ["promise"], "within_ms": 400, "until_ms": 11 },
                { "at_ms": 35, "do": "restart", "node": 3, "keeps": keeps, "old_messages": old },
                { "at_ms": 36, "do": "propose", "node": 3, "value": "B" }] }));
        assert_eq!(verdict(&report, "agreement"), expected, "{keeps} {old}");
    }
}

#[test]
fn every_system_keeps_its_guarantees_with_old_duplicates() {
    for mut document in systems()
        .iter()
        .flat_map(|system| configurations(system.name))
    {
        document["until_ms"] = 4000.into();
        for node in 0..read(&document).total_nodes() {
            document["script"] = json!([
                { "do": "duplicate", "within_ms": 500, "until_ms": 2000 },
                { "do": "wear", "node": node, "mttf_ms": 150, "mttr_ms": 5, "old_messages": true, "until_ms": 2000 }]);
            assert_eq!(flaw(Plan::Given, &read(&document)), None, "{document}");
        }
    }
}

#[test]
#[ignore = "slow tier"]
fn random_scenarios_keep_their_guarantees_with_old_duplicates() {
    let all = systems();
    let mut failures = Vec::new();
    for seed in sample::seeds(sample::MIXED, 0..6000) {
        let mut scenario = soak::scenario(Plan::Given, &all, seed);
        let turn = seed / all.len() as u64;
        let node = turn % u64::from(scenario.total_nodes());
        for action in [
            json!({ "do": "duplicate", "within_ms": 500, "per_mille": 500, "until_ms": 2000 }),
            json!({ "do": "wear", "node": node, "mttf_ms": 200, "mttr_ms": 5, "old_messages": true, "until_ms": 2000 }),
        ] {
            let action = action_from_value(&action, &scenario, "").expect("a valid action");
            scenario.script.push(action);
        }
        if let Some(flaw) = flaw(Plan::Given, &scenario) {
            failures.push(format!("{flaw}\n{}", scenario.to_value()));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
