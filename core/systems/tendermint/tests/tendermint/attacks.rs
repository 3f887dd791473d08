//! Tests the attacks on Tendermint that the page's first screen offers, and the reasons given for
//! their outcomes.

use super::{document, preset};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::scenario::Scenario;
use quorumscope_tendermint::{SPEC, SYSTEM};
use quorumscope_testkit::short_runs::{act, with};
use quorumscope_testkit::{broken, read, report_on, run};
use serde_json::{Value, json};

fn attacked(n: u16, f: u16, behaviour: &str) -> Scenario {
    let plain = read(&json!({ "protocol": "tendermint", "nodes": n }));
    SYSTEM.attacks.with_traitors(&plain, f.into(), behaviour)
}

#[test]
fn both_attacks_fork_exactly_from_the_overlap_of_two_quorums_on() {
    for behaviour in ["two-faced", "amnesia"] {
        for (n, f) in (3..=10).flat_map(|n| (1..=n - 2).map(move |f| (n, f))) {
            let scenario = attacked(n, f, behaviour);
            let forks = broken(&*run(&scenario)).contains(&"agreement");
            assert_eq!(
                forks,
                !scenario.votes().safe_with(f.into()),
                "{behaviour}, {f} of {n}"
            );
        }
    }
}

#[test]
fn within_the_bound_every_behaviour_acts_and_is_tolerated() {
    for behaviour in SPEC
        .behaviours
        .iter()
        .map(|behaviour| behaviour.name)
        .filter(|name| *name != "puppet")
    {
        for (n, f, ms) in [(4, 1, 1), (4, 1, 40), (4, 1, 120), (7, 2, 40), (10, 3, 40)] {
            let min = Span(ms * 500);
            let max = Span(ms * 1500);
            let latency = Latency::Uniform { min, max };
            let report = report_on(
                &Scenario {
                    latency,
                    ..attacked(n, f, behaviour)
                }
                .to_value(),
            );
            assert_eq!(
                report["outcome"]["kind"], "tolerated",
                "{behaviour}, {f} of {n}, {ms} ms"
            );
        }
    }
}

#[test]
fn each_outcome_has_its_reason() {
    let attack = |n, f, behaviour| attacked(n, f, behaviour).to_value();
    let stuck = with(preset("unlock"), "settings.broken", "never-unlocks");
    let dead = with(preset("dead-proposer"), "until_ms", 300);
    let later = with(
        document(json!({}), json!([act(0, "crash", 2)])),
        "workload.requests",
        4,
    );
    for (document, kind, part) in [
        (preset("normal"), "normal", "The request was answered"),
        (
            preset("dead-proposer"),
            "tolerated",
            "Validator 1 took over from validator 0 as the proposer, in round 1 at 580 ms",
        ),
        (
            later,
            "tolerated",
            "Validator 3 took over from validator 2 as the proposer of block 3, in round 1",
        ),
        (
            preset("lock"),
            "tolerated",
            "Validators 2 and 3 were locked on request m1 at height 1",
        ),
        (
            preset("unlock"),
            "tolerated",
            "Too few validators had locked it",
        ),
        (
            preset("slow-network"),
            "timeout-too-short",
            "replaced 5 times",
        ),
        (
            preset("amnesia"),
            "violated",
            "decided m1 at height 1, and validator 1 decided m2",
        ),
        (preset("fork"), "violated", "only traitors are in both"),
        (stuck, "stuck", "locked on different values"),
        (dead, "out-of-time", "whose proposer, validator 0, is down"),
        (
            attack(4, 1, "two-faced"),
            "tolerated",
            "short of the quorum of 3",
        ),
        (
            attack(4, 1, "amnesia"),
            "tolerated",
            "Validator 3 ignored its lock",
        ),
        (
            attack(4, 2, "silent"),
            "no-quorum",
            "2 of 4 validators answer",
        ),
    ] {
        let outcome = &report_on(&document)["outcome"];
        let says = outcome["says"].as_str().unwrap_or_default();
        assert!(
            outcome["kind"] == kind && says.contains(part),
            "{part}: {outcome}"
        );
    }
    let quorums: &Value = &report_on(&preset("amnesia"))["outcome"]["quorums"];
    assert_eq!(*quorums, json!([[0, 2, 3], [1, 2, 3]]));
}
