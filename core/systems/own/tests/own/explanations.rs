//! Tests how failures are explained: error codes, the contradicted write, changes of state, and
//! labels.

use crate::{SCRIPTED, call, document, error};
use quorumscope_exploration::search::{Coverage, Search, Shrinking, Trial};
use quorumscope_sandbox::{Host, Instance, install};
use quorumscope_testkit::short_runs::{labels, verdict};
use quorumscope_testkit::{broken, read, report_on, run};
use serde_json::json;
use std::rc::Rc;

#[test]
fn a_lost_write_is_named_with_the_meaning_of_the_error() {
    let script = [
        call(
            10,
            0,
            json!({ "type": "write", "key": 0, "value": 3 }),
            json!({}),
        ),
        call(50, 1, json!({ "type": "read", "key": 0 }), error(20)),
    ];
    let world = run(&read(&document("lin-kv", SCRIPTED, 100, &script)));
    let witness = world
        .properties()
        .iter()
        .find_map(|status| status.witnesses.first());
    let says = &witness.unwrap().says;
    assert!(
        says.contains("“error code=20 (key does not exist)”"),
        "{says}"
    );
    assert!(
        says.ends_with("n0 had acknowledged “write key=0 reply={} value=3” at 30 ms"),
        "{says}"
    );
}

#[test]
fn the_two_requests_that_no_order_explains_come_first() {
    let write = |at, value: u32| {
        call(
            at,
            0,
            json!({ "type": "write", "key": 0, "value": value }),
            json!({}),
        )
    };
    let cas = |at, client, to: u32, reply| {
        call(
            at,
            client,
            json!({ "type": "cas", "key": 0, "from": 24, "to": to }),
            reply,
        )
    };
    let get = |at, value: u32| {
        call(
            at,
            1,
            json!({ "type": "read", "key": 0 }),
            json!({ "value": value }),
        )
    };
    for (later, pair) in [
        (
            vec![cas(50, 1, 31, json!({})), cas(55, 2, 32, json!({}))],
            ["to=31", "to=32"],
        ),
        (
            vec![write(50, 5), write(90, 7), get(130, 24)],
            ["value=5", "read"],
        ),
        (
            vec![cas(50, 2, 31, error(11)), get(90, 31)],
            ["to=31", "read"],
        ),
    ] {
        let script = [vec![write(10, 24)], later].concat();
        let world = run(&read(&document("lin-kv", SCRIPTED, 200, &script)));
        let witness = world
            .properties()
            .iter()
            .find_map(|status| status.witnesses.first())
            .unwrap();
        assert!(
            pair.iter().all(|phrase| witness.says.contains(phrase)),
            "{}",
            witness.says
        );
        let is_listed = [0, 1].map(|index| witness.values[index].contains(pair[index]));
        assert_eq!(is_listed, [true; 2], "{:?}", witness.values);
    }
}

#[test]
#[ignore = "slow tier"]
fn a_counterexample_tells_changes_of_role_before_those_of_a_counter() {
    let code = "const node = require('quorumscope');
        let beats = 0;
        node.show({ role: 'follower', term: 0, beats });
        setInterval(() => node.show({ role: node.id == 'n1' && beats > 3 ? 'leader' : 'follower', beats: ++beats }), 10);
        if (node.id == 'n2') setTimeout(() => node.show({ term: 1 }), 75);
        if (node.id == 'n0') setTimeout(() => null.x, 305);
        setTimeout(() => node.show({ term: 2 }), 400);";
    let search = Search::new(&read(&document("echo", code, 500, &[])));
    let finding = Trial::new(&search, 0)
        .step(&mut Coverage::default())
        .unwrap();
    let steps = Shrinking::new(&search, &finding).counterexample().steps;
    let texts = Vec::from_iter(steps.iter().map(|step| &step.text));
    assert_eq!(
        texts[..texts.len() - 1],
        [
            "n1 shows role: leader, term: 0, beats: 5.",
            "n2 shows role: follower, term: 1, beats: 7."
        ]
    );
}

#[test]
fn a_label_names_fields_in_the_programs_order() {
    let code = "const node = require('quorumscope');
        if (node.id == 'n0') {
          node.send('n1', { type: 'append', term: 4, msg_id: 1, at: [{}], entries: [1, 2] });
          node.send('n1', { type: 'long', text: 'x'.repeat(30) });
        }";
    let mut labels = labels(&document("echo", code, 100, &[]), 5);
    labels.sort();
    assert_eq!(labels, ["append term=4 at=[{}] (+1)", "long"]);
}

/// A host that has no room for an instance.
struct Full;

impl Host for Full {
    fn instantiate(&self) -> Option<Box<dyn Instance>> {
        None
    }
}

#[test]
fn a_machine_without_memory_violates_nothing_and_proves_nothing() {
    // A thread keeps its host and its instances.
    std::thread::scope(|scope| drop(scope.spawn(run_out_of_memory)));
}

fn run_out_of_memory() {
    install(Rc::new(Full));
    let document = document("echo", SCRIPTED, 9000, &[]);
    let world = run(&read(&document));
    assert!(broken(&*world).is_empty());
    assert_eq!(quorumscope_own::errors(&*world)[0].kind, "machine");
    assert_eq!(verdict(&report_on(&document), "no-errors").0, "not-checked");
}
