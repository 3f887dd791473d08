//! Tests that the line separates exactly the sides of a partition, for as long as the partition
//! lasts.

use super::*;
use crate::Mark;
use crate::stage::draw_stage;
use crate::stage::legibility::{STAGES, problems, render};
use crate::stage_view::StageView;
use crate::testing::texts;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_session::exercise::Concealment;
use quorumscope_session::session::Session;
use quorumscope_session::testing::{at_end, runs, seek};
use quorumscope_systems as systems;
use serde_json::{Value, json};

fn has_line(scene: &Scene) -> bool {
    let is_line = |mark: &Mark| {
        matches!(
            mark,
            Mark::Path {
                stroke: Some((Ink::Ink, 6.0)),
                ..
            }
        )
    };
    scene.marks.iter().any(is_line)
}

/// Counts the pieces that cross the straight line between two points.
fn crossings(pieces: &[Piece], [from, to]: Piece) -> usize {
    let is_left = |[a, b]: Piece, c: Point| (b.x - a.x) * (c.y - a.y) < (b.y - a.y) * (c.x - a.x);
    let parts = |line: Piece, [a, b]: Piece| is_left(line, a) != is_left(line, b);
    let all = pieces
        .iter()
        .filter(|piece| parts(**piece, [from, to]) && parts([from, to], **piece));
    all.count()
}

/// Asserts that the stage has a line between any two nodes of different sides. With two sides, a
/// path between two nodes of the same side must cross the line an even number of times.
fn check(present: &Present, name: &str) {
    for size in STAGES {
        let (layout, scene) = render(present, size);
        assert!(has_line(&scene), "{name} on {size:?}");
        if layout.cards.is_empty() && present.board.illustration.is_none() {
            let line = Border::of(present, &layout).unwrap();
            for (text, _, bounds) in texts(&scene) {
                let is_crossed = line.pieces.iter().any(|[start, _]| bounds.contains(*start));
                assert!(
                    !(is_crossed && text.starts_with("side ")),
                    "{name} on {size:?}"
                );
            }
        }
        let sites = sites(present, &layout);
        let pieces = pieces_around(&sites, &layout, rect(0.0, 0.0, size.0, size.1));
        let has_two = sites.iter().all(|site| site.1 < 2);
        for (index, a) in sites.iter().enumerate().take(12) {
            for b in &sites[index + 1..] {
                // Shift the path slightly, so that it misses the ends of the pieces.
                let way = [
                    a.0.center().offset(0.13, 0.29),
                    b.0.center().offset(0.31, -0.17),
                ];
                let count = crossings(&pieces, way);
                let is_right = if a.1 == b.1 {
                    !has_two || layout.nodes.len() > 20 || count.is_multiple_of(2)
                } else {
                    count > 0
                };
                assert!(is_right, "{name} on {size:?}: {a:?} and {b:?}");
            }
        }
        let about_label = |text: &String| text.contains("`partition`");
        assert!(!problems(&layout, &scene).iter().any(about_label), "{name}");
    }
}

fn scripted(mut document: Value, script: Value) -> Session {
    document["script"] = script;
    Session::open(&Scenario::from_value(&document).expect("a valid scenario"))
}

#[test]
#[ignore = "slow tier"]
fn every_partition_of_a_preset_an_experiment_or_a_counterexample_has_its_line() {
    let mut count = 0;
    for (name, mut session) in runs() {
        let script = session.scenario().script;
        let mut partitions = script
            .iter()
            .filter(|action| matches!(action.fault.name, "partition" | "isolate"));
        let Some(first) = partitions.next() else {
            continue;
        };
        let present = seek(&mut session, first.at + Span(1));
        if present.is_partitioned() {
            check(&present, &name);
            count += 1;
        }
        let end = at_end(&mut session);
        assert_eq!(
            has_line(&render(&end, STAGES[0]).1),
            end.is_partitioned(),
            "{name}"
        );
    }
    assert!(count > 20, "{count}");
}

#[test]
#[ignore = "slow tier"]
fn any_grouping_has_its_line_in_every_system_until_it_heals() {
    for spec in systems::known() {
        let membership = Scenario::of(spec).membership;
        let total = membership.total();
        // A partition spares the link from a client to a user's program.
        let last = if spec.is_programmable() {
            membership.servers()
        } else {
            total
        } - 1;
        let mixed = |count: u16| {
            let group = |side| Vec::from_iter((0..total).filter(|node| node % count == side));
            json!({ "do": "partition", "groups": Vec::from_iter((0..count.min(total)).map(group)) })
        };
        for action in [json!({ "do": "isolate", "node": last }), mixed(2), mixed(3)] {
            let name = format!("{}, {action}", spec.name);
            let heal = json!({ "do": "heal", "at_ms": 2 });
            let mut session = scripted(json!({ "protocol": spec.name }), json!([action, heal]));
            check(&seek(&mut session, Time(1_000)), &name);
            let healed = seek(&mut session, Time(3_000));
            assert!(!has_line(&render(&healed, STAGES[0]).1), "{name}");
        }
    }
}

