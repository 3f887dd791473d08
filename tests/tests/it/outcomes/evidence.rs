//! A reason claims only what the run and comparable replays show.

use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::outcome::{self, OutcomeKind};
use quorumscope_export::link;
use quorumscope_systems as systems;
use quorumscope_testkit::{read, run};
use serde_json::{Value, json};

/// Asserts the kind of outcome for a link with further actions, and what its reason says and does
/// not say.
#[track_caller]
pub(super) fn check(query: &str, actions: &[Value], kind: &str, said: &str, unsaid: &[&str]) {
    let mut document = link::open(query).expect(query).0.to_value();
    document["script"]
        .as_array_mut()
        .expect("a list")
        .extend_from_slice(actions);
    let outcome = outcome::explain_blocking(&*run(&read(&document))).expect("it has ended");
    let found = outcome.kind().name();
    let says = outcome.text();
    let fits = says.contains(said) && !unsaid.iter().any(|phrase| says.contains(phrase));
    assert!(found == kind && fits, "{query}: {found}: {says}");
}

pub(super) fn at(ms: u64, action: &str, node: impl Into<Value>) -> Value {
    json!({ "at_ms": ms, "do": action, "node": node.into() })
}

fn partition(ms: u64, groups: [&[u16]; 2]) -> [Value; 1] {
    [json!({ "at_ms": ms, "do": "partition", "groups": groups })]
}

#[test]
fn a_leader_that_was_down_was_not_slow() {
    check(
        "?protocol=raft",
        &[at(700, "restart", "leader")],
        "tolerated",
        "took over",
        &[],
    );
    for base in super::explained() {
        for back in [300, 450, 900, 1500] {
            let script = [at(0, "crash", 0), at(back, "restart", 0)];
            let document = json!({ "protocol": base.spec.name, "script": script });
            let kind = outcome::kind_of(&*run(&read(&document)));
            assert_ne!(kind, OutcomeKind::TimeoutTooShort, "{document}");
        }
    }
}

#[test]
fn a_leader_that_a_deaf_follower_deposes_was_not_slow() {
    let deaf = json!({ "at_ms": 1400, "until_ms": 3900, "do": "cut", "to": 0 });
    check(
        "?protocol=raft&seed=53",
        &[deaf],
        "tolerated",
        "were lost",
        &["gave up"],
    );
}

#[test]
fn a_timer_that_ran_during_an_isolation_was_not_too_short() {
    let away = json!({ "at_ms": 1372, "until_ms": 2372, "do": "isolate", "node": 0 });
    check(
        "?protocol=raft&n=6&seed=512",
        &[away, at(1034, "crash", 2)],
        "tolerated",
        "took over",
        &[],
    );
}

#[test]
fn a_fault_is_not_blamed_for_the_draws_of_another() {
    for seed in 1..=20 {
        let loss = json!({ "do": "omit", "per_mille": 100 });
        let script = json!([{ "do": "slow", "from": 1, "to": 2, "extra_ms": 0.001 }, loss]);
        let world = run(&read(&json!({ "seed": seed, "script": script })));
        let says = outcome::explain_blocking(&*world).unwrap().text();
        assert!(
            !(says.contains("delayed") && says.contains("ithout the delay")),
            "{seed}: {says}"
        );
    }
}

#[test]
fn counts_include_only_what_took_part() {
    check(
        "?protocol=cache&seed=563",
        &[at(144, "crash", 0)],
        "requests-failed",
        "25 of 39",
        &[],
    );
    let lossy = json!({ "do": "omit", "node": 0, "per_mille": 900 });
    let nobody = json!({ "do": "corrupt", "node": "leader", "behaviour": "delay" });
    check(
        "?protocol=raft&n=6&seed=224",
        &[at(44, "crash", 2), lossy, nobody],
        "tolerated",
        "All 5 requests",
        &["reachable", "6553"],
    );
}

