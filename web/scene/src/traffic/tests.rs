//! Tests that messages become less prominent as their number grows, stay below the nodes, and show
//! the pattern of the traffic.

use super::*;
use crate::stage::legibility::{STAGES, render};
use crate::testing::texts;
use crate::{Mark, Seg, links, token};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::drawing::stage::Flow;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_session::present::MAX_DRAWN;
use quorumscope_session::session::Session;
use quorumscope_session::step::{StepDirection, StepUnit};
use quorumscope_session::testing::seek;
use quorumscope_systems as systems;

/// Returns the first instant of each system at which a message is in flight.
fn first_messages() -> Vec<Present> {
    let all = systems::ALL.iter().filter_map(|system| {
        let mut session = Session::open(&Scenario::of(system.spec));
        (0..500).find_map(|_| {
            session.step(StepUnit::Event, StepDirection::Forward, 1);
            session.continue_move(&mut || true);
            Some(session.present(Span::ZERO)).filter(|present| !present.flights.is_empty())
        })
    });
    let all = Vec::from_iter(all);
    assert!(all.len() >= 20);
    all
}

fn cluster(nodes: usize, ms: u64) -> Present {
    let document =
        serde_json::json!({ "nodes": nodes, "latency": { "model": "constant", "ms": 40 } });
    let scenario = Scenario::from_value(&document).unwrap();
    seek(&mut Session::open(&scenario), Time(ms * 1000))
}

fn traffic(present: &Present, view: &StageView<'_>) -> Scene {
    let layout = Layout::of(STAGES[0], present);
    let mut scene = Scene::default();
    let mut heads = Scene::default();
    let mut layers = token::glyphs::Layers {
        below: &mut scene,
        messages: &mut heads,
        front: &mut Scene::default(),
    };
    token::glyphs::draw(&mut layers, present, &layout, view, &mut Vec::new());
    scene.append(&mut heads);
    scene
}

/// Returns how many round dots a scene has.
fn heads(scene: &Scene) -> usize {
    let count = |mark: &Mark| match mark {
        Mark::Path { segs, .. } => segs
            .iter()
            .filter(|seg| matches!(seg, Seg::Arc(..)))
            .count(),
        Mark::Text { .. } => 0,
    };
    scene.marks.iter().map(count).sum()
}

#[test]
fn much_traffic_takes_few_paths_and_the_selected_message_stays_a_glyph() {
    for mut present in first_messages() {
        let name = present.spec.name;
        let mut flight = present.flights[0];
        // The messages go to a crashed node, because those to the followed server stay glyphs.
        flight.transit.from = NodeId(present.actors.len() as u16 - 1);
        flight.transit.to = NodeId(0);
        present.actors[0].status.up = false;
        present.board.hues.clear();
        present.board.conflict = None;
        for count in [140, 300, 930, 9_900] {
            present.flights = Vec::from_iter((0..count).map(|id| {
                flight.transit.message.0 = id;
                flight
            }));
            let mut view = StageView::still(present.now);
            let scene = traffic(&present, &view);
            assert_eq!(scene.marks.len(), 1, "{name}");
            let drawn = heads(&scene);
            let stated = (drawn * present.drawing_stride()) as u64;
            assert!(
                drawn <= MAX_DRAWN && stated.abs_diff(count) < count / 5,
                "{name}"
            );
            view.focus.transit = Some(flight.transit);
            let selected = traffic(&present, &view);
            let target = Target::Message(flight.transit.message, flight.transit.to);
            assert!(selected.marks.len() > scene.marks.len(), "{name}");
            assert!(
                selected
                    .hit_regions
                    .iter()
                    .any(|region| region.target == target)
            );
        }
    }
}

#[test]
fn nodes_lie_above_messages() {
    for present in first_messages() {
        for size in STAGES.into_iter().chain([(358.0, 200.0)]) {
            let regions = render(&present, size).1.hit_regions.into_iter();
            let mut above = regions.skip_while(|region| !matches!(region.target, Target::Node(_)));
            let is_covered = above.any(|region| matches!(region.target, Target::Message(..)));
            assert!(!is_covered, "{} on {size:?}", present.spec.name);
        }
    }
}

