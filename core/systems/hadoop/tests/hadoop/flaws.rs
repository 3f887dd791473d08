//! Each planted flaw is caught by a property or a metric.

use super::{metric, rule_times, scenario, sent};
use quorumscope_engine::world::{World, open};
use quorumscope_hadoop::flaw;
use quorumscope_hadoop::flaw::REMOVABLE;
use quorumscope_testkit::assertions::{assert_flaw_detected, run_flaw_cases};
use quorumscope_testkit::finish;
use serde_json::{Value, json};

fn run(fields: &Value, flaw: Option<&'static str>) -> Box<dyn World> {
    let mut scenario = scenario(fields);
    scenario.flaw = flaw;
    let mut world = open(&scenario);
    world.record(true);
    finish(world.as_mut());
    world
}

/// Asserts that the property is violated with the flaw and holds without it.
fn assert_violates(flaw: &'static str, property: &str, fields: &Value) {
    assert_flaw_detected(REMOVABLE, flaw, property, &scenario(fields));
}

/// Measures `count` in a run without the flaw, and in a run with it.
fn measure_both(flaw: &'static str, fields: &Value, count: fn(&dyn World) -> f64) -> (f64, f64) {
    let rule = REMOVABLE.iter().find(|rule| rule.name == flaw);
    assert_eq!(rule, None, "a removable rule must violate a property");
    (count(&*run(fields, None)), count(&*run(fields, Some(flaw))))
}

/// A run length that lets any job finish unless it is stalled.
const LONG_MS: u32 = 600_000;

fn reducing_before_the_last_map_gives_wrong_counts(flaw: &'static str) {
    assert_violates(flaw, "counts", &json!({}));
}

fn keeping_lost_map_outputs_causes_fetch_failures(flaw: &'static str) {
    let crash = json!({ "settings": { "placement": "in-turn" },
        "script": [{ "at_ms": 3000, "do": "crash", "node": 1 }] });
    let fetch_failures = |world: &dyn World| sent(world, "fetch-failed") as f64;
    let (correct, flawed) = measure_both(flaw, &crash, fetch_failures);
    assert!(correct < flawed, "{correct} and {flawed}");
}

fn an_undetected_restart_stalls_the_job(flaw: &'static str) {
    let quick_restart = json!({ "until_ms": LONG_MS, "script": [
        { "at_ms": 1500, "do": "crash", "node": 1 }, { "at_ms": 1900, "do": "restart", "node": 1 }] });
    assert_violates(flaw, "progress", &quick_restart);
}

fn committing_both_reduce_attempts_duplicates_output(flaw: &'static str) {
    // The original attempt on the slower DataNode finishes before its speculative attempt, while
    // the job is still running.
    let slow = json!({ "settings": { "backups": "near-end", "blocks": 4, "reduces": 4, "map_ms": 100,
        "reduce_ms": 3000, "speeds_per_mille": [800, 300, 1000, 500] } });
    assert_violates(flaw, "counted-once", &slow);
}

fn shared_map_and_reduce_slots_deadlock(flaw: &'static str) {
    let crash = json!({ "until_ms": LONG_MS, "cast": { "workers": 3 },
        "settings": { "reduces": 3, "replication": 2 },
        "script": [{ "at_ms": 3300, "do": "crash", "node": 1 }] });
    assert_violates(flaw, "progress", &crash);
}

fn a_lost_task_assignment_stalls_the_job(flaw: &'static str) {
    let lost = json!({ "until_ms": LONG_MS,
        "script": [{ "do": "omit", "node": 1, "direction": "receive", "kinds": ["assign"], "until_ms": 2000 }] });
    assert_violates(flaw, "progress", &lost);
}

fn a_pipeline_without_a_timeout_forces_a_rewrite(flaw: &'static str) {
    let crash = json!({ "settings": { "placement": "in-turn" },
        "script": [{ "at_ms": 12, "do": "crash", "node": 2 }] });
    let rewrites = |world: &dyn World| rule_times(world, "elsewhere").len() as f64;
    let (correct, flawed) = measure_both(flaw, &crash, rewrites);
    assert!(correct < flawed, "{correct} and {flawed}");
}

fn skipping_safe_mode_causes_needless_replication(flaw: &'static str) {
    let restart = json!({ "latency": { "model": "uniform", "min_ms": 5, "max_ms": 40 },
        "script": [{ "at_ms": 12_000, "do": "restart", "node": 0 }] });
    let replications = |world: &dyn World| sent(world, "replicate") as f64;
    let (correct, flawed) = measure_both(flaw, &restart, replications);
    assert!(correct == 0.0 && flawed > 0.0, "{correct} and {flawed}");
}

fn persisted_locations_schedule_tasks_on_dead_nodes(flaw: &'static str) {
    let both = json!({ "script": [
        { "at_ms": 400, "do": "crash", "node": 0 }, { "at_ms": 400, "do": "crash", "node": 2 },
        { "at_ms": 3000, "do": "restart", "node": 0 }] });
    let retries = |world: &dyn World| {
        metric(world, "attempts_again")
            + rule_times(world, "alone").len() as f64
            + rule_times(world, "elsewhere").len() as f64
    };
    let (correct, flawed) = measure_both(flaw, &both, retries);
    assert!(correct < flawed, "{correct} and {flawed}");
}

fn replicas_in_one_rack_fail_together(flaw: &'static str) {
    let crashes: Vec<Value> = (1..=5)
        .map(|node| json!({ "at_ms": 9000, "do": "crash", "node": node }))
        .collect();
    let rack = json!({ "cast": { "workers": 10 }, "settings": { "blocks": 20 }, "script": crashes,
        "until_ms": 10_000 });
    assert_violates(flaw, "readable", &rack);
}

fn a_busy_datanode_without_heartbeats_is_declared_dead(flaw: &'static str) {
    let long = json!({ "settings": { "map_ms": 5000 } });
    let dead = |world: &dyn World| metric(world, "taken_for_dead");
    let (correct, flawed) = measure_both(flaw, &long, dead);
    assert!(correct == 0.0 && flawed > 0.0, "{correct} and {flawed}");
}

#[test]
fn every_planted_bug_is_caught() {
    run_flaw_cases(
        flaw::ALL,
        &[
            (
                flaw::REDUCES_EARLY,
                reducing_before_the_last_map_gives_wrong_counts,
            ),
            (
                flaw::KEEPS_LOST_MAPS,
                keeping_lost_map_outputs_causes_fetch_failures,
            ),
            (flaw::MISSES_BLINKS, an_undetected_restart_stalls_the_job),
            (
                flaw::COUNTS_BOTH,
                committing_both_reduce_attempts_duplicates_output,
            ),
            (flaw::ONE_KIND_OF_SLOT, shared_map_and_reduce_slots_deadlock),
            (flaw::WAITS_FOR_EVER, a_lost_task_assignment_stalls_the_job),
            (
                flaw::PATIENT_PIPELINE,
                a_pipeline_without_a_timeout_forces_a_rewrite,
            ),
            (
                flaw::MENDS_AT_ONCE,
                skipping_safe_mode_causes_needless_replication,
            ),
            (
                flaw::PLACES_ON_DISK,
                persisted_locations_schedule_tasks_on_dead_nodes,
            ),
            (flaw::ONE_RACK, replicas_in_one_rack_fail_together),
            (
                flaw::SILENT_AT_WORK,
                a_busy_datanode_without_heartbeats_is_declared_dead,
            ),
        ],
    );
}
