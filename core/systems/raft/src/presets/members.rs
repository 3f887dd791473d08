//! Presets on log compaction, membership changes and leadership transfer.

use quorumscope_engine::declarations::preset::{Chapter, DropReason, Expect, Preset};

const GOES_WELL: Expect = Expect {
    breaks: &[],
    answered: (15, 15),
    view: (0, u32::MAX),
    drops: &[],
};

pub(super) const SNAPSHOT: Preset = Preset {
    name: "too-late-for-the-log",
    title: "Snapshots and log compaction",
    chapter: Chapter::Crashes,
    story: "With log compaction, each server takes a snapshot every five entries and discards the log \
        up to it. Server 4 is down so long that the entries it needs are discarded. The leader \
        sends it InstallSnapshot instead.",
    watch: "InstallSnapshot after 6000 ms, and how few entries follow it.",
    document: r#"
{
  "protocol": "raft",
  "workload": {"requests": 15, "gap_ms": 200},
  "settings": {"timeouts_ms": [400, 600, 800, 1000, 1200], "snapshot_every": 5},
  "script": [
    {"at_ms": 1000, "do": "crash", "node": 4},
    {"at_ms": 6000, "do": "restart", "node": 4}] }"#,
    counterpart: None,
    expects: Expect {
        drops: &[DropReason::Crashed],
        ..GOES_WELL
    },
};

pub(super) const GROWS: Preset = Preset {
    name: "three-become-five",
    title: "Joint consensus: from three servers to five",
    chapter: Chapter::Normal,
    story: "At 2500 ms a membership change grows the cluster from three servers to five. During joint \
        consensus, an entry needs a majority of the old three and a majority of the new five. So \
        two disjoint majorities can never both decide.",
    watch: "The two configuration entries, and how the new servers catch up.",
    document: r#"
{
  "protocol": "raft",
  "workload": {"requests": 15, "gap_ms": 200},
  "settings": {"voters": 3},
  "script": [{"at_ms": 2500, "do": "members", "members": [0, 1, 2, 3, 4]}] }"#,
    counterpart: None,
    expects: GOES_WELL,
};

pub(super) const LEADER_LEAVES: Preset = Preset {
    name: "the-leader-is-to-go",
    title: "Membership change: removing the leader",
    chapter: Chapter::Normal,
    story: "A membership change removes the leader, server 0. It leads until the new configuration is \
        committed, without counting itself in that majority, and then steps down. The other four \
        elect a new leader.",
    watch: "The leader commits a configuration that no longer includes it.",
    document: r#"
{
  "protocol": "raft",
  "workload": {"requests": 15, "gap_ms": 200},
  "settings": {"timeouts_ms": [400, 600, 800, 1000, 1200]},
  "script": [{"at_ms": 2000, "do": "members", "members": [1, 2, 3, 4]}] }"#,
    counterpart: None,
    expects: GOES_WELL,
};

pub(super) const STILL_NEEDED: Preset = Preset {
    name: "removed-leader-still-needed",
    title: "A removed leader is still needed",
    chapter: Chapter::Partitions,
    story: "A membership change removes the leader of two servers, but the new configuration does not \
        reach server 1. Server 1 still needs the vote of server 0, and its log is too short to get \
        it. So server 0 must win one more election, commit its own removal, and only then step down.",
    watch: "After 2000 ms server 0 is elected without counting its own vote. Then server 1 leads alone.",
    document: r#"
{
  "protocol": "raft",
  "nodes": 2,
  "until_ms": 15000,
  "latency": {"model": "constant", "ms": 10},
  "workload": {"requests": 0},
  "settings": {"change": "single"},
  "script": [
    {"at_ms": 100, "do": "time-out", "node": 0},
    {"at_ms": 1000, "until_ms": 2000, "do": "cut", "from": 0, "to": 1},
    {"at_ms": 1000, "do": "members", "members": [1]},
    {"at_ms": 3000, "do": "request"}] }"#,
    counterpart: None,
    expects: Expect {
        answered: (1, 1),
        ..GOES_WELL
    },
};

pub(super) const HANDS_OVER: Preset = Preset {
    name: "a-leader-hands-over",
    title: "Leadership transfer",
    chapter: Chapter::Normal,
    story: "Before it is shut down, server 0 starts a leadership transfer to server 3. Once the log of \
        server 3 is up to date, server 0 sends it TimeoutNow, and server 3 starts an election at \
        once. No server has to wait for an election timeout.",
    watch: "How briefly the cluster is without a leader.",
    document: r#"
{
  "protocol": "raft",
  "workload": {"requests": 15, "gap_ms": 200},
  "settings": {"timeouts_ms": [400, 600, 800, 1000, 1200]},
  "script": [
    {"at_ms": 2000, "do": "hand-over", "to": 3},
    {"at_ms": 2500, "do": "crash", "node": 0}] }"#,
    counterpart: None,
    expects: Expect {
        drops: &[DropReason::Crashed],
        ..GOES_WELL
    },
};

pub(super) const ONE_BY_ONE: Preset = Preset {
    name: "one-server-at-a-time",
    title: "Single-server membership changes",
    chapter: Chapter::Normal,
    story: "Single-server membership changes need no joint consensus: with one server added or removed, \
        any old and new majority overlap. The leader rejects adding two servers at once, and any \
        change before the previous one is committed.",
    watch: "Four membership changes are requested, and the leader accepts two.",
    document: r#"
{
  "protocol": "raft",
  "workload": {"requests": 15, "gap_ms": 200},
  "settings": {"voters": 3, "change": "single"},
  "script": [
    {"at_ms": 2000, "do": "members", "members": [0, 1, 2, 3, 4]},
    {"at_ms": 2500, "do": "members", "members": [0, 1, 2, 3]},
    {"at_ms": 2501, "do": "members", "members": [0, 1, 2, 3, 4]},
    {"at_ms": 3500, "do": "members", "members": [0, 1, 2, 3, 4]}] }"#,
    counterpart: None,
    expects: GOES_WELL,
};
