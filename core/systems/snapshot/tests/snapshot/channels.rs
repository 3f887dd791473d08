//! Tests of scenarios that reproduce a given space-time diagram, with explicit channels and
//! transfer arrival times.

use super::{order, recording, scripted, transfer};
use quorumscope_testkit::assertions::{metric, sent};
use quorumscope_testkit::channels::{rejected_field, verdict_letters, with};
use quorumscope_testkit::{read, run};
use serde_json::{Value, json};

#[test]
fn a_line_of_four_takes_six_markers_and_four_delays() {
    let script = json!([
        order(0, "snapshot", 0),
        transfer(0, 3, 0, 1),
        transfer(25, 3, 2, 7)
    ]);
    let line = json!({ "nodes": 4, "settings": { "channels": [[0, 1, 2, 3], [3, 2, 1, 0]] } });
    let world = run(&read(&with(scripted(&script), &line)));
    assert_eq!(recording(&*world), "100 100 100 93 3>2[7]");
    assert_eq!(sent(&*world, "marker"), 6);
    assert_eq!(metric(&*world, "duration_ms"), 40.0);
    let links = world.visuals().arrangement().links.unwrap();
    let ends = Vec::from_iter(links.iter().map(|link| (link.ends.0.0, link.ends.1.0)));
    assert_eq!(ends, [(0, 1), (1, 2), (2, 3)]);
}

#[test]
fn two_squares_and_a_bridge_conserve_money() {
    let square = |first: u16| (0..4).map(move |corner| [first + corner, first + (corner + 1) % 4]);
    let pairs = square(0).chain(square(4)).chain([[3, 4]]);
    let channels = Vec::from_iter(pairs.flat_map(|[a, b]| [[a, b], [b, a]]));
    for seed in 0..20 {
        let document = json!({ "protocol": "snapshot", "nodes": 8, "seed": seed,
            "settings": { "channels": channels } });
        let world = run(&read(&document));
        assert_eq!(verdict_letters(&*world), "HHH");
        assert_eq!(
            ["marker", "transfer"].map(|kind| sent(&*world, kind)),
            [18, 40]
        );
    }
}

#[test]
fn channels_must_form_a_strongly_connected_graph() {
    for settings in [
        json!({ "channels": [[0, 1, 2]] }),
        json!({ "channels": [[0, 1], [1, 0]] }),
        json!({ "channels": [[0, 1, 2], [2, 0], [1]] }),
        json!({ "channels": [[0, 1, 2], [2, 0]], "topology": "ring" }),
    ] {
        let document = json!({ "protocol": "snapshot", "settings": settings });
        assert_eq!(rejected_field(&document), "settings.channels");
    }
}

#[test]
fn a_transfer_arrives_when_the_script_says_and_a_marker_waits_behind_it() {
    let arriving = |ms: Value| {
        let transfer = with(transfer(2, 1, 0, 7), &json!({ "arrives_ms": ms }));
        scripted(&json!([transfer, order(5, "snapshot", 0)]))
    };
    for (ms, recorded, duration) in [(4, "107 93 100", 20.0), (80, "100 93 100 1>0[7]", 75.0)] {
        let world = run(&read(&arriving(ms.into())));
        assert_eq!(recording(&*world), recorded);
        assert_eq!(metric(&*world, "duration_ms"), duration);
    }
    for ms in [json!(1), json!([4, 5])] {
        assert_eq!(rejected_field(&arriving(ms)), "script[0].arrives_ms");
    }
}
