//! The generals' cards show the orders that arrived and the decisions that were made.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::stage::{Card, Cell, Fill, InputSource, Row, Text, Tone};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::registry::presets::find;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::{World, open};
use quorumscope_generals::{self as generals, path::Path};
use quorumscope_testkit::assertions::metric;
use quorumscope_testkit::inspect::card;
use quorumscope_testkit::{broken, read, replicas, run};
use serde_json::json;

fn at(preset: &str, ms: u64) -> Box<dyn World> {
    let mut world = open(&find(preset).expect("a preset").scenario());
    world.run_until(Time(ms * 1000), u64::MAX);
    world
}

fn cells(card: &Card, row: usize) -> &[Cell] {
    match &card.rows[row] {
        Row::Cells(row) => &row.cells,
        other => panic!("no cells: {other:?}"),
    }
}

fn words(card: &Card, row: usize) -> Vec<&str> {
    let cells = cells(card, row).iter();
    cells.map(|cell| cell.text.full.as_str()).collect()
}

fn figure(world: &dyn World, place: usize) -> Text {
    world.visuals().headline().figures.remove(place).value
}

#[test]
fn cells_match_the_node_details() {
    for preset in ["three-generals-liar", "four-generals-traitor"] {
        for ms in [0, 45, 99, 135, 170, 200] {
            let world = at(preset, ms);
            for node in replicas(&*world).skip(1) {
                let log = world.details(node).log.into_iter();
                let told = log.map(|cell| cell.value.unwrap_or("?".into()).to_lowercase());
                let card = card(&*world, node.0);
                assert_eq!(words(&card, 0), Vec::from_iter(told), "{preset} at {ms} ms");
            }
        }
    }
}

#[test]
fn decisions_and_figures_agree_with_the_verdicts_of_every_preset() {
    for preset in generals::SYSTEM.presets {
        let world = run(&preset.scenario());
        let name = preset.name;
        assert_eq!(world.visuals().headline().alert, None);
        // Skip runs that wait for user input, and interactive consistency, which decides a vector.
        if name == "each-commands-in-turn" || !world.awaited().is_empty() {
            continue;
        }
        for node in replicas(&*world).filter(|node| world.summary(*node).done > 0) {
            let decides = format!("decides {}", world.summary(node).phase);
            assert!(card(&*world, node.0).spoken().contains(&decides), "{name}");
        }
        let expected = match (metric(&*world, "attack"), metric(&*world, "retreat")) {
            (0.0, _) => "RETREAT",
            (_, 0.0) => "ATTACK",
            _ => "disagree",
        };
        let decision = figure(&*world, 1);
        let violated = !broken(&*world).is_empty();
        assert_eq!(decision.full, expected, "{name}");
        assert_eq!(decision.tone == Tone::Bad, violated, "{name}");
    }
}

#[test]
fn each_slot_holds_an_order_that_has_arrived_and_the_body_has_the_decision() {
    let mut checked = 0;
    for preset in generals::SYSTEM.presets {
        let mut world = open(&preset.scenario());
        world.record(true);
        for ms in (40..=800).step_by(40) {
            world.run_until(Time(ms * 1000), u64::MAX);
            // A majority of relays is not the order of any single message.
            let has_majorities = preset.name == "seven-generals" && ms >= 300;
            for node in replicas(&*world).filter(|_| !has_majorities) {
                let rings = world.visuals().rings(node, None);
                let inputs = rings.rounds.iter().flat_map(|ring| &ring.inputs);
                let received = inputs.filter(|input| {
                    matches!(
                        input.source,
                        InputSource::Counted | InputSource::Provisional
                    ) && input.from != Some(node)
                });
                for input in received {
                    let mut events = world.event_log().events.iter();
                    let has_arrived = events.any(|event| {
                        matches!(event.kind, EventKind::Delivered(message)
                            if message.to == node
                                && input.from.is_none_or(|from| from == message.from)
                                && world.kinds()[usize::from(message.kind)].title.starts_with(input.letter))
                    });
                    assert!(has_arrived, "{} at {ms} ms: {input:?}", preset.name);
                    checked += 1;
                }
                let summary = world.summary(node);
                if summary.done == 1 && preset.name != "each-commands-in-turn" {
                    assert_eq!(rings.value.text.full, summary.phase, "{}", preset.name);
                    assert!(rings.value.level >= 1.0);
                }
            }
        }
    }
    assert!(checked > 1_000, "{checked}");
}

