//! Tests that illustrations are legible at every size, keep the order of angles, and hide what the
//! viewer may not know.

mod field;
mod tree;

use super::*;
use crate::stage::draw_stage;
use crate::stage::legibility::{STAGES, problems, render};
use crate::testing::texts;
use crate::{Ink, Mark};
use quorumscope_engine::analysis::stays;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::drawing::illustration::{Arrow, Disc, Placement, Route};
use quorumscope_engine::drawing::stage::Tone;
use quorumscope_engine::scenario::Scenario;
use quorumscope_session::board::ActiveNodes;
use quorumscope_session::session::Session;
use quorumscope_session::target::Target;
use quorumscope_session::testing::seek;
use quorumscope_systems as systems;
use quorumscope_testkit::expected::{configurations, expected};
use quorumscope_testkit::read;
use std::rc::Rc;

fn open(fields: &str) -> Session {
    Session::open(&Scenario::parse(&format!("{{ {fields} }}")).unwrap())
}

/// Returns an instant with four nodes and this picture.
fn showing(picture: Illustration) -> Present {
    let mut present = open(r#""protocol": "election", "nodes": 4"#).present(Span::ZERO);
    present.board.illustration = Some(Rc::new(picture));
    present
}

fn ring() -> Illustration {
    Illustration::new(Placement::Ring((0..4).map(NodeId).collect()))
}

fn has_text(scene: &Scene, wanted: &str) -> bool {
    texts(scene).iter().any(|text| text.0 == wanted)
}

#[test]
fn nodes_and_texts_stay_apart_at_every_size() {
    let mut illustrated = systems::known();
    illustrated.retain(|spec| spec.illustration.is_some());
    for mut document in illustrated
        .iter()
        .flat_map(|spec| configurations(spec.name))
    {
        for nodes in [3, 4, 5, 9, 16, 25] {
            document["nodes"] = nodes.into();
            let mut session = Session::open(&read(&document));
            let present = seek(&mut session, Time(120_000));
            for size in STAGES.into_iter().chain([(320.0, 240.0)]) {
                let (layout, scene) = render(&present, size);
                let case = format!("{document} on {size:?}");
                assert!(layout.panel.is_some(), "{case}");
                assert_eq!(problems(&layout, &scene), [""; 0], "{case}");
                for (index, a) in layout.nodes.iter().enumerate() {
                    let is_apart = |b: &NodePlace| a.at.distance(b.at) >= a.radius + b.radius;
                    assert!(layout.nodes[..index].iter().all(is_apart), "{case}");
                    assert!(layout.edge_distance(a.at) >= a.radius, "{case}");
                    let node = Target::Node(NodeId(index as u16));
                    assert!(scene.hits(a.at).contains(&node), "{case}");
                }
            }
        }
    }
}

#[test]
fn close_nodes_move_apart_and_keep_their_keys_between_them() {
    let placement = Placement::Angles((0..).map(NodeId).zip([0.995, 0.0, 0.01, 0.5]).collect());
    let present = showing(Illustration::new(placement.clone()));
    let layout = Layout::of(STAGES[0], &present);
    let orbit = Orbit::of(&placement, &layout);
    let x = |node: usize| layout.nodes[node].at.x;
    assert!(x(0) + 30.0 < x(1) && x(1) + 30.0 < x(2));
    assert!((x(3) - layout.middle.x).abs() < 0.1, "a lone node stays");
    for (key, before) in [(0.998, 0), (0.005, 1)] {
        let key = orbit.point(orbit.shown(key), 0.0).x;
        assert!(x(before) < key && key < x(before + 1));
    }
}

#[test]
fn exercises_and_local_views_hide_what_no_node_knows() {
    let mut picture = ring();
    let mut disc = Disc::new(NodeId(0));
    (disc.crown, disc.caption) = (Some(Tone::Bad), Text::from("stale").observed());
    picture.discs.push(disc);
    picture.arrow(Arrow::new(NodeId(0), NodeId(2), Route::Rim).wrong(true));
    picture.panel = Some(Panel::Resource {
        title: "Lock".into(),
        holders: Vec::new(),
        waiting: Vec::new(),
    });
    let mut present = showing(picture);
    let secrets = |scene: &Scene| {
        let is_red = |mark: &&Mark| {
            matches!(
                mark,
                Mark::Path {
                    fill: Some(Ink::Bad),
                    ..
                }
            )
        };
        let red = scene.marks.iter().filter(is_red).count();
        (red, has_text(scene, "stale"), has_text(scene, "Lock"))
    };
    let (layout, scene) = render(&present, STAGES[0]);
    assert_eq!(secrets(&scene), (2, true, true));
    let view = StageView {
        viewpoint: Some((NodeId(0), &[])),
        ..StageView::still(present.now)
    };
    assert_eq!(
        secrets(&draw_stage(&present, &layout, &view)),
        (0, false, false)
    );
    present.board.conceal();
    assert_eq!(secrets(&render(&present, STAGES[0]).1), (0, false, false));
}

#[test]
fn a_long_table_keeps_its_highlighted_row() {
    for lit in [0, 14, 29] {
        let mut picture = ring();
        picture.panel = Some(Panel::Table {
            title: "Table".into(),
            headings: Default::default(),
            rows: (0..30)
                .map(|row| [format!("r{row}").into(), Text::default()])
                .collect(),
            highlighted: Some(lit),
        });
        let (layout, scene) = render(&showing(picture), STAGES[1]);
        assert!(has_text(&scene, &format!("r{lit}")));
        assert_eq!(problems(&layout, &scene), [""; 0]);
    }
}

#[test]
fn the_illustration_follows_the_selection() {
    let mut session = open(r#""protocol": "chord""#);
    let before = seek(&mut session, Time(1));
    let [first, second] = [0, 1].map(|node| {
        let active = ActiveNodes::of(Some(Target::Node(NodeId(node))), None);
        session
            .present_after(&before, Span::ZERO, active)
            .board
            .illustration
    });
    assert_ne!(first, second);
}

#[test]
fn a_stay_ends_at_the_exit_or_at_a_crash() {
    let stay = |more: &str| {
        let mut session = open(&format!(
            r#""protocol": "mutex", "script": [{{ "do": "acquire", "node": 1, "hold_ms": 900 }}{more}]"#
        ));
        let now = seek(&mut session, Time(5_000_000)).now;
        let all = session
            .reader()
            .with_world(|run| stays::find(&run.event_log().events, run.scenario(), now));
        assert!(all.iter().all(|stay| !stay.overlaps));
        let longest = all
            .iter()
            .map(|stay| stay.times)
            .max_by_key(|[from, to]| to.since(*from));
        longest.unwrap()
    };
    let [entry, exit] = stay("");
    assert_eq!(exit.since(entry), Span(900_000));
    let crash = exit.0 / 1_000 - 50;
    let action = format!(r#", {{ "at_ms": {crash}, "do": "crash", "node": 1 }}"#);
    assert_eq!(stay(&action), [entry, Time(crash * 1_000)]);
}

#[test]
fn each_illustrated_system_has_a_legend_of_distinct_shapes() {
    for spec in systems::known() {
        let present = Session::open(&Scenario::of(spec)).present(Span::ZERO);
        let entries = crate::legend::illustration(&present);
        let is_expected = match expected(spec.name).legend {
            Some(phrase) => entries
                .iter()
                .any(|entry| entry.description.contains(&phrase)),
            None => entries.is_empty(),
        };
        assert!(is_expected, "{}: legend", spec.name);
        for (index, entry) in entries.iter().enumerate() {
            assert!(
                entries[..index]
                    .iter()
                    .all(|earlier| earlier.picture != entry.picture),
                "{}",
                entry.description
            );
        }
    }
}
