//! Cases with known results: rack awareness after faults, reduce outputs, restarts, custom input
//! texts and early shuffle.

use super::{metric, recorded, rule_times, sent};
use quorumscope_engine::analysis::verdict::{Status, verdicts};
use quorumscope_engine::declarations::chart::{ChartShape, ChartSource};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::trace::annotation::Annotation;
use quorumscope_engine::world::World;
use quorumscope_testkit::broken;
use serde_json::{Value, json};

pub(super) fn state(world: &dyn World, node: u16) -> Value {
    world.visuals().state(NodeId(node))
}

/// Returns whether a reduce fetched map output before the last map ended, yet no reduce finished
/// its shuffle before then.
pub(super) fn shuffle_overlaps_maps(world: &dyn World) -> bool {
    let last_map = rule_times(world, "mapped").into_iter().fold(0.0, f64::max);
    let mut history = world.history().iter();
    history.any(|entry| {
        matches!(entry.annotation, Annotation::Fetched(..)) && entry.at.ms() < last_map
    }) && rule_times(world, "shuffled")
        .iter()
        .all(|at| *at >= last_map)
}

fn crash(at: u32, node: u16) -> Value {
    json!({ "at_ms": at, "do": "crash", "node": node })
}

fn wipe(at: u32, node: u16) -> Value {
    json!({ "at_ms": at, "do": "restart", "node": node, "keeps": "nothing" })
}

/// Returns, for each stored block, the racks of the DataNodes that hold a replica.
fn racks(
    world: &dyn World,
    workers: std::ops::RangeInclusive<u16>,
    blocks: u32,
) -> Vec<Vec<Value>> {
    let disks: Vec<Value> = workers.map(|node| state(world, node)).collect();
    let racks_of = |block: u32| {
        let holds = |disk: &&Value| {
            disk["blocks"]
                .as_array()
                .is_some_and(|all| all.contains(&json!(block)))
        };
        disks
            .iter()
            .filter(holds)
            .map(|disk| disk["rack"].clone())
            .collect()
    };
    (1..=blocks)
        .map(racks_of)
        .filter(|racks: &Vec<Value>| !racks.is_empty())
        .collect()
}

#[test]
fn deleting_surplus_replicas_keeps_both_racks() {
    let world = recorded(&json!({
        "cast": { "workers": 6 }, "seed": 1, "latency": { "model": "constant", "ms": 2 },
        "settings": { "blocks": 1, "reduces": 1 }, "until_ms": 12_000,
        "script": [
            { "at_ms": 3000, "do": "partition", "groups": [[0, 1, 2, 3, 7], [4, 5, 6]], "until_ms": 7000 },
            crash(10_000, 1), crash(10_000, 2), crash(10_000, 3)],
    }));
    assert!(sent(&*world, "delete") > 0);
    assert_eq!(broken(&*world), [""; 0]);
}

#[test]
fn every_block_spans_two_racks_again_after_any_rack_outage() {
    let cut = |from: u32| {
        vec![
            json!({ "at_ms": from, "do": "partition", "until_ms": 12_000,
            "groups": [[0, 1, 2, 3, 4, 5, 11], [6, 7, 8, 9, 10]] }),
        ]
    };
    let wiped = (6..=10).flat_map(|node| [crash(6000, node), wipe(12_000, node)]);
    for script in [cut(0), cut(6000), wiped.collect()] {
        for replication in 2..=4 {
            let world = recorded(
                &json!({ "cast": { "workers": 10 }, "until_ms": 25_000, "script": script,
                "settings": { "blocks": 20, "map_ms": 100, "replication": replication } }),
            );
            let all = racks(&*world, 1..=10, 60);
            assert!(all.len() >= 22);
            for racks in all {
                assert_eq!(racks.len(), replication, "{script:?}");
                assert_ne!(racks.first(), racks.last(), "{script:?}");
            }
        }
    }
}

#[test]
fn a_standby_knows_which_replicas_were_deleted() {
    let world = recorded(
        &json!({ "cast": { "workers": 6, "standbys": 1 }, "until_ms": 20_000,
        "script": [crash(6000, 7), { "at_ms": 12_000, "do": "restart", "node": 7 }] }),
    );
    assert!(sent(&*world, "delete") > 0);
    assert_eq!(state(&*world, 1)["blocks"], state(&*world, 0)["blocks"]);
}

/// Runs a job with `fault`, in which the first reduce commits block 9 at 4157 ms with one replica,
/// on DataNode 1.
fn with_one_replica(fault: &Value) -> Box<dyn World> {
    recorded(
        &json!({ "latency": { "model": "constant", "ms": 1 }, "until_ms": 120_000,
        "settings": { "placement": "in-turn" }, "script": [crash(2500, 2), fault] }),
    )
}

#[test]
fn the_output_of_a_reduce_is_re_replicated_before_the_job_ends() {
    let world = with_one_replica(&crash(5000, 1));
    assert_eq!(state(&*world, 0)["blocks"][8]["replicas"], json!([3, 4]));
    assert_eq!(metric(&*world, "answered"), 1.0);
    assert_eq!(broken(&*world), [""; 0]);
}