#[test]
fn a_large_idle_mesh_is_not_drawn_but_can_be_selected() {
    for present in first_messages() {
        let arrangement = &present.board.arrangement;
        let name = present.spec.name;
        let layout = Layout::of(STAGES[0], &present);
        let mut scene = Scene::default();
        let view = StageView::still(present.now);
        links::draw(&mut scene, &present, &layout, &view, &mut Vec::new());
        if arrangement.links.is_none() {
            let is_small = present.actors.len() <= 5 && scene.marks.len() <= 10;
            assert!(
                is_small || scene.marks.len() < present.actors.len(),
                "{name}"
            );
            assert!(
                arrangement.flow != Flow::Ring || !scene.hit_regions.is_empty(),
                "{name}"
            );
        }
    }
}

#[test]
fn a_broadcast_is_drawn_in_full_and_all_to_all_is_not() {
    for nodes in [16, 31, 100] {
        let marks = |ms| {
            let present = cluster(nodes, ms);
            let scene = traffic(&present, &StageView::still(present.now));
            (scene.marks.len() - texts(&scene).len(), heads(&scene))
        };
        // Each message that is drawn in full has two marks: its glyph and its tail.
        assert_eq!(marks(60), (2 * (nodes - 1), 0));
        let (all, dots) = marks(140);
        assert!(all <= 2 * nodes + 1 && dots > nodes, "{nodes}");
    }
}

#[test]
fn halfway_through_a_phase_crossing_messages_are_apart() {
    let present = cluster(4, 140);
    let mut heads = traffic(&present, &StageView::still(present.now)).hit_regions;
    // The name of the broadcast is a second target of the message that carries it.
    heads.truncate(12);
    assert_eq!(heads.len(), present.flights.len());
    for (index, one) in heads.iter().enumerate() {
        assert!(
            heads[..index]
                .iter()
                .all(|other| other.at.distance(one.at) > 14.0)
        );
    }
}

#[test]
fn a_few_messages_between_small_nodes_say_what_they_carry() {
    for (nodes, ms) in [(10, 20), (10, 60), (31, 20)] {
        let present = cluster(nodes, ms);
        let scene = traffic(&present, &StageView::still(present.now));
        assert!(
            texts(&scene).iter().any(|text| text.0.contains("m1")),
            "{nodes}"
        );
    }
}

#[test]
fn no_message_passes_the_line_of_a_partition() {
    crate::hooks::install_conflicts();
    let mut count = 0;
    for (nodes, isolated) in [(4, 0), (4, 2), (16, 0), (16, 5)] {
        let document = serde_json::json!({ "nodes": nodes, "latency": { "model": "constant", "ms": 40 },
            "script": [{ "at_ms": 30, "do": "isolate", "node": isolated }] });
        let mut session = Session::open(&Scenario::from_value(&document).unwrap());
        for ms in [79, 119, 159] {
            let present = seek(&mut session, Time(ms * 1000));
            let layout = Layout::of(STAGES[0], &present);
            let border = crate::partition::Border::of(&present, &layout).unwrap();
            let view = StageView::still(present.now);
            for flight in present
                .flights
                .iter()
                .filter(|flight| flight.lost.is_some())
            {
                let lane = lane(&layout, &flight.transit).unwrap();
                let end = progress(flight, &lane, &present, &layout, &view);
                let gap = |fraction| {
                    let gaps = border
                        .pieces
                        .iter()
                        .map(|piece| piece[0].distance(lane.at(fraction)));
                    gaps.fold(f32::MAX, f32::min)
                };
                assert!(gap(end) < 12.0, "it stops at the line: {flight:?}");
                assert!(
                    (0..50).all(|step| gap(end * step as f32 / 50.0) > 3.0),
                    "{flight:?}"
                );
                count += 1;
            }
        }
    }
    assert!(count > 20, "{count}");
}
