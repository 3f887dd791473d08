//! Tests that HotStuff's guarantees hold in random scenarios.

use crate::document;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};
use quorumscope_hotstuff::{Node, SPEC};
use quorumscope_testkit::arbitrary::scenarios_of;
use quorumscope_testkit::assertions::{assert_guarantees_in, guarantee};
use quorumscope_testkit::inspect::latencies;
use quorumscope_testkit::plain::assert_agree;
use quorumscope_testkit::sample;
use quorumscope_testkit::{broken, read, run};
use serde_json::{Value, json};

/// A network fault or a restart, all over by 3 s.
fn disturbance(n: u16) -> impl Strategy<Value = Value> {
    let kinds = select(Vec::from_iter(SPEC.kinds.iter().map(|kind| kind.name)));
    (0..6, 0..n, 0..n, kinds, 0..1500u32, 1..1500u32).prop_map(
        |(which, node, other, kind, at, span)| {
            let mut action = match which {
                0 => return json!({ "at_ms": at, "do": "restart", "node": node }),
                1 => json!({ "do": "isolate", "node": node }),
                2 => json!({ "do": "cut", "from": node, "kinds": [kind] }),
                3 => json!({ "do": "cut", "to": other, "kinds": [kind], "hold": true }),
                4 => json!({ "do": "omit", "per_mille": 300 }),
                _ => json!({ "do": "duplicate", "within_ms": 200 }),
            };
            (action["at_ms"], action["until_ms"]) = (at.into(), (at + span).into());
            action
        },
    )
}

/// A busy run with short timeouts, disturbances, and as many faulty replicas as `faulty` gives for f.
/// Each has one of these behaviours, or crashes if the name is empty.
fn attacked(
    faulty: fn(u16) -> u16,
    names: &'static [&'static str],
) -> impl Strategy<Value = Value> {
    select(vec![4u16, 4, 5, 7]).prop_flat_map(move |n| {
        let nodes =
            proptest::sample::subsequence(Vec::from_iter(0..n), usize::from(faulty((n - 1) / 3)));
        let faults = (
            nodes,
            vec((select(names.to_vec()), 1..5), 7),
            vec(disturbance(n), 0..6),
        );
        let settings = (select(vec!["chained", "basic"]), 2..=3, 1..=4, 1..=2);
        (faults, settings, 1..=3, 0..1000).prop_map(move |(faults, settings, clients, seed)| {
            let (nodes, behaviours, mut script) = faults;
            let (variant, phases, k, batch) = settings;
            script.extend(nodes.iter().zip(behaviours).map(|(node, behaviour)| match behaviour {
                ("", turn) => json!({ "at_ms": 40 * turn, "do": "crash", "node": node }),
                ("fork", depth) => {
                    json!({ "do": "corrupt", "node": node, "behaviour": "fork", "depth": depth })
                }
                (name, _) => json!({ "do": "corrupt", "node": node, "behaviour": name }),
            }));
            document(
                &json!({ "nodes": n, "clients": clients, "seed": seed, "script": script,
                "latency": { "model": "uniform", "min_ms": 1, "max_ms": 12 }, "until_ms": 120_000,
                "workload": { "requests": 8, "gap_ms": 30 },
                "settings": { "variant": variant, "phases": phases, "views_per_leader": k,
                    "batch": batch, "view_timeout_ms": 150, "client_timeout_ms": 400 } }),
            )
        })
    })
}

/// Runs a check that returns whether a case was relevant, and counts the relevant cases.
fn count(
    cases: u32,
    documents: &impl Strategy<Value = Value>,
    check: impl Fn(&Value) -> Result<bool, TestCaseError>,
) -> u32 {
    let config = Config {
        cases,
        failure_persistence: None,
        ..Config::default()
    };
    let rng = TestRng::deterministic_rng(RngAlgorithm::ChaCha);
    let relevant = std::cell::Cell::new(0);
    let outcome = TestRunner::new_with_rng(config, rng).run(documents, |document| {
        relevant.set(relevant.get() + u32::from(check(&document)?));
        Ok(())
    });
    outcome.unwrap_or_else(|failure| panic!("{failure}"));
    relevant.get()
}

fn assert_safe_and_live(cases: u32) {
    let names = &[
        "two-faced",
        "two-faced",
        "fork",
        "fork",
        "equivocate",
        "silent",
        "delay",
        "",
    ];
    let live = count(cases, &attacked(|f| f, names), |document| {
        let world = run(&read(document));
        let is_live = guarantee(&*world, "progress").is_guaranteed();
        let mut violated = broken(&*world);
        violated.retain(|status| is_live || *status != "progress");
        prop_assert!(violated.is_empty(), "{violated:?} in {document}");
        let asked = 8 * usize::from(world.scenario().clients());
        prop_assert!(
            !is_live || latencies(&*world).len() == asked,
            "stalled: {document}"
        );
        Ok(is_live)
    });
    assert!(live > cases / 4, "{live}");
}

fn assert_accountable(cases: u32) {
    let names = &["two-faced", "two-faced", "two-faced", "fork"];
    let forks = count(cases, &attacked(|f| 2 * f, names), |document| {
        let mut document = document.clone();
        (document["settings"]["audit"], document["until_ms"]) = (true.into(), 4000.into());
        let violated = broken(&*run(&read(&document)));
        let is_unfair = |text: &&str| ["no-false-accusation", "accountable-safety"].contains(text);
        prop_assert!(
            !violated.iter().any(is_unfair),
            "{violated:?} in {document}"
        );
        Ok(violated.contains(&"agreement"))
    });
    assert!(forks > cases / 50, "{forks}");
}

#[test]
fn f_faulty_replicas_break_neither_safety_nor_liveness() {
    assert_safe_and_live(200);
}

#[test]
fn a_fork_by_up_to_2f_exposes_the_overlap_and_no_correct_replica() {
    assert_accountable(150);
}

#[test]
#[ignore = "slow tier"]
fn the_guarantees_hold_in_many_more_attacks() {
    assert_safe_and_live(sample::count(SPEC.name, 3000));
    assert_accountable(sample::count(SPEC.name, 1500));
}

#[test]
#[ignore = "slow tier"]
fn no_property_is_violated_that_theory_guarantees() {
    // Latency is low, so that liveness has a time bound.
    let small = scenarios_of(SPEC).prop_filter("large", |drawn| drawn.servers() <= 7);
    let fast = small.prop_map(|drawn| {
        let mut document = drawn.to_value();
        document["latency"] = json!({ "model": "constant", "ms": 10 });
        read(&document)
    });
    assert_guarantees_in(SPEC, fast, 300, &[]);
}

#[test]
fn the_plain_simulator_agrees() {
    assert_agree::<Node>(r#"{ "clients": 3, "workload": { "requests": 10 } }"#);
    assert_agree::<Node>(r#"{ "nodes": 19, "clients": 2, "settings": { "variant": "basic" } }"#);
}
