//! The files in `tests/goldens`: transcripts of the main pBFT cases, to be read beside the paper,
//! and each preset's trace hash, verdict, reason and slowest critical path.
//!
//! After an intended change, `UPDATE_GOLDENS=1 cargo test --test it goldens::` rewrites them.

pub(crate) mod file;
pub(crate) mod systems;

use quorumscope_engine::world::open;
use quorumscope_export::link::ENGINE;
use quorumscope_systems::presets;
use quorumscope_tests::transcript::transcript;
use quorumscope_tests::{finish, read, run};
use serde_json::{Value, json};

/// Compares the transcript of a run with its golden file. Each message takes 10 ms, so that a
/// reader can count delays.
fn check(name: &str, about: &str, mut document: Value) {
    document["latency"] = json!({ "model": "constant", "ms": 10 });
    let mut world = open(&read(&document));
    world.record(true);
    finish(world.as_mut());
    let actual = format!("{about}\n\n{}", transcript(world.as_ref()));
    let changes = file::difference(name, &actual).unwrap_or_default();
    assert!(changes.is_empty(), "{changes}");
}

/// Links contain half of a trace hash, so a changed trace makes shared links report a mismatch.
#[test]
fn preset_trace_hashes_are_unchanged() {
    let hashes = presets::known().into_iter().map(|preset| {
        let world = run(&preset.scenario());
        format!("{} {:016x}\n", preset.name, world.trace_hash())
    });
    let now = format!("engine {ENGINE}\n{}", hashes.collect::<String>());
    let changes = file::difference("hashes", &now).unwrap_or_default();
    assert!(
        changes.is_empty(),
        "these runs are not what they were, and links to them will say so: {changes}\
         If that is meant, raise the version in Cargo.toml and write the hashes anew."
    );
}

/// No preset covers all of these cases, and the service draws from the random bits that an argument
/// changes.
#[test]
fn runs_with_arguments_or_concurrency_are_unchanged() {
    let call = |at_ms: u32, value: u32| json!({ "at_ms": at_ms, "do": "write", "value": value });
    let calls = json!({ "protocol": "service", "cast": { "servers": 4 },
        "settings": { "procedure": "add", "policy": "random" },
        "script": [call(10, 7), call(20, 4_000_000_000), call(30, 0)] });
    let concurrent =
        |name| json!({ "protocol": name, "workload": { "concurrency": 4, "requests": 12 } });
    for (document, hash) in [
        (calls, 0x4d8f_c074_d340_1771),
        (concurrent("pbft"), 0x71cd_2297_edb2_3888),
        (concurrent("raft"), 0xc3ef_d415_f081_a6ae),
        (concurrent("tendermint"), 0x99e0_b80b_11b1_4507),
        (concurrent("hotstuff"), 0xecf9_5ccb_01aa_881f),
    ] {
        assert_eq!(run(&read(&document)).trace_hash(), hash, "{document}");
    }
}

#[test]
fn normal_case() {
    check(
        "normal-case",
        "One request, nothing goes wrong: five delays (OSDI'99 4.1, 4.2).",
        json!({ "workload": { "requests": 1 } }),
    );
}

#[test]
fn silent_primary() {
    check(
        "silent-primary",
        "The primary says nothing: the client asks all, the backups move to view 1 (4.4).",
        json!({ "workload": { "requests": 1 }, "script": [{ "do": "silence", "node": 0 }] }),
    );
}

#[test]
fn two_faced_held() {
    check(
        "two-faced-held",
        "Of four, the primary lies: one story finds a quorum, the deceived replica catches up.",
        json!({ "workload": { "requests": 1 }, "until_ms": 1500, "script": [
            { "do": "corrupt", "node": 0, "behaviour": "two-faced" }] }),
    );
}

#[test]
fn two_faced_not_held() {
    check(
        "two-faced-not-held",
        "Of three, the primary lies: f = 0, and both stories find a quorum of two.",
        json!({ "nodes": 3, "workload": { "requests": 1 }, "script": [
            { "do": "corrupt", "node": 0, "behaviour": "two-faced" }] }),
    );
}

#[test]
fn prepared_carries_over() {
    check(
        "prepared-carries-over",
        "Prepared everywhere, committed nowhere: COMMITs are lost, and view 1 must propose the same.",
        json!({ "workload": { "requests": 1 }, "script": [
            { "do": "omit", "kinds": ["commit"], "until_ms": 1000 },
            { "at_ms": 500, "do": "crash", "node": 0 }] }),
    );
}

#[test]
fn partition_heals() {
    check(
        "partition-heals",
        "Two halves without a quorum; what they began goes on when the partition ends.",
        json!({ "workload": { "requests": 1 }, "script": [
            { "at_ms": 15, "until_ms": 2500, "do": "partition", "groups": [[0, 1, 4], [2, 3]] }] }),
    );
}

#[test]
fn stale_restart() {
    check(
        "stale-restart",
        "A backup comes back without its last writes, asks the others, and catches up (4.4).",
        json!({ "workload": { "requests": 2, "gap_ms": 100 }, "script": [
            { "at_ms": 80, "do": "restart", "node": 3, "keeps": "stale", "lost_writes": 3 }] }),
    );
}

#[test]
fn checkpoint_and_catch_up() {
    check(
        "checkpoint-and-catch-up",
        "A checkpoint every 2; a backup that was cut off takes over the state of a stable one (4.3).",
        json!({ "workload": { "requests": 4, "gap_ms": 10 },
            "settings": { "checkpoint_interval": 2, "window": 2 }, "script": [
            { "until_ms": 200, "do": "partition", "groups": [[0, 1, 2, 4], [3]] }] }),
    );
}
