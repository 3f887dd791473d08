//! Promises hold where theory gives them, in any scenario, and theory says why it does not.

use super::run;
use proptest::strategy::Strategy;
use quorumscope_engine::check::property::{Guarantee, PropertyStatus};
use quorumscope_raft as raft;
use quorumscope_testkit::arbitrary::scenarios_of;
use quorumscope_testkit::judge::{given, hold_to_promises_in};
use quorumscope_testkit::read;
use serde_json::json;

#[test]
#[ignore = "slow tier"]
fn no_promise_breaks_that_theory_gives() {
    // Few of these have a time bound for progress: the next test counts it.
    hold_to_promises_in(raft::SPEC, scenarios_of(raft::SPEC), 600, &["progress"]);
}

#[test]
fn every_property_is_checked_where_messages_are_fast() {
    let small = scenarios_of(raft::SPEC).prop_filter("large", |drawn| drawn.servers() <= 5);
    let fast = small.prop_map(|drawn| {
        let mut document = drawn.to_value();
        document["latency"] = json!({ "model": "constant", "ms": 10 });
        read(&document)
    });
    hold_to_promises_in(raft::SPEC, fast, 150, &[]);
}

#[test]
fn theory_says_why_it_promises_less() {
    let liar = json!({ "script": [{ "do": "corrupt", "node": 1, "behaviour": "votes-for-all" }] });
    let forgets = json!({ "nodes": 3, "script": [{ "at_ms": 500, "do": "restart", "node": 1, "keeps": "nothing" }] });
    let then_lies = json!({ "nodes": 3, "script": [
        { "at_ms": 500, "do": "restart", "node": 1, "keeps": "nothing" },
        { "at_ms": 600, "do": "corrupt", "node": 1, "behaviour": "beats-only" }
    ] });
    let local = json!({ "settings": { "reads": "local" } });
    for (promise, fields, says) in [
        ("election-safety", &liar, "a single Byzantine server"),
        ("answer", &liar, "a single Byzantine server"),
        ("leader-completeness", &forgets, "lost persistent state"),
        ("terms-rise", &then_lies, "lost persistent state"),
        ("linearizable", &local, "partitioned leader"),
    ] {
        match given(&*run(fields), promise) {
            Guarantee::Never(why) | Guarantee::NotNow(why) => {
                assert!(why.contains(says), "{promise}: {why}");
            }
            Guarantee::Promised => panic!("{promise} is promised with {fields}"),
        }
    }
    let four = json!({ "nodes": 4, "script": [{ "at_ms": 500, "do": "restart", "node": 1, "keeps": "nothing" }] });
    assert!(given(&*run(&four), "leader-completeness").promised());
}

/// A leader that no majority hears steps down without a word. What its disk loses then, it does not
/// delete as a leader.
#[test]
fn who_begins_anew_leads_nobody() {
    let world = run(&json!({
        "nodes": 3, "settings": { "check_quorum": true }, "until_ms": 2000,
        "script": [
            { "at_ms": 10, "do": "time-out", "node": 0 },
            { "at_ms": 35, "do": "crash", "node": 1 },
            { "at_ms": 35, "do": "crash", "node": 2 },
            { "at_ms": 700, "do": "restart", "node": 0, "keeps": "stale" }
        ]
    }));
    let promises = world.properties().iter();
    let mut promises = promises.filter(|standing| standing.promise.name == "leader-append-only");
    assert!(promises.next().is_some_and(PropertyStatus::kept));
}