#[test]
fn longer_timeouts_must_help_against_the_same_fault() {
    let deaf = json!({ "at_ms": 1500, "do": "cut", "to": "leader" });
    check(
        "?protocol=raft&requests=10",
        &[deaf],
        "stuck",
        "were lost",
        &["timeouts"],
    );
    let slow = json!({ "at_ms": 1500, "do": "slow", "from": "leader", "extra_ms": 1000 });
    check(
        "?protocol=raft",
        &[slow],
        "timeout-too-short",
        "were delayed by 1 s",
        &[],
    );
}

#[test]
fn an_unchecked_workload_is_not_tolerated() {
    check(
        "?preset=own-set&loss=100",
        &[],
        "unguaranteed",
        "was not checked. No request",
        &[],
    );
}

#[test]
fn gossip_is_tolerated_only_once_it_has_delivered() {
    let late = json!({ "do": "isolate", "node": 1, "until_ms": 19_999 });
    check(
        "?protocol=gossip&until_ms=20000",
        &[late],
        "unguaranteed",
        "was not checked",
        &[],
    );
    let early = json!({ "do": "isolate", "node": 1, "until_ms": 18_000 });
    check(
        "?protocol=gossip&until_ms=20000",
        &[early],
        "tolerated",
        "16 of 16",
        &[],
    );
}

#[test]
fn an_outage_must_delay_a_request() {
    check(
        "?n=4&f=1&attack=lying-state&latency=120",
        &[],
        "tolerated",
        "All 5 requests",
        &["no quorum"],
    );
}

#[test]
fn no_single_fault_is_blamed_for_an_outage_that_needs_two() {
    let query = "?preset=raft-failover&n=4&loss=30&seed=329";
    let crash = [at(987, "crash", 2)];
    check(
        query,
        &crash,
        "recovered",
        "Server 2 crashed at 987 ms.",
        &[
            "ithout the crash",
            "ithout the fault at",
            "ithout this fault",
        ],
    );
}

#[test]
fn no_bystander_is_blamed_and_no_fault_is_hidden() {
    let slow = json!({ "at_ms": 188, "do": "slow", "from": 2, "extra_ms": 50 });
    check(
        "?preset=commit-blocked",
        &[slow],
        "tolerated",
        "3 of 3 participants aborted. Coordinator 0 crashed at 15 ms",
        &[],
    );
    check(
        "?n=7",
        &[at(0, "crash", 0), at(0, "crash", 5)],
        "tolerated",
        "without the crash of replica 0.",
        &[],
    );
    check(
        "?preset=drift-and-resync",
        &partition(3995, [&[1], &[0, 2, 3]]),
        "stuck",
        "partition",
        &["others"],
    );
    check(
        "?preset=raft-failover&latency=66..90&n=6",
        &[],
        "timeout-too-short",
        "With the default latency",
        &["Without"],
    );
}

#[test]
fn a_replay_that_is_worse_or_only_differs_is_not_told() {
    check(
        "?preset=hotstuff-phases&n=3&f=2&attack=two-faced",
        &[],
        "stuck",
        "1 of 3 replicas",
        &["With 4"],
    );
    check(
        "?preset=vector-tells",
        &partition(29, [&[2], &[0, 1]]),
        "tolerated",
        "partition",
        &["Without"],
    );
    let loss = json!({ "at_ms": 1585, "do": "omit", "per_mille": 100 });
    check(
        "?preset=four-slow-links&latency=5&seed=395",
        &[loss],
        "tolerated",
        "on 4 links were delayed by 20 ms. 10 % of the messages were lost",
        &["Without"],
    );
    check(
        "?preset=nakamoto-attacker",
        &partition(4727, [&[3, 4], &[0, 1, 2]]),
        "unguaranteed",
        "longest chain",
        &["Without", "Reaction"],
    );
    check(
        "?preset=four-generals-liar&f=3&attack=flip",
        &[],
        "unguaranteed",
        "",
        &["Without", "0 loyal"],
    );
}

#[test]
fn theory_beyond_the_bound_fits_the_traitors() {
    check(
        "?preset=tendermint-phases&f=3&attack=two-faced",
        &[],
        "unguaranteed",
        "progress",
        &["two values"],
    );
    check(
        "?n=4&f=2&attack=corrupt-reply&latency=40",
        &[],
        "unguaranteed",
        "could fool it",
        &["quorums"],
    );
    check(
        "?preset=hotstuff-phases&n=4&f=3&attack=delay&latency=120",
        &[],
        "timeout-too-short",
        "was replaced",
        &[],
    );
}

