//! Tests that Raft's guaranteed properties hold in random scenarios, and that a withdrawn guarantee
//! states its reason.

use super::run;
use proptest::strategy::Strategy;
use quorumscope_engine::check::property::{Guarantee, PropertyStatus};
use quorumscope_raft as raft;
use quorumscope_testkit::arbitrary::scenarios_of;
use quorumscope_testkit::assertions::{assert_guarantees_in, guarantee};
use quorumscope_testkit::read;
use serde_json::json;

#[test]
#[ignore = "slow tier"]
fn guaranteed_properties_hold() {
    // Few of these scenarios have a liveness bound, so the next test covers liveness.
    assert_guarantees_in(raft::SPEC, scenarios_of(raft::SPEC), 600, &["progress"]);
}

#[test]
fn every_property_is_checked_where_messages_are_fast() {
    let small = scenarios_of(raft::SPEC).prop_filter("large", |drawn| drawn.servers() <= 5);
    let fast = small.prop_map(|drawn| {
        let mut document = drawn.to_value();
        document["latency"] = json!({ "model": "constant", "ms": 10 });
        read(&document)
    });
    assert_guarantees_in(raft::SPEC, fast, 150, &[]);
}

#[test]
fn a_withdrawn_guarantee_has_a_reason() {
    let liar = json!({ "script": [{ "do": "corrupt", "node": 1, "behaviour": "votes-for-all" }] });
    let forgets = json!({ "nodes": 3, "script": [{ "at_ms": 500, "do": "restart", "node": 1, "keeps": "nothing" }] });
    let then_lies = json!({ "nodes": 3, "script": [
        { "at_ms": 500, "do": "restart", "node": 1, "keeps": "nothing" },
        { "at_ms": 600, "do": "corrupt", "node": 1, "behaviour": "beats-only" }
    ] });
    let local = json!({ "settings": { "reads": "local" } });
    for (property, fields, says) in [
        ("election-safety", &liar, "a single Byzantine server"),
        ("answer", &liar, "a single Byzantine server"),
        ("leader-completeness", &forgets, "lost persistent state"),
        ("terms-rise", &then_lies, "lost persistent state"),
        ("linearizable", &local, "partitioned leader"),
    ] {
        match guarantee(&*run(fields), property) {
            Guarantee::Never(why) | Guarantee::NotNow(why) => {
                assert!(why.contains(says), "{property}: {why}");
            }
            Guarantee::Promised => panic!("{property} is promised with {fields}"),
        }
    }
    let four = json!({ "nodes": 4, "script": [{ "at_ms": 500, "do": "restart", "node": 1, "keeps": "nothing" }] });
    assert!(guarantee(&*run(&four), "leader-completeness").is_guaranteed());
}

/// CheckQuorum deposes a leader without notifying the checker. Entries lost in a later restart must
/// not violate Leader Append-Only.
#[test]
fn a_restarted_leader_counts_as_a_follower() {
    let world = run(&json!({
        "nodes": 3, "settings": { "check_quorum": true }, "until_ms": 2000,
        "script": [
            { "at_ms": 10, "do": "time-out", "node": 0 },
            { "at_ms": 35, "do": "crash", "node": 1 },
            { "at_ms": 35, "do": "crash", "node": 2 },
            { "at_ms": 700, "do": "restart", "node": 0, "keeps": "stale" }
        ]
    }));
    let properties = world.properties().iter();
    let mut properties =
        properties.filter(|standing| standing.promise.name == "leader-append-only");
    assert!(properties.next().is_some_and(PropertyStatus::is_satisfied));
}
