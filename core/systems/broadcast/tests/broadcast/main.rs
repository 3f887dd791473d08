//! Tests the presets, rules, costs and properties of broadcast that `docs/systems/broadcast.md`
//! describes.

mod random;
mod stage;
mod uniform;

use quorumscope_broadcast::SYSTEM;
use quorumscope_broadcast::flaw::REMOVABLE;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_explain::report::report;
use quorumscope_testkit::assertions::{
    assert_counterparts, assert_flaw_detected, assert_presets, metric, sent,
};
use quorumscope_testkit::channels::{at, preset, rejected_field, verdict_letters, with};
use quorumscope_testkit::plain::assert_agree;
use quorumscope_testkit::{read, replicas, report_on, run};
use serde_json::{Value, json};

quorumscope_testkit::register!(quorumscope_broadcast);

const ALGORITHMS: [&str; 7] = [
    "best-effort",
    "reliable",
    "fifo",
    "causal",
    "sequencer",
    "lamport",
    "uniform",
];

/// Returns a scenario of three nodes that broadcast only by script. Messages take 10 ms.
fn scripted(algorithm: &str, script: &Value) -> Value {
    json!({ "protocol": "broadcast", "latency": { "model": "constant", "ms": 10 },
        "settings": { "algorithm": algorithm, "messages": 0 }, "script": script })
}

fn order(ms: u64, what: &str, node: u16) -> Value {
    json!({ "at_ms": ms, "do": what, "node": node })
}

/// Returns an action that delays the messages sent on a channel at time 0.
fn slow(from: u16, to: u16) -> Value {
    json!({ "do": "slow", "from": from, "to": to, "extra_ms": 50, "until_ms": 1 })
}

fn ids(list: &Value) -> Vec<String> {
    serde_json::from_value(list.clone()).expect("a list of identifiers")
}

/// Runs a scenario, and returns each node's deliveries as `id@ms`, with `|` between nodes.
fn timeline(scenario: &Scenario) -> String {
    let mut world = open(scenario);
    let mut all = vec![Vec::new(); world.nodes()];
    while world.step() {
        for (node, seen) in replicas(&*world).zip(&mut all) {
            let new = ids(&world.visuals().state(node)["delivered"]).split_off(seen.len());
            seen.extend(new.iter().map(|id| format!("{id}@{}", world.now().ms())));
        }
    }
    Vec::from_iter(all.iter().map(|seen| seen.join(" "))).join("|")
}

/// Each preset's name, expected deliveries and verdicts. The verdicts are [`letters`] for
/// integrity, validity, agreement, FIFO, causal and total order, and uniform agreement.
const PRESETS: [(&str, &str, &str); 12] = [
    (
        "full-queue",
        "0.1@10 0.2@20 0.3@30 0.4@40 0.5@50 0.6@60 0.7@70 0.8@80|0.1@44 0.2@68 0.4@92 0.6@116",
        "Hvnnnnn",
    ),
    ("sender-crash", "0.1@0|0.1@10|", "HNvnnnn"),
    ("eager", "0.1@0|0.1@10|0.1@20", "HNHnnnn"),
    ("fifo", "0.1@0 0.2@5|0.1@10 0.2@15|0.1@60 0.2@60", "HHnHnnn"),
    (
        "not-causal",
        "0.1@0 0.2@25 1.1@30|0.1@10 1.1@20 0.2@35|1.1@30 0.1@60 0.2@60",
        "HHnHvnn",
    ),
    (
        "question",
        "0.1@0 1.1@30|0.1@10 1.1@20|0.1@60 1.1@60",
        "HHnHHnn",
    ),
    (
        "causal",
        "0.1@0 0.2@25 1.1@30|0.1@10 1.1@20 0.2@35|0.1@60 1.1@60 0.2@60",
        "HHnHHnn",
    ),
    (
        "not-total",
        "1.1@10 2.1@12|1.1@0 2.1@12|2.1@2 1.1@10",
        "HHnHHvn",
    ),
    (
        "sequencer",
        "1.1@10 2.1@12|1.1@20 2.1@22|1.1@20 2.1@22",
        "HHnHHHn",
    ),
    ("sequencer-crash", "1.1@10|1.1@20|1.1@20", "HvnHHHn"),
    (
        "lamport",
        "1.1@12 2.1@12|1.1@20 2.1@20|1.1@20 2.1@20",
        "HHnHHHn",
    ),
    (
        "no-fifo",
        "2.1@22 1.1@60|1.1@22 2.1@22|1.1@22 2.1@22",
        "HHnhhvn",
    ),
];

