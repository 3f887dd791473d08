//! Tests what the picture, the cards and the message labels of mutual exclusion show.

use quorumscope_engine::drawing::illustration::{Illustration, Panel, Shape};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_mutex::SPEC;
use quorumscope_testkit::channels::{at, labels};

fn picture(name: &str, ms: u64, selected: Option<NodeId>) -> Illustration {
    let illustrate = SPEC.illustration.expect("a picture");
    illustrate(&*at(&format!("mutex-{name}"), ms), selected)
}

#[test]
fn the_critical_section_shows_its_holders_and_the_line() {
    for (name, ms, expected) in [
        ("central", 30, ["N1", "N2"]),
        ("token-ring", 30, ["", "N5 N2"]),
        ("no-fifo", 60, ["N1 N0", ""]),
    ] {
        let Some(Panel::Resource {
            holders, waiting, ..
        }) = picture(name, ms, None).panel
        else {
            panic!("{name} has no critical section");
        };
        assert_eq!(
            [holders, waiting].map(|names| names.join(" ")),
            expected,
            "{name}"
        );
    }
}

#[test]
fn only_a_deadlock_has_a_red_cycle() {
    let red = |name, ms| -> Vec<_> {
        let shapes = picture(name, ms, None).shapes.into_iter();
        shapes
            .filter_map(|shape| match shape {
                Shape::LabelledArrow(arrow, _) if arrow.wrong => Some((arrow.from.0, arrow.to.0)),
                _ => None,
            })
            .collect()
    };
    assert_eq!(red("deadlock", 10), [(2, 0), (0, 1), (1, 2)]);
    assert!((0..120).step_by(5).all(|ms| red("maekawa", ms).is_empty()));
}

#[test]
fn the_grid_shades_the_voting_set_of_the_selected_node() {
    let shapes = picture("maekawa", 20, Some(NodeId(3))).shapes;
    let [Shape::Band(row, _), Shape::Band(column, _), ..] = &shapes[..] else {
        panic!("no row and column: {shapes:?}");
    };
    assert_eq!([&row[..], column].concat(), [2, 3, 1, 3].map(NodeId));
}

#[test]
fn a_holder_is_paused_after_expiry_and_its_write_is_struck_out() {
    let row = |ms| at("mutex-paused-client", ms).visuals().card(NodeId(0)).rows[0].spoken();
    assert_eq!(
        [309, 310].map(|ms| row(ms).contains("paused")),
        [false, true]
    );
    assert_eq!(
        labels(&*at("mutex-paused-client", 525)),
        ["release(1)", "write(1)"]
    );
    assert_eq!(
        picture("paused-client", 530, None).shapes,
        [Shape::Discarded(NodeId(2), "write(1)".into(), 0.0)]
    );
}
