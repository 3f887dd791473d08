//! Tests what the picture of the identifier circle shows.

use super::lookup;
use quorumscope_chord::SPEC;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::illustration::{Illustration, Panel, Shape};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::open;
use quorumscope_testkit::channels::{at, labels, preset, with};
use quorumscope_testkit::read;
use serde_json::json;

fn picture(name: &str, ms: u64, selected: Option<NodeId>) -> Illustration {
    SPEC.illustration.expect("a figure")(&*at(name, ms), selected)
}

#[test]
fn the_table_follows_the_routing_node_unless_another_is_selected() {
    for (ms, selected, expected) in [
        (5, None, "Fingers of N8: 40 (+32) N42"),
        (15, None, "Fingers of N42: 50 (+8) N51"),
        (15, Some(NodeId(1)), "Fingers of N8: 40 (+32) N42"),
    ] {
        let Some(Panel::Table {
            title,
            rows,
            highlighted: Some(row),
            ..
        }) = picture("chord-lookup", ms, selected).panel
        else {
            panic!("no highlighted row at {ms} ms");
        };
        assert_eq!(
            format!(
                "{}: {} {}",
                title.full, rows[row][0].full, rows[row][1].full
            ),
            expected
        );
    }
}

#[test]
fn the_shaded_range_is_the_owners_once_it_is_found() {
    let shaded = |ms, selected| {
        let mut shapes = picture("chord-lookup", ms, selected).shapes.into_iter();
        shapes.find_map(|shape| match shape {
            Shape::Sector(from, to) => Some([from, to].map(|angle| (angle * 64.0) as u8)),
            _ => None,
        })
    };
    assert_eq!(shaded(5, None), Some([1, 8]));
    assert_eq!(shaded(100, None), Some([51, 56]));
    assert_eq!(shaded(100, Some(NodeId(1))), Some([1, 8]));
}

#[test]
fn fingers_and_hops_are_labelled() {
    let shapes = picture("chord-lookup", 100, None).shapes.into_iter();
    let marks = shapes.filter_map(|shape| match shape {
        Shape::LabelledArrow(_, label) => Some(label),
        _ => None,
    });
    assert_eq!(
        Vec::from_iter(marks),
        ["+1…+4", "+8", "+16", "+32", "1", "2", "3"]
    );
    assert_eq!(labels(&*at("chord-join", 235)), ["K24"]);
}

#[test]
fn a_successor_is_wrong_while_it_skips_a_new_member() {
    let wrong = |ms| {
        let shapes = picture("chord-join", ms, None).shapes.into_iter();
        shapes
            .filter(|shape| matches!(shape, Shape::Arrow(arrow) if arrow.wrong))
            .count()
    };
    assert_eq!([10, 300, 500].map(wrong), [0, 1, 0]);
}

#[test]
fn of_two_lookups_the_one_that_took_a_step_last_is_drawn() {
    let script = json!({ "script": [lookup(0, 8, 54), lookup(5, 48, 37)] });
    let mut world = open(&read(&with(preset("chord-lookup").to_value(), &script)));
    for (ms, key) in [(6, "key 37"), (11, "key 54"), (16, "key 37")] {
        world.run_until(Time(ms * 1_000), u64::MAX);
        let picture = SPEC.illustration.unwrap()(&*world, None);
        let path = &picture.description.last().unwrap().full;
        assert!(path.contains(key), "{ms} ms: {path}");
    }
}