#[test]
fn every_preset_has_its_deliveries_and_verdicts() {
    assert_eq!(SYSTEM.presets.len(), PRESETS.len());
    for (name, deliveries, verdicts) in PRESETS {
        let mut names = SYSTEM.presets.iter().map(|own| own.name);
        let found = names.find(|full| full.trim_start_matches("broadcast-") == name);
        let scenario = preset(found.expect(name));
        assert_eq!(timeline(&scenario), deliveries, "{name}");
        assert_eq!(verdict_letters(&*run(&scenario)), verdicts, "{name}");
    }
    assert_presets(SYSTEM.presets, |_, _| true);
    assert_counterparts(SYSTEM.presets);
}

#[test]
fn the_report_has_the_metrics_and_the_state_of_every_node() {
    let state = |world: &dyn World, node: usize| report(world)["nodes"][node]["state"].clone();
    let waiting = at("broadcast-causal", 59);
    assert_eq!(
        state(&*waiting, 2),
        json!({ "delivered": [], "held": ["1.1", "0.2"], "sent_after": [] })
    );
    assert_eq!(
        state(&*waiting, 0),
        json!({ "delivered": ["0.1", "0.2", "1.1"], "held": [], "sent_after": [0, 1] })
    );
    assert_eq!(state(&*waiting, 1)["sent_after"], json!([1]));
    let metrics = report(&*at("broadcast-causal", 60))["metrics"].clone();
    assert_eq!(
        metrics,
        json!({ "broadcasts": 3, "deliveries": 9, "last_delivery_ms": 60 })
    );
    let crashed = run(&preset("broadcast-sender-crash"));
    assert_eq!(
        state(&*crashed, 0),
        json!({ "delivered": ["0.1"], "held": [], "sent_after": [0] })
    );

    let idle = report_on(&scripted("causal", &json!([])));
    assert_eq!(
        idle["metrics"],
        json!({ "broadcasts": 0, "deliveries": 0, "last_delivery_ms": null })
    );
    let usual = report_on(&json!({ "protocol": "broadcast" }));
    assert_eq!(
        [
            &usual["metrics"]["broadcasts"],
            &usual["metrics"]["deliveries"]
        ],
        [6, 18]
    );
    let defaults = json!({ "algorithm": "causal", "relay": false, "messages": 2, "gap_ms": 60, "also_check": "none" });
    assert_eq!(usual["scenario"]["settings"], defaults);
}

#[test]
fn one_broadcast_costs_what_the_formulas_say() {
    for n in [2, 3, 5, 20] {
        let others = n - 1;
        let direct = [others, 0, 0, 0, 0];
        let eager = [others, others * others, 0, 0, 0];
        for (algorithm, relay, origin, messages, ms) in [
            ("best-effort", true, 1, direct, 10.0),
            ("reliable", false, 1, eager, 10.0),
            ("uniform", false, 1, eager, 20.0),
            ("fifo", false, 1, direct, 10.0),
            ("fifo", true, 1, eager, 10.0),
            ("causal", false, 1, direct, 10.0),
            ("causal", true, 1, eager, 10.0),
            ("sequencer", true, 1, [0, 0, 1, others, 0], 20.0),
            ("sequencer", false, 0, [0, 0, 0, others, 0], 10.0),
            ("lamport", true, 1, [others, 0, 0, 0, others * others], 20.0),
        ] {
            let document = scripted(algorithm, &json!([order(0, "broadcast", origin)]));
            let document = with(
                document,
                &json!({ "nodes": n, "settings": { "relay": relay } }),
            );
            let world = run(&read(&document));
            let counts =
                ["data", "relay", "submit", "ordered", "ack"].map(|kind| sent(&*world, kind));
            assert_eq!(counts, messages, "{document}");
            assert_eq!(metric(&*world, "deliveries"), n as f64, "{document}");
            assert_eq!(metric(&*world, "last_delivery_ms"), ms, "{document}");
        }
    }
}

