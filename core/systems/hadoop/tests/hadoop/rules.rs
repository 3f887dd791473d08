//! Tests of single protocol rules, each with its own scenario.

use super::{metric, recorded, rule_times, sent};
use quorumscope_engine::check::property::PropertyStatus;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_testkit::short_runs::verdict;
use quorumscope_testkit::{read, report_on, run};
use serde_json::{Value, json};

/// Returns the blocks that a DataNode stores.
fn blocks(world: &dyn World, node: u16) -> Vec<u64> {
    let details = world.details(NodeId(node));
    details.log.iter().map(|cell| cell.slot).collect()
}

/// Returns the DataNodes that store a block.
fn holders(world: &dyn World, block: u64) -> Vec<u16> {
    let workers = world.scenario().membership.nodes_of(2);
    workers
        .filter(|node| blocks(world, *node).contains(&block))
        .collect()
}

#[test]
fn rack_aware_placement_uses_two_racks() {
    let world = recorded(&json!({ "cast": { "workers": 10 }, "settings": { "blocks": 40 } }));
    for block in 1..=40 {
        let holders = holders(&*world, block);
        let first = holders.iter().filter(|node| **node <= 5).count();
        assert!(
            holders.len() == 3 && (1..=2).contains(&first),
            "{block}: {holders:?}"
        );
    }
}

#[test]
fn round_robin_placement_uses_neighbours() {
    let world = recorded(&json!({ "settings": { "placement": "in-turn" } }));
    assert_eq!(holders(&*world, 1), [1, 2, 3]);
    assert_eq!(holders(&*world, 2), [2, 3, 4]);
    assert_eq!(holders(&*world, 3), [1, 3, 4]);
    assert_eq!(holders(&*world, 5), [1, 2, 3]);
}

#[test]
fn a_pipeline_survives_a_downstream_failure() {
    let world = recorded(&json!({ "settings": { "placement": "in-turn" },
        "script": [{ "do": "crash", "node": 3 }] }));
    assert!(!rule_times(&*world, "alone").is_empty());
    assert_eq!(metric(&*world, "answered"), 1.0);
    // Abandoned blocks have no replica, and all others three.
    let replicas = (1..=8).map(|block| holders(&*world, block).len());
    assert!(replicas.into_iter().all(|count| count == 0 || count == 3));
}

#[test]
fn a_client_requests_a_new_pipeline_if_the_first_datanode_is_down() {
    let world = recorded(&json!({ "settings": { "placement": "in-turn" },
        "script": [{ "do": "crash", "node": 1 }] }));
    // The block is sent at 10 ms, and the client times out 3 × 500 ms later.
    assert_eq!(rule_times(&*world, "elsewhere")[0], 1510.0);
    assert_eq!(metric(&*world, "answered"), 1.0);
}

#[test]
fn a_restarted_namenode_waits_in_safe_mode_for_block_reports() {
    let world = recorded(&json!({ "script": [{ "at_ms": 12_000, "do": "restart", "node": 0 }] }));
    let exits = rule_times(&*world, "out-of-safe-mode");
    // The next heartbeats arrive at 12,005 ms, and re-registering takes two more messages. Safe
    // mode ends 1 s after that.
    assert_eq!(exits, [13_015.0]);
    assert_eq!(sent(&*world, "replicate") + sent(&*world, "delete"), 0);
}

#[test]
fn completed_maps_of_a_dead_datanode_are_rerun_but_not_reduces() {
    let tasks = |at: u32, reduces: u32| {
        let world = recorded(
            &json!({ "settings": { "placement": "in-turn", "reduces": reduces },
            "script": [{ "at_ms": at, "do": "crash", "node": 1 }] }),
        );
        assert_eq!(metric(&*world, "answered"), 1.0);
        metric(&*world, "tasks")
    };
    // All eight maps are done at 2,440 ms, and the crashed node held the output of two.
    assert_eq!(tasks(2600, 2), 12.0);
    assert_eq!(tasks(15_000, 2), 10.0);
}

/// Returns a scenario in which this node sends or receives corrupted blocks for two seconds.
fn with_corruption(node: u16, direction: &str) -> serde_json::Value {
    json!({ "protocol": "hadoop", "until_ms": 200_000, "settings": { "text": "a b" },
        "script": [{ "do": "omit", "node": node, "direction": direction, "cause": "corruption",
            "checksum": false, "kinds": ["block"], "until_ms": 2000 }] })
}

