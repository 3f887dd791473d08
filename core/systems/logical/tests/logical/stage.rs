//! Tests that the cards show each node's clocks, and that the headline counts pairs of events.

use quorumscope_engine::analysis::logical_time::LogicalTime;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::opening::OpeningPanel;
use quorumscope_engine::drawing::stage::Row;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::registry::presets::find;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_logical as logical;
use quorumscope_testkit::assertions::metric;
use quorumscope_testkit::replicas;

fn at(scenario: &Scenario, ms: u64) -> Box<dyn World> {
    let mut world = open(scenario);
    world.record(true);
    world.run_until(Time(ms * 1000), u64::MAX);
    world
}

/// Returns the Lamport timestamp and the vector on a node's card.
fn clocks(world: &dyn World, node: NodeId) -> (String, Vec<u32>) {
    let card = world.visuals().card(node);
    let Row::Cells(vector) = &card.rows[0] else {
        panic!("no clocks: {card:?}");
    };
    let counts = vector.cells.iter().flat_map(|cell| cell.text.full.parse());
    (card.tag.full.clone(), counts.collect())
}

#[test]
fn cards_agree_with_the_diagram_and_figures_with_the_metrics() {
    let presets = logical::SYSTEM
        .presets
        .iter()
        .map(|preset| preset.scenario());
    for scenario in presets.chain([Scenario::of(logical::SPEC)]) {
        for ms in [0, 21, 45, 130, 300, 2000] {
            let world = at(&scenario, ms);
            let mut stamps = LogicalTime::default();
            stamps.update(&world.event_log().events, world.nodes());
            for node in replicas(&*world) {
                let lamport = stamps.number(node, world.events()).unwrap_or(0);
                let vector = stamps.kept_vector(node, world.events());
                let vector = vector.map_or(vec![0; world.nodes()], Vec::from);
                assert_eq!(
                    clocks(&*world, node),
                    (format!("Lamport {lamport}"), vector)
                );
            }
            let figures = world.visuals().headline().figures.into_iter();
            let shown: Vec<String> = figures.map(|figure| figure.value.full).collect();
            let measured = ["events", "concurrent", "ordered"];
            assert_eq!(
                shown,
                measured.map(|name| metric(&*world, name).to_string())
            );
        }
    }
}

#[test]
fn the_opening_merges_vectors_within_ten_seconds_and_goes_on() {
    let opening = registry::system("logical").opening();
    assert_eq!(opening.panel, OpeningPanel::LargeSpaceTime);
    let scenario = find(opening.preset.unwrap()).unwrap().scenario();
    let world = at(&scenario, opening.thumbnail_ms);
    let mut labels = Vec::new();
    world.in_flight(&mut |flight| labels.push(world.visuals().label(&flight.transit).text.full));
    assert_eq!(labels, ["4 [2,3,0]"]);
    let world = at(&scenario, (opening.speed.unwrap() * 10.0) as u64);
    assert_eq!(
        clocks(&*world, NodeId(2)),
        ("Lamport 5".into(), vec![2, 3, 3])
    );
    assert_eq!(
        world.visuals().card(NodeId(2)).rows[1].spoken(),
        "received a message"
    );
    assert!(!world.ended());
}