#[test]
fn of_several_deliverable_messages_the_first_received_goes_first() {
    for (one, other) in [(1, 2), (2, 1)] {
        let script = json!([
            slow(0, 3),
            order(0, "broadcast", 0),
            order(15, "broadcast", one),
            order(16, "broadcast", other)
        ]);
        let all = timeline(&read(&with(
            scripted("causal", &script),
            &json!({ "nodes": 4 }),
        )));
        assert!(
            all.ends_with(&format!("|0.1@60 {one}.1@60 {other}.1@60")),
            "{all}"
        );
    }
}

#[test]
fn the_sequencer_numbers_a_senders_messages_in_order_and_all_deliver_by_number() {
    let twice = |fault, node| {
        let script = json!([
            fault,
            order(0, "broadcast", node),
            order(5, "broadcast", node)
        ]);
        timeline(&read(&scripted("sequencer", &script)))
    };
    assert_eq!(
        twice(slow(1, 0), 1),
        "1.1@60 1.2@60|1.1@70 1.2@70|1.1@70 1.2@70"
    );
    assert_eq!(
        twice(slow(0, 2), 0),
        "0.1@0 0.2@5|0.1@10 0.2@15|0.1@60 0.2@60"
    );
}

#[test]
fn each_broken_variant_violates_its_property_in_its_preset() {
    assert_flaw_detected(
        REMOVABLE,
        "no-dedup",
        "integrity",
        &preset("broadcast-eager"),
    );
    assert_flaw_detected(
        REMOVABLE,
        "no-hold-back",
        "fifo-order",
        &preset("broadcast-fifo"),
    );
    assert_flaw_detected(
        REMOVABLE,
        "own-at-once",
        "total-order",
        &preset("broadcast-sequencer"),
    );
    assert_flaw_detected(
        REMOVABLE,
        "no-acks",
        "validity",
        &preset("broadcast-lamport"),
    );
}

#[test]
fn a_restarted_node_keeps_its_queue_its_deliveries_and_its_count() {
    // Node 2 holds 0.2 back across its restart. Only the relay of 0.1 reaches it, twice.
    let script = json!([
        { "do": "cut", "from": 0, "to": 2, "until_ms": 1 }, slow(0, 1),
        { "do": "duplicate", "from": 1, "per_mille": 1000 },
        order(0, "broadcast", 0), order(1, "broadcast", 2), order(5, "broadcast", 0),
        order(30, "crash", 2), order(35, "broadcast", 2), order(40, "restart", 2), order(200, "broadcast", 2),
    ]);
    let document = with(
        scripted("fifo", &script),
        &json!({ "settings": { "relay": true } }),
    );
    let all = timeline(&read(&document));
    assert!(all.ends_with("|2.1@1 0.1@70 0.2@70 2.2@200"), "{all}");
    let report = report_on(&document);
    assert_eq!(report["nodes"][2]["state"]["sent_after"], json!([0, 3]));
    assert_eq!(report["no_effect"].as_array().unwrap().len(), 1);

    let script = json!([order(1, "crash", 1), order(50, "restart", 1)]);
    let automatic = report_on(&json!({ "protocol": "broadcast", "script": script }));
    assert_eq!(automatic["metrics"]["broadcasts"], 6);
}

