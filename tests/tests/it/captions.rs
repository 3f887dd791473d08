//! Chart captions and the texts in the cluster view agree with the run that they describe.

use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::chart::{ChartShape, ChartSource, Plot};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::{World, open};
use quorumscope_systems::{System, hadoop, raft, store};
use quorumscope_tests::read;
use serde_json::{Value, json};

fn at(document: &Value, ms: u64) -> Box<dyn World> {
    let mut world = open(&read(document));
    world.run_until(Time(ms * 1000), u64::MAX);
    world
}

fn chart(system: &System, name: &str, world: &dyn World) -> Plot {
    let chart = system.charts.iter().find(|chart| chart.name == name);
    match chart.expect("a chart").plot {
        ChartSource::Run(plot) => plot(world),
        _ => panic!("{name} is no chart of one run"),
    }
}

fn split_brain() -> Value {
    json!({ "protocol": "store", "cast": { "replicas": 3, "clients": 2 }, "until_ms": 3500,
        "latency": { "model": "constant", "ms": 40 }, "workload": { "requests": 0 },
        "settings": { "mode": "primary", "ack": "one", "failover": "timeout", "failover_ms": 500,
            "timeout_ms": 400, "beat_ms": 200 },
        "script": [
            { "at_ms": 500, "do": "partition", "groups": [[0, 3], [1, 2, 4]], "until_ms": 2500 },
            { "at_ms": 600, "do": "read", "client": 4 },
            { "at_ms": 1500, "do": "write", "client": 4, "value": 2 },
            { "at_ms": 1700, "do": "write", "client": 3, "value": 3 }] })
}

#[test]
fn a_write_is_not_called_lost_while_an_old_primary_serves_it() {
    for (ms, label) in [(1800, "write at risk"), (3500, "lost write")] {
        let figures = at(&split_brain(), ms).visuals().headline().figures;
        assert_eq!((&*figures[1].value.full, &*figures[1].label), ("1", label));
    }
}

#[test]
fn a_read_that_timed_out_has_read_no_value() {
    let plot = chart(&store::SYSTEM, "history", &*at(&split_brain(), 1800));
    let ChartShape::Lanes(lanes) = plot.shape else {
        panic!("the history has lanes");
    };
    assert_eq!(lanes.rows[1].1[0].name, "get x: no response");
}

#[test]
fn eventual_consistency_waits_for_the_replicas_and_only_timestamps_let_the_last_write_win() {
    let document = |stamp: &str| {
        json!({ "protocol": "store", "nodes": 3, "clients": 1, "workload": { "requests": 0 },
            "latency": { "model": "constant", "ms": 20 }, "settings": { "stamp": stamp },
            "script": [{ "do": "slow", "from": 3, "to": 2, "extra_ms": 600 },
                { "at_ms": 10, "do": "write" }, { "at_ms": 200, "do": "read" }] })
    };
    for (ms, verdict) in [(400, "regular yes."), (1000, "eventual yes")] {
        let says = chart(&store::SYSTEM, "history", &*at(&document("own"), ms)).caption;
        assert!(says.contains(verdict), "{says}");
    }
    for (stamp, wins) in [("own", false), ("clock", true)] {
        let title = at(&document(stamp), 0).visuals().headline().title.full;
        assert_eq!(title.contains("last write wins"), wins, "{title}");
    }
}

#[test]
fn the_entry_of_a_leader_in_the_minority_is_not_called_committed() {
    let document = json!({ "protocol": "raft", "nodes": 5, "clients": 2,
        "latency": { "model": "constant", "ms": 20 }, "workload": { "requests": 0 },
        "settings": { "timeouts_ms": [150, 2000, 300, 400, 500], "heartbeat_ms": 100,
            "client_timeout_ms": 500 },
        "script": [
            { "at_ms": 300, "do": "request", "client": 5 },
            { "at_ms": 500, "do": "partition", "groups": [[0, 1, 5], [2, 3, 4, 6]], "until_ms": 1800 },
            { "at_ms": 550, "do": "request", "client": 6 },
            { "at_ms": 1350, "do": "request", "client": 5 }] });
    let says = |ms| chart(&raft::SYSTEM, "logs", &*at(&document, ms)).caption;
    assert_eq!(
        says(1750),
        "Committed up to index 4. 2 servers store conflicting, uncommitted entries."
    );
    assert!(says(5000).starts_with("All "), "{}", says(5000));
}

#[test]
fn a_lost_block_keeps_its_column() {
    let wipe =
        |node: u16| json!({ "at_ms": 4000, "do": "restart", "node": node, "keeps": "nothing" });
    let document = json!({ "protocol": "hadoop", "cast": { "workers": 6 },
        "settings": { "placement": "in-turn" }, "script": [wipe(1), wipe(2), wipe(3)] });
    let plot = chart(&hadoop::SYSTEM, "blocks", &*at(&document, 4000));
    let ChartShape::Matrix(matrix) = plot.shape else {
        panic!("the blocks form a matrix");
    };
    let lost = matrix.columns.iter().filter(|column| column.note == "lost");
    assert_eq!((matrix.columns.len(), lost.count()), (8, 2));
    assert!(
        plot.caption.starts_with("2 of 8 blocks have no"),
        "{}",
        plot.caption
    );
}

#[test]
fn the_cache_shows_the_value_that_captions_name() {
    let document = json!({ "protocol": "cache", "workload": { "requests": 0 },
        "script": [{ "do": "write", "client": 5 }] });
    let world = at(&document, 2000);
    let value = Operations::of(&*world).written(NodeId(5), 1);
    let origin = world.visuals().card(NodeId(0));
    assert!(format!("{origin:?}").contains(&format!("x = {value}")));
}
