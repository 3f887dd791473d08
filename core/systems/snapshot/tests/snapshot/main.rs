//! Tests snapshots against `docs/systems/snapshot.md`: their presets, rules, costs and properties.

mod channels;
mod random;
mod stage;

use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_explain::report::report;
use quorumscope_snapshot::SYSTEM;
use quorumscope_snapshot::flaw::REMOVABLE;
use quorumscope_testkit::assertions::{
    assert_counterparts, assert_flaw_detected, assert_presets, metric, sent,
};
use quorumscope_testkit::channels::{at, preset, rejected_field, verdict_letters, with};
use quorumscope_testkit::plain::assert_agree;
use quorumscope_testkit::{read, replicas, report_on, run};
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_snapshot);

/// Builds a scenario of three nodes that act only by script, and whose messages take 10 ms.
fn scripted(script: &Value) -> Value {
    json!({ "protocol": "snapshot", "latency": { "model": "constant", "ms": 10 },
        "settings": { "transfers": 0, "snapshot_ms": 0 }, "script": script })
}

fn order(ms: u64, what: &str, node: u16) -> Value {
    json!({ "at_ms": ms, "do": what, "node": node })
}

fn transfer(ms: u64, from: u16, to: u16, amount: u64) -> Value {
    json!({ "at_ms": ms, "do": "transfer", "node": from, "to": to, "amount": amount })
}

/// Lists the balances that the nodes recorded for their first snapshot, and the channel states that
/// are not empty.
fn recording(world: &dyn World) -> String {
    let mut balances = Vec::new();
    let mut channels = Vec::new();
    for node in replicas(world) {
        let first = &world.visuals().state(node)["snapshots"][0];
        balances.push(first["balance"].to_string());
        let incoming = first["channels"]
            .as_array()
            .into_iter()
            .flatten()
            .enumerate();
        let used = incoming.filter(|(_, amounts)| **amounts != json!([]));
        channels.extend(used.map(|(from, amounts)| format!("{from}>{}{amounts}", node.0)));
    }
    [balances, channels].concat().join(" ")
}

/// Each preset's name and expected results: its [`recording`]; the recorded total, money in
/// channels and duration; and one verdict letter (see [`letters`]) each for consistent cut,
/// conservation and termination.
const PRESETS: [(&str, &str, &str, &str); 9] = [
    ("in-flight", "100 90 100 1>0[10]", "300 10 20", "HHH"),
    ("token", "0 0 0>1[1]", "1 1 20", "HHH"),
    ("never-occurred", "100 80 1>0[20]", "200 20 50", "HHH"),
    ("no-fifo", "100 90 1>0[20]", "210 20 50", "vvH"),
    (
        "two-initiators",
        "100 70 100 1>0[10] 1>2[20]",
        "300 30 20",
        "HHH",
    ),
    ("ring", "100 100 100 90 3>0[10]", "400 10 40", "HHH"),
    ("lost-marker", "100 100 100", "null null null", "hnv"),
    ("naive-loses", "100 90 100", "290 0 10", "hvH"),
    ("naive-creates", "100 100 110", "310 0 60", "vvH"),
];

#[test]
fn every_preset_has_its_recording_and_verdicts() {
    for (name, recorded, figures, verdicts) in PRESETS {
        let world = run(&preset(&format!("snapshot-{name}")));
        assert_eq!(recording(&*world), recorded, "{name}");
        let metrics = &report(&*world)["metrics"];
        let measured = ["recorded_total", "recorded_in_channels", "duration_ms"]
            .map(|metric_name| metrics[metric_name].to_string());
        assert_eq!(measured.join(" "), figures, "{name}");
        assert_eq!(verdict_letters(&*world), verdicts, "{name}");
    }
    assert_eq!(SYSTEM.presets.len(), PRESETS.len() + 1);
    assert_presets(SYSTEM.presets, |name, world| {
        name != "snapshot-bank" || metric(world, "recorded_total") == 300.0
    });
    assert_counterparts(SYSTEM.presets);
}

