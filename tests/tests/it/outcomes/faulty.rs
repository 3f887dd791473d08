//! Tests who counts as faulty: a node that crashes, is silent or lies, but nobody for a fault of
//! the network.

use super::evidence::{at, check};
use quorumscope_course::code::{Finding, Marker};
use quorumscope_course::progress::{Progress, Record};
use quorumscope_export::link::{self, ENGINE, LinkExtras};
use quorumscope_testkit::read;
use serde_json::json;

#[test]
fn silence_is_excused_and_isolation_is_not() {
    for (query, at_ms, node) in [
        ("?protocol=detector", 500, 0),
        ("?protocol=election", 2000, 7),
        ("?protocol=broadcast", 0, 0),
    ] {
        check(query, &[at(at_ms, "silence", node)], "tolerated", "", &[]);
        check(query, &[at(at_ms, "isolate", node)], "violated", "", &[]);
    }
}

#[test]
fn a_node_is_bound_again_when_its_silence_ends() {
    let pause = json!({ "do": "silence", "node": 7, "at_ms": 2000, "until_ms": 5000 });
    check(
        "?protocol=election",
        &[pause],
        "violated",
        "ended its silence",
        &[],
    );
}

#[test]
fn a_bad_link_counts_against_a_general_only_within_the_bound() {
    let generals = "?protocol=generals";
    for fault in ["isolate", "silence", "restart"] {
        for node in [0, 2] {
            check(generals, &[at(0, fault, node)], "tolerated", "", &[]);
        }
    }
    check(
        generals,
        &[at(0, "isolate", 1), at(0, "isolate", 2)],
        "violated",
        "reliable links",
        &[],
    );
    check(
        "?protocol=generals&n=3",
        &[at(0, "isolate", 2)],
        "violated",
        "",
        &[],
    );
    let cut = |to: u16| json!({ "do": "cut", "from": 0, "to": to });
    let while_sending = [cut(2), cut(3), at(1, "crash", 0)];
    check(
        "?protocol=generals&algorithm=sm",
        &while_sending,
        "tolerated",
        "",
        &[],
    );
}

#[test]
fn a_fault_without_effect_does_not_hide_a_violation() {
    let late = "?protocol=generals&n=7&latency=150&round_ms=100";
    check(late, &[], "violated", "ordered ATTACK", &[]);
    let sleeper = json!({ "do": "corrupt", "node": 0, "behaviour": "sleeper" });
    let said = "General 0 counts as faulty, although that changed no message";
    for idle in [sleeper, at(50, "silence", 0)] {
        check(late, std::slice::from_ref(&idle), "unguaranteed", said, &[]);
        check("?protocol=generals&n=7", &[idle], "not-attacked", "", &[]);
    }
}

#[test]
fn an_earlier_code_that_rests_on_a_silent_node_keeps_its_mark() {
    let script =
        json!([{ "do": "corrupt", "node": 2, "behaviour": "puppet" }, at(0, "silence", 0)]);
    let attempt = read(&json!({ "protocol": "generals", "nodes": 3, "script": script }));
    for (version, expected) in [
        ("0.16.0", Finding::Reproduced(None)),
        (ENGINE, Finding::NotReproduced),
    ] {
        let extras = LinkExtras {
            engine: Some(version.into()),
            ..LinkExtras::default()
        };
        let record = Record {
            first: None,
            right: true,
            tries: 1,
            run: Some(link::encode(&attempt, &extras)),
        };
        let finding = Marker::default().check(&Progress::default(), "generals.6", &record, version);
        assert_eq!(finding, expected, "{version}");
    }
}