#[test]
fn nested_relays_are_tentative_until_their_majority_replaces_them() {
    let early = card(&*at("seven-generals", 250), 1);
    let mut relayed = cells(&early, 0)[1..].iter();
    assert!(relayed.all(|cell| cell.fill == Fill::Tentative));
    let world = at("seven-generals", 300);
    for node in replicas(&*world).skip(1) {
        let log = world.details(node).log;
        let relays = log
            .iter()
            .filter(|cell| Path::from_number(cell.slot).len() == 2);
        let weighed = relays.map(|cell| if cell.stage == Some(0) { "A" } else { "R" });
        let card = card(&*world, node.0);
        assert_eq!(words(&card, 0)[1..], Vec::from_iter(weighed));
        let ring = world.visuals().rings(node, None).rounds.remove(0);
        let letters = String::from_iter(ring.inputs.iter().map(|input| input.letter));
        assert_eq!(letters, words(&card, 0).concat());
        assert!(cells(&card, 0).iter().all(|cell| cell.fill == Fill::Solid));
    }
}

#[test]
fn a_missing_order_counts_as_retreat() {
    let script = json!([{ "do": "crash", "node": 3 }]);
    let world = run(&read(&json!({ "protocol": "generals", "script": script })));
    let card = card(&*world, 1);
    assert_eq!(words(&card, 0), ["attack", "attack", "nothing"]);
    assert_eq!(card.rows[1].spoken(), "decides ATTACK, 2 of 3");
}

#[test]
fn only_the_observer_can_tell_indistinguishable_runs_apart() {
    let [liar, traitor] =
        ["three-generals-liar", "three-generals-traitor"].map(|name| at(name, 200));
    assert_eq!(card(&*liar, 1).tag.full, "disobeys");
    let mut one = card(&*liar, 1);
    let mut other = card(&*traitor, 1);
    assert_ne!(one, other);
    one.conceal();
    other.conceal();
    assert_eq!(one, other);
    assert_eq!(card(&*liar, 0), card(&*traitor, 0));
    for node in [0, 1].map(NodeId) {
        let rings = [&liar, &traitor].map(|world| world.visuals().rings(node, None));
        assert_eq!(rings[0], rings[1]);
    }
}

#[test]
fn signatures_kings_and_vectors_are_shown() {
    let signed = card(&*at("sealed-orders", 200), 1);
    let signers = cells(&signed, 0).iter().map(|cell| &cell.heading.full);
    assert_eq!(Vec::from_iter(signers), ["signed 0", "signed 0:2"]);
    assert_eq!(signed.rows[1].spoken(), "decides RETREAT, conflict");

    let world = at("a-loyal-king", 690);
    let king = card(&*world, 1);
    assert!(king.central && king.tag.full == "king");
    let value = world.details(NodeId(1)).log.pop().unwrap().value.unwrap();
    assert_eq!(words(&card(&*world, 2), 0), [value.to_lowercase()]);

    let world = at("each-commands-in-turn", 800);
    let first = card(&*world, 0);
    assert_eq!(words(&first, 2)[..3], ["A", "R", "A"]);
    for node in [1, 2] {
        assert_eq!(words(&card(&*world, node), 2), words(&first, 2));
    }
}

#[test]
fn the_opening_outvotes_a_lie_within_ten_seconds() {
    let opening = registry::system("generals").opening();
    let preset = opening.preset.unwrap();
    let world = at(preset, opening.thumbnail_ms);
    let mut labels = Vec::new();
    world.in_flight(&mut |flight| {
        let label = world.visuals().label(&flight.transit).text.full;
        assert_eq!(label == "G0 said RETREAT", flight.transit.forged);
        labels.push(label);
    });
    assert_eq!(labels.len(), 2);
    let world = at(preset, (opening.speed.unwrap() * 10.0) as u64);
    let card = card(&*world, 1);
    assert_eq!(words(&card, 0), ["attack", "attack", "retreat"]);
    let flags = cells(&card, 0).iter().map(|cell| cell.flag.as_deref());
    assert_eq!(Vec::from_iter(flags), [None, None, Some("lie")]);
    assert_eq!(card.rows[1].spoken(), "ATTACK, majority so far");
}

#[test]
fn the_conclusion_says_that_a_loyal_commander_with_a_bad_link_counts_as_faulty() {
    let conclusion = |script| {
        let world = super::run(&json!({ "script": script }));
        world.visuals().conclusion().expect("a conclusion")
    };
    assert_eq!(
        conclusion(json!([{ "do": "isolate", "node": 0 }])),
        "Generals 1, 2 and 3 decided on RETREAT. The commander counts as faulty"
    );
    for script in [
        json!([]),
        json!([{ "do": "isolate", "node": 1 }]),
        json!([{ "do": "crash", "node": 0 }]),
        json!([{ "do": "corrupt", "node": 0, "behaviour": "silent" }]),
    ] {
        let text = conclusion(script);
        assert!(!text.contains("faulty"), "{text}");
    }
}