#[test]
fn the_report_has_the_metrics_and_the_state_of_every_node() {
    let early = report(&*at("snapshot-in-flight", 14));
    let open = json!({ "id": 1, "balance": 100, "channels": [[], [10], []], "complete": false });
    assert_eq!(
        early["nodes"][0]["state"],
        json!({ "balance": 110, "snapshots": [open] })
    );
    assert_eq!(
        early["nodes"][1]["state"],
        json!({ "balance": 90, "snapshots": [] })
    );
    assert_eq!(
        early["metrics"],
        json!({ "total": 300, "snapshots": 0, "recorded_total": null,
        "recorded_in_channels": null, "duration_ms": null })
    );
    let lost = run(&preset("snapshot-lost-marker"));
    let complete = |node| lost.visuals().state(NodeId(node))["snapshots"][0]["complete"] == true;
    assert_eq!([0, 1, 2].map(complete), [true, true, false]);

    let usual = report_on(&json!({ "protocol": "snapshot" }));
    assert_eq!(
        usual["messages"]["sent"],
        json!({ "transfer": 15, "marker": 6 })
    );
    assert_eq!(
        usual["scenario"]["settings"],
        json!({ "algorithm": "chandy-lamport", "topology": "complete",
        "balances": [100], "transfers": 5, "gap_ms": 40, "snapshot_ms": 100, "channels": null })
    );
    let has_begun =
        |ms| at("snapshot-bank", ms).visuals().state(NodeId(0))["snapshots"] != json!([]);
    assert_eq!([99, 100].map(has_begun), [false, true]);
}

#[test]
fn one_snapshot_costs_what_the_formulas_say() {
    for n in [2, 3, 5, 20] {
        for (algorithm, topology, messages, delays) in [
            ("chandy-lamport", "complete", [n * (n - 1), 0], 2),
            ("chandy-lamport", "ring", [n, 0], n),
            ("naive", "complete", [0, n - 1], 1),
            ("naive", "ring", [0, n - 1], 1),
        ] {
            let more =
                json!({ "nodes": n, "settings": { "algorithm": algorithm, "topology": topology } });
            let world = run(&read(&with(
                scripted(&json!([order(7, "snapshot", 1)])),
                &more,
            )));
            assert_eq!(
                ["marker", "record"].map(|kind| sent(&*world, kind)),
                messages,
                "{more}"
            );
            assert_eq!(
                metric(&*world, "duration_ms"),
                10.0 * delays as f64,
                "{more}"
            );

            let several = json!([
                order(0, "snapshot", 0),
                order(3, "snapshot", 1),
                order(500, "snapshot", 0)
            ]);
            let world = run(&read(&with(scripted(&several), &more)));
            assert_eq!(sent(&*world, "marker"), messages[0], "{more}");
        }
    }
}

#[test]
fn a_transfer_without_funds_or_without_a_channel_is_skipped() {
    let script = json!([
        transfer(0, 0, 1, 101),
        transfer(1, 0, 2, 5),
        transfer(2, 0, 0, 5),
        transfer(3, 0, 1, 100)
    ]);
    let world = run(&read(&with(
        scripted(&script),
        &json!({ "settings": { "topology": "ring" } }),
    )));
    assert_eq!(
        [0, 1, 2].map(|node| world.visuals().state(NodeId(node))["balance"].clone()),
        [0, 200, 100]
    );
    assert_eq!(sent(&*world, "transfer"), 1);
}

#[test]
fn snapshots_with_different_numbers_are_independent() {
    let seventh = with(order(0, "snapshot", 0), &json!({ "id": 7 }));
    let script = json!([
        seventh,
        transfer(1, 1, 0, 3),
        transfer(4, 1, 0, 2),
        order(12, "snapshot", 0),
        transfer(15, 1, 0, 1)
    ]);
    let report = report_on(&with(scripted(&script), &json!({ "nodes": 2 })));
    assert_eq!(
        report["nodes"][0]["state"]["snapshots"],
        json!([
            { "id": 1, "balance": 103, "channels": [[], [2, 1]], "complete": true },
            { "id": 7, "balance": 100, "channels": [[], [3, 2]], "complete": true },
        ])
    );
    assert_eq!(
        report["metrics"],
        json!({ "total": 200, "snapshots": 2, "recorded_total": 200,
        "recorded_in_channels": 3, "duration_ms": 20 })
    );
}

#[test]
fn each_broken_variant_violates_its_properties_in_its_preset() {
    for (flaw, name, property, total) in [
        ("no-channel-state", "snapshot-token", "conservation", 0),
        (
            "late-marker",
            "snapshot-never-occurred",
            "consistent-cut",
            210,
        ),
        (
            "late-marker",
            "snapshot-never-occurred",
            "conservation",
            210,
        ),
    ] {
        assert_flaw_detected(REMOVABLE, flaw, property, &preset(name));
        let document = with(
            preset(name).to_value(),
            &json!({ "settings": { "broken": flaw } }),
        );
        assert_eq!(report_on(&document)["metrics"]["recorded_total"], total);
    }
}

