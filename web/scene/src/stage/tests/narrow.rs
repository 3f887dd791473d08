//! Tests that the stage of a narrow frame still shows what each system is about.

use super::*;
use crate::lane::Lane;
use crate::stage::legibility::{self, NARROW_FRAME, problems};
use crate::testing::texts;
use quorumscope_engine::base::time::Time;
use quorumscope_session::testing::seek;
use quorumscope_systems as systems;

/// Draws the default run of a system at `ms` milliseconds, on a narrow stage.
fn narrow(system: &str, ms: u64) -> (Layout, Scene) {
    let scenario = Scenario::parse(&format!(r#"{{ "protocol": "{system}" }}"#)).unwrap();
    let present = seek(&mut Session::open(&scenario), Time(ms * 1_000));
    legibility::render(&present, NARROW_FRAME)
}

/// Counts the texts below the headline that contain a word.
fn count(system: &str, ms: u64, word: &str) -> usize {
    let (_, scene) = narrow(system, ms);
    let all = texts(&scene).into_iter();
    all.filter(|text| text.2.bottom() > crate::headline::HEIGHT && text.0.contains(word))
        .count()
}

#[test]
fn no_texts_collide_in_any_system() {
    for spec in systems::known() {
        for ms in [30, 120, 300] {
            let (layout, scene) = narrow(spec.name, ms);
            assert_eq!(problems(&layout, &scene), [""; 0], "{} at {ms}", spec.name);
        }
    }
}

#[test]
fn no_message_of_a_single_tier_passes_behind_a_card() {
    let mut rings = 0;
    let documents = systems::known().into_iter().flat_map(|spec| {
        (3..=8).map(|nodes| format!(r#"{{ "protocol": "{}", "nodes": {nodes} }}"#, spec.name))
    });
    for scenario in documents.flat_map(|document| Scenario::parse(&document)) {
        let present = Session::open(&scenario).present(Span::ZERO);
        let spec = scenario.spec;
        let layout = legibility::render(&present, NARROW_FRAME).0;
        let mut cards = layout.nodes.iter().map(|node| node.card);
        if !cards.all(|card| card.is_some_and(|card| card.single_tier)) {
            continue;
        }
        rings += usize::from(present.board.arrangement.flow != layout.flow);
        let nodes = layout.nodes.len() as u16;
        let pairs = (0..nodes * nodes).map(|pair| (NodeId(pair / nodes), NodeId(pair % nodes)));
        for lane in pairs.filter_map(|(from, to)| Lane::between(&layout, from, to)) {
            let mut cards = layout.cards.iter();
            assert!(
                !cards.any(|card| card.contains(lane.at(0.5))),
                "{} with {nodes}",
                spec.name
            );
        }
    }
    assert!(rings > 0, "no tier has become a ring");
}

#[test]
fn a_narrow_stage_keeps_a_decision_and_an_offset() {
    assert_eq!(count("generals", 200, "Decides ATTACK"), 3);
    assert_eq!(count("clocks", 10, " ms"), 4);
}

#[test]
fn a_crowded_ring_writes_a_shared_caption_once() {
    assert_eq!(count("gossip", 400, "value"), 2);
}

#[test]
fn a_crowded_ring_repeats_a_caption_that_the_colour_does_not_imply() {
    // The nodes that lack the newest update all have one colour, but hold either the value 0 or 1.
    let document = r#"{ "protocol": "gossip",
        "script": [{ "at_ms": 399, "do": "update", "node": 8 }] }"#;
    let present = seek(
        &mut Session::open(&Scenario::parse(document).unwrap()),
        Time(400_000),
    );
    let (_, scene) = legibility::render(&present, NARROW_FRAME);
    let captions = Vec::from_iter(
        texts(&scene)
            .into_iter()
            .filter(|text| text.0.contains("value")),
    );
    assert!(captions.len() > 8, "{captions:?}");
}

#[test]
fn the_hidden_caption_of_a_crashed_node_repeats_no_other() {
    // Node 0 has the value 1 when it crashes. All other nodes that lack the second update show 0.
    let document = r#"{ "protocol": "gossip", "script": [
        { "at_ms": 1, "do": "crash", "node": 0 }, { "at_ms": 399, "do": "update", "node": 8 }] }"#;
    let present = seek(
        &mut Session::open(&Scenario::parse(document).unwrap()),
        Time(400_000),
    );
    let (_, scene) = legibility::render(&present, NARROW_FRAME);
    let captions = texts(&scene).into_iter();
    assert_eq!(
        captions
            .filter(|caption| caption.0.contains("value 0"))
            .count(),
        1
    );
}

#[test]
fn redundant_tiers_and_a_small_mesh_have_wires() {
    let wires = |document: &str| {
        let present = Session::open(&Scenario::parse(document).unwrap()).present(Span::ZERO);
        let layout = Layout::of(SIZE, &present);
        let is_wire = |mark: &&Mark| matches!(mark, Mark::Path { fill: None, stroke: Some((Ink::Edge, _)), alpha, .. } if *alpha < 1.0);
        render(&present, &layout)
            .marks
            .iter()
            .filter(is_wire)
            .count()
    };
    let tiers = r#"{ "protocol": "service", "cast": { "balancers": 2, "clients": 1 } }"#;
    assert_eq!(wires(tiers), 2 + 2 * 4);
    assert_eq!(wires(r#"{ "protocol": "detector", "nodes": 4 }"#), 6);
}

#[test]
fn a_message_between_near_cards_keeps_its_vector() {
    let preset = quorumscope_systems::presets::find("vector-tells").unwrap();
    let present = seek(&mut Session::open(&preset.scenario()), Time(26_000));
    let (layout, scene) = legibility::render(&present, NARROW_FRAME);
    let mut all = texts(&scene).into_iter();
    let is_shown = all.any(|(text, ..)| text.contains("2,3,0"));
    assert!(is_shown, "{:?}", layout.cards);
}

#[test]
fn a_message_shows_its_vector_up_to_six_nodes() {
    for nodes in 4..=6 {
        let document = format!(r#"{{ "protocol": "logical", "nodes": {nodes} }}"#);
        let mut session = Session::open(&Scenario::parse(&document).unwrap());
        let mut labelled = 0;
        for ms in (5..150).step_by(5) {
            let present = seek(&mut session, Time(ms * 1_000));
            let (layout, scene) = legibility::render(&present, NARROW_FRAME);
            assert_eq!(problems(&layout, &scene), [""; 0], "{nodes} at {ms}");
            // A small node's caption has its vector too, after the letter L.
            let stamps = texts(&scene)
                .into_iter()
                .filter(|(text, ..)| text.split(',').count() == nodes && !text.starts_with('L'));
            labelled += stamps.count();
        }
        assert!(labelled >= 5, "{nodes}: {labelled}");
    }
}

#[test]
fn every_leader_shows_its_tag_or_its_value() {
    let mut leaders = 0;
    let defaults = systems::known().into_iter().map(Scenario::of);
    let with_leaders = ["broadcast-sequencer", "one-false-clock"];
    let with_leaders = with_leaders.map(|name| presets::find(name).unwrap().scenario());
    let scenarios = Vec::from_iter(defaults.chain(with_leaders));
    for (scenario, ms) in scenarios
        .iter()
        .flat_map(|scenario| [(scenario, 100), (scenario, 400)])
    {
        let spec = scenario.spec;
        let present = seek(&mut Session::open(scenario), Time(ms * 1_000));
        let (layout, scene) = legibility::render(&present, NARROW_FRAME);
        let board = &present.board;
        let cards = board
            .arrangement
            .slots()
            .zip(&board.cards)
            .zip(&layout.cards);
        for ((slot, card), place) in cards.filter(|((_, card), _)| card.central) {
            let value = board.main_values.get(slot.nodes[0].index());
            let Some(value) = value.filter(|_| board.schematic.is_none() && !card.tag.is_empty())
            else {
                continue;
            };
            let forms = [
                &card.tag.full,
                &card.tag.short,
                &value.text.full,
                &value.text.short,
            ];
            let is_shown = texts(&scene).into_iter().any(|(text, _, bounds)| {
                place.contains(bounds.center())
                    && forms
                        .iter()
                        .any(|form| !form.is_empty() && text.contains(*form))
            });
            assert!(is_shown, "{}: {forms:?}", spec.name);
            leaders += 1;
        }
    }
    assert!(leaders >= 2, "{leaders}");
}
