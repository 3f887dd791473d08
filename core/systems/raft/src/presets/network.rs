//! Presets on partitions and message loss.

use quorumscope_engine::declarations::preset::{Chapter, DropReason, Expect, Preset};

const CUT: Expect = Expect {
    breaks: &[],
    answered: (0, 0),
    view: (0, u32::MAX),
    drops: &[DropReason::Partition],
};

pub(super) const TWO_LEADERS: Preset = Preset {
    name: "leaders-of-two-terms",
    title: "Network partition: two leaders, two terms",
    chapter: Chapter::Partitions,
    story: "A network partition leaves the leader, server 0, in a minority with server 1. It still \
        appends entries but cannot commit them. The other three elect a leader in a later term. \
        When the partition heals, the uncommitted entries are overwritten, and clients retry with \
        the new leader.",
    watch: "Two leaders at the same time. Only the one with a majority can commit.",
    document: r#"
{
  "protocol": "raft",
  "clients": 2,
  "settings": {"timeouts_ms": [400, 600, 800, 1000, 1200]},
  "workload": {"requests": 10},
  "script": [
    {"at_ms": 1500, "until_ms": 4000, "do": "partition", "groups": [[0, 1], [2, 3, 4]]}] }"#,
    counterpart: None,
    expects: Expect {
        answered: (20, 20),
        ..CUT
    },
};

pub(super) const STALE_READ: Preset = Preset {
    name: "a-leader-that-was",
    title: "Stale read from a deposed leader",
    chapter: Chapter::BeyondTheBound,
    story: "Here leaders serve reads from their local state. A partition isolates the leader, server 0, \
        with one client. The others elect a new leader, which commits a write. Server 0 still \
        returns the old value: this stale read violates linearizability.",
    watch: "The read at 4500 ms returns a value that was overwritten a second earlier.",
    document: r#"
{
  "protocol": "raft",
  "clients": 2,
  "settings": {"timeouts_ms": [400, 600, 800, 1000, 1200], "reads": "local"},
  "workload": {"requests": 0},
  "script": [
    {"at_ms": 600, "do": "request", "client": 5, "read": false},
    {"at_ms": 800, "do": "request", "client": 6, "read": true},
    {"at_ms": 1000, "until_ms": 5000, "do": "partition", "groups": [[0, 6], [1, 2, 3, 4, 5]]},
    {"at_ms": 2500, "do": "request", "client": 5, "read": false},
    {"at_ms": 4500, "do": "request", "client": 6, "read": true}] }"#,
    counterpart: Some("do-i-still-lead"),
    expects: Expect {
        breaks: &["linearizable"],
        answered: (4, 4),
        ..CUT
    },
};

pub(super) const READ_INDEX: Preset = Preset {
    name: "do-i-still-lead",
    title: "ReadIndex: linearizable reads",
    chapter: Chapter::Partitions,
    story: "The same partition, with ReadIndex: a leader serves a read only after a majority confirms \
        its leadership. Server 0 reaches no majority, so its client waits until the partition heals \
        and then reads the new value.",
    watch: "The round of heartbeats between a read request and its reply.",
    document: r#"
{
  "protocol": "raft",
  "clients": 2,
  "settings": {"timeouts_ms": [400, 600, 800, 1000, 1200], "reads": "index"},
  "workload": {"requests": 0},
  "script": [
    {"at_ms": 600, "do": "request", "client": 5, "read": false},
    {"at_ms": 800, "do": "request", "client": 6, "read": true},
    {"at_ms": 1000, "until_ms": 5000, "do": "partition", "groups": [[0, 6], [1, 2, 3, 4, 5]]},
    {"at_ms": 2500, "do": "request", "client": 5, "read": false},
    {"at_ms": 4500, "do": "request", "client": 6, "read": true}] }"#,
    counterpart: None,
    expects: Expect {
        answered: (4, 4),
        ..CUT
    },
};

pub(super) const DISRUPTIVE_SERVER: Preset = Preset {
    name: "back-with-a-later-term",
    title: "A disruptive server rejoins",
    chapter: Chapter::Partitions,
    story: "A partition isolates server 4. It times out again and again, and increments its term each \
        time. It rejoins as a disruptive server: its higher term forces a healthy leader to step \
        down.",
    watch: "What the other servers do when they see the higher term.",
    document: r#"
{
  "protocol": "raft",
  "workload": {"requests": 12},
  "settings": {"timeouts_ms": [400, 900, 1000, 1100, 500]},
  "script": [
    {"at_ms": 1000, "until_ms": 4000, "do": "partition", "groups": [[0, 1, 2, 3], [4]]}] }"#,
    counterpart: None,
    expects: Expect {
        answered: (12, 12),
        ..CUT
    },
};

pub(super) const PRE_VOTE: Preset = Preset {
    name: "ask-before-you-stand",
    title: "PreVote prevents disruption",
    chapter: Chapter::Partitions,
    story: "The same partition, with PreVote: a server increments its term only if a majority would \
        vote for it. Server 4 rejoins with its term unchanged, and the leader stays in place.",
    watch: "Server 4 sends PreVote again and again, but its term stays the same.",
    document: r#"
{
  "protocol": "raft",
  "workload": {"requests": 12},
  "settings": {"timeouts_ms": [400, 900, 1000, 1100, 500], "pre_vote": true},
  "script": [
    {"at_ms": 1000, "until_ms": 4000, "do": "partition", "groups": [[0, 1, 2, 3], [4]]}] }"#,
    counterpart: None,
    expects: Expect {
        answered: (12, 12),
        ..CUT
    },
};

pub(super) const LOSSY: Preset = Preset {
    name: "every-fifth-is-lost",
    title: "Log replication with 20% message loss",
    chapter: Chapter::Omissions,
    story: "Omission failures cause 20% message loss. The leader retransmits unacknowledged entries. A \
        follower that misses several heartbeats in a row starts an election.",
    watch: "Followers' logs fall behind briefly, then catch up.",
    document: r#"
{
  "protocol": "raft",
  "workload": {"requests": 10},
  "until_ms": 30000,
  "settings": {"client_timeout_ms": 400},
  "script": [{"do": "omit", "per_mille": 200}] }"#,
    counterpart: None,
    expects: Expect {
        answered: (10, 10),
        drops: &[DropReason::RouterQueueOverflow],
        ..CUT
    },
};

pub(super) const CHECK_QUORUM: Preset = Preset {
    name: "a-leader-that-hears-nobody",
    title: "CheckQuorum: an isolated leader steps down",
    chapter: Chapter::Partitions,
    story: "With CheckQuorum, a leader that loses contact with a majority steps down. Servers also \
        ignore RequestVote while they have a live leader: server 4 times out needlessly at 1000 ms \
        and gets no votes from the others.",
    watch: "The failed election of server 4 at 1000 ms, and server 0 soon after the partition begins.",
    document: r#"
{
  "protocol": "raft",
  "workload": {"requests": 12},
  "settings": {"timeouts_ms": [400, 600, 800, 1000, 1200], "check_quorum": true},
  "script": [
    {"at_ms": 1000, "do": "time-out", "node": 4},
    {"at_ms": 2000, "until_ms": 5000, "do": "partition", "groups": [[0], [1, 2, 3, 4]]}] }"#,
    counterpart: None,
    expects: Expect {
        answered: (12, 12),
        ..CUT
    },
};
