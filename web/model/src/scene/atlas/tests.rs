//! Every system shows each node in its region, legibly.

use super::*;
use crate::run::session::Session;
use crate::scene::Mark;
use crate::scene::stage::legibility::{STAGES, problems, render, seek, texts};
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::systems;
use serde_json::{Value, json};

const WORLD: [&str; 5] = ["virginia", "oregon", "ireland", "sydney", "tokyo"];

fn present(mut document: Value, places: &[&str]) -> Present {
    let table = vec![vec![20; places.len()]; places.len()];
    document["latency"] = json!({ "model": "regions", "places": places, "round_trip_ms": table });
    let scenario = Scenario::from_value(&document).unwrap();
    seek(&mut Session::open(&scenario), Time(25_000))
}

/// Checks that each node is in the frame of its region, and returns the number of layouts with regions.
fn check(present: &Present, what: &str) -> usize {
    let regions = present.board.regions.as_ref().unwrap();
    let shown = STAGES.into_iter().filter_map(|size| {
        let (layout, scene) = render(present, size);
        let atlas = layout.atlas.as_ref()?;
        assert_eq!(problems(&layout, &scene), [""; 0], "{what} on {size:?}");
        for (node, place) in (0..).map(NodeId).zip(&layout.nodes) {
            let region = regions.region_of(node);
            assert_eq!(
                atlas.region_at(place.at),
                Some(region),
                "{what} on {size:?}"
            );
            let title = &atlas.sites[region].title;
            assert!(
                texts(&scene).iter().any(|it| it.0 == title),
                "{what}: {title}"
            );
        }
        Some(())
    });
    shown.count()
}

#[test]
fn the_nodes_of_every_system_without_a_picture_of_its_own_stand_in_their_regions() {
    for spec in systems::known()
        .iter()
        .filter(|it| it.extensions().illustration.is_none())
    {
        for places in [&WORLD[..], &["ireland", "frankfurt"], &["here", "there"]] {
            let (present, name) = (present(json!({ "protocol": spec.name }), places), spec.name);
            let shown = check(&present, &format!("{name} in {places:?}"));
            assert!(
                shown == STAGES.len() || spec.quorums.is_none(),
                "{name} in {places:?}: {shown}"
            );
            assert_eq!(needs_land(&present), places[0] != "here");
        }
    }
}

#[test]
fn every_size_of_cluster_has_room() {
    for nodes in [1, 2, 7, 10, 31, 128, 300] {
        for places in [&WORLD[..], &WORLD[..1]] {
            let present = present(json!({ "nodes": nodes }), places);
            assert_eq!(
                check(&present, &format!("{nodes} nodes")),
                STAGES.len(),
                "{nodes}"
            );
        }
    }
}

#[test]
fn pins_and_land_have_the_same_projection() {
    // A triangle with its corners in Virginia, Ireland and Sydney.
    let file = [-780, 390, -70, 530, 1510, -340, END].map(i16::to_le_bytes);
    set_land(file.as_flattened());
    let (layout, scene) = render(&present(json!({}), &WORLD), STAGES[0]);
    set_land(&[]);
    let [virginia, oregon, ireland, sydney, _] =
        [0, 1, 2, 3, 4].map(|it| layout.atlas.as_ref().unwrap().sites[it].at);
    assert!(oregon.x < virginia.x && virginia.x < ireland.x && ireland.y < sydney.y);
    let Mark::Path { segs, .. } = &scene.marks[0] else {
        panic!("the land lies lowest");
    };
    assert_eq!(
        segs[..3],
        [Seg::Move(virginia), Seg::Line(ireland), Seg::Line(sydney)]
    );
}