#[test]
fn a_block_that_is_corrupted_anywhere_in_its_pipeline_is_written_again() {
    for node in 1..=5 {
        for direction in ["send", "receive"] {
            let report = report_on(&with_corruption(node, direction));
            for property in ["progress", "counts"] {
                assert_eq!(
                    verdict(&report, property),
                    ("holds", true),
                    "{node} {direction}"
                );
            }
        }
    }
}

#[test]
fn unverified_writes_can_corrupt_every_replica_and_guarantee_no_progress() {
    let mut document = with_corruption(5, "send");
    document["settings"]["unverified_writes"] = true.into();
    let report = report_on(&document);
    assert_eq!(verdict(&report, "progress"), ("violated", false));
    let stall = report["stalled"].to_string();
    assert!(stall.contains("has no intact replica"), "{stall}");
}

#[test]
fn a_corrupted_block_is_not_called_missing() {
    let mut document = with_corruption(5, "send");
    document["settings"]["unverified_writes"] = true.into();
    let world = run(&read(&document));
    let alert = world.visuals().headline().alert.unwrap();
    assert!(alert.short.ends_with("is corrupted"), "{alert:?}");
}

#[test]
fn unverified_writes_guarantee_progress_while_nothing_is_corrupted() {
    let mut document = with_corruption(5, "send");
    document["settings"]["unverified_writes"] = true.into();
    document["script"][0]["checksum"] = true.into();
    assert_eq!(verdict(&report_on(&document), "progress"), ("holds", true));
}

/// Returns the job's completion time with one straggler, under this speculation policy.
fn job_time_with_straggler(backups: &str) -> f64 {
    let world = recorded(&json!({ "settings": { "backups": backups },
        "script": [{ "do": "weaken", "node": 1, "per_mille": 200 }] }));
    metric(&*world, "finished_ms")
}

#[test]
fn every_speculation_policy_mitigates_a_straggler() {
    let baseline = job_time_with_straggler("none");
    for policy in ["near-end", "gap", "late"] {
        let speculative = job_time_with_straggler(policy);
        assert!(
            speculative < 0.75 * baseline,
            "{policy}: {speculative} of {baseline}"
        );
    }
}

#[test]
fn a_standby_takes_over_with_the_file_metadata() {
    for standby in ["pair", "quorum"] {
        let script: Value = json!([{ "at_ms": 3000, "do": "crash", "node": 0 }]);
        let world = recorded(
            &json!({ "cast": { "standbys": 1 }, "settings": { "standby": standby },
            "script": script }),
        );
        assert_eq!(metric(&*world, "answered"), 1.0, "{standby}");
        assert!(world.summary(NodeId(1)).leads);
    }
}

#[test]
fn one_slow_node_does_not_stop_the_job() {
    for node in 0..5 {
        for extra in [600, 1000, 3000, 10_000] {
            for (side, at) in [("from", 0), ("from", 700), ("to", 0), ("to", 700)] {
                let fields = json!({ "until_ms": 20_000 + 40 * extra,
                    "script": [{ "at_ms": at, "do": "slow", side: node, "extra_ms": extra }] });
                let world = recorded(&fields);
                assert_eq!(metric(&*world, "answered"), 1.0, "{fields}");
                assert!(
                    world.properties().iter().all(PropertyStatus::holds),
                    "{fields}"
                );
            }
        }
    }
}

#[test]
fn late_heartbeats_do_not_stop_the_job() {
    let world = recorded(
        &json!({ "until_ms": 60_000, "settings": { "dead_after_ms": 10_000 },
        "script": [{ "do": "slow", "kinds": ["heartbeat"], "extra_ms": 3000 }] }),
    );
    assert_eq!(metric(&*world, "answered"), 1.0);
}

#[test]
fn a_map_leaves_a_datanode_that_cannot_read_its_input() {
    let world = recorded(
        &json!({ "seed": 2, "settings": { "replication": 1, "blocks": 1 },
        "script": [{ "do": "omit", "node": 1, "kinds": ["read"] }] }),
    );
    assert_eq!(metric(&*world, "answered"), 1.0);
    assert_eq!(rule_times(&*world, "again").len(), 2);
}
