//! Live DataNodes that are cut off.

use quorumscope_engine::declarations::preset::{Chapter, DropReason, Expect, Preset};

pub(super) const CUT_OFF: Preset = Preset {
    name: "cut-off-but-alive",
    title: "A network partition isolates a DataNode",
    chapter: Chapter::Partitions,
    story: "A network partition isolates one DataNode for 3.4 s. It keeps working, but is declared \
        dead, and its tasks are re-executed elsewhere. When it reconnects, its results are \
        discarded.",
    watch: "A false positive: a live DataNode is declared dead.",
    document: r#"
{
  "protocol": "hadoop",
  "script": [{"at_ms": 3600, "until_ms": 7000, "do": "partition", "groups": [[1], [0, 2, 3, 4, 5]]}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 2),
        drops: &[DropReason::Partition],
    },
};

pub(super) const CANNOT_TALK: Preset = Preset {
    name: "two-cannot-talk",
    title: "A link failure during the shuffle",
    chapter: Chapter::Partitions,
    story: "A link failure separates two DataNodes, but both still reach the NameNode. In the shuffle, \
        a reduce task on one cannot fetch a map output from the other. After three fetch failures, \
        the map task is re-executed elsewhere.",
    watch: "Fetch failures for a DataNode whose heartbeats still arrive.",
    document: r#"
{
  "protocol": "hadoop",
  "settings": {"replication": 2, "placement": "in-turn"},
  "script": [{"do": "cut", "from": 1, "to": 2, "both": true, "at_ms": 3600}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 2),
        drops: &[DropReason::Partition],
    },
};

pub(super) const LONG_SILENCE: Preset = Preset {
    name: "six-hundred-and-thirty-seconds",
    title: "A heartbeat timeout of 630 seconds",
    chapter: Chapter::Timing,
    story: "A DataNode crashes. With the default heartbeat timeout of HDFS, the NameNode declares it \
        dead after 10.5 minutes. A long timeout delays recovery; a short one risks false positives.",
    watch: "For ten minutes, three DataNodes only send heartbeats.",
    document: r#"
{
  "protocol": "hadoop",
  "settings": {"heartbeat_ms": 3000, "dead_after_ms": 630000},
  "script": [{"at_ms": 3400, "do": "crash", "node": 1}],
  "until_ms": 700000 }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 2),
        drops: &[],
    },
};
