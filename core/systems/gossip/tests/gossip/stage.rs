//! Tests what the picture, the cards and the labels of gossip show.

use super::varied;
use quorumscope_engine::drawing::illustration::{Illustration, Panel, PredictionPlot, Shape};
use quorumscope_engine::drawing::stage::{Hue, Row};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_gossip::SPEC;
use quorumscope_testkit::assertions::metric;
use quorumscope_testkit::channels::{at, labels};
use quorumscope_testkit::short_runs::act;
use serde_json::json;

fn picture(world: &dyn World) -> Illustration {
    SPEC.illustration.expect("an illustration")(world, None)
}

fn plot(world: &dyn World) -> PredictionPlot {
    match picture(world).panel {
        Some(Panel::Plot(plot)) => plot,
        other => panic!("{other:?}"),
    }
}

#[test]
fn the_dots_the_tree_and_the_curve_agree_with_the_residue() {
    let world = &*varied("rumour", &json!({}));
    let reached = 100 - (100.0 * metric(world, "residue")).round() as usize;
    let picture = picture(world);
    assert_eq!(
        Vec::from_iter(picture.discs.iter().filter_map(|disc| disc.fill)),
        vec![Hue::SLATE; reached]
    );
    let Shape::Edges(edges, _) = &picture.shapes[0] else {
        panic!("no tree")
    };
    let mut infected = vec![NodeId(0)];
    for index in 0..reached {
        let parent = infected[index];
        infected.extend(
            edges
                .iter()
                .filter(|edge| edge.0 == parent)
                .map(|edge| edge.1),
        );
    }
    assert_eq!(infected.len(), reached);
    assert_eq!(plot(world).measured.last(), Some(&(reached as f32)));
}

/// The first rounds of a pull are so random that they shift its whole curve.
#[test]
fn the_median_run_follows_the_predicted_curve() {
    for (spread, round, tolerance) in [
        ("push", 8, 0.05),
        ("rumour", 14, 0.05),
        ("push-pull", 5, 0.15),
        ("pull", 8, 0.25),
    ] {
        let settings = json!({ "spread": spread, "k": 1 });
        let fields = |seed| json!({ "nodes": 200, "seed": seed, "settings": settings, "until_ms": round * 200 + 199 });
        let plots = Vec::from_iter((0..21).map(|seed| plot(&*varied("push", &fields(seed)))));
        let at_round = |curve: &[f32]| curve[(curve.len() - 1).min(round)] / 200.0;
        let mut measured = Vec::from_iter(plots.iter().map(|plot| at_round(&plot.measured)));
        measured.sort_by(f32::total_cmp);
        let error = measured[10] - at_round(&plots[0].predicted);
        assert!(error.abs() < tolerance, "{spread}: {error}");
    }
}

#[test]
fn the_curves_do_not_anticipate_the_run() {
    assert!(plot(&*at("gossip-push", 199)).predicted.is_empty());
    assert_eq!(plot(&*at("gossip-push", 410)).measured, [1.0, 2.0]);
}

#[test]
fn a_new_update_starts_a_new_curve() {
    let plot = plot(&*varied(
        "push",
        &json!({ "script": [act(1100, "update", 9)], "until_ms": 1399 }),
    ));
    assert_eq!((plot.first_x, plot.measured), (5, vec![1.0, 2.0]));
}

#[test]
fn only_a_call_with_news_is_bold() {
    let world = at("gossip-push", 210);
    let mut bold = Vec::new();
    world.in_flight(&mut |message| {
        bold.extend(
            (!world.visuals().label(&message.transit).faint).then_some(message.transit.from),
        );
    });
    assert_eq!((bold, world.in_flight_count()), (vec![NodeId(0)], 64));
    assert_eq!(labels(&*at("gossip-overdraft", 350)), ["reply −6"]);
}

#[test]
fn cards_show_the_cells_of_each_data_type() {
    for (name, expected) in [
        ("counter", "1|1|0"),
        ("overdraft", "+10|0|0|−8|−8|0"),
        ("register", "[1, 1]"),
        ("or-set", "~A 0.1|A 1.1"),
        ("naive-set", "+A|−A|+A"),
    ] {
        let rows = varied(name, &json!({})).visuals().card(NodeId(0)).rows;
        let cells = rows.into_iter().flat_map(|row| match row {
            Row::Cells(row) => row.cells,
            _ => Vec::new(),
        });
        let texts = cells.map(|cell| "~".repeat(cell.is_struck_out().into()) + &cell.text.full);
        assert_eq!(Vec::from_iter(texts).join("|"), expected);
    }
}

#[test]
fn diverged_nodes_are_joined() {
    let shapes = |ms| picture(&*at("gossip-naive-set", ms)).shapes;
    assert_eq!(shapes(539), []);
    assert!(matches!(
        shapes(540)[..],
        [Shape::Conflict(NodeId(2), NodeId(0), _)]
    ));
}

#[test]
fn an_update_stalls_while_only_a_crashed_node_has_it() {
    let stalls = |crash_ms: u64, ms| {
        let document = json!({ "protocol": "gossip", "script": [
            { "at_ms": crash_ms, "do": "crash", "node": 0 },
            { "at_ms": 3000, "do": "restart", "node": 0 }] });
        quorumscope_testkit::short_runs::alert(&document, ms).is_some()
    };
    assert_eq!(
        [50, 150, 3100].map(|ms| stalls(100, ms)),
        [false, true, false]
    );
    // A node that crashes at 201 ms has already sent its first call, so the update still spreads.
    assert_eq!([202, 1000].map(|ms| stalls(201, ms)), [false; 2]);
}

#[test]
fn an_older_update_stalls_too_although_the_newest_spreads() {
    let document = json!({ "protocol": "gossip", "script": [
        { "at_ms": 100, "do": "crash", "node": 0 },
        { "at_ms": 110, "do": "update", "node": 1 },
        { "at_ms": 3000, "do": "restart", "node": 0 }] });
    let stalls = |ms| quorumscope_testkit::short_runs::alert(&document, ms).is_some();
    assert_eq!([150, 2900, 3100].map(stalls), [true, true, false]);
}
