//! Tests Tendermint's guarantees in random scenarios, and the conditions under which liveness is
//! guaranteed.

use super::document;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};
use quorumscope_engine::analysis::verdict::{Status, verdicts};
use quorumscope_engine::scenario::Scenario;
use quorumscope_tendermint::SPEC;
use quorumscope_testkit::assertions::{assert_guarantees, metric};
use quorumscope_testkit::sample;
use quorumscope_testkit::short_runs::{act, jittered, stale, verdict, with};
use quorumscope_testkit::{broken, report_on, run};
use serde_json::{Value, json};

#[test]
fn guaranteed_properties_hold_in_any_scenario() {
    assert_guarantees(SPEC, 100);
}

/// Generates a temporary fault in the first rounds that leaves all disks intact.
fn transient(n: u16) -> impl Strategy<Value = Value> {
    let kinds = subsequence(vec!["request", "proposal", "prevote", "precommit"], 1..3);
    let when = (prop_oneof![Just(0), 0..600u64], 1..400u64);
    (0..n, 0..n + 2, kinds, when).prop_flat_map(move |(node, other, kinds, (at, ms))| {
        let network = [
            json!({ "do": "cut", "from": node, "kinds": kinds }),
            json!({ "do": "cut", "to": node, "kinds": kinds }),
            json!({ "do": "cut", "from": if other == node { n } else { other }, "to": node }),
            json!({ "do": "omit", "per_mille": 400, "kinds": kinds }),
            json!({ "do": "slow", "from": node, "extra_ms": ms }),
            json!({ "do": "reorder", "spread_ms": ms }),
            json!({ "do": "silence", "node": node }),
        ];
        let lasting = network.map(|action| with(with(action, "at_ms", at), "until_ms", at + ms));
        select([&lasting[..], &[act(at, "restart", node)]].concat())
    })
}

/// Generates a fault that makes a validator count as faulty.
fn faulty(node: u16) -> impl Strategy<Value = Value> {
    let behaviours = [
        "two-faced",
        "two-faced",
        "amnesia",
        "amnesia",
        "equivocate",
        "double-vote",
        "silent",
    ];
    let corrupt = behaviours
        .map(|behaviour| json!({ "do": "corrupt", "node": node, "behaviour": behaviour }));
    (0..700u64, 1..4u32).prop_flat_map(move |(at, lost)| {
        select(
            [
                &corrupt[..],
                &[act(at, "crash", node), stale(at, node, lost)],
            ]
            .concat(),
        )
    })
}

/// Generates audited runs with short timeouts, many early faults, and at most `most(n)` faulty
/// validators.
fn troubled(most: fn(u16) -> u16) -> impl Strategy<Value = Scenario> {
    jittered(select(vec![4, 4, 4, 5, 7u16]).prop_flat_map(move |n| {
        let nodes = subsequence(Vec::from_iter(0..n), 0..=usize::from(most(n)));
        let faulty = nodes.prop_flat_map(|nodes| Vec::from_iter(nodes.into_iter().map(faulty)));
        let settings = (
            select(vec![30, 100]),
            select(vec![5, 45]),
            select(vec![150, 700]),
        );
        (faulty, vec(transient(n), 0..10), settings).prop_map(move |(faulty, faults, settings)| {
            let settings = json!({ "propose_timeout_ms": settings.0, "vote_timeout_ms": settings.1,
                "timeout_step_ms": 10, "gossip_ms": settings.2, "audit": true });
            let document = document(settings, [faulty, faults].concat().into());
            let document = with(with(document, "nodes", n), "clients", 2);
            with(document, "workload", json!({ "requests": 3, "gap_ms": 0 }))
        })
    }))
}

