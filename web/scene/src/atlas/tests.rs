//! Tests that every system shows each node in its region, legibly.

use super::land::END;
use super::*;
use crate::stage::legibility::{STAGES, problems, render};
use crate::testing::texts;
use crate::{Mark, Seg, chart};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::chart::{
    ChartShape, Head, Key, Look, Map, Plot, Spot, places,
};
use quorumscope_engine::network::latency::{KNOWN_REGIONS, Latency};
use quorumscope_engine::scenario::Scenario;
use quorumscope_session::session::Session;
use quorumscope_session::testing::seek;
use quorumscope_systems as systems;
use serde_json::{Value, json};

const WORLD: [&str; 5] = ["virginia", "oregon", "ireland", "sydney", "tokyo"];

fn present(mut document: Value, places: &[&str]) -> Present {
    let table = vec![vec![20; places.len()]; places.len()];
    document["latency"] = json!({ "model": "regions", "places": places, "round_trip_ms": table });
    let scenario = Scenario::from_value(&document).unwrap();
    seek(&mut Session::open(&scenario), Time(25_000))
}

/// Checks that each node is in its region, on its pin, and that the region's name is legible.
fn check(present: &Present, what: &str) {
    let regions = present.board.regions.as_ref().unwrap();
    for size in STAGES.into_iter().chain([(358.0, 250.0)]) {
        let (layout, scene) = render(present, size);
        let what = format!("{what} on {size:?}");
        assert_eq!(problems(&layout, &scene), [""; 0], "{what}");
        if layout.schematic.is_some() {
            for actor in &present.actors {
                let name = regions::title_of(regions, actor.id).unwrap();
                assert!(
                    texts(&scene).iter().any(|text| text.0.starts_with(&name)),
                    "{name} of {what}"
                );
            }
            continue;
        }
        let atlas = layout.atlas.as_ref().expect(&what);
        assert!(layout.has_pins() || !needs_land(present), "{what}");
        for site in atlas.sites.iter().filter(|site| site.has_nodes()) {
            let what = format!("{} of {what}", site.title);
            assert!(site.bounds.contains(site.at), "{what} is off its pin");
            let is_named = texts(&scene).iter().any(|text| text.0 == site.title);
            let may_keep_tiers = present.spec.quorums.is_none() && !layout.has_pins();
            assert!(is_named || may_keep_tiers, "{what} has no name");
            for &node in &site.nodes {
                let region = regions.region_of(NodeId(node as u16));
                assert_eq!(
                    atlas.region_at(layout.nodes[node].at),
                    Some(region),
                    "{what}"
                );
            }
        }
        let crown = present.spec.words.leads.map_or(0.0, |_| 10.0);
        for place in layout.nodes.iter().filter(|_| layout.has_pins()) {
            let Rect { x, y, w, h } = place.bounds();
            let crowned = rect(x, y - crown, w, h + crown).inflate(-0.01);
            let mut names = atlas.sites.iter().filter_map(|site| site.name);
            assert!(!names.any(|name| name.intersects(crowned)), "{what}");
            let touching =
                (layout.nodes.iter()).filter(|node| node.bounds().intersects(place.bounds()));
            assert_eq!(touching.count(), 1, "{what}");
        }
    }
}

#[test]
fn the_nodes_of_every_system_without_a_picture_of_its_own_stand_in_their_regions() {
    for spec in systems::known()
        .iter()
        .filter(|spec| spec.illustration.is_none())
    {
        for places in [&WORLD[..], &["ireland", "frankfurt"], &["here", "there"]] {
            let present = present(json!({ "protocol": spec.name }), places);
            check(&present, &format!("{} in {places:?}", spec.name));
            assert_eq!(
                needs_land(&present),
                places[0] != "here" && present.board.schematic.is_none()
            );
        }
    }
}

#[test]
fn every_size_of_cluster_has_room() {
    for nodes in [1, 2, 7, 10, 31, 128, 300] {
        for places in [&WORLD[..], &WORLD[..1], &KNOWN_REGIONS, &["a", "b", "c"]] {
            let present = present(json!({ "nodes": nodes }), places);
            check(&present, &format!("{nodes} nodes in {places:?}"));
        }
    }
}

#[test]
fn pins_and_land_have_the_same_projection() {
    // The land is a triangle with its corners in Virginia, Ireland and Sydney.
    let file = [-780, 390, -70, 530, 1510, -340, END].map(i16::to_le_bytes);
    set_land(file.as_flattened());
    let (layout, scene) = render(&present(json!({}), &WORLD), STAGES[0]);
    set_land(&[]);
    let [virginia, oregon, ireland, sydney, _] =
        [0, 1, 2, 3, 4].map(|index| layout.atlas.as_ref().unwrap().sites[index].at);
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
fn every_preset_with_regions_shows_them_with_each_cluster_on_its_pin() {
    for preset in systems::presets::known() {
        let scenario = preset.scenario();
        if !matches!(scenario.latency, Latency::Regions(_)) || scenario.spec.illustration.is_some()
        {
            continue;
        }
        let present = seek(&mut Session::open(&scenario), Time(25_000));
        check(&present, preset.name);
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
        style: Look::Main,
    }];
    let plot = Plot {
        caption: String::new(),
        shape: ChartShape::Map(Map {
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
        corners.flat_map(|corner| (corner as i16 * 10).to_le_bytes()),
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
