//! The Byzantine replication protocols as key-value stores: what reads return, and what lies change.

use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::consistency::{Conformance, Model, check, of_run};
use quorumscope_engine::declarations::account::PointSource;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::replay::slices::finish;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::{World, issued_requests, open};
use quorumscope_explain::account::{self, Focus};
use quorumscope_export::link;
use quorumscope_export::report::report;
use quorumscope_tests::{broken, read, run};
use serde_json::{Value, json};

const FAMILY: [&str; 3] = ["pbft", "tendermint", "hotstuff"];
const CLIENT: NodeId = NodeId(4);

/// Returns a scenario that writes A, writes B and then reads, with these faults.
fn document(protocol: &str, faults: &[Value]) -> Value {
    let requests = [
        json!({ "at_ms": 0, "do": "write", "value": "A" }),
        json!({ "at_ms": 1000, "do": "write", "value": "B" }),
        json!({ "at_ms": 2000, "do": "read" }),
    ];
    json!({ "protocol": protocol, "latency": { "model": "constant", "ms": 10 },
        "workload": { "requests": 0 }, "script": ([faults, &requests].concat()) })
}

/// Returns faults that make `count` replicas give this wrong result, and make their replies arrive
/// first.
fn liars(count: u16, result: &str) -> Vec<Value> {
    let fault = |node| {
        if node < count {
            json!({ "do": "corrupt", "node": node, "behaviour": "corrupt-reply", "result": result })
        } else {
            json!({ "do": "slow", "from": node, "kinds": ["reply"], "extra_ms": 50 })
        }
    };
    Vec::from_iter((0..4).map(fault))
}

fn reads(world: &dyn World) -> Vec<String> {
    let names = Operations::of(world);
    Vec::from_iter(issued_requests(world).filter_map(|one| names.result(one.op, one.response?.1)))
}

fn card(world: &dyn World, node: NodeId) -> String {
    world.visuals().card(node).spoken()
}

fn linked(query: &str) -> Scenario {
    link::open(query).expect(query).0
}

#[test]
fn one_traitor_answers_with_the_old_value_and_the_client_accepts_the_new() {
    for protocol in FAMILY {
        let world = run(&read(&document(protocol, &liars(1, "old-value"))));
        assert_eq!(reads(&*world), ["x = B"], "{protocol}");
        assert_eq!(broken(&*world), [""; 0], "{protocol}");
        let client = card(&*world, CLIENT);
        let traitor = card(&*world, NodeId(0));
        for part in ["read x = B", "2 × B", "1 × A", "2 of 2 needed ✓"] {
            assert!(client.contains(part), "{client}");
        }
        assert!(
            traitor.contains("x = B") && traitor.contains("says A"),
            "{traitor}"
        );
        assert!(!card(&*world, NodeId(1)).contains("says"), "{protocol}");
    }
}

#[test]
fn a_reply_shows_the_value_that_it_claims() {
    for protocol in FAMILY {
        for (result, expected) in [
            ("old-value", &["REPLY ok", "x = A", "x = B"][..]),
            (
                "invented-result",
                &["REPLY forged", "REPLY ok", "x = B", "x = forged"],
            ),
        ] {
            let mut world = open(&read(&document(protocol, &liars(1, result))));
            let mut labels = std::collections::BTreeSet::new();
            while !world.ended() {
                world.run_until(Time::NEVER, 1);
                world.in_flight(&mut |flight| {
                    if flight.transit.to == CLIENT {
                        labels.insert(world.visuals().label(&flight.transit).text.full);
                    }
                });
            }
            assert_eq!(Vec::from_iter(labels), expected, "{protocol}");
        }
    }
}

#[test]
fn two_traitors_get_the_old_value_accepted_and_the_violation_names_both_values() {
    for protocol in FAMILY {
        let world = run(&read(&document(protocol, &liars(2, "old-value"))));
        assert_eq!(reads(&*world), ["x = A"], "{protocol}");
        assert!(broken(&*world).contains(&"answer"), "{protocol}");
        for witness in world
            .properties()
            .iter()
            .flat_map(|status| &status.witnesses)
        {
            let says = Operations::of(&*world).witness(witness);
            assert!(says.contains("x = A") && says.contains("x = B"), "{says}");
        }
    }
}

#[test]
fn a_dictated_reply_has_the_old_value() {
    for protocol in FAMILY {
        let puppet = json!({ "at_ms": 1900, "do": "corrupt", "node": 1, "behaviour": "puppet",
            "kinds": ["reply"] });
        let dictate = json!({ "at_ms": 2500, "do": "dictate", "message": 0, "kinds": ["reply"],
            "to": 4, "choice": "old-value" });
        let mut world = open(&read(&document(protocol, &[puppet, dictate])));
        world.record(true);
        world.run_until(Time::NEVER, u64::MAX);
        let events = world.event_log().events.iter();
        let lies = events.filter_map(|event| match event.kind {
            EventKind::Delivered(transit) if transit.forged => Some(transit.label.digest),
            _ => None,
        });
        let values = Vec::from_iter(lies.map(|result| Operations::of(&*world).stored(result)));
        assert_eq!(values, ["A"], "{protocol}");
    }
}

