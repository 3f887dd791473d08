//! Tests that the systems without clients show their own ideas with round nodes: two facing tiers,
//! a ring that breaks, and slots with values.

use super::*;
use crate::geometry::Rect;
use crate::legend;
use crate::signs::{Sign, Symbol};
use crate::stage::legibility::{self, NARROW_FRAME, STAGES, covered, problems};
use crate::testing::texts;
use quorumscope_session::exercise::Concealment;
use quorumscope_session::rings::describe;
use quorumscope_session::testing::{at, preset};
use quorumscope_systems as systems;
use serde_json::json;

fn texts_in(scene: &Scene, area: Rect) -> Vec<&str> {
    let inside = texts(scene).into_iter();
    let inside = inside.filter(|(_, _, bounds)| area.contains(bounds.center()));
    inside.map(|(text, ..)| text).collect()
}

/// Returns the letters on a node's rings, which are drawn before its name.
fn letters(layout: &Layout, scene: &Scene, node: usize) -> String {
    let all = texts_in(scene, layout.nodes[node].bounds()).into_iter();
    all.filter(|text| text.chars().count() == 1).collect()
}

fn note<'a>(layout: &Layout, scene: &'a Scene, node: u16) -> Vec<&'a str> {
    texts_in(scene, layout.note(NodeId(node)).unwrap().area)
}

fn hourglasses(scene: &Scene) -> usize {
    let signs = scene.signs();
    signs
        .filter(|(_, sign)| *sign == Sign::Symbol(Symbol::Hourglass))
        .count()
}

#[test]
fn systems_without_clients_are_legible_at_every_size() {
    let mut found = Vec::new();
    let mut checked = 0;
    for spec in systems::known()
        .into_iter()
        .filter(|spec| spec.has_votings || spec.values.is_some())
    {
        if Scenario::of(spec).membership.clients() > 0 {
            continue;
        }
        checked += 1;
        for nodes in [3, 4, 5, 7, 10] {
            let document = json!({ "protocol": spec.name, "nodes": nodes });
            let present = at(
                &mut Session::open(&Scenario::from_value(&document).unwrap()),
                130,
            );
            for size in STAGES.into_iter().chain([NARROW_FRAME]) {
                let (layout, scene) = legibility::render(&present, size);
                assert!(layout.has_rings && layout.cards.is_empty());
                let mut faults = [problems(&layout, &scene), covered(&layout, &scene)].concat();
                for (index, node) in layout.nodes.iter().enumerate() {
                    let mut earlier = layout.nodes[..index].iter();
                    if earlier.any(|other| other.at.distance(node.at) < other.radius + node.radius)
                    {
                        faults.push(format!("node {index} overlaps another"));
                    }
                }
                let case = format!("{} with {nodes} on {size:?}", spec.name);
                found.extend(faults.iter().map(|fault| format!("{case}: {fault}")));
            }
        }
    }
    assert!(found.is_empty() && checked >= 4, "{checked}: {found:#?}");
}

#[test]
fn each_half_of_a_twin_figure_shows_what_the_traitor_has_told_whom() {
    let present = at(&mut preset("three-generals-traitor"), 200);
    for size in [(320.0, 340.0), (360.0, 150.0), NARROW_FRAME] {
        let (layout, scene) = legibility::render(&present, size);
        assert_eq!(problems(&layout, &scene), [""; 0], "{size:?}");
        assert_eq!(letters(&layout, &scene, 1), "AR", "{size:?}");
        for (node, order) in [(1, "ATTACK"), (2, "RETREAT")] {
            let ends = [0, node].map(|end| layout.nodes[end].at);
            let is_on_spoke = |(text, _, area): &(&str, f32, Rect)| {
                let via = ends[0].distance(area.center()) + area.center().distance(ends[1]);
                order.starts_with(text) && via - ends[0].distance(ends[1]) < 0.1
            };
            let mut all = texts(&scene);
            all.retain(|text| layout.node_at(text.2.center()).is_none());
            assert!(all.iter().any(is_on_spoke), "{order} on {size:?}");
        }
    }
}

#[test]
fn a_proposer_faces_the_acceptors_and_each_says_its_ballot_and_value() {
    let present = at(&mut preset("paxos-adopt"), 125);
    let (layout, scene) = legibility::render(&present, STAGES[0]);
    let acceptor = ["Promised ballot 2", "X in ballot 1"];
    assert_eq!(note(&layout, &scene, 2), acceptor);
    let proposer = ["0 of 2 acceptances", "X in ballot 2, not Y"];
    assert_eq!(note(&layout, &scene, 4), proposer);
    assert!(layout.nodes[4].at.x + 200.0 < layout.nodes[2].at.x);
    let phone = Layout::of(STAGES[2], &present);
    assert!(phone.nodes[4].at.y + 150.0 < phone.nodes[2].at.y);
}

