//! Tests that availability is drawn over time, caching by distance, and delegation by owner.

use super::*;
use quorumscope_engine::drawing::schematic::Uptime;
use quorumscope_engine::world::{self, issued_requests};

fn uptime(present: &Present) -> &Uptime {
    data::<ServiceQueues>(present).uptime.as_ref().unwrap()
}

fn with_servers(count: u16) -> Value {
    json!({ "cast": { "servers": count } })
}

/// Returns the filled rectangles of a colour, each as its left edge, right edge and top.
fn pieces(present: &Present, wanted: Ink) -> Vec<(f32, f32, f32)> {
    let mut found = Vec::new();
    for mark in render(present, STAGES[0]).1.marks {
        if let Mark::Path {
            segs,
            fill: Some(ink),
            ..
        } = mark
        {
            for piece in segs.chunks(5).filter(|_| ink == wanted) {
                if let [Seg::Move(left), Seg::Line(right), _, _, Seg::Close] = piece {
                    found.push((left.x, right.x, left.y));
                }
            }
        }
    }
    found
}

#[test]
fn the_strips_hold_every_crash_and_every_failure_so_far() {
    for (servers, ms) in [(1, 42_000), (3, 42_000), (3, 20_000), (8, 30_000)] {
        let mut document: Value =
            serde_json::from_str(presets::find("availability").unwrap().document).unwrap();
        document["cast"]["servers"] = servers.into();
        let scenario = Scenario::from_value(&document).unwrap();
        let mut world = world::open(&scenario);
        world.run_until(Time(ms * 1000), u64::MAX);
        // The session has seen the future, which must not show.
        let mut session = Session::open(&scenario);
        seek(&mut session, scenario.until);
        let present = seek(&mut session, Time(ms * 1000));
        let uptime = uptime(&present);
        assert_eq!(uptime.servers.len(), servers as usize);
        let mut crashes = 0;
        for (server, outages) in &uptime.servers {
            let status = world.node_status(*server);
            let down: u64 = outages.iter().map(|(from, to)| to.since(*from).0).sum();
            assert_eq!(
                (outages.len() as u64, down),
                (status.crashes.into(), status.down.0)
            );
            crashes += outages.len();
        }
        let known = issued_requests(&*world).filter(|request| request.at < uptime.observed.1);
        let mut checked = 0;
        for request in known {
            let mut failures = uptime.failures.iter();
            let is_drawn = failures.any(|(from, to)| (*from..*to).contains(&request.at));
            assert_eq!(is_drawn, request.failed.is_some(), "{request:?}");
            checked += 1;
        }
        assert!(checked > 50 && crashes > 0);
        assert_eq!(
            pieces(&present, Ink::Bad).len(),
            crashes + uptime.failures.len()
        );
    }
}

#[test]
fn all_down_is_marked_only_if_every_server_was_down_at_once() {
    for (servers, marked) in [(1, 0), (2, 1), (3, 1), (8, 0)] {
        let present = run("availability", &with_servers(servers), 42_000);
        let servers = &uptime(&present).servers;
        let is_all_down = |at: Time| {
            let is_down = |outages: &[(Time, Time)]| {
                outages.iter().any(|(from, to)| (*from..*to).contains(&at))
            };
            servers.iter().all(|(_, outages)| is_down(outages))
        };
        let mut crashes = servers.iter().flat_map(|(_, outages)| outages);
        let happens = servers.len() > 1 && crashes.any(|(at, _)| is_all_down(*at));
        assert_eq!([count(&present, "all down"), happens.into()], [marked; 2]);
    }
}

#[test]
fn equally_available_servers_differ_in_their_longest_run() {
    let [often, seldom] = ["often-and-short", "seldom-and-long"]
        .map(|preset| describe(&run(preset, &json!({}), 60_000), None));
    assert!(
        often.contains("99.9 % up") && often.contains("without a crash: 6.0 s"),
        "{often}"
    );
    assert!(seldom.contains("without a crash: 60 s"), "{seldom}");
}