#[test]
fn a_restarted_node_keeps_its_balance_and_its_recordings() {
    // Node 0 is down while nothing is in flight to it, and then completes its recording.
    let slow = json!({ "do": "slow", "from": 0, "kinds": ["marker"], "extra_ms": 50 });
    let mut script = vec![
        slow,
        order(0, "snapshot", 0),
        transfer(1, 1, 0, 10),
        order(20, "crash", 0),
        transfer(25, 0, 1, 7),
    ];
    let down = report_on(&scripted(&json!(script)));
    let open = json!({ "id": 1, "balance": 100, "channels": [[], [10], []], "complete": false });
    assert_eq!(
        down["nodes"][0]["state"],
        json!({ "balance": 110, "snapshots": [open] })
    );

    script.extend([
        order(30, "restart", 0),
        transfer(35, 1, 0, 5),
        order(40, "snapshot", 0),
    ]);
    let world = run(&read(&scripted(&json!(script))));
    assert_eq!(recording(&*world), "100 85 100 1>0[10,5]");
    assert_eq!(
        (verdict_letters(&*world), sent(&*world, "marker")),
        ("hhh".into(), 6)
    );
}

#[test]
fn guarantees_and_verdicts_follow_the_faults() {
    let under = |fault: Value| {
        scripted(&json!([
            fault,
            transfer(1, 1, 0, 10),
            order(5, "snapshot", 0)
        ]))
    };
    let delayed = under(json!({ "do": "reorder", "spread_ms": 80 }));
    for (document, expected) in [
        (
            under(json!({ "do": "cut", "from": 1, "to": 0, "hold": true, "until_ms": 90 })),
            "HHH",
        ),
        (
            under(json!({ "do": "cut", "from": 1, "to": 0, "kinds": ["transfer"] })),
            "hvh",
        ),
        (
            under(json!({ "do": "duplicate", "per_mille": 1000 })),
            "hvH",
        ),
        (under(order(0, "crash", 2)), "hnv"),
        (with(delayed.clone(), &json!({ "until_ms": 20 })), "HNN"),
        (delayed, "HHH"),
        (scripted(&json!([transfer(0, 1, 0, 10)])), "NNN"),
    ] {
        assert_eq!(
            verdict_letters(&*run(&read(&document))),
            expected,
            "{document}"
        );
    }
}

#[test]
fn bad_input_names_its_field() {
    let action = |order: Value| json!({ "script": [order] });
    for (fields, path) in [
        (json!({ "nodes": 1 }), "nodes"),
        (json!({ "nodes": 21 }), "nodes"),
        (
            json!({ "settings": { "algorithm": "lai-yang" } }),
            "settings.algorithm",
        ),
        (
            json!({ "settings": { "topology": "star" } }),
            "settings.topology",
        ),
        (
            json!({ "settings": { "balances": [1, 2] } }),
            "settings.balances",
        ),
        (
            json!({ "settings": { "balances": [] } }),
            "settings.balances",
        ),
        (
            json!({ "settings": { "balances": [1, -2, 3] } }),
            "settings.balances[1]",
        ),
        (
            json!({ "settings": { "transfers": -1 } }),
            "settings.transfers",
        ),
        (
            json!({ "settings": { "snapshot_ms": "soon" } }),
            "settings.snapshot_ms",
        ),
        (
            json!({ "settings": { "broken": "no-acks" } }),
            "settings.broken",
        ),
        (action(transfer(0, 0, 3, 1)), "script[0].to"),
        (action(transfer(0, 0, 1, 0)), "script[0].amount"),
        (action(order(0, "snapshot", 3)), "script[0].node"),
        (
            action(with(order(0, "snapshot", 0), &json!({ "id": 0 }))),
            "script[0].id",
        ),
    ] {
        assert_eq!(
            rejected_field(&with(json!({ "protocol": "snapshot" }), &fields)),
            path
        );
    }
}

#[test]
fn the_plain_simulator_agrees() {
    assert_agree::<quorumscope_snapshot::Node>(
        r#"{ "nodes": 5, "settings": { "transfers": 40 } }"#,
    );
    assert_agree::<quorumscope_snapshot::Node>(
        r#"{ "settings": { "transfers": 60, "balances": 10 } }"#,
    );
}