#[test]
fn a_no_vote_breaks_the_ring_and_each_node_in_doubt_has_an_hourglass() {
    let mut session = preset("commit-vote-no");
    for (ms, is_broken, in_doubt) in [(5, false, 0), (15, false, 2), (25, true, 2), (35, true, 0)] {
        let present = at(&mut session, ms);
        let (_, scene) = legibility::render(&present, STAGES[0]);
        let has_break = texts(&scene).iter().any(|(text, ..)| *text == "No");
        assert_eq!(has_break, is_broken, "at {ms} ms");
        assert_eq!(hourglasses(&scene), in_doubt, "at {ms} ms");
        let spoken = describe(&present.board.rings.nodes[0]).concat();
        assert_eq!(spoken.contains("a vote against"), is_broken, "{spoken}");
    }
}

#[test]
fn slots_show_their_values_on_every_stage() {
    for (name, ms, node, expected) in [
        ("four-generals-liar", 200, 1, "AAR"),
        ("three-different-orders", 200, 1, "ARH"),
        ("sealed-orders", 200, 2, "RA"),
        ("four-slow-links", 15, 0, "01?"),
    ] {
        let present = at(&mut preset(name), ms);
        for size in STAGES.into_iter().chain([NARROW_FRAME]) {
            let (layout, scene) = legibility::render(&present, size);
            assert_eq!(
                letters(&layout, &scene, node),
                expected,
                "{name} on {size:?}"
            );
        }
    }
}

#[test]
fn a_missing_order_is_dashed_and_spoken_as_the_default() {
    let document = json!({ "protocol": "generals", "script": [{ "do": "crash", "node": 3 }] });
    let mut session = Session::open(&Scenario::from_value(&document).unwrap());
    for (ms, defaults) in [(199, 0), (200, 2)] {
        let present = at(&mut session, ms);
        let (_, scene) = legibility::render(&present, STAGES[0]);
        let is_dashed_slot = |mark: &&Mark| {
            matches!(
                mark,
                Mark::Path {
                    dash: true,
                    fill: None,
                    stroke: Some((Ink::Edge, 1.25)),
                    ..
                }
            )
        };
        assert_eq!(scene.marks.iter().filter(is_dashed_slot).count(), defaults);
    }
    let present = at(&mut session, 200);
    let spoken = describe(&present.board.rings.nodes[1]);
    assert_eq!(spoken, ["orders: A, A, R (by default)"]);
}

#[test]
fn neither_an_exercise_nor_a_generals_own_view_tells_who_has_lied() {
    let sessions = || ["three-generals-liar", "three-generals-traitor"].map(preset);
    let [liar, traitor] = sessions().map(|mut session| {
        let present = at(&mut session, 199);
        let view = StageView {
            viewpoint: Some((NodeId(1), &[])),
            ..StageView::still(present.now)
        };
        draw_stage(&present, &Layout::of(STAGES[0], &present), &view)
    });
    assert_eq!(format!("{:?}", liar.marks), format!("{:?}", traitor.marks));
    for mut session in sessions() {
        let spoke_labels = |present: &Present| {
            let (_, scene) = legibility::render(present, STAGES[0]);
            let all = texts(&scene).into_iter();
            all.filter(|(text, ..)| *text == "RETREAT").count()
        };
        assert_eq!(spoke_labels(&at(&mut session, 199)), 1);
        session.conceal(Concealment::Secret);
        assert_eq!(spoke_labels(&session.present(Span::ZERO)), 0);
    }
}

#[test]
fn the_legend_explains_the_rings_of_its_own_system_only() {
    let marks = [
        "breaks the ring",
        "never closes",
        "ends the phase",
        "a quorum or",
    ];
    for (name, expected) in [
        ("commit-normal", [true, false, false, true]),
        ("four-generals-liar", [false, true, false, false]),
        ("a-vote", [false, false, true, false]),
        ("paxos-normal", [false, false, false, true]),
    ] {
        let entries = legend::nodes(&at(&mut preset(name), 1));
        let has = |words| {
            entries
                .iter()
                .any(|entry| entry.description.contains(words))
        };
        assert_eq!(marks.map(has), expected, "{name}");
    }
}
