//! Textbook cases: strategy tables, a third order, a traitor's proposals, verdicts and final states.

use super::run;
use quorumscope_engine::analysis::verdict::verdicts;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::chart::ChartSource;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::open;
use quorumscope_testkit::assertions::{guarantee, metric, sent};
use quorumscope_testkit::broken;
use quorumscope_testkit::inspect::state;
use serde_json::{Value, json};

fn traitor(node: u16, behaviour: &str) -> Value {
    json!({ "do": "corrupt", "node": node, "behaviour": behaviour })
}

fn table(node: u16, list: &str, paths: &Value) -> Value {
    let mut order = traitor(node, "table");
    order[list] = paths.clone();
    order
}

#[test]
fn a_path_that_no_message_can_take_is_refused() {
    let om = json!({ "m": 1 });
    let kings = json!({ "algorithm": "king3" });
    let sm = json!({ "algorithm": "sm", "m": 1, "rounds": 3 });
    let each = json!({ "commanders": "each" });
    for (settings, path, says) in [
        (&om, json!([2, 1]), "start with the commander"),
        (&om, json!([0, 1, 2]), "end with the traitor"),
        (&om, json!([0]), "end with the traitor"),
        (&om, json!([0, 3, 2, 1]), "at most 3"),
        (&om, json!([0, 2, 0]), ""),
        (&sm, json!([0, 3, 2, 1]), "at most 3"),
        (&each, json!([1, 3, 0]), "end with the traitor"),
        (&kings, json!([0, 2, 1]), "one recipient"),
    ] {
        for list in ["attack", "retreat", "hold"] {
            let script = [table(2, list, &json!([path]))];
            let document =
                json!({ "protocol": "generals", "settings": settings, "script": script });
            let problem = Scenario::from_value(&document).expect_err("no such path");
            let field = format!("script[0].{list}[0]");
            assert!(problem.path.starts_with(&field), "{problem}");
            assert!(problem.message.contains(says), "{problem}");
        }
    }
}

#[test]
fn a_path_that_a_message_takes_is_followed() {
    let script = [table(2, "attack", &json!([[0, 2, 1]]))];
    let world = run(&json!({ "nodes": 3, "script": script }));
    assert_eq!(broken(&*world), [""; 0]);
    let script = [table(2, "hold", &json!([[2, 1], [3, 2, 0]]))];
    let world = run(&json!({ "settings": { "commanders": "each" }, "script": script }));
    // General 1 relays the order that he received to two others.
    assert_eq!(sent(&*world, "hold"), 4);
}

fn one_phase(script: &Value) -> Value {
    let settings = json!({ "algorithm": "king3", "m": 1, "rounds": 1, "starts": [2, 3] });
    json!({ "settings": settings, "script": [script] })
}

#[test]
fn a_traitor_proposes_where_a_loyal_general_is_silent() {
    let total = |order: Value| run(&one_phase(&order)).stats().total_sent();
    // 12 values and 3 messages of the king; generals 1 and 3 hear ATTACK from the traitor.
    let loyal = 12 + 3;
    assert_eq!(total(traitor(0, "split")), loyal + 6 + 3);
    assert_eq!(total(traitor(0, "always-retreat")), loyal + 3);
    assert_eq!(total(traitor(0, "flip")), loyal + 9);
    assert_eq!(total(traitor(0, "sleeper")), loyal);
    let late = json!({ "do": "corrupt", "node": 0, "behaviour": "delay", "delay_ms": 1 });
    assert_eq!(total(late), loyal);
}

#[test]
fn a_puppet_may_propose_and_is_silent_as_if_loyal() {
    for (choice, proposals) in [("genuine", 0), ("attack", 3), ("retreat", 3)] {
        let mut world = open(&super::scenario(&one_phase(&traitor(0, "puppet"))));
        while world.now() < Time(250_000) {
            match world.awaited().first().map(|held| held.transit.label.view) {
                Some(2) => world.answer(choice),
                Some(_) => world.answer("genuine"),
                None if world.step() => {}
                None => break,
            }
        }
        assert_eq!(world.stats().total_sent(), 15 + proposals, "{choice}");
    }
}

