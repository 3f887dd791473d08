//! Tests that panels are legible at every size, leave the stage unchanged, and hide what the viewer
//! may not know.

mod tally;

use super::*;
use crate::description::describe;
use crate::lane::Lane;
use crate::shapes::style;
use crate::stage::draw_stage;
use crate::stage::legibility::{STAGES, covered, problems, render};
use crate::testing::texts;
use crate::{Ink, Mark};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::drawing::illustration::NodePanel;
use quorumscope_engine::drawing::stage::Row;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::scenario::Scenario;
use quorumscope_session::board::ActiveNodes;
use quorumscope_session::exercise::Concealment;
use quorumscope_session::session::Session;
use quorumscope_session::target::Target;
use quorumscope_session::testing::seek;
use quorumscope_systems::{self as systems, presets};
use std::collections::BTreeMap;

/// A half and a third of the stage, for runs side by side.
const HALF: (f32, f32) = (468.0, 421.0);
const THIRD: (f32, f32) = (312.0, 421.0);

/// Returns whether a system has a panel of what one node knows. The grid of logs has its own tests.
fn has_panel_of_one_node(spec: &Spec) -> bool {
    spec.node_panel
        .is_some_and(|panel| !matches!(panel, NodePanel::Logs(_)))
}

fn systems() -> Vec<&'static Spec> {
    let mut all = systems::known();
    all.retain(|spec| has_panel_of_one_node(spec));
    assert!(!all.is_empty());
    all
}