#[test]
fn a_lost_output_violates_a_property() {
    let down = with_one_replica(&crash(4157, 1));
    assert_eq!(broken(&*down), ["readable"]);
    let progress = verdicts(&*down).pop().unwrap().status;
    let why = "A block has no replica on a live DataNode.";
    assert_eq!(progress, Status::NotChecked(why.into()));
    let wiped = with_one_replica(&wipe(4157, 1));
    assert_eq!(broken(&*wiped), ["durable", "readable"]);
    assert!(!verdicts(&*wiped)[0].given.is_guaranteed());
}

#[test]
fn the_output_of_a_job_that_runs_again_is_not_lost_data() {
    let world = recorded(&json!({ "until_ms": 60_000,
        "settings": { "blocks": 4, "reduces": 5 },
        "script": [{ "at_ms": 2800, "do": "restart", "node": 0 }] }));
    assert!(rule_times(&*world, "reduced")[0] < 2700.0 && sent(&*world, "delete") > 0);
    assert_eq!(metric(&*world, "answered"), 1.0);
    assert_eq!(broken(&*world), [""; 0]);
}

#[test]
fn liveness_is_unchecked_until_a_job_is_overdue() {
    let world = recorded(&json!({ "until_ms": 1000 }));
    let status = verdicts(&*world).pop().unwrap().status;
    assert!(
        status
            .reason()
            .is_some_and(|why| why.contains("not overdue"))
    );
}

#[test]
fn a_restart_with_the_disk_copies_and_deletes_nothing() {
    for nodes in [&[2][..], &[1, 2], &[1, 2, 3, 4], &[0]] {
        let restart = |node| json!({ "at_ms": 15_000, "do": "restart", "node": node });
        let world = recorded(&json!({ "script": nodes.iter().map(restart).collect::<Value>() }));
        assert_eq!(
            (sent(&*world, "replicate"), sent(&*world, "delete")),
            (0, 0)
        );
    }
}

#[test]
fn a_custom_text_is_counted_in_the_report_and_the_chart() {
    // The input of the MapReduce tutorial of Apache Hadoop.
    let text = "Hello World, Bye World!\r\n\r\nHello Hadoop, Goodbye to hadoop.\n";
    let counts = json!({ "Bye": 1, "Goodbye": 1, "Hadoop,": 1, "Hello": 2, "World!": 1, "World,": 1,
        "hadoop.": 1, "to": 1 });
    for reduces in [1, 3, 20] {
        let world = recorded(&json!({ "settings": { "text": text, "reduces": reduces } }));
        let client = json!({ "completed_jobs": 1, "pending_jobs": 0, "word_counts": counts });
        assert_eq!(state(&*world, 5), client);
        assert_eq!(metric(&*world, "tasks"), f64::from(2 + reduces));
        assert_eq!(sent(&*world, "partition"), sent(&*world, "fetch"));
        assert_eq!(broken(&*world), [""; 0]);
        let chart = registry::system("hadoop")
            .charts()
            .iter()
            .find(|chart| chart.name == "words");
        let ChartSource::Run(plot) = chart.unwrap().plot else {
            panic!("not a chart of one run");
        };
        let ChartShape::Bars(bars) = plot(&*world).shape else {
            panic!("not a bar chart");
        };
        assert_eq!(bars.rows.len(), 8);
        for (head, values) in bars.rows {
            assert_eq!(values, [counts[&head.name].as_f64().unwrap(); 2]);
        }
    }
}

#[test]
fn a_text_of_a_hundred_words_survives_a_crash() {
    let lines: Vec<String> = (0..10)
        .map(|line| {
            (0..=line * 11)
                .map(|word| word.to_string())
                .collect::<Vec<_>>()
                .join(" ")
        })
        .collect();
    let world =
        recorded(&json!({ "settings": { "text": lines.join("\n") }, "script": [crash(1800, 2)] }));
    let counts = state(&*world, 5)["word_counts"].take();
    assert_eq!(counts.as_object().unwrap().len(), 100);
    assert_eq!((&counts["0"], &counts["99"]), (&json!(10), &json!(1)));
}

#[test]
fn early_reduces_fetch_before_the_last_map_without_false_alarms() {
    for seed in 0..10 {
        let run = |early: bool| {
            recorded(
                &json!({ "seed": seed, "latency": { "model": "uniform", "min_ms": 1, "max_ms": 90 },
                "settings": { "blocks": 18, "reduces": 4, "early_shuffle": early, "job_timeout_ms": 60_000 } }),
            )
        };
        let early = run(true);
        let late = run(false);
        assert!(shuffle_overlaps_maps(&*early) && !shuffle_overlaps_maps(&*late));
        assert_eq!(sent(&*early, "fetch-failed"), 0);
        assert_eq!(sent(&*early, "assign"), 22);
        assert_eq!(metric(&*early, "answered"), 1.0);
        assert_eq!(broken(&*early), [""; 0]);
    }
}

