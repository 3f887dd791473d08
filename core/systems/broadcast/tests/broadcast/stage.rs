//! Tests what the cards, the labels and the headline of broadcast show.

use super::{order, scripted, slow};
use quorumscope_engine::drawing::stage::Row;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_testkit::channels::{at, figures, labels, with};
use quorumscope_testkit::{read, run};
use serde_json::json;

/// Returns a card's tag, its deliveries, and the descriptions of its held messages.
fn card(world: &dyn World, node: u16) -> [String; 3] {
    let card = world.visuals().card(NodeId(node));
    let row = |index: usize| match card.rows.get(index) {
        Some(Row::Cells(row)) => {
            Vec::from_iter(row.cells.iter().map(|cell| &*cell.description)).join("; ")
        }
        _ => String::new(),
    };
    [card.tag.full.clone(), row(0), row(1)]
}

#[test]
fn cards_show_the_deliveries_and_what_each_held_message_awaits() {
    for (name, ms, node, expected) in [
        ("eager", 20, 2, ["", "0.1", ""]),
        ("fifo", 59, 2, ["[0,0,0]", "", "0.2 waits for 0.1"]),
        (
            "causal",
            45,
            2,
            ["[0,0,0]", "", "1.1 waits for 0.1; 0.2 waits for 0.1"],
        ),
        ("causal", 60, 2, ["[2,1,0]", "0.1; 1.1; 0.2", ""]),
        ("sequencer", 12, 0, ["sequencer · next #3", "1.1; 2.1", ""]),
        ("sequencer", 20, 2, ["next #2", "1.1", ""]),
        (
            "lamport",
            10,
            0,
            ["clock 2", "", "1.1 waits for t ≥ 1 from N2"],
        ),
        (
            "lamport",
            12,
            2,
            [
                "clock 2",
                "",
                "2.1 waits for 1.1; 1.1 waits for t ≥ 1 from N0",
            ],
        ),
        ("lamport", 22, 0, ["clock 5", "1.1; 2.1", ""]),
    ] {
        assert_eq!(
            card(&*at(&format!("broadcast-{name}"), ms), node),
            expected,
            "{name} at {ms} ms"
        );
    }
}

#[test]
fn labels_show_the_identifier_with_its_vector_number_or_timestamp() {
    assert_eq!(labels(&*at("broadcast-fifo", 5)), ["0.1", "0.2"]);
    assert_eq!(
        labels(&*at("broadcast-causal", 25)),
        ["0.1 [0,0,0]", "0.2 [1,0,0]", "1.1 [1,0,0]"]
    );
    assert_eq!(labels(&*at("broadcast-sequencer", 10)), ["1.1 #1", "2.1"]);
    assert_eq!(
        labels(&*at("broadcast-lamport", 10)),
        ["2.1 t=1", "ack t=2"]
    );
}

#[test]
fn a_label_replaces_the_identifier_on_the_stage_but_not_in_the_state() {
    let labelled = |ms, label: u64| with(order(ms, "broadcast", 0), &json!({ "label": label }));
    let document = scripted("fifo", &json!([slow(0, 2), labelled(0, 2), labelled(5, 0)]));
    let world = run(&read(&with(document, &json!({ "until_ms": 30 }))));
    assert_eq!(labels(&*world), ["m2"]);
    assert_eq!(card(&*world, 1)[1], "m2; m0");
    assert_eq!(card(&*world, 2)[2], "m0 waits for m2");
    assert_eq!(
        world.visuals().state(NodeId(1))["delivered"],
        json!(["0.1", "0.2"])
    );
}

#[test]
fn the_headline_counts_and_reports_a_stall() {
    let waiting = at("broadcast-causal", 45);
    assert_eq!(waiting.visuals().headline().title.full, "Causal broadcast");
    assert_eq!(figures(&*waiting), ["2", "6 of 9", "3"]);
    assert_eq!(waiting.visuals().headline().alert, None);
    assert_eq!(figures(&*at("broadcast-causal", 60)), ["0", "9 of 9", "3"]);

    let script = json!([order(0, "crash", 2), order(0, "broadcast", 0)]);
    let stalled = run(&read(&scripted("lamport", &script)))
        .visuals()
        .headline();
    assert!(stalled.alert.unwrap().full.starts_with("Held-back"));
}

#[test]
fn the_answer_waits_for_the_question_which_has_one_colour_everywhere() {
    let world = at("broadcast-question", 45);
    assert_eq!(card(&*world, 2)[2], "answer waits for question");
    let Row::Cells(delivered) = world.visuals().card(NodeId(0)).rows.remove(0) else {
        panic!("no cells");
    };
    let mut hues = Vec::new();
    world.in_flight(&mut |flight| hues.extend(world.visuals().label(&flight.transit).hue));
    assert_eq!(hues, [delivered.cells[0].hue]);
}
