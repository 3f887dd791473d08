//! The charts of a job whose first DataNode crashes during a map task.

use quorumscope_engine::declarations::chart::{ChartShape, ChartSource, Lanes, Plot};
use quorumscope_engine::world::{World, open};
use quorumscope_hadoop::SYSTEM;
use quorumscope_testkit::inspect::advance;
use quorumscope_testkit::{finish, read};
use serde_json::json;

fn plot(world: &dyn World, name: &str) -> Plot {
    let chart = SYSTEM.charts.iter().find(|chart| chart.name == name);
    match chart.expect(name).plot {
        ChartSource::Run(plot) => plot(world),
        _ => panic!("{name} is no chart of one run"),
    }
}

fn tasks(world: &dyn World) -> Lanes {
    match plot(world, "tasks").shape {
        ChartShape::Lanes(lanes) => lanes,
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_lost_task_is_re_executed_and_its_output_fetched() {
    let crash = json!({ "at_ms": 3400, "do": "crash", "node": 1 });
    let mut world = open(&read(&json!({ "protocol": "hadoop", "script": [crash] })));
    advance(&mut *world, 3500);
    let before = tasks(&*world);
    let first = &before.rows[0].1;
    let state = |index: usize| before.states[usize::from(first[index].state)].name;
    assert_eq!([state(0), state(1)], ["killed or lost", "down"]);
    finish(&mut *world);
    let again = format!("{}, attempt 2", first[0].name);
    let mut intervals = tasks(&*world).rows.into_iter().flat_map(|row| row.1);
    assert!(intervals.any(|interval| interval.name == again));
    assert_eq!(plot(&*world, "words").caption, "All counts are correct.");
    let shuffle = plot(&*world, "shuffle").caption;
    assert!(shuffle.starts_with("16 of 16 map output partitions"));
}

#[test]
fn the_middleware_ends_at_a_crashed_machine_and_the_network_at_an_isolated_one() {
    let script =
        json!([{ "do": "crash", "node": 1 }, { "do": "partition", "groups": [[2], [0, 1, 3, 4]] }]);
    let mut world = open(&read(&json!({ "protocol": "hadoop", "script": script })));
    advance(&mut *world, 100);
    let rows = plot(&*world, "layers").table().rows;
    assert_eq!(rows[1][2..4], ["down", "Hadoop, with HDFS and MapReduce"]);
    assert_eq!(rows[3][2..5], ["Network", "cut off", "Network"]);
}
