//! Guaranteed properties hold in any scenario, and jobs complete once faults are over.

use super::{recorded, rule_times, scenario};
use proptest::prelude::*;
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::Guarantee;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use quorumscope_hadoop as hadoop;
use quorumscope_testkit::arbitrary::scenarios_of;
use quorumscope_testkit::assertions::assert_guarantees_in;
use quorumscope_testkit::{broken, run};
use serde_json::{Value, json};

fn guarantee(world: &dyn World, name: &str) -> Guarantee {
    let assumptions = FaultAssumptions::of(world);
    let mut states = world.properties().iter();
    let state = states.find(|state| state.promise.name == name);
    (state.expect(name).promise.guarantee)(&assumptions)
}

fn runner(cases: u32) -> TestRunner {
    let config = Config {
        cases,
        failure_persistence: None,
        ..Config::default()
    };
    TestRunner::new_with_rng(config, TestRng::deterministic_rng(RngAlgorithm::ChaCha))
}

#[test]
fn guaranteed_properties_hold() {
    // Few jobs of arbitrary size finish; the next test ensures that each property gets checked.
    let all: Vec<&str> = hadoop::SPEC
        .properties
        .iter()
        .map(|property| property.name)
        .collect();
    assert_guarantees_in(hadoop::SPEC, scenarios_of(hadoop::SPEC), 150, &all);
}

#[test]
fn small_jobs_check_every_guaranteed_property() {
    let kept = [
        "replication",
        "placement",
        "racks",
        "slots",
        "backups",
        "early_shuffle",
    ];
    let small = scenarios_of(hadoop::SPEC).prop_map(move |generated| {
        let mut small = Scenario::of(hadoop::SPEC);
        for name in kept {
            let value = generated.settings.0.get(name).cloned();
            small.settings = small.spec.with(&small.settings, name, value);
        }
        Scenario {
            settings: small.settings,
            workload: small.workload,
            until: small.until,
            ..generated
        }
    });
    assert_guarantees_in(hadoop::SPEC, small, 100, &[]);
}

/// Generates a fault that starts within the first 6 s and lasts less than 5 s.
fn transient_fault(machines: u16) -> impl Strategy<Value = Vec<Value>> {
    let parts = (0..6u8, 0..machines, 0..machines, 0..6000u32, 50..5000u32);
    parts.prop_map(|(kind, node, other, from, duration)| {
        let until = from + duration;
        let other = if other == node { (node + 1) % 4 } else { other };
        let timed = |mut action: Value| {
            action["at_ms"] = json!(from);
            action["until_ms"] = json!(until);
            vec![action]
        };
        match kind {
            0 => vec![
                json!({ "at_ms": from, "do": "crash", "node": node }),
                json!({ "at_ms": until, "do": "restart", "node": node }),
            ],
            1 => timed(json!({ "do": "omit", "node": node, "per_mille": 500 })),
            2 => timed(json!({ "do": "cut", "from": node, "to": other })),
            3 => timed(json!({ "do": "partition", "groups": [[node], [other]] })),
            4 => timed(json!({ "do": "duplicate" })),
            _ => timed(json!({ "do": "silence", "node": node })),
        }
    })
}

#[test]
fn once_faults_are_over_every_job_ends_with_the_true_counts() {
    let standby = prop_oneof![Just("none"), Just("quorum")];
    let cluster = (3..8u16, standby, 1..4u32, 1..4u32);
    let generated = cluster.prop_flat_map(|(workers, standby, replication, reduces)| {
        let standbys = u16::from(standby != "none");
        let faults = proptest::collection::vec(transient_fault(1 + standbys + workers), 1..4);
        (any::<u32>(), any::<bool>(), faults).prop_map(move |(seed, early, faults)| {
            json!({ "seed": seed, "until_ms": 200_000, "cast": { "workers": workers, "standbys": standbys },
                "latency": { "model": "uniform", "min_ms": 5, "max_ms": 60 },
                "settings": { "standby": standby, "replication": replication.min(workers.into()),
                    "reduces": reduces, "backups": "late", "early_shuffle": early },
                "script": faults.concat() })
        })
    });
    let outcome = runner(100).run(&generated, |fields| {
        let world = run(&scenario(&fields));
        prop_assert_eq!(broken(&*world), [""; 0], "{}", fields);
        prop_assert_eq!(super::metric(&*world, "answered"), 1.0, "{}", fields);
        Ok(())
    });
    outcome.unwrap_or_else(|failure| panic!("{failure}"));
}

#[test]
fn a_missing_guarantee_has_a_reason() {
    let crash = |node| json!({ "at_ms": 9000, "do": "crash", "node": node });
    let down = recorded(&json!({ "script": [crash(1), crash(2), crash(3)] }));
    assert!(
        matches!(guarantee(&*down, "readable"), Guarantee::NotNow(why) if why.contains("replication factor is 3"))
    );
    let pair = recorded(&json!({ "cast": { "standbys": 1 }, "settings": { "standby": "pair" } }));
    assert!(
        matches!(guarantee(&*pair, "one-master"), Guarantee::Never(why) if why.contains("timeout alone"))
    );
}

/// The standby takes over while the old NameNode's addBlock reply is in flight. Both allocate the
/// same block, so the client's write is not lost.
#[test]
fn a_failover_during_block_allocation_loses_no_data() {
    let world = recorded(&json!({
        "cast": { "workers": 3, "standbys": 1 }, "clients": 3, "seed": 10462, "until_ms": 8000,
        "latency": { "model": "exponential", "mean_ms": 48, "min_ms": 13 },
        "settings": { "failover_ms": 34, "heartbeat_ms": 1265, "racks": 79 },
    }));
    assert!(!rule_times(world.as_ref(), "take-over").is_empty());
    assert_eq!(broken(world.as_ref()), [""; 0]);
}

/// A job is overdue only after minutes, and the other random runs do not last that long.
#[test]
fn a_job_without_other_faults_outlasts_corruption() {
    let jobs = (0..1000u32, 1..=3u32).prop_map(|(seed, replication)| {
        scenario(&json!({ "seed": seed, "until_ms": 200_000,
            "settings": { "blocks": 2, "replication": replication } }))
    });
    assert_guarantees_in(hadoop::SPEC, jobs, 80, &[]);
}
