//! Tests each checker on scripted histories, on both sides of its boundaries.

use crate::search::CORRECT;
use crate::{SCRIPTED, call, document, error};
use quorumscope_testkit::short_runs::{act, verdict, with};
use quorumscope_testkit::{broken, read, report_on, run};
use serde_json::{Value, json};

/// A run that ends before the first probe, with a settling time of 200 ms.
fn scripted(workload: &str, script: &[Value]) -> Value {
    with(
        document(workload, SCRIPTED, 900, script),
        "settings",
        json!({ "settle_ms": 200, "timeout_ms": 100 }),
    )
}

fn violated(workload: &str, script: &[Value]) -> String {
    broken(&*run(&read(&scripted(workload, script)))).join(" ")
}

fn get(at_ms: u64, reply: Value) -> Value {
    call(at_ms, 1, json!({ "type": "read", "key": 0 }), reply)
}

#[test]
fn validity_rejects_malformed_replies_and_invented_values() {
    for (workload, reply, expected) in [
        ("broadcast", json!({ "messages": [] }), ""),
        ("broadcast", json!({ "value": [] }), "validity"),
        ("broadcast", json!({ "messages": {} }), "validity"),
        ("g-set", json!({ "value": [7] }), "validity"),
        ("g-set", json!({ "type": "done", "value": [] }), "validity"),
        ("g-set", json!({ "type": "error" }), "validity"),
        ("g-counter", json!({ "value": "0" }), "validity"),
        ("lin-kv", json!({ "value": 3 }), "validity linearizable"),
    ] {
        assert_eq!(
            violated(workload, &[get(10, reply.clone())]),
            expected,
            "{reply}"
        );
    }
}

#[test]
fn a_settled_sum_includes_acknowledged_additions_and_may_include_unknown_ones() {
    let add = |delta, reply| call(10, 0, json!({ "type": "add", "delta": delta }), reply);
    for (at_ms, value, expected) in [
        (229, -2, ""),
        (229, -3, "validity"),
        (229, 6, "validity"),
        (230, 2, "convergence"),
        (230, 3, ""),
        (230, 5, ""),
    ] {
        let script = [
            add(5, json!({})),
            add(-2, error(13)),
            add(9, error(11)),
            get(at_ms, json!({ "value": value })),
        ];
        assert_eq!(
            violated("pn-counter", &script),
            expected,
            "{value} at {at_ms}"
        );
    }
}

#[test]
fn progress_applies_only_to_settled_requests() {
    let loss = |from, to| json!({ "at_ms": from, "do": "omit", "until_ms": to });
    for (tolerates, faults, at_ms, expected) in [
        ("network", vec![], 199, "not-checked"),
        ("network", vec![], 200, "violated"),
        ("network", vec![loss(50, 100)], 299, "not-checked"),
        ("network", vec![loss(50, 100)], 300, "violated"),
        ("network", vec![loss(310, 320)], 300, "not-checked"),
        ("network", vec![act(50, "crash", 0)], 300, "not-checked"),
        ("crashes", vec![act(50, "crash", 0)], 300, "violated"),
        ("crashes", vec![act(50, "crash", 1)], 300, "not-checked"),
        (
            "crashes",
            vec![act(50, "crash", 0), act(50, "crash", 2)],
            300,
            "not-checked",
        ),
        ("crashes", vec![act(150, "restart", 1)], 300, "not-checked"),
        ("crashes", vec![act(150, "restart", 1)], 350, "violated"),
    ] {
        let script = [faults, vec![get(at_ms, Value::Null)]].concat();
        let mut document = scripted("lin-kv", &script);
        document["settings"]["tolerates"] = tolerates.into();
        assert_eq!(
            verdict(&report_on(&document), "progress").0,
            expected,
            "{script:?}"
        );
    }
}

#[test]
fn progress_accepts_regular_errors_and_needs_low_latency() {
    for (code, timeout_ms, expected) in [
        (20, 100, "holds"),
        (22, 100, "violated"),
        (11, 100, "violated"),
        (11, 99, "not-checked"),
    ] {
        let mut document = scripted("lin-kv", &[get(300, error(code))]);
        document["settings"]["timeout_ms"] = timeout_ms.into();
        assert_eq!(verdict(&report_on(&document), "progress").0, expected);
    }
}

#[test]
fn a_program_that_refuses_everything_satisfies_no_property_of_its_history() {
    for (workload, ..) in CORRECT {
        for code in [20, 22] {
            let program = SCRIPTED.replace(
                "JSON.parse(line);",
                &format!("JSON.parse(line); body.reply = {};", error(code)),
            );
            let world = run(&read(&document(workload, &program, 8000, &[])));
            assert!(broken(&*world).contains(&"progress"), "{workload}, {code}");
            let satisfied = world
                .properties()
                .iter()
                .filter(|status| status.is_satisfied());
            let mut names = satisfied.map(|status| status.promise.name);
            assert!(
                names.all(|name| name == "no-errors" || name == "validity"),
                "{workload}, {code}"
            );
        }
    }
}

