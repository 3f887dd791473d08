//! Exact times and message counts, for identical machines and constant latency.

use super::{metric, recorded, rule_times, sent};
use quorumscope_engine::world::World;
use serde_json::{Value, json};

/// A cluster and its job; times in milliseconds.
#[derive(Clone, Copy, Debug)]
struct Cluster {
    workers: u32,
    blocks: u32,
    reduces: u32,
    replication: u32,
    delay: u32,
    map: u32,
    reduce: u32,
}

const CLUSTERS: [Cluster; 6] = [
    cluster(4, 8, 2, 3, 5),
    cluster(4, 4, 4, 3, 1),
    cluster(5, 10, 3, 2, 20),
    cluster(3, 9, 3, 1, 5),
    cluster(6, 12, 7, 3, 7),
    cluster(10, 20, 1, 4, 2),
];

const fn cluster(workers: u32, blocks: u32, reduces: u32, replication: u32, delay: u32) -> Cluster {
    Cluster {
        workers,
        blocks,
        reduces,
        replication,
        delay,
        map: 700,
        reduce: 300,
    }
}

impl Cluster {
    fn run(&self) -> Box<dyn World> {
        recorded(&self.fields())
    }

    fn fields(&self) -> Value {
        json!({ "latency": { "model": "constant", "ms": self.delay },
            "cast": { "workers": self.workers },
            "settings": { "blocks": self.blocks, "reduces": self.reduces,
                "replication": self.replication, "placement": "in-turn", "store_ms": 0,
                "map_ms": self.map, "reduce_ms": self.reduce } })
    }

    fn expected_written_ms(&self) -> u32 {
        self.blocks * (2 * self.replication + 2) * self.delay + 2 * self.delay
    }

    fn expected_finished_ms(&self) -> u32 {
        let delay = self.delay;
        let replication = self.replication;
        let maps = self.blocks.div_ceil(self.workers) * (self.map + 2 * delay);
        let reduces =
            self.reduces.div_ceil(self.workers) * (self.reduce + (2 * replication + 4) * delay);
        self.expected_written_ms() + 2 * delay + maps + reduces
    }
}

#[test]
fn write_job_and_read_times_match_the_closed_forms() {
    for cluster in CLUSTERS {
        let world = cluster.run();
        let value = |name| metric(&*world, name);
        assert_eq!(
            value("written_ms"),
            f64::from(cluster.expected_written_ms()),
            "{cluster:?}"
        );
        assert_eq!(
            value("finished_ms"),
            f64::from(cluster.expected_finished_ms()),
            "{cluster:?}"
        );
        let shown = cluster.expected_finished_ms() + 4 * cluster.delay;
        assert_eq!(value("shown_ms"), f64::from(shown), "{cluster:?}");
    }
}

#[test]
fn the_message_count_matches_the_closed_form() {
    for cluster in CLUSTERS {
        let world = cluster.run();
        let blocks = cluster.blocks;
        let reduces = cluster.reduces;
        let replication = cluster.replication;
        let writing = blocks * (2 + 3 * replication) + 2;
        // The maps are spread evenly, and a reduce does not fetch local map output.
        let local = blocks / cluster.workers;
        let shuffle = 2 * reduces * (blocks - local);
        let job = 2 + 2 * (blocks + reduces) + shuffle + 3 * replication * reduces;
        let reading = 2 + 2 * reduces;
        let all = world.stats().total_sent() - sent(&*world, "heartbeat");
        assert_eq!(all, u64::from(writing + job + reading), "{cluster:?}");
    }
}

#[test]
fn disk_write_time_is_added_once_per_block() {
    let mut fields = CLUSTERS[0].fields();
    fields["settings"]["store_ms"] = json!(30);
    let written_ms = metric(&*recorded(&fields), "written_ms");
    assert_eq!(
        written_ms,
        f64::from(CLUSTERS[0].expected_written_ms() + 8 * 30)
    );
}

#[test]
fn a_datanode_is_declared_dead_after_the_timeout() {
    let crash = json!({ "at_ms": 12_250, "do": "crash", "node": 2 });
    for after in [2000, 5000] {
        let world = recorded(&json!({ "settings": { "dead_after_ms": after }, "script": [crash] }));
        // The last heartbeat left at 12,000 ms, and took 5 ms.
        assert_eq!(rule_times(&*world, "dead"), [f64::from(12_005 + after)]);
    }
}

#[test]
fn the_hdfs_default_timeout_is_630_seconds() {
    let world = recorded(&json!({ "until_ms": 700_000,
        "settings": { "heartbeat_ms": 3000, "dead_after_ms": 630_000 },
        "script": [{ "at_ms": 13_000, "do": "crash", "node": 2 }] }));
    assert_eq!(rule_times(&*world, "dead"), [642_005.0]);
}

#[test]
fn re_replication_takes_three_messages() {
    let world = recorded(&json!({ "settings": { "placement": "in-turn" },
        "script": [{ "at_ms": 12_250, "do": "crash", "node": 2 }] }));
    let replications = sent(&*world, "replicate");
    // Seven or eight of the ten blocks had a replica on that node; each is re-replicated once.
    assert!((7..=8).contains(&replications), "{replications}");
    let blocks = sent(&*world, "block");
    let fault_free = recorded(&json!({ "settings": { "placement": "in-turn" } }));
    assert_eq!(blocks - sent(&*fault_free, "block"), replications);
    assert_eq!(
        sent(&*world, "received") - sent(&*fault_free, "received"),
        replications
    );
    assert_eq!(sent(&*world, "ack"), sent(&*fault_free, "ack"));
}

/// Amdahl's law: the serial part, here the single reduce, does not shrink with more machines.
#[test]
fn job_time_follows_amdahls_law() {
    let time = |workers: u32| {
        let world = recorded(&json!({ "latency": { "model": "constant", "ms": 0 },
            "cast": { "workers": workers },
            "settings": { "blocks": 16, "reduces": 1, "store_ms": 0, "reduce_ms": 4000 } }));
        metric(&*world, "shown_ms")
    };
    for workers in [4, 8, 16] {
        let expected = 16.0 * 1000.0 / f64::from(workers) + 4000.0;
        assert_eq!(time(workers), expected, "{workers}");
    }
}
