//! Tests single rules, the disk, bad input, and runs of extreme size.

use crate::{applications, document, log, recorded};
use quorumscope_engine::replay::ignored;
use quorumscope_engine::scenario::Scenario;
use quorumscope_testkit::assertions::sent;
use quorumscope_testkit::inspect::{latencies, state};
use quorumscope_testkit::{broken, read, run};
use serde_json::json;

#[test]
fn a_proposal_for_a_later_view_waits() {
    // Replica 3 gets the second `prepare` before the first `decide`, and its vote is needed.
    let script = json!([{ "do": "slow", "from": 0, "to": 3, "extra_ms": 50, "at_ms": 65, "until_ms": 75 },
        { "at_ms": 95, "do": "crash", "node": 2 }]);
    let fields = json!({ "clients": 2, "settings": { "variant": "basic" }, "script": script });
    let world = recorded(&document(&fields));
    assert!(applications(&*world, "safe-node").contains(&(130, 3, 2)));
    assert_eq!((latencies(&*world).len(), sent(&*world, "timeout")), (2, 0));
}

#[test]
fn a_replica_votes_for_only_one_block_of_a_view() {
    let script = json!([{ "do": "corrupt", "node": 0, "behaviour": "equivocate" }]);
    let world = recorded(&document(&json!({ "script": script })));
    let in_view_1 = |rule| {
        applications(&*world, rule)
            .iter()
            .filter(|application| application.2 == 1)
            .count()
    };
    assert_eq!(
        [in_view_1("safe-node"), in_view_1("second-proposal")],
        [4, 3]
    );
}

#[test]
fn a_lagging_replica_catches_up_by_its_timeout() {
    for variant in ["chained", "basic"] {
        let script = json!([{ "at_ms": 5, "do": "isolate", "node": 3, "until_ms": 500 }]);
        let world = recorded(&document(
            &json!({ "settings": { "variant": variant }, "script": script }),
        ));
        assert_eq!(log(&*world, 3), ["1:c4#1"]);
        assert_eq!(
            [
                sent(&*world, "timeout"),
                applications(&*world, "catch-up").len() as u64
            ],
            [3, 3]
        );
        assert_eq!(applications(&*world, "next-view"), []);
    }
}

#[test]
fn a_batch_holds_the_oldest_requests_that_are_not_on_the_branch() {
    let world = run(&read(&document(
        &json!({ "clients": 4, "settings": { "batch": 2 } }),
    )));
    assert_eq!(log(&*world, 0), ["1:c4#1", "2:c5#1,c6#1", "3:c7#1"]);
}

#[test]
fn a_restart_keeps_what_is_on_the_disk() {
    for (keeps, views, executed) in [
        (json!({}), [13, 11, 10, 12], 9),
        (
            json!({ "keeps": "stale", "lost_writes": 4 }),
            [8, 7, 6, 7],
            5,
        ),
        (json!({ "keeps": "nothing" }), [1, 0, 0, 0], 0),
    ] {
        let mut restart = keeps;
        (restart["do"], restart["node"], restart["at_ms"]) =
            ("restart".into(), 1.into(), 1300.into());
        let script = json!([restart, { "at_ms": 1500, "do": "request" }]);
        let mut fields =
            json!({ "workload": { "requests": 3 }, "script": script, "until_ms": 1400 });
        let world = run(&read(&document(&fields)));
        let found = ["view", "high_qc_view", "locked_view", "voted_view"];
        assert_eq!(
            found.map(|name| state(&*world, 1)[name].clone()),
            views.map(|view| json!(view))
        );
        assert_eq!(log(&*world, 1).len(), executed);
        fields["until_ms"] = 5000.into();
        let world = run(&read(&document(&fields)));
        assert_eq!(
            (log(&*world, 1), broken(&*world)),
            (log(&*world, 2), vec![])
        );
    }
}

#[test]
fn bad_input_is_refused_with_its_field() {
    let fork = |depth| json!([{ "do": "corrupt", "node": 1, "behaviour": "fork", "depth": depth }]);
    for (fields, path) in [
        (
            json!({ "settings": { "variant": "fast" } }),
            "settings.variant",
        ),
        (json!({ "settings": { "phases": 1 } }), "settings.phases"),
        (json!({ "settings": { "phases": 4 } }), "settings.phases"),
        (
            json!({ "settings": { "views_per_leader": 0 } }),
            "settings.views_per_leader",
        ),
        (
            json!({ "settings": { "view_timeout_ms": 0 } }),
            "settings.view_timeout_ms",
        ),
        (json!({ "settings": { "batch": 0 } }), "settings.batch"),
        (
            json!({ "settings": { "broken": "ignores-gaps" } }),
            "settings.broken",
        ),
        (json!({ "quorum": 5 }), "quorum"),
        (json!({ "nodes": 257 }), "nodes"),
        (
            json!({ "nodes": 65, "settings": { "audit": true } }),
            "settings.audit",
        ),
        (json!({ "script": fork(0) }), "script[0].depth"),
    ] {
        let problem = Scenario::from_value(&document(&fields)).unwrap_err();
        assert_eq!(problem.path, path, "{problem}");
    }
    let lone = read(&document(&json!({ "settings": { "batch": 2 } })));
    assert_eq!(ignored::inputs(&lone)[0].path, "settings.batch");
}

#[test]
fn attackers_that_need_nobody_else_do_not_stop_the_clock() {
    for (n, variant) in [(1, "chained"), (1, "basic"), (4, "chained")] {
        let fork = |node| json!({ "do": "corrupt", "node": node, "behaviour": "fork" });
        let world = run(&read(&document(
            &json!({ "nodes": n, "settings": { "variant": variant },
            "latency": { "model": "constant", "ms": 0 }, "script": Vec::from_iter((0..n).map(fork)) }),
        )));
        assert_eq!(world.now(), world.scenario().until);
    }
}

#[test]
fn a_long_chain_is_dropped_on_a_small_stack() {
    let long = || {
        let workload = json!({ "requests": 10_000, "gap_ms": 0 });
        let fields = json!({ "nodes": 1, "workload": workload, "until_ms": 1_000_000 });
        log(&*run(&read(&document(&fields))), 0).len()
    };
    let thread = std::thread::Builder::new()
        .stack_size(256 << 10)
        .spawn(long);
    assert_eq!(thread.unwrap().join().unwrap(), 39_997);
}