#[test]
fn overlapping_partitions_make_further_sides_and_a_failed_link_none() {
    let isolate = |node: u16| json!({ "do": "isolate", "node": node });
    let cut = json!({ "do": "cut", "from": 0, "to": 2, "both": true });
    let mut session = scripted(json!({ "nodes": 13 }), json!([isolate(1), isolate(5), cut]));
    let present = seek(&mut session, Time(1_000));
    let sides = Vec::from_iter(present.actors.iter().filter_map(|actor| actor.status.side));
    assert_eq!(sides[..7], [1, 2, 1, 1, 1, 0, 1]);
    check(&present, "two isolated nodes");
}

#[test]
fn exercises_and_local_views_have_no_line() {
    let mut session = scripted(json!({}), json!([{ "do": "isolate", "node": 1 }]));
    let present = seek(&mut session, Time(1_000));
    let view = StageView {
        viewpoint: Some((NodeId(0), &[])),
        ..StageView::still(present.now)
    };
    assert!(!has_line(&draw_stage(
        &present,
        &Layout::of(STAGES[0], &present),
        &view
    )));
    session.conceal(Concealment::Secret);
    assert!(!has_line(
        &render(&session.present(Span::ZERO), STAGES[0]).1
    ));
}

#[test]
fn labels_that_avoid_the_line_still_name_both_sides() {
    let halves = [Vec::from_iter(0..12), Vec::from_iter(12..26)];
    let script = json!([{ "do": "partition", "groups": halves }]);
    let present = seek(&mut scripted(json!({ "nodes": 25 }), script), Time(1_000));
    check(&present, "two halves");
    for size in STAGES {
        let (layout, scene) = render(&present, size);
        assert!(layout.cards.is_empty());
        for side in ["Side A", "Side B"] {
            let mut all = texts(&scene).into_iter();
            assert!(
                all.any(|(text, ..)| text.starts_with(side)),
                "{side} in {size:?}"
            );
        }
    }
}

#[test]
fn the_label_keeps_clear_of_a_chart_beside_the_nodes() {
    for (nodes, cut) in [(8, 1), (8, 2), (16, 1), (16, 4), (16, 5), (16, 8), (64, 16)] {
        let groups = [Vec::from_iter(0..cut), Vec::from_iter(cut..nodes)];
        let script = json!([{ "do": "partition", "groups": groups }]);
        let mut session = scripted(json!({ "protocol": "gossip", "nodes": nodes }), script);
        let present = seek(&mut session, Time(1_000));
        for size in STAGES {
            let layout = Layout::of(size, &present);
            let border = Border::of(&present, &layout).unwrap();
            let chart = layout.panel.unwrap();
            let is_stub = |[start, _]: &Piece| {
                start.x > chart.right() && (chart.y..chart.bottom()).contains(&start.y)
            };
            assert!(!border.pieces.iter().any(is_stub), "{cut} of {nodes}");
            let gap = chart.gap(border.label);
            assert!(gap >= MIN_MARGIN, "{cut} of {nodes} on {size:?}: {gap}");
        }
    }
}

#[test]
fn the_line_crosses_no_card_of_a_node_without_a_side() {
    let mut avoided = 0;
    for spec in systems::known() {
        let servers = Scenario::of(spec).membership.servers();
        for cut in 1..servers.min(4) {
            let groups = [Vec::from_iter(0..cut), Vec::from_iter(cut..servers)];
            let script = json!([{ "do": "partition", "groups": groups }]);
            let mut session = scripted(json!({ "protocol": spec.name }), script);
            let present = seek(&mut session, Time(1_000));
            for size in STAGES.into_iter().chain([(640.0, 260.0), (360.0, 232.0)]) {
                let layout = Layout::of(size, &present);
                let Some(border) = Border::of(&present, &layout) else {
                    continue;
                };
                let sites = sites(&present, &layout);
                let direct = pieces(&sites, rect(0.0, 0.0, size.0, size.1));
                let has_side = |card: &Rect| sites.iter().any(|(site, _)| site.intersects(*card));
                let cards = layout.nodes.iter().filter_map(|node| Some(node.card?.rect));
                for card in cards.filter(|card| !has_side(card)) {
                    let crosses = |[start, _]: &Piece| card.inflate(-2.0).contains(*start);
                    let case = format!("{}, {cut} on {size:?}", spec.name);
                    assert!(!border.pieces.iter().any(crosses), "{case}");
                    avoided += usize::from(direct.iter().any(crosses));
                }
            }
        }
    }
    assert!(avoided > 0);
}
