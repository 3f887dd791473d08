//! Tests what the picture, the labels and the headline of elections show.

use super::{run_with, scripted};
use quorumscope_election::SPEC;
use quorumscope_engine::drawing::illustration::{Illustration, Placement, Shape};
use quorumscope_engine::drawing::stage::Tone;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_testkit::channels::{at, figures, labels};
use serde_json::json;

fn picture(world: &dyn World) -> Illustration {
    let illustrate = SPEC.illustration;
    illustrate.unwrap_or_else(|| panic!("no illustration"))(world, None)
}

/// Describes the shapes in a preset's picture at an instant. A coloured arrow is marked with the
/// letter of its message kind.
fn shapes(name: &str, ms: u64) -> String {
    let written = |shape: &Shape| match shape {
        Shape::Arrow(arrow) => {
            let letter = arrow
                .hue
                .map_or('>', |hue| SPEC.kinds[usize::from(hue.0)].letter);
            format!("{}{letter}{}", arrow.from, arrow.to)
        }
        Shape::Discarded(node, text, age) => format!("{node}:{text}:{age}"),
        other => panic!("{other:?}"),
    };
    Vec::from_iter(picture(&*at(name, ms)).shapes.iter().map(written)).join(" ")
}

#[test]
fn the_bully_shows_whom_each_node_depends_on_in_identifier_order() {
    assert_eq!(shapes("election-bully", 5), "4>5 4>6 4>7");
    assert_eq!(shapes("election-bully", 100), "4>6 5>6 6>7");
    assert_eq!(shapes("election-bully", 165), "");
    assert_eq!(shapes("election-bully", 170), "0>6 1>6 2>6 3>6 4>6 5>6");
    let world = run_with(scripted("bully", 3, &[]), &json!({ "ids": [9, 2, 5] }));
    assert_eq!(
        picture(&*world).placement,
        Placement::Ring([1, 2, 0].map(NodeId).into())
    );
}

#[test]
fn a_ring_shows_identifiers_lists_drops_and_skips() {
    assert_eq!(
        shapes("election-ring", 20),
        "0>1 1>2 1:17:0.25 2>3 3>4 4>5 5>6 6>7 7>0"
    );
    assert!(!shapes("election-ring", 70).contains(':'));
    assert_eq!(labels(&*at("election-ring", 15)), ["election(24)"]);
    assert!(shapes("election-ring-list", 175).ends_with("6>7 6>0 7>0"));
    assert_eq!(
        labels(&*at("election-ring-list", 175)),
        ["ack", "election [5,6,0]"]
    );
}

#[test]
fn two_leaders_have_red_crowns() {
    let crowns = |ms| {
        Vec::from_iter(
            picture(&*at("election-returns", ms))
                .discs
                .iter()
                .filter_map(|disc| disc.crown),
        )
    };
    assert_eq!(crowns(655), [Tone::Bad; 2]);
    assert_eq!(crowns(660), [Tone::Good]);
    let world = at("election-returns", 655);
    assert_eq!(figures(&*world), ["6, 7", "22", "1 of 8"]);
    assert_eq!(
        picture(&*world).description[1].full,
        "Nodes 6 and 7 consider themselves the leader."
    );
}
