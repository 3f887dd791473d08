//! Tests uniform agreement, and the algorithm that provides it.

use super::{order, scripted, timeline};
use quorumscope_testkit::channels::with;
use quorumscope_testkit::short_runs::{assert_card, verdict};
use quorumscope_testkit::{read, report_on};
use serde_json::{Value, json};

/// Returns a scenario in which only nodes 0 and 1 ever have message 0.1, and both crash.
fn two_crash(algorithm: &str, nodes: u16) -> Value {
    let script = json!([
        { "do": "cut", "from": 1, "until_ms": 11 },
        order(0, "broadcast", 0), order(1, "crash", 0), order(11, "crash", 1), order(50, "broadcast", 2),
    ]);
    let cuts = (2..nodes).map(|to| json!({ "do": "cut", "from": 0, "to": to, "until_ms": 1 }));
    let script = cuts.chain(script.as_array().into_iter().flatten().cloned());
    let more = json!({ "nodes": nodes, "settings": { "also_check": "uniform-agreement" } });
    with(scripted(algorithm, &script.collect()), &more)
}

#[test]
fn reliable_broadcast_gives_agreement_but_not_uniform_agreement() {
    for nodes in [3, 5] {
        let report = report_on(&two_crash("reliable", nodes));
        assert_eq!(verdict(&report, "agreement"), ("holds", true));
        assert_eq!(verdict(&report, "uniform-agreement"), ("violated", false));
    }
}

#[test]
fn uniform_broadcast_gives_it_if_a_majority_is_correct() {
    let five = two_crash("uniform", 5);
    assert_eq!(timeline(&read(&five)), "||2.1@70|2.1@70|2.1@70");
    assert_card(&five, 55, 2, &["2.1 waits for 2 more copies"]);
    for (nodes, expected) in [
        (5, ("holds", true)),
        (4, ("not-checked", false)),
        (3, ("violated", false)),
    ] {
        let report = report_on(&two_crash("uniform", nodes));
        assert_eq!(verdict(&report, "uniform-agreement"), expected, "{nodes}");
    }
}

#[test]
fn a_held_message_does_not_delay_a_later_one() {
    let script =
        json!([{ "do": "broadcast", "node": 0, "arrives_ms": 90 }, order(5, "broadcast", 0)]);
    assert_eq!(
        timeline(&read(&scripted("uniform", &script))),
        "0.2@25 0.1@100|0.2@15 0.1@90|0.2@15 0.1@90"
    );
}