#[test]
fn a_read_checks_nothing_before_an_update() {
    let add = json!({ "type": "add", "element": 1 });
    let write = json!({ "type": "write", "key": 0, "value": 1 });
    for (workload, property, update, before, after) in [
        ("g-set", "convergence", add, json!([]), json!([1])),
        ("lin-kv", "linearizable", write, Value::Null, json!(1)),
    ] {
        let result = |reply, value| {
            let script = [
                call(10, 0, update.clone(), reply),
                get(500, json!({ "value": value })),
            ];
            verdict(&report_on(&scripted(workload, &script)), property)
                .0
                .to_owned()
        };
        assert_eq!(result(error(11), before), "not-checked");
        assert_eq!(result(json!({}), after), "holds");
    }
}

#[test]
fn a_violation_names_the_request_that_it_contradicts() {
    let write = |at_ms, client, value| {
        let body = json!({ "type": "write", "key": 0, "value": value });
        call(at_ms, client, body, json!({}))
    };
    let read = |at_ms, value| get(at_ms, json!({ "value": value }));
    for (script, expected) in [
        (
            vec![write(10, 0, 1), write(50, 2, 2), read(100, 1)],
            "n2 had acknowledged “write key=0 reply={} value=2” at 70 ms",
        ),
        (
            vec![write(10, 0, 1), write(15, 2, 2), read(50, 1), read(60, 2)],
            "n1 had answered “read_ok value=1” at 70 ms",
        ),
    ] {
        let world = run(&quorumscope_testkit::read(&scripted("lin-kv", &script)));
        let mut witnesses = world
            .properties()
            .iter()
            .flat_map(|status| &status.witnesses);
        let says = &witnesses.next().unwrap().says;
        assert!(says.ends_with(expected), "{says}");
    }
}

#[test]
fn errors_20_and_22_are_observations_of_the_key() {
    let write = |key, reply| {
        call(
            10,
            0,
            json!({ "type": "write", "key": key, "value": 1 }),
            reply,
        )
    };
    let cas = |from| {
        call(
            50,
            1,
            json!({ "type": "cas", "key": 0, "from": from, "to": 2 }),
            error(22),
        )
    };
    let one = || get(500, json!({ "value": 1 }));
    for (script, expected) in [
        (
            vec![write(0, json!({})), get(50, error(20))],
            "linearizable",
        ),
        (vec![write(0, json!({})), get(20, error(20))], ""),
        (vec![write(1, json!({})), get(50, error(20))], ""),
        (vec![write(0, json!({})), cas(1)], "linearizable"),
        (vec![write(0, json!({})), cas(3)], ""),
        (vec![write(0, Value::Null), get(400, error(20)), one()], ""),
        (vec![write(0, error(11)), one()], "linearizable"),
    ] {
        assert_eq!(violated("lin-kv", &script), expected, "{script:?}");
    }
}

#[test]
fn the_lock_is_free_once_a_release_is_sent() {
    let acquire = |at_ms, client| call(at_ms, client, json!({ "type": "acquire" }), json!({}));
    for (at_ms, expected) in [(69, ""), (71, "exclusion")] {
        let release = call(at_ms, 0, json!({ "type": "release" }), Value::Null);
        assert_eq!(
            violated("mutex", &[acquire(10, 0), acquire(50, 1), release]),
            expected
        );
    }
}

#[test]
fn a_witness_lists_the_requests_involved() {
    let code = "const node = require('quorumscope'); node.on('generate', (msg) => node.reply(msg, { id: 7 }));";
    let generate = |at_ms, node| json!({ "at_ms": at_ms, "do": "call", "node": node, "body": { "type": "generate" } });
    let world = run(&read(&document(
        "unique-ids",
        code,
        100,
        &[generate(10, 3), generate(50, 4)],
    )));
    let witness = world
        .properties()
        .iter()
        .find_map(|status| status.witnesses.first())
        .unwrap();
    assert_eq!(
        witness.says,
        "n1 returned the ID 7, which n0 had already returned"
    );
    assert_eq!(
        witness.values,
        [
            "c0 to n0 at 10 ms: generate → generate_ok id=7 at 30 ms",
            "c1 to n1 at 50 ms: generate → generate_ok id=7 at 70 ms"
        ]
    );
}

#[test]
fn a_sum_that_lags_behind_steady_additions_names_the_settling_time() {
    let add = |at_ms| call(at_ms, 0, json!({ "type": "add", "delta": 1 }), json!({}));
    let script = [add(10), add(200), get(300, json!({ "value": 0 }))];
    for workload in ["g-counter", "pn-counter"] {
        let says = report_on(&scripted(workload, &script))["outcome"]["says"].to_string();
        assert!(says.contains("settling time of 200 ms"), "{says}");
    }
}
