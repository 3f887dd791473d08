//! Primary-backup replication: lost writes and split brain.

use quorumscope_engine::declarations::preset::{Chapter, DropReason, Expect, Preset};

pub(super) const ASYNCHRONOUS: Preset = Preset {
    name: "dies-with-the-primary",
    title: "Asynchronous replication loses writes",
    chapter: Chapter::BeyondTheBound,
    story: "A primary-backup store with asynchronous replication: the primary acknowledges writes at \
        once and replicates them every 300 ms. It crashes and a backup takes over. Acknowledged \
        writes that were not yet replicated are lost.",
    watch: "Acknowledged writes that the new primary never received.",
    document: r#"
{
  "protocol": "store",
  "clients": 3,
  "settings": {"mode": "primary", "ack": "one", "ship_ms": 300, "failover": "timeout", "timeout_ms": 400},
  "workload": {"requests": 20, "gap_ms": 10, "keys": 1000, "reads_per_mille": 0},
  "script": [{"at_ms": 1150, "do": "crash", "node": 0}] }"#,
    counterpart: Some("outlives-the-primary"),
    expects: Expect {
        breaks: &["kept"],
        answered: (30, 59),
        view: (1, 4),
        drops: &[DropReason::Crashed],
    },
};

pub(super) const SYNCHRONOUS: Preset = Preset {
    name: "outlives-the-primary",
    title: "Synchronous replication survives failover",
    chapter: Chapter::Crashes,
    story: "With synchronous replication, the primary acknowledges a write only once a majority stores \
        it. It crashes, and the new primary first collects the state of a majority. No acknowledged \
        write is lost, but each takes one more round trip.",
    watch: "The new primary collects the other replicas' state.",
    document: r#"
{
  "protocol": "store",
  "clients": 3,
  "settings": {"mode": "primary", "ack": "majority", "failover": "timeout", "timeout_ms": 400},
  "workload": {"requests": 20, "gap_ms": 10, "keys": 1000, "reads_per_mille": 0},
  "script": [{"at_ms": 1150, "do": "crash", "node": 0}] }"#,
    counterpart: Some("dies-with-the-primary"),
    expects: Expect {
        breaks: &[],
        answered: (30, 59),
        view: (1, 4),
        drops: &[DropReason::Crashed],
    },
};

pub(super) const SPLIT_BRAIN: Preset = Preset {
    name: "two-primaries",
    title: "Split brain: two primaries",
    chapter: Chapter::BeyondTheBound,
    story: "A network partition isolates the primary with one client, and a backup takes over on the \
        other side. Both acknowledge writes: split brain. When the partition heals, the old primary \
        steps down and discards its unreplicated writes.",
    watch: "Two primaries at once, and what happens to the old primary's writes.",
    document: r#"
{
  "protocol": "store",
  "nodes": 3,
  "clients": 2,
  "settings": {"mode": "primary", "ack": "one", "failover": "timeout", "timeout_ms": 400},
  "workload": {"requests": 100, "gap_ms": 20},
  "script": [{"at_ms": 600, "do": "partition", "groups": [[0, 3], [1, 2, 4]], "until_ms": 6000}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["fresh", "atomic"],
        answered: (150, 199),
        view: (1, 4),
        drops: &[DropReason::Partition],
    },
};
