//! Tests rounds, rumours and eventual delivery, and compares sweeps with the numbers of Demers et
//! al.

use super::{call, states, varied, witness};
use quorumscope_exploration::sweep::Sweep;
use quorumscope_gossip::SYSTEM;
use quorumscope_testkit::assertions::{metric, sent};
use quorumscope_testkit::channels::{verdict_letters, with};
use quorumscope_testkit::read;
use quorumscope_testkit::short_runs::act;
use serde_json::{Value, json};

fn epidemic(spread: &str, nodes: u16, k: u8) -> Value {
    json!({ "protocol": "gossip", "nodes": nodes, "latency": { "model": "constant", "ms": 10 },
        "settings": { "spread": spread, "k": k }, "until_ms": if spread == "rumour" { 20_000 } else { 5000 } })
}

fn predicted(document: &Value, metric: &str) -> Option<f64> {
    let form = SYSTEM
        .closed_forms
        .iter()
        .find(|form| form.metric == metric)?;
    (form.predict)(&read(document))
}

/// Asserts that the mean of each metric in a sweep is within its tolerance of the closed form.
fn assert_means(document: &Value, seeds: u64, tolerances: &[(&str, f64)]) {
    let metrics = Vec::from_iter(tolerances.iter().map(|tolerance| tolerance.0));
    let vary = json!([{ "field": "nodes", "values": document["nodes"].to_string() }]);
    let plan = json!({ "vary": vary, "seeds": seeds, "metrics": metrics });
    let sweep = Sweep::new(&read(document), &plan).expect("a sweep");
    let rows = Vec::from_iter((0..seeds).map(|run| sweep.run(run)));
    for (index, (name, tolerance)) in tolerances.iter().enumerate() {
        let sum: f64 = rows
            .iter()
            .map(|row| row.values[index].expect("a value"))
            .sum();
        let mean = sum / seeds as f64;
        let theory = predicted(document, name).expect("a closed form");
        println!("{name}: {mean} against {theory} in {document}");
        assert!((mean - theory).abs() < *tolerance);
    }
}

#[test]
fn the_closed_forms_give_the_published_numbers() {
    for (nodes, push, pull) in [
        (2, 1.0, 1.0),
        (16, 7.414, 6.140),
        (64, 11.158, 8.964),
        (256, 14.670, 11.463),
    ] {
        for (spread, exact) in [("push", push), ("pull", pull)] {
            let rounds = predicted(&epidemic(spread, nodes, 1), "rounds").unwrap();
            assert!((rounds - exact).abs() < 5e-4, "{spread} {nodes}: {rounds}");
        }
    }
    for (k, exact) in [(1, 0.2032), (2, 0.0595), (3, 0.0198)] {
        assert!((predicted(&epidemic("rumour", 1000, k), "residue").unwrap() - exact).abs() < 5e-5);
    }
    for irregular in [
        json!({ "settings": { "updates": 2 } }),
        json!({ "settings": { "period_ms": 20 } }),
        json!({ "script": [act(0, "crash", 1)] }),
    ] {
        assert_eq!(
            predicted(&with(epidemic("push", 16, 1), &irregular), "rounds"),
            None
        );
    }
}

/// Each tolerance here and below is three to four standard errors.
#[test]
fn small_sweeps_match_the_closed_forms() {
    for spread in ["push", "pull"] {
        assert_means(&epidemic(spread, 16, 1), 300, &[("rounds", 0.25)]);
    }
    assert_means(
        &epidemic("rumour", 1000, 1),
        16,
        &[("residue", 0.015), ("traffic", 0.03)],
    );
}

#[test]
#[ignore = "slow"]
fn large_sweeps_match_the_closed_forms() {
    for spread in ["push", "pull"] {
        for (nodes, seeds, tolerance) in [(64, 300, 0.25), (256, 200, 0.3), (1024, 20, 1.0)] {
            assert_means(&epidemic(spread, nodes, 1), seeds, &[("rounds", tolerance)]);
        }
    }
    for (k, tolerance) in [(1, 0.006), (2, 0.003), (3, 0.002)] {
        assert_means(
            &epidemic("rumour", 1000, k),
            100,
            &[("residue", tolerance), ("traffic", 0.01 * f64::from(k))],
        );
    }
}

#[test]
fn every_node_calls_once_in_every_round_even_without_news() {
    for (spread, replies, traffic) in [
        ("push", 0, 3.0),
        ("pull", 192, 3.0),
        ("push-pull", 192, 6.0),
    ] {
        let world = &*varied(
            "push",
            &json!({ "settings": { "spread": spread, "updates": 0 }, "until_ms": 799 }),
        );
        assert_eq!([sent(world, spread), sent(world, "reply")], [192, replies]);
        assert_eq!(metric(world, "traffic"), traffic);
    }
}

#[test]
fn a_restarted_node_rejoins_the_rounds() {
    for (until_ms, pushes) in [(399, 64), (400, 128)] {
        let world = varied(
            "push",
            &json!({ "script": [act(350, "restart", 1)], "until_ms": until_ms }),
        );
        assert_eq!(sent(&*world, "push"), pushes);
    }
}

#[test]
fn only_infective_nodes_call_and_news_makes_a_removed_node_infective() {
    let script = [
        call(0, 2, 0),
        call(100, 0, 1),
        call(200, 0, 1),
        call(300, 0, 2),
        act(400, "update", 1),
        call(500, 1, 0),
    ];
    for (until_ms, status, rumours) in [(399, "removed", 2), (600, "infective", 3)] {
        let settings = json!({ "spread": "rumour", "k": 1, "updates": 1 });
        let world = &*varied(
            "counter",
            &json!({ "settings": settings, "script": script, "until_ms": until_ms }),
        );
        assert_eq!(
            states(world, "status"),
            json!([status, "infective", "susceptible"])
        );
        assert_eq!([sent(world, "rumour"), sent(world, "known")], [rumours, 1]);
    }
}

#[test]
fn delivery_is_checked_after_its_rounds_and_only_among_live_nodes() {
    let run = |action, until_ms: u64| {
        varied(
            "push",
            &json!({ "script": [act(0, action, 5)], "until_ms": until_ms }),
        )
    };
    assert_eq!(verdict_letters(&*run("isolate", 44 * 200 - 1)), "HHnN");
    let crashed = &*run("crash", 44 * 200);
    assert_eq!(verdict_letters(crashed), "HHHN");
    assert_eq!(metric(crashed, "residue"), 1.0 / 64.0);
    assert_eq!(
        witness(&*run("isolate", 44 * 200), 2),
        "node 5 never saw update 0.1, which reached only 63 of 64 live nodes"
    );
}

#[test]
fn the_presets_show_typical_runs() {
    let measured = |name, of| metric(&*varied(name, &json!({})), of);
    assert_eq!(
        ["push", "pull", "thousand"].map(|preset| measured(preset, "rounds")),
        [11.0, 9.0, 8.0]
    );
    assert!((0.18..0.23).contains(&measured("rumour", "residue")));
    assert_eq!(measured("residue", "residue"), 2.0 / 7.0);
}