#[test]
fn a_lost_map_completion_is_resent_to_an_early_reduce() {
    let world = recorded(&json!({ "settings": { "early_shuffle": true },
        "script": [{ "do": "omit", "node": 0, "kinds": ["moved"] }] }));
    assert_eq!(metric(&*world, "answered"), 1.0);
    assert_eq!(broken(&*world), [""; 0]);
}

#[test]
fn reports_give_replicas_and_tasks() {
    let world = recorded(&json!({ "until_ms": 650,
        "settings": { "blocks": 2, "replication": 2, "placement": "in-turn" } }));
    let namenode = json!({
        "active": true, "epoch": 1, "safe_mode": false, "edit_log_entries": 3,
        "live_datanodes": [1, 2, 3, 4], "under_replicated_blocks": [],
        "blocks": [{ "block": 1, "replicas": [1, 2], "racks": [1] },
            { "block": 2, "replicas": [2, 3], "racks": [1, 2] }],
        "jobs": [{ "client": 5, "maps": 2, "maps_done": 0, "reduces": 2, "reduces_done": 0 }],
    });
    assert_eq!(state(&*world, 0), namenode);
    let datanode = json!({ "rack": 1, "blocks": [1, 2], "corrupted_blocks": [], "completed_tasks": 0,
        "running_tasks": [{ "type": "map", "task": 2, "attempt": 1, "progress": 0.5 }] });
    assert_eq!(state(&*world, 2), datanode);
    assert_eq!(state(&*world, 5)["word_counts"], Value::Null);
}

#[test]
fn a_job_that_outlasts_six_job_timeouts_returns_its_result() {
    let world = recorded(&json!({ "cast": { "standbys": 1 }, "until_ms": 200_000,
        "settings": { "standby": "pair", "map_ms": 20_000 } }));
    assert_eq!(state(&*world, 6)["completed_jobs"], 1);
    assert_eq!(rule_times(&*world, "split").len(), 1);
    assert_eq!(broken(&*world), [""; 0]);
}

#[test]
fn a_restart_of_the_standby_costs_no_task() {
    for standby in ["pair", "quorum"] {
        let run = |script: Value| {
            recorded(&json!({ "cast": { "standbys": 1 }, "script": script,
                "settings": { "standby": standby, "map_ms": 3000 } }))
        };
        let restarted = run(json!([{ "at_ms": 7000, "do": "restart", "node": 1 }]));
        assert_eq!(sent(&*restarted, "register"), 4);
        assert_eq!(
            sent(&*restarted, "assign"),
            sent(&*run(json!([])), "assign")
        );
        assert_eq!(metric(&*restarted, "answered"), 1.0);
    }
}

#[test]
fn a_job_counts_the_whole_file_whichever_edits_the_standby_missed() {
    for cut in [0, 50, 250, 600, 650, 750] {
        let world = recorded(&json!({
            "cast": { "standbys": 1 }, "settings": { "standby": "pair" }, "until_ms": 60_000,
            "latency": { "model": "constant", "ms": 10 }, "script": [
            { "at_ms": cut, "do": "cut", "from": 0, "to": 1, "kinds": ["edit"], "until_ms": 1200 },
            { "at_ms": 1200, "do": "crash", "node": 0 }]
        }));
        assert_eq!(broken(&*world), [""; 0], "cut at {cut}");
        assert_eq!(metric(&*world, "answered"), 1.0, "cut at {cut}");
    }
}

#[test]
fn a_namenode_that_lost_edits_runs_the_job_only_if_it_knows_every_block() {
    for (lost, answered) in [(1, 1.0), (2, 0.0), (5, 0.0)] {
        let world = recorded(&json!({ "until_ms": 30_000, "script": [
            { "at_ms": 1000, "do": "restart", "node": 0, "keeps": "stale", "lost_writes": lost }]
        }));
        assert!(!broken(&*world).contains(&"counts"), "{lost} lost");
        assert_eq!(metric(&*world, "answered"), answered, "{lost} lost");
    }
}

#[test]
fn late_promises_do_not_activate_a_namenode_that_knows_a_newer_epoch() {
    // Node 0 asks for epoch 3 at 4.2 s. Node 1 wins epoch 4 before those promises arrive.
    let world = recorded(&json!({
        "cast": { "standbys": 1 },
        "settings": { "standby": "quorum", "failover_ms": 2000 },
        "script": [
            { "do": "slow", "to": 0, "kinds": ["promised"], "extra_ms": 3000 },
            crash(100, 0),
            crash(100, 1),
            { "at_ms": 200, "do": "restart", "node": 0 },
            { "at_ms": 2300, "do": "restart", "node": 1 },
        ],
    }));
    assert_eq!(rule_times(&*world, "take-over"), [4200.0, 4300.0, 6300.0]);
    assert!(world.now().ms() > 7300.0);
    assert!(rule_times(&*world, "step-down").is_empty());
}