#[test]
fn guarantees_and_verdicts_follow_the_algorithm_and_the_faults() {
    let cut = json!({ "do": "cut", "from": 1, "to": 2 });
    let held = json!({ "do": "cut", "from": 1, "to": 2, "hold": true, "until_ms": 90 });
    let twice = json!({ "do": "duplicate", "per_mille": 1000 });
    let calm = "HHnnnnn HHHnnnn HHnHnnn HHnHHnn HHnHHHn HHnHHHn HHHnnnH";
    for (fault, expected) in [
        (held, calm),
        (twice, calm),
        (
            cut,
            // With a sequencer, no message takes this link.
            "Hvnnnnn Hhhnnnn HvnHnnn HvnHHnn HHnHHHn Hvnhhhn Hhhnnnh",
        ),
        (
            order(0, "crash", 2),
            "HHnnnnn HHHnnnn HHnHnnn HhnHHnn HHnHHHn HvnHHHn HHHnnnH",
        ),
        (
            order(0, "crash", 0),
            "HHnnnnn HHHnnnn HHnHnnn HhnHHnn HvnHHHn HvnHHHn HHHnnnH",
        ),
        (
            order(5, "restart", 2),
            "HHnnnnn HHHnnnn HHnHnnn HhnHHnn HHnHHHn Hvnhhhn HHHnnnH",
        ),
    ] {
        let script = json!([fault, order(0, "broadcast", 1)]);
        let all = ALGORITHMS
            .map(|algorithm| verdict_letters(&*run(&read(&scripted(algorithm, &script)))));
        assert_eq!(all.join(" "), expected, "{script}");
    }
}

#[test]
fn validity_and_agreement_are_not_checked_while_messages_are_in_flight() {
    let document = scripted("reliable", &json!([order(0, "broadcast", 1)]));
    let world = run(&read(&with(document, &json!({ "until_ms": 5 }))));
    assert_eq!(verdict_letters(&*world), "HNNnnnn");
}

#[test]
fn bad_input_names_its_field() {
    let action = |fields| json!({ "script": [with(json!({ "do": "broadcast" }), &fields)] });
    for (fields, path) in [
        (json!({ "nodes": 1 }), "nodes"),
        (json!({ "nodes": 21 }), "nodes"),
        (
            json!({ "settings": { "algorithm": "gossip" } }),
            "settings.algorithm",
        ),
        (json!({ "settings": { "relay": 1 } }), "settings.relay"),
        (
            json!({ "settings": { "messages": -1 } }),
            "settings.messages",
        ),
        (json!({ "settings": { "gap_ms": -1 } }), "settings.gap_ms"),
        (
            json!({ "settings": { "also_check": "order" } }),
            "settings.also_check",
        ),
        (
            json!({ "settings": { "broken": "late-marker" } }),
            "settings.broken",
        ),
        (
            action(json!({ "node": 0, "arrives_ms": [1, 2, 3] })),
            "script[0].arrives_ms",
        ),
        (action(json!({})), "script[0].node"),
        (action(json!({ "node": 3 })), "script[0].node"),
        (
            action(json!({ "node": 0, "label": "m2" })),
            "script[0].label",
        ),
        (action(json!({ "node": 0, "to": 1 })), "script[0].to"),
    ] {
        assert_eq!(
            rejected_field(&with(json!({ "protocol": "broadcast" }), &fields)),
            path
        );
    }
}

#[test]
fn a_broadcast_arrives_when_the_script_says() {
    for (algorithm, arrivals, expected) in [
        ("causal", json!(35), "1.1@35|1.1@0|1.1@35"),
        ("causal", json!([70, 3]), "1.1@70|1.1@0|1.1@3"),
        ("reliable", json!([70, 3]), "1.1@13|1.1@0|1.1@3"),
        ("sequencer", json!(35), "1.1@35|1.1@45|1.1@45"),
    ] {
        let script = json!([{ "do": "broadcast", "node": 1, "arrives_ms": arrivals }]);
        assert_eq!(timeline(&read(&scripted(algorithm, &script))), expected);
    }
}

#[test]
fn the_plain_simulator_agrees() {
    assert_agree::<quorumscope_broadcast::Node>(
        r#"{ "nodes": 5, "settings": { "messages": 20 } }"#,
    );
    assert_agree::<quorumscope_broadcast::Node>(
        r#"{ "settings": { "algorithm": "lamport", "messages": 9 } }"#,
    );
}