#[test]
fn six_replicas_tolerate_a_crash_beside_a_traitor_or_another_crash() {
    check(
        "?n=6",
        &[at(0, "crash", 3), at(0, "crash", 4)],
        "tolerated",
        "4 of 6",
        &[],
    );
    check(
        "?n=6&f=1&attack=corrupt-reply",
        &[at(0, "crash", 3)],
        "tolerated",
        "All 5 requests",
        &[],
    );
}

#[test]
fn a_timeout_below_the_round_trip_is_named() {
    for system in ["cache", "store", "service"] {
        check(
            &format!("?protocol={system}&latency=600"),
            &[],
            "requests-failed",
            "can take 1.2 s, but",
            &[],
        );
    }
}

#[test]
fn a_lasting_retry_storm_leads() {
    let query = "?protocol=service&n=2&latency=2&until_ms=60000&attempts=3&timeout_ms=500\
        &requests=480&arrivals=poisson&rate_per_s=32&work_ms=50";
    let outage = json!({ "at_ms": 5000, "until_ms": 7000, "do": "isolate", "node": 0 });
    check(
        query,
        &[outage],
        "violated",
        "A retry storm persists",
        &["already been processed"],
    );
}

#[test]
fn names_and_times_are_those_of_the_run() {
    let link = json!({ "do": "omit", "node": 1, "peer": 3, "per_mille": 500 });
    check(
        "?n=4",
        &[link],
        "tolerated",
        "50 % of the messages from replica 1 to replica 3 were lost.",
        &[],
    );
    let late = [at(28, "crash", 2), json!({ "at_ms": 5000, "do": "heal" })];
    check(
        "?preset=mutex-contention",
        &late,
        "stuck",
        "no message or timer is left",
        &["5 s"],
    );
    check(
        "?preset=outlives-the-primary",
        &[],
        "requests-failed",
        "Replica 0 crashed at",
        &[],
    );
    for system in systems::ALL {
        let document =
            json!({ "protocol": system.spec.name, "script": [at(1, "restart", "crashed")] });
        if let Ok(scenario) = Scenario::from_value(&document) {
            let says = outcome::explain_blocking(&*run(&scenario)).unwrap().text();
            assert!(!says.contains("6553"), "{says}");
        }
    }
}

#[test]
fn a_fault_after_the_last_decision_tests_nothing() {
    let vote = "?protocol=vote&seed=324";
    let late = "done before any fault";
    check(vote, &[at(117, "isolate", 0)], "not-attacked", late, &[]);
    check(vote, &[at(10, "crash", 0)], "tolerated", "decided", &[late]);
}

#[test]
fn a_fault_that_has_ended_is_not_said_to_go_on() {
    check(
        "?protocol=detector&seed=815",
        &[at(323, "restart", 1)],
        "unguaranteed",
        "could end before it is corrected",
        &["for as long as messages"],
    );
}

#[test]
fn a_cut_that_was_never_made_is_not_checked() {
    let outage = [at(3, "crash", 0), at(1003, "restart", 0)];
    check(
        "?protocol=snapshot&seed=929",
        &outage,
        "unguaranteed",
        "No property could be checked",
        &[],
    );
}

#[test]
fn a_traitor_is_named_beside_another_fault() {
    let script = [
        at(105, "restart", 0),
        json!({ "do": "corrupt", "node": 2, "behaviour": "flip" }),
    ];
    check(
        "?protocol=generals&n=4&seed=434",
        &script,
        "unguaranteed",
        "General 2 was a traitor",
        &[],
    );
}

#[test]
fn a_round_trip_is_not_told_from_one_of_two_delays() {
    let script = [
        json!({ "at_ms": 1025, "do": "slow", "from": 0, "extra_ms": 1000, "until_ms": 2025 }),
        json!({ "do": "corrupt", "node": 0, "behaviour": "delay" }),
    ];
    check(
        "?protocol=service&seed=821",
        &script,
        "requests-failed",
        "failed",
        &["round trip"],
    );
}