#[test]
fn three_different_orders_have_no_majority() {
    let script = json!([{ "do": "corrupt", "node": 0, "behaviour": "table",
        "attack": [[0, 1]], "retreat": [[0, 2]], "hold": [[0, 3]] }]);
    let world = run(&json!({ "script": script }));
    assert_eq!(metric(&*world, "retreat"), 3.0);
    assert_eq!(
        state(&*world, 1),
        json!({ "round": 2, "commander": 0, "initial_value": null, "decision": "RETREAT",
            "received": [
                { "path": [0], "order": "ATTACK", "resolved": "RETREAT" },
                { "path": [0, 2], "order": "RETREAT", "resolved": "RETREAT" },
                { "path": [0, 3], "order": "HOLD", "resolved": "HOLD" }] })
    );
    let card = |node| world.visuals().card(NodeId(node));
    assert_eq!(card(1).rows[1].spoken(), "decides RETREAT, no majority");
    let ChartSource::Picked(tree) = registry::system("generals").charts()[1].plot else {
        panic!("the tree is of one general");
    };
    let says = tree(
        &*world,
        quorumscope_engine::declarations::chart::Pick::default(),
    )
    .caption;
    assert!(says.starts_with("No order has a majority"), "{says}");
}

#[test]
fn every_algorithm_obeys_a_loyal_third_order() {
    for algorithm in ["om", "sm", "king3", "king2"] {
        let settings = json!({ "algorithm": algorithm, "order": "hold" });
        let script = [traitor(4, "split")];
        let world = run(&json!({ "nodes": 5, "settings": settings, "script": script }));
        assert_eq!(state(&*world, 2)["decision"], "HOLD", "{algorithm}");
        assert_eq!(metric(&*world, "fooled"), 0.0, "{algorithm}");
        assert_eq!(broken(&*world), [""; 0], "{algorithm}");
    }
    let script = [traitor(2, "flip")];
    let world = run(&json!({ "nodes": 3, "settings": { "order": "hold" }, "script": script }));
    assert_eq!(broken(&*world), ["IC2"]);
}

#[test]
fn states_have_signatures_phases_and_vectors() {
    let script = [traitor(0, "split")];
    let signed = run(&json!({ "nodes": 3, "settings": { "algorithm": "sm" }, "script": script }));
    assert_eq!(
        state(&*signed, 1)["signed_orders"],
        json!([{ "order": "ATTACK", "signers": [0] }, { "order": "RETREAT", "signers": [0, 2] }])
    );
    let kings = run(&json!({ "settings": { "algorithm": "king3" } }));
    assert_eq!(
        state(&*kings, 2)["phases"][1],
        json!({ "king": 1, "value": "ATTACK", "votes": 4, "strong_majority": true })
    );
    let each = run(&json!({ "settings": { "commanders": "each", "starts": [0, 2] } }));
    let vector = json!(["ATTACK", "RETREAT", "ATTACK", "RETREAT"]);
    assert_eq!(state(&*each, 1)["vector"], vector);
}

#[test]
fn a_property_that_does_not_apply_says_why() {
    let mixed = json!({ "settings": { "algorithm": "king3", "starts": [1] } });
    let early = json!({ "settings": { "algorithm": "king3" }, "until_ms": 250 });
    for (fields, property, says) in [
        (&early, 0, "has decided"),
        (&early, 2, "has decided"),
        (
            &json!({ "script": [traitor(0, "split")] }),
            1,
            "is a traitor",
        ),
        (&mixed, 1, "no commander"),
        (&mixed, 2, "differ"),
        (&json!({}), 2, "initial value"),
    ] {
        let status = verdicts(&*run(fields)).remove(property).status;
        let reason = status.reason().unwrap_or_default();
        assert!(reason.contains(says), "{fields}: {status:?}");
    }
}

#[test]
fn a_message_from_a_fast_clock_counts_in_its_own_round() {
    let drift = |node| json!({ "do": "drift", "node": node, "ppm": 20_000 });
    for settings in [
        json!({ "algorithm": "king2" }),
        json!({ "algorithm": "king3" }),
        json!({ "algorithm": "om", "commanders": "each" }),
    ] {
        let world = run(&json!({
            "nodes": 5, "settings": settings, "latency": { "model": "constant", "ms": 1 },
            "script": [drift(0), drift(1), drift(2)]
        }));
        assert_eq!(broken(&*world), [""; 0], "{settings}");
        assert!(world.properties()[0].is_satisfied(), "{settings}");
        let guarantee = guarantee(&*world, "IC1");
        assert!(guarantee.why_not().unwrap().contains("clock drift"));
    }
}

#[test]
fn a_private_tie_break_voids_the_guarantee_of_agreement() {
    let split = json!({ "do": "corrupt", "node": 0, "behaviour": "split", "attack": [1, 3, 5] });
    let document = json!({ "protocol": "generals", "nodes": 7, "settings": { "tie": "own" },
        "script": [split] });
    let agreement = &quorumscope_testkit::report_on(&document)["properties"][0];
    assert_eq!(agreement["status"], "violated");
    assert_eq!(agreement["guaranteed"], false);
}