fn open(spec: &Spec, fields: &str) -> Session {
    let document = format!(r#"{{ "protocol": "{}", {fields} }}"#, spec.name);
    Session::open(&Scenario::parse(&document).expect("a sound scenario"))
}

fn subject(present: &Present) -> u16 {
    let panel = present.board.node_panel.as_ref().expect("a panel");
    panel.node.expect("the panel of one node").0
}

/// Returns the texts in the panel.
fn words(layout: &Layout, scene: &Scene) -> Vec<String> {
    let inside = texts(scene).into_iter();
    let inside = inside.filter(|text| {
        layout
            .node_panel
            .is_some_and(|area| area.intersects(text.2))
    });
    inside.map(|text| text.0.into()).collect()
}

#[test]
fn panels_are_legible_and_clear_of_the_nodes_at_every_size() {
    for spec in systems() {
        for nodes in [1, 4, 7, 13, 31, 100] {
            let mut session = open(spec, &format!(r#""nodes": {nodes}"#));
            for ms in [0, 130, 420] {
                let present = seek(&mut session, Time(ms * 1_000));
                for size in STAGES.into_iter().chain([HALF, THIRD, (936.0, 421.0)]) {
                    let (layout, scene) = render(&present, size);
                    let case = format!("{} of {nodes} at {ms} on {size:?}", spec.name);
                    assert_eq!(problems(&layout, &scene), [""; 0], "{case}");
                    assert_eq!(layout.extent(), size, "{case}");
                    let Some(panel) = layout.node_panel else {
                        assert!(
                            size == THIRD || nodes > 7 || nodes > 4 && size == STAGES[1],
                            "{case}"
                        );
                        continue;
                    };
                    assert!(words(&layout, &scene).len() > 2, "{case}");
                    let is_clear = layout
                        .nodes
                        .iter()
                        .all(|node| !node.bounds().intersects(panel));
                    assert!(is_clear, "{case}");
                }
            }
        }
    }
}

#[test]
#[ignore = "slow tier"]
fn every_step_of_every_preset_is_legible() {
    let mut all = presets::known();
    all.retain(|preset| has_panel_of_one_node(preset.scenario().spec));
    for preset in all {
        let mut session = Session::open(&preset.scenario());
        let mut shown = None;
        for ms in (5..250).step_by(10).chain((255..4_000).step_by(70)) {
            let present = seek(&mut session, Time(ms * 1_000));
            if shown == present.board.node_panel {
                continue;
            }
            for size in STAGES {
                let (layout, scene) = render(&present, size);
                let case = format!("{} at {ms} on {size:?}", preset.name);
                let found = [problems(&layout, &scene), covered(&layout, &scene)];
                assert_eq!(found.concat(), [""; 0], "{case}");
            }
            shown = present.board.node_panel;
        }
    }
}

#[test]
fn without_room_for_the_panel_the_nodes_are_placed_as_without_one() {
    for spec in systems() {
        let mut present = open(spec, r#""nodes": 4"#).present(Span::ZERO);
        let with = Layout::of(THIRD, &present);
        present.board.node_panel = None;
        assert_eq!(with, Layout::of(THIRD, &present));
    }
}

#[test]
fn on_a_phone_no_panel_leaves_two_faced_nodes_too_small_for_their_names() {
    // The stage of a figure of 390 by 400 pixels.
    const PHONE: (f32, f32) = (390.0, 232.0);
    let mut checked = Vec::new();
    for preset in presets::known() {
        let scenario = preset.scenario();
        let has_panel = scenario.spec.node_panel.is_some();
        let is_two_faced = |node| scenario.behaviour_of(node, Time::ZERO) == Some("two-faced");
        if !has_panel || scenario.servers() > 4 || !(0..4).map(NodeId).any(is_two_faced) {
            continue;
        }
        let mut session = Session::open(&scenario);
        for ms in [0, 45, 85] {
            let (layout, scene) = render(&seek(&mut session, Time(ms * 1_000)), PHONE);
            let case = format!("{} at {ms}", preset.name);
            for server in &layout.nodes[..4] {
                let is_named = texts(&scene).iter().any(|text| text.2.contains(server.at));
                assert!(is_named, "{case}");
            }
            assert_eq!(problems(&layout, &scene), [""; 0], "{case}");
        }
        checked.push(preset.name);
    }
    assert!(checked.contains(&"hotstuff-fork"), "{checked:?}");
}

#[test]
fn on_a_desktop_no_message_of_a_client_crosses_another_node() {
    for spec in systems() {
        let present = open(spec, r#""nodes": 4"#).present(Span::ZERO);
        let layout = Layout::of(STAGES[0], &present);
        for (client, server) in (0..4).map(|server| (NodeId(4), NodeId(server))) {
            for (from, to) in [(client, server), (server, client)] {
                let lane = Lane::between(&layout, from, to).unwrap();
                let mut points = (10..90_u8).map(|step| lane.at(f32::from(step) / 100.0));
                let is_covered = |point| {
                    let mut nodes = layout.nodes.iter();
                    nodes.any(|node| node.at.distance(point) < node.radius - 2.0)
                };
                assert!(!points.any(is_covered), "{}: {from} to {to}", spec.name);
            }
        }
    }
}

#[test]
fn the_panel_follows_the_selection_and_its_choice_reveals_no_fault_in_an_exercise() {
    for spec in systems() {
        let script = r#""script": [{ "do": "corrupt", "node": 3, "behaviour": "silent" }]"#;
        let mut session = open(spec, script);
        let before = seek(&mut session, Time(130_000));
        assert_eq!(subject(&before), 2);
        for (selected, shown) in [(0, 0), (3, 3), (4, 2)] {
            let active = ActiveNodes::of(Some(Target::Node(NodeId(selected))), None);
            let present = session.present_after(&before, Span::ZERO, active);
            assert_eq!(subject(&present), shown);
        }
        session.conceal(Concealment::Secret);
        assert_eq!(subject(&session.present(Span::ZERO)), 3);
    }
}

#[test]
fn a_local_view_has_only_its_own_panel_and_nothing_observed() {
    let has_eye = |scene: &Scene| {
        let is_eye = |mark: &Mark| {
            matches!(
                mark,
                Mark::Path {
                    fill: Some(Ink::Observer),
                    ..
                }
            )
        };
        scene.marks.iter().any(is_eye)
    };
    for spec in systems() {
        let mut session = open(spec, r#""nodes": 4"#);
        let node = NodeId(1);
        let global = seek(&mut session, Time(130_000));
        let view = StageView {
            viewpoint: Some((node, &[])),
            ..StageView::still(global.now)
        };
        let layout = Layout::of(STAGES[0], &global);
        assert_eq!(
            words(&layout, &draw_stage(&global, &layout, &view)),
            [""; 0]
        );
        let active = ActiveNodes::of(Some(Target::Node(NodeId(2))), None);
        let local = session.present_after(&global, Span::ZERO, active.seen_through(Some(node)));
        let scene = draw_stage(&local, &layout, &view);
        let name = local.membership.name(node);
        assert!(
            words(&layout, &scene)
                .iter()
                .any(|word| word.contains(&name))
        );
        assert!(!has_eye(&scene));
        let spoken = [&global, &local].map(|present| describe(present, Some(node)));
        assert!(spoken[1].starts_with(&spoken[0]) && spoken[1].len() > spoken[0].len() + 40);
        session.conceal(Concealment::Secret);
        assert!(!has_eye(&render(&session.present(Span::ZERO), STAGES[0]).1));
    }
}

#[test]
fn a_hub_has_the_only_links() {
    for spec in systems() {
        let present = open(spec, r#""nodes": 7"#).present(Span::ZERO);
        let hub = present
            .board
            .node_panel
            .as_ref()
            .and_then(|node_panel| node_panel.hub);
        let scene = render(&present, (936.0, 421.0)).1;
        let mut links =
            Vec::from_iter(
                scene
                    .hit_regions
                    .iter()
                    .filter_map(|region| match region.target {
                        Target::Link(from, to) => Some([from, to]),
                        _ => None,
                    }),
            );
        links.dedup();
        assert_eq!(links.len(), if hub.is_some() { 6 } else { 21 });
        assert!(hub.is_none_or(|hub| links.iter().all(|link| link.contains(&hub))));
    }
}

#[test]
fn conflicting_values_have_their_colours_in_the_panel() {
    for spec in systems() {
        let scenario = presets::find(&format!("{}-fork", spec.name))
            .unwrap()
            .scenario();
        let mut session = Session::open(&scenario);
        let end = seek(&mut session, Time(500_000));
        let facts = &end.board.conflict.as_ref().unwrap().facts;
        assert_eq!(facts.len(), 2);
        for fact in facts {
            let active = ActiveNodes::of(Some(Target::Node(fact.node)), None);
            let present = session.present_after(&end, Span::ZERO, active);
            let panel = super::own(&present, None).unwrap();
            let mut scene = Scene::default();
            let layout = Layout::of(STAGES[0], &present);
            let view = StageView::still(end.now);
            panel.draw(&mut scene, &present, &layout, &view);
            let own = Ink::OnKind(fact.look.hue().0);
            let is_own = |mark: &Mark| matches!(mark, Mark::Text { text, ink, .. } if fact.text.short.contains(text) && *ink == own);
            assert!(scene.marks.iter().any(is_own), "{}: {fact:?}", spec.name);
        }
    }
}

#[test]
fn a_message_has_the_colour_of_a_block_only_if_it_names_that_block() {
    for spec in systems() {
        let mut session = open(spec, r#""nodes": 4"#);
        let mut labels = Vec::new();
        let mut blocks = BTreeMap::new();
        for ms in (5..2_500).step_by(20) {
            let present = seek(&mut session, Time(ms * 1_000));
            for (label, flight) in present.board.labels.iter().zip(&present.flights) {
                let of_kind = style(spec, flight.transit.kind).0;
                labels.push((label.text.clone(), label.hue.map_or(of_kind, |hue| hue.0)));
            }
            for row in present.board.cards.iter().flat_map(|card| &card.rows) {
                let Row::Cells(row) = row else { continue };
                let requests = row
                    .cells
                    .iter()
                    .filter(|cell| cell.text.full.starts_with('m'));
                blocks.extend(requests.map(|request| (request.text.full.clone(), request.hue.0)));
            }
        }
        assert!(blocks.len() >= 3 && labels.len() > 20, "{}", spec.name);
        for (text, hue) in labels {
            for (name, own) in &blocks {
                assert_eq!(text.short == *name, hue == *own, "{}, {name}", text.full);
            }
        }
    }
}

#[test]
fn a_figure_has_room_for_a_fork_and_the_blocks_that_it_passes() {
    let scenario = presets::find("hotstuff-forking").unwrap().scenario();
    let present = seek(&mut Session::open(&scenario), Time(85_000));
    let (layout, scene) = render(&present, (640.0, 260.0));
    let shown = words(&layout, &scene);
    for block in ["m1", "m2", "m3", "empty"] {
        assert!(shown.contains(&block.into()), "{shown:?}");
    }
    assert_eq!(problems(&layout, &scene), [""; 0]);
}

#[test]
fn beside_a_panel_a_request_has_room_on_its_way_to_the_first_server() {
    for spec in systems() {
        let present = open(spec, r#""nodes": 4"#).present(Span::ZERO);
        for width in (800..1000).step_by(20) {
            let layout = Layout::of((width as f32, 430.0), &present);
            let [client, first] = [4, 0].map(|node| layout.nodes[node].bounds());
            assert!(client.gap(first) >= 20.0, "{} at {width}", spec.name);
        }
    }
}
