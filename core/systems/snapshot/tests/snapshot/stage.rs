//! Tests what the cards, the labels, the headline and the diagram of snapshots show.

use super::{order, scripted, transfer};
use quorumscope_engine::analysis::cuts::{Crossing, Cuts};
use quorumscope_engine::drawing::stage::{Row, Tone};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_testkit::channels::{at, figures, labels, recorded, with};
use quorumscope_testkit::{broken, read};
use serde_json::json;

#[test]
fn cards_show_the_balances_and_each_incoming_channel() {
    for (name, ms, node, expected) in [
        (
            "in-flight",
            0,
            1,
            "; $90, not recorded; from node 0: not recorded; from node 2: not recorded",
        ),
        (
            "in-flight",
            19,
            0,
            "recording; $110, recorded $100; from node 1: recording, $10 so far; from node 2: recording",
        ),
        (
            "in-flight",
            19,
            1,
            "recording; $90, recorded $90; from node 0: closed, empty; from node 2: recording",
        ),
        (
            "in-flight",
            25,
            0,
            "complete; $110, recorded $100; from node 1: closed, $10; from node 2: closed, empty",
        ),
        (
            "ring",
            40,
            0,
            "complete; $110, recorded $100; from node 3: closed, $10",
        ),
        ("naive-loses", 10, 0, "complete; $110, recorded $100"),
    ] {
        let card = at(&format!("snapshot-{name}"), ms)
            .visuals()
            .card(NodeId(node));
        let mut shown = vec![card.tag.full, card.rows[0].spoken()];
        if let Some(Row::Cells(row)) = card.rows.get(1) {
            shown.extend(row.cells.iter().map(|cell| cell.description.clone()));
        }
        assert_eq!(shown.join("; "), expected, "{name} at {ms} ms");
    }
}

#[test]
fn a_small_node_calls_only_its_recorded_balance_recorded() {
    let shown = at("snapshot-in-flight", 25).visuals().main_value(NodeId(0));
    assert_eq!(shown.text.full, "recorded $100");
}

#[test]
fn labels_show_the_amount_or_the_number_of_the_snapshot() {
    assert_eq!(labels(&*at("snapshot-in-flight", 5)), ["$10", "marker 1"]);
    assert_eq!(labels(&*at("snapshot-naive-loses", 5)), ["$10", "record 1"]);
}

#[test]
fn the_headline_compares_the_recorded_total_with_the_true_one() {
    for (name, ms, expected, tone) in [
        ("in-flight", 0, ["–", "$300", "–", "0 of 3"], Tone::Plain),
        (
            "in-flight",
            10,
            ["$110", "$300", "$10", "0 of 3"],
            Tone::Active,
        ),
        (
            "in-flight",
            25,
            ["$300", "$300", "$10", "3 of 3"],
            Tone::Good,
        ),
        (
            "never-occurred",
            20,
            ["$120", "$200", "$20", "0 of 2"],
            Tone::Active,
        ),
        ("no-fifo", 50, ["$210", "$200", "$20", "2 of 2"], Tone::Bad),
        (
            "lost-marker",
            99,
            ["$300", "$300", "$0", "2 of 3"],
            Tone::Active,
        ),
    ] {
        let world = at(&format!("snapshot-{name}"), ms);
        let headline = world.visuals().headline();
        assert_eq!(figures(&*world), expected, "{name} at {ms} ms");
        assert_eq!(headline.figures[0].value.tone, tone, "{name} at {ms} ms");
        assert_eq!(headline.alert.is_some(), name == "lost-marker", "{name}");
    }
}

#[test]
fn a_transfer_that_makes_a_cut_inconsistent_always_crosses_it_backward() {
    // The transfer's recipient never records its state.
    let cut = json!({ "do": "cut", "from": 0, "to": 2 });
    let script = json!([cut, order(0, "snapshot", 0), transfer(15, 1, 2, 10)]);
    let unrecorded = with(
        scripted(&script),
        &json!({ "settings": { "algorithm": "naive" } }),
    );
    // The transfer also crosses an earlier snapshot's cut in the forward direction.
    let slow = json!({ "do": "slow", "from": 0, "kinds": ["marker"], "extra_ms": 50 });
    let earlier = with(order(0, "snapshot", 1), &json!({ "id": 2 }));
    let script = json!([
        slow,
        earlier,
        order(2, "snapshot", 0),
        transfer(3, 0, 1, 10)
    ]);
    let two_cuts = with(scripted(&script), &json!({ "nodes": 2, "fifo": false }));
    let crosses = [unrecorded, two_cuts].map(|document| {
        let world = recorded(&read(&document));
        assert!(broken(&*world).contains(&"consistent-cut"), "{document}");
        Cuts::of(&world.event_log().events, world.scenario()).has(Crossing::Backward)
    });
    assert_eq!(crosses, [true; 2]);
}

#[test]
fn a_consistent_cut_is_not_crossed_backward_in_any_part_of_its_run() {
    let document = json!({ "protocol": "snapshot", "settings": { "transfers": 20, "gap_ms": 10 } });
    let scenario = read(&document);
    let world = recorded(&scenario);
    let events = &world.event_log().events;
    assert!(Cuts::of(events, &scenario).has(Crossing::Forward));
    for start in 0..events.len() {
        let cuts = Cuts::of(&events[start..], &scenario);
        assert!(!cuts.has(Crossing::Backward), "from event {start}");
    }
}