#[test]
fn a_client_stands_at_its_distance_and_stays_there_when_caches_are_added() {
    let with_caches = json!({ "cast": { "edges": 3 }, "latency": { "of": [0, 1, 2, 3, 1, 2, 3] } });
    let [plain, cached] = [json!({}), with_caches].map(|changes| run("caching", &changes, 2500));
    for size in STAGES {
        let boxes = |present| {
            let nodes = render(present, size).0.nodes;
            Vec::from_iter(nodes.iter().map(|place| place.bounds()))
        };
        let plain = boxes(&plain);
        let cached = boxes(&cached);
        assert_eq!(plain[1..], cached[4..]);
        let way = |from: Rect, to: Rect| {
            at(from.right(), from.center().y).distance(at(to.x, to.center().y))
        };
        let scale = way(plain[2], plain[0]) / 198.0;
        for (index, round_trip) in [146.0, 198.0, 190.0].into_iter().enumerate() {
            let client = plain[1 + index];
            assert!(
                (way(client, plain[0]) / scale - round_trip).abs() < 1.0,
                "{size:?}"
            );
            assert!(
                (way(client, cached[1 + index]) / scale - 30.0).abs() < 6.0,
                "{size:?}"
            );
        }
    }
}

#[test]
fn a_client_whose_cache_has_crashed_names_the_one_that_answers() {
    let mut changes = json!({ "cast": { "edges": 3 }, "latency": { "of": [0, 1, 2, 3, 1, 2, 3] } });
    let sources = |changes: &Value, size| {
        let scene = render(&run("caching", changes, 5000), size).1;
        let texts = texts(&scene).into_iter().map(|(text, ..)| text.to_owned());
        Vec::from_iter(texts.filter(|text| text.starts_with("from ")))
    };
    assert_eq!(sources(&changes, STAGES[0]), [""; 0]);
    changes["script"] = json!([{ "at_ms": 1000, "do": "crash", "node": 3 }]);
    // Of the other caches, Tokyo's is the nearest to Mumbai.
    for size in STAGES {
        let shown = sources(&changes, size);
        assert!(
            shown.len() == 1 && shown[0].contains("Tokyo"),
            "{size:?}: {shown:?}"
        );
    }
    let mut written = changes.clone();
    written["script"] = json!([changes["script"][0], { "at_ms": 1100, "do": "write" }]);
    assert_eq!(sources(&written, STAGES[0]), sources(&changes, STAGES[0]));
    assert!(describe(&run("caching", &changes, 5000), None).contains(" (from "));
}

#[test]
fn each_machine_stands_in_the_frame_of_its_owner() {
    for (preset, providers) in [("provider", 1), ("provider", 2), ("delegation", 2)] {
        let present = run(preset, &json!({ "cast": { "providers": providers } }), 1000);
        let machines = &data::<ServiceQueues>(&present).machines;
        assert!(machines.iter().all(|machine| !machine.has_queue));
        for size in STAGES {
            let layout = render(&present, size).0;
            for (index, place) in layout.nodes.iter().enumerate() {
                let expected = match present.servers().checked_sub(index + 1) {
                    Some(later) if later < providers => Some("They run this"),
                    Some(_) => Some("You run this"),
                    None => None,
                };
                let frame = layout
                    .frames
                    .iter()
                    .find(|(frame, _)| frame.contains(place.at));
                assert_eq!(
                    frame.map(|(_, title)| &title[..]),
                    expected,
                    "{preset} {size:?}"
                );
            }
        }
    }
    assert!(
        render(&run("scaling", &json!({}), 0), STAGES[0])
            .0
            .frames
            .is_empty()
    );
}

#[test]
fn a_request_that_waits_where_no_queue_is_drawn_is_counted() {
    let slow = json!({ "script": [{ "do": "weaken", "node": 0, "per_mille": 100 }] });
    let present = run("provider", &slow, 2000);
    let waiting = data::<ServiceQueues>(&present).machines[0].length;
    assert!(waiting > 0);
    assert_eq!(count(&present, &format!("{waiting} waiting")), 1);
}