/// Checks each scenario, and returns in how many of them the check was true.
fn count_in(
    scenarios: &impl Strategy<Value = Scenario>,
    cases: u32,
    check: fn(&Scenario) -> bool,
) -> u32 {
    let config = Config {
        cases,
        failure_persistence: None,
        max_shrink_iters: 200,
        ..Config::default()
    };
    let rng = TestRng::deterministic_rng(RngAlgorithm::ChaCha);
    let count = std::cell::Cell::new(0);
    let outcome = TestRunner::new_with_rng(config, rng).run(scenarios, |scenario| {
        count.set(count.get() + u32::from(check(&scenario)));
        Ok(())
    });
    outcome.unwrap_or_else(|failure| panic!("{failure}"));
    count.get()
}

/// Asserts that nothing is violated and that every request is answered. Returns whether a round
/// failed.
fn is_safe_and_live(scenario: &Scenario) -> bool {
    let world = run(scenario);
    let mut broken = broken(&*world);
    let has_forgotten = scenario
        .script
        .iter()
        .any(|action| action.args.name("keeps").is_some());
    broken.retain(|property| !has_forgotten || *property != "no-false-accusation");
    assert_eq!(broken, [""; 0], "{}", scenario.canonical());
    assert_eq!(metric(&*world, "answered"), 6.0, "{}", scenario.canonical());
    metric(&*world, "max_round") > 0.0
}

/// Asserts that every guaranteed property holds. Returns whether there is a fork with its culprits.
fn is_accountable(scenario: &Scenario) -> bool {
    let world = run(scenario);
    let mut all = scenario.properties().zip(verdicts(&*world));
    let guaranteed = all
        .by_ref()
        .filter(|checked| checked.1.given.is_guaranteed());
    let statuses =
        Vec::from_iter(guaranteed.map(|(property, verdict)| (property.name, verdict.status)));
    assert!(
        statuses.iter().all(|entry| entry.1 != Status::Violated),
        "{statuses:?}: {}",
        scenario.canonical()
    );
    statuses.contains(&("accountable-safety", Status::Holds))
}

#[test]
fn with_at_most_f_faulty_validators_it_is_safe_and_live() {
    assert!(count_in(&troubled(|n| (n - 1) / 3), 400, is_safe_and_live) > 200);
}

#[test]
fn with_any_number_of_traitors_nobody_is_framed_and_each_fork_has_culprits() {
    assert!(count_in(&troubled(|n| n - 2), 400, is_accountable) > 0);
}

#[test]
#[ignore = "slow tier"]
fn the_same_holds_in_many_more_runs() {
    count_in(
        &troubled(|n| (n - 1) / 3),
        sample::count(SPEC.name, 5000),
        is_safe_and_live,
    );
    assert!(
        count_in(
            &troubled(|n| n - 2),
            sample::count(SPEC.name, 3000),
            is_accountable
        ) > sample::least(10)
    );
}

#[test]
fn progress_needs_gossip_and_timeouts_that_grow_or_suffice() {
    let traitor = || json!([{ "do": "corrupt", "node": 3, "behaviour": "double-vote" }]);
    let fixed = |propose, vote| json!({ "timeout_step_ms": 0, "propose_timeout_ms": propose, "vote_timeout_ms": vote, "gossip_ms": 100 });
    for (settings, script, is_guaranteed) in [
        (json!({}), json!([]), true),
        (json!({}), traitor(), true),
        (json!({ "gossip_ms": 0 }), json!([]), false),
        (
            json!({}),
            json!([{ "do": "drift", "node": 1, "ppm": 100_000 }]),
            false,
        ),
        (fixed(42, 21), json!([]), true),
        (fixed(41, 21), json!([]), false),
        (fixed(42, 20), json!([]), false),
        (fixed(442, 221), traitor(), true),
        (fixed(441, 221), traitor(), false),
        (fixed(442, 220), traitor(), false),
    ] {
        let document = document(settings, script);
        let status = if is_guaranteed {
            "holds"
        } else {
            "not-checked"
        };
        assert_eq!(
            verdict(&report_on(&document), "progress"),
            (status, is_guaranteed),
            "{document}"
        );
    }
}