#[test]
fn a_replica_that_lacks_the_writes_regains_the_values() {
    let restart = |keeps| json!({ "at_ms": 1500, "do": "restart", "node": 3, "keeps": keeps });
    let isolate = json!({ "do": "isolate", "node": 3, "until_ms": 1500 });
    for protocol in FAMILY {
        for fault in [restart("nothing"), restart("stale"), isolate.clone()] {
            let mut document = document(protocol, &[fault]);
            if protocol == "pbft" {
                // The log is discarded, so only a state transfer has the values.
                document["settings"] = json!({ "checkpoint_interval": 1 });
            }
            let world = run(&read(&document));
            let replicas = &report(&*world)[world.scenario().spec.roles[0].plural];
            assert_eq!(
                replicas[3]["state"]["values"],
                json!({ "x": "B" }),
                "{document}"
            );
            assert_eq!(broken(&*world), [""; 0], "{document}");
        }
    }
}

#[test]
fn a_lost_disk_write_takes_its_value_along() {
    let faults = [
        json!({ "at_ms": 1400, "do": "isolate", "node": 3 }),
        json!({ "at_ms": 1500, "do": "restart", "node": 3, "keeps": "stale", "lost_writes": 1 }),
    ];
    let world = run(&read(&document("pbft", &faults)));
    assert_eq!(
        report(&*world)["replicas"][3]["state"]["values"],
        json!({ "x": "A" })
    );
}

#[test]
fn concurrent_reads_and_writes_are_linearizable() {
    let optimized = ["tentative", "read_only"].map(|setting| ("pbft", json!({ setting: true })));
    for (protocol, settings) in FAMILY
        .map(|name| (name, json!({})))
        .into_iter()
        .chain(optimized)
    {
        let mut document = document(protocol, &liars(1, "old-value"));
        document["workload"] = json!({ "requests": 10, "gap_ms": 30, "reads_per_mille": 500 });
        (document["clients"], document["settings"]) = (3.into(), settings);
        let world = run(&read(&document));
        let values = std::collections::BTreeSet::from_iter(reads(&*world));
        assert!(values.len() > 3, "{document}");
        assert_eq!(
            check(&of_run(&*world), Model::Linearizable),
            Conformance::Holds,
            "{document}"
        );
        assert_eq!(broken(&*world), [""; 0], "{document}");
    }
}

#[test]
fn the_first_value_changes_the_past_and_so_is_not_added_by_a_fork() {
    for protocol in FAMILY {
        let valued = read(&document(protocol, &[]));
        let write = valued.script[1].clone();
        let plain_read = valued.script[2].clone();
        let plain = open(&read(&json!({ "protocol": protocol })));
        assert!(plain.fork(vec![plain_read]).is_some() && plain.fork(vec![write]).is_none());
    }
}

#[test]
fn the_preset_tells_why_one_reply_is_not_enough() {
    for (query, value, reason) in [
        ("?preset=wrong-answers", "x = B", "f + 1 = 2 equal replies"),
        (
            "?preset=wrong-answers&broken=believes-one",
            "x = A",
            "a single reply",
        ),
    ] {
        let scenario = linked(query);
        assert_eq!(reads(&*run(&scenario)), [value]);
        let told = finish(account::build(&scenario, Focus::default()));
        assert_eq!(
            (told.source, told.lead.len()),
            (PointSource::System, 3),
            "{query}"
        );
        assert!(
            told.point.sentence.contains(reason),
            "{}",
            told.point.sentence
        );
    }
}

#[test]
fn the_overlap_of_the_quorums_decides_whether_the_read_is_stale() {
    for (change, value, needed) in [
        ("", "x = A", "2 of 2"),
        ("&n=4", "x = B", "3 of 3"),
        ("&n=4&quorum=2", "x = A", "2 of 2"),
    ] {
        let mut scenario = linked(&format!("?preset=read-among-three{change}"));
        // The stale replies come first.
        let slow = |from| json!({ "do": "slow", "from": from, "kinds": ["reply"], "extra_ms": 5 });
        if change.contains("quorum") {
            scenario
                .script
                .extend(read(&json!({ "script": [slow(0), slow(3)] })).script);
        }
        let world = run(&scenario);
        assert_eq!(reads(&*world), [value], "{change}");
        assert_eq!(
            broken(&*world).contains(&"reads"),
            value == "x = A",
            "{change}"
        );
        let client = card(&*world, NodeId(scenario.servers()));
        assert!(client.contains(&format!("{needed} needed ✓")), "{client}");
        // Replica 2 has answered twice, with A and then with B.
        assert!(value == "x = A" || client.contains("1 × A"), "{client}");
    }
}
