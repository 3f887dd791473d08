//! Every system shows each node in its region, legibly.

use super::land::END;
use super::*;
use crate::run::session::Session;
use crate::scene::stage::legibility::{STAGES, problems, render, seek, texts};
use crate::scene::{Mark, Seg, chart};
use quorumscope_core::analysis::chart::{Head, Key, Look, Map, Plot, Shape, Spot, places};
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::network::latency::{KNOWN_REGIONS, Latency};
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
            let may_keep_tiers = spec.quorums.is_none() && !needs_land(&present);
            assert!(
                shown == STAGES.len() || may_keep_tiers,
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

#[test]
fn every_preset_with_regions_shows_them_with_each_frame_near_its_pin() {
    for preset in systems::presets::known() {
        let scenario = preset.scenario();
        if !matches!(scenario.latency, Latency::Regions(_))
            || scenario.spec.extensions().illustration.is_some()
        {
            continue;
        }
        let present = seek(&mut Session::open(&scenario), Time(25_000));
        assert_eq!(
            check(&present, preset.name),
            STAGES.len(),
            "{}",
            preset.name
        );
        for size in STAGES {
            let layout = Layout::of(size, &present);
            let sites = layout
                .atlas
                .unwrap()
                .sites
                .into_iter()
                .filter(|it| it.has_pin);
            let lines = sites.filter_map(|it| Some(it.frame?.edge_towards(it.at).distance(it.at)));
            let longest = lines.fold(0.0, f32::max);
            assert!(
                longest < size.0 / 8.0,
                "{} on {size:?}: {longest}",
                preset.name
            );
            assert!(
                size != STAGES[0] || layout.cards.len() == present.board.cards.len(),
                "{} has no cards",
                preset.name
            );
        }
    }
}

#[test]
fn a_chart_of_regions_has_the_land_and_reads_the_region_under_the_pointer() {
    let names = KNOWN_REGIONS.map(String::from);
    let spot = |(name, at): (&String, _)| Spot {
        at,
        state: 0,
        head: Head {
            name: name.clone(),
            ..Head::default()
        },
    };
    let spots = names.iter().zip(places(&names)).map(spot).collect();
    let keys = &[Key {
        name: "site",
        look: Look::Main,
    }];
    let plot = Plot {
        says: String::new(),
        shape: Shape::Map(Map {
            keys,
            lines: Vec::new(),
            spots,
        }),
    };
    // The land has a corner in each region.
    let corners = regions::coordinates(&names)
        .unwrap()
        .into_iter()
        .flat_map(<[f32; 2]>::from);
    set_land(&Vec::from_iter(
        corners.flat_map(|it| (it as i16 * 10).to_le_bytes()),
    ));
    let scene = chart::chart(&plot, STAGES[0], None);
    set_land(&[]);
    let land = scene.marks.iter().find_map(|mark| match mark {
        Mark::Path {
            segs,
            fill: Some(Ink::Line),
            ..
        } => Some(segs),
        _ => None,
    });
    for (seg, name) in land.expect("land").iter().zip(&names) {
        let (Seg::Move(corner) | Seg::Line(corner)) = *seg else {
            panic!("no corner in {name}")
        };
        let reading = plot
            .read(
                chart::Frame::of(&plot, STAGES[0])
                    .normalize(corner)
                    .unwrap(),
            )
            .unwrap();
        assert!(reading.starts_with(name), "{name}: {reading}");
    }
}
