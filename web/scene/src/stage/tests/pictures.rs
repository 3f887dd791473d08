//! Tests what crowded pictures keep: phase names, lane names, news, and the sides of clients.

use crate::Scene;
use crate::stage::legibility::{STAGES, diagram, render};
use crate::testing::texts;
use quorumscope_engine::base::time::Time;
use quorumscope_session::marks::Marks;
use quorumscope_session::present::Present;
use quorumscope_session::session::Session;
use quorumscope_session::target::Target;
use quorumscope_session::testing::seek;
use quorumscope_session::testing::{at, attacked};
use quorumscope_systems::presets;

fn preset_at(name: &str, ms: u64) -> (Present, Scene) {
    let mut session = Session::open(&presets::find(name).expect("a preset").scenario());
    let present = seek(&mut session, Time(ms * 1000));
    let mut marks = Marks::default();
    marks.update(&session.reader());
    let scene = diagram(&session, &marks, &present, (940.0, 165.0));
    (present, scene)
}

fn count(scene: &Scene, wanted: &str) -> usize {
    texts(scene).iter().filter(|text| text.0 == wanted).count()
}

#[test]
fn a_phase_is_named_once() {
    let scene = preset_at("mutex-contention", 200).1;
    assert_eq!(["request", "reply"].map(|name| count(&scene, name)), [1, 1]);
}

#[test]
fn every_one_of_ten_low_lanes_has_its_name() {
    let (present, scene) = preset_at("chord-lookup", 60);
    assert_eq!(present.actors.len(), 10);
    for actor in &present.actors {
        assert_eq!(count(&scene, &present.short(actor)), 1, "{}", actor.id);
    }
}

#[test]
fn the_diagram_of_a_large_population_has_one_arrow_for_each_node_that_got_news() {
    let scene = preset_at("gossip-push", 1420).1;
    let regions = scene.hit_regions.iter();
    let mut recipients = Vec::from_iter(regions.filter_map(|region| match region.target {
        Target::Message(_, to) => Some(to),
        _ => None,
    }));
    let arrows = recipients.len();
    recipients.sort_unstable();
    recipients.dedup();
    assert!(
        arrows > 10 && recipients.len() == arrows,
        "{arrows}: {recipients:?}"
    );
}

#[test]
fn a_client_that_faults_spare_is_on_the_side_of_its_server() {
    let present = preset_at("own-lost-update", 600).0;
    let sides = Vec::from_iter(present.actors.iter().map(|actor| actor.status.side));
    assert_eq!(sides[..3], sides[3..]);
    assert_ne!(sides[0], sides[2]);
}

#[test]
fn a_second_traitor_renames_no_node() {
    for traitors in 0..=2 {
        let present = at(&mut attacked(4, traitors, "two-faced"), 30);
        let scene = render(&present, STAGES[0]).1;
        assert_eq!(count(&scene, "R1"), 1, "{traitors}");
        assert_eq!(count(&scene, "Byzantine"), traitors as usize);
    }
}
