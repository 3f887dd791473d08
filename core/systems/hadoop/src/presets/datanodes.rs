//! DataNodes that crash, restart or straggle.

use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

pub(super) const DIES_MAPPING: Preset = Preset {
    name: "worker-dies-mapping",
    title: "A DataNode crashes in the map phase",
    chapter: Chapter::Crashes,
    story: "One of four DataNodes crashes in the map phase. After the 2 s heartbeat timeout, its task \
        is re-executed on another replica of the block, and its blocks are re-replicated.",
    watch: "The missing heartbeats, until the NameNode declares the DataNode dead.",
    document: r#"
{
  "protocol": "hadoop",
  "script": [{"at_ms": 3400, "do": "crash", "node": 1}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 2),
        drops: &[],
    },
};

pub(super) const DIES_REDUCING: Preset = Preset {
    name: "worker-dies-reducing",
    title: "A DataNode crashes in the reduce phase",
    chapter: Chapter::Crashes,
    story: "A DataNode crashes in the reduce phase. Its map outputs were only on its local disk, and a \
        reduce task still needs them, so its completed map tasks are re-executed.",
    watch: "Completed map tasks are re-executed; completed reduce tasks are not.",
    document: r#"
{
  "protocol": "hadoop",
  "script": [{"at_ms": 5600, "do": "crash", "node": 1}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 2),
        drops: &[],
    },
};

pub(super) const BLINKS: Preset = Preset {
    name: "worker-blinks",
    title: "A DataNode restarts before the timeout",
    chapter: Chapter::Crashes,
    story: "A DataNode crashes and restarts 400 ms later, well within the heartbeat timeout. It \
        registers again, which tells the NameNode that its tasks are lost.",
    watch: "A restart that no timeout would have detected.",
    document: r#"
{
  "protocol": "hadoop",
  "script": [{"at_ms": 4200, "do": "crash", "node": 1}, {"at_ms": 4600, "do": "restart", "node": 1}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 2),
        drops: &[],
    },
};

pub(super) const STRAGGLER: Preset = Preset {
    name: "straggler",
    title: "A straggler delays the job",
    chapter: Chapter::Timing,
    story: "One DataNode is a straggler: it runs at a fifth of normal speed. It still sends heartbeats, \
        so its tasks are not reassigned, and the whole job waits for it.",
    watch: "Three DataNodes are idle while the straggler works.",
    document: r#"
{
  "protocol": "hadoop",
  "script": [{"do": "weaken", "node": 1, "per_mille": 200}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 2),
        drops: &[],
    },
};

pub(super) const BACKED_UP: Preset = Preset {
    name: "straggler-backed-up",
    title: "Speculative execution",
    chapter: Chapter::Timing,
    story: "Once no task is waiting, speculative execution reruns the straggler's tasks on idle \
        DataNodes. The first result wins.",
    watch: "Tasks that run twice, and the slower attempts being killed.",
    document: r#"
{
  "protocol": "hadoop",
  "settings": {"backups": "near-end"},
  "script": [{"do": "weaken", "node": 1, "per_mille": 200}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 2),
        drops: &[],
    },
};

pub(super) const OLD_AND_NEW: Preset = Preset {
    name: "old-and-new-workers",
    title: "LATE scheduling in a heterogeneous cluster",
    chapter: Chapter::Timing,
    story: "In this heterogeneous cluster, two DataNodes run at full speed, one at half and one at a \
        quarter. The LATE scheduler speculatively reruns the tasks with the longest estimated time \
        left, on fast DataNodes only.",
    watch: "Which tasks get a speculative attempt, and where.",
    document: r#"
{
  "protocol": "hadoop",
  "settings": {"blocks": 16, "speeds_per_mille": [1000, 1000, 500, 250], "backups": "late"},
  "until_ms": 30000 }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 2),
        drops: &[],
    },
};
