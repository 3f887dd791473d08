//! Tests HotStuff's cards, message labels and headline.

use quorumscope_engine::drawing::stage::Row;
use quorumscope_engine::world::World;
use quorumscope_testkit::inspect::{card, cells, figure, labels};
use quorumscope_testkit::stage::{alert, at};

/// The text of a card's gauge, and how many of its segments are filled.
fn gauge(world: &dyn World, node: u16) -> (String, u32) {
    match card(world, node).rows.swap_remove(0) {
        Row::Arc { held, text, .. } => (text.full, held),
        other => panic!("{other:?}"),
    }
}

#[test]
fn votes_fill_the_gauge_of_their_collector_only() {
    let world = at("hotstuff-pipeline", 45);
    assert_eq!(gauge(&*world, 2), ("VOTE 2 of 3".into(), 2));
    assert_eq!(gauge(&*world, 3), ("voted for m2".into(), 0));
    assert_eq!(card(&*world, 2).tag.full, "leads view 3");
    assert_eq!(
        gauge(&*at("hotstuff-basic", 35), 0).0,
        "PRE-COMMIT vote 1 of 3"
    );
    assert_eq!(
        gauge(&*at("hotstuff-dead-leader", 1015), 2).0,
        "TIMEOUT 1 of 3"
    );
    assert_eq!(
        gauge(&*at("hotstuff-dead-leader", 1025), 1).0,
        "NEW-VIEW 1 of 3"
    );
}

#[test]
fn a_card_shows_the_high_qc_the_lock_and_the_branch() {
    let world = at("hotstuff-pipeline", 85);
    let texts = |row| {
        Vec::from_iter(
            cells(&*world, 1, row)
                .cells
                .into_iter()
                .map(|cell| cell.text.full),
        )
    };
    assert_eq!(texts(1), ["m3", "m2"]);
    let headings = cells(&*world, 1, 1).cells.into_iter();
    assert!(
        headings
            .map(|cell| cell.heading.full)
            .eq(["certified", "locked"])
    );
    assert_eq!(texts(2), ["m1", "m2", "m3", "m4"]);
    assert_eq!(
        [figure(&*world, "view"), figure(&*world, "committed")],
        ["5", "1"]
    );
}

#[test]
fn labels_show_the_qc_that_a_message_carries() {
    for (preset, ms, label) in [
        ("hotstuff-pipeline", 15, "PROPOSAL m1"),
        ("hotstuff-pipeline", 35, "PROPOSAL m2 + certificate for m1"),
        ("hotstuff-basic", 55, "COMMIT + certificate for m1"),
        ("hotstuff-basic", 85, "NEW-VIEW view 2 + certificate for m1"),
    ] {
        let all = labels(&*at(preset, ms));
        assert!(all.iter().any(|shown| shown == label), "{all:?}");
    }
}

#[test]
fn a_refusal_names_the_lock() {
    assert_eq!(
        gauge(&*at("hotstuff-stale-leader", 1045), 2).0,
        "refuses: locked on m1"
    );
}

#[test]
fn the_headline_says_why_a_run_stalls() {
    assert_eq!(alert("hotstuff-dead-leader", 500), "Leader R0 has crashed");
    assert_eq!(alert("hotstuff-dead-leader", 1050), "");
    assert_eq!(
        alert("hotstuff-never-four", 2000),
        "There are too few working leaders in a row"
    );
}
