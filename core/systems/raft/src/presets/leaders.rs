//! Presets on leader election, timeouts and crashes.

use quorumscope_engine::declarations::preset::{Chapter, DropReason, Expect, Preset};

const GOES_WELL: Expect = Expect {
    breaks: &[],
    answered: (5, 5),
    view: (0, u32::MAX),
    drops: &[],
};

pub(super) const ONE_LOG: Preset = Preset {
    name: "one-leader-one-log",
    title: "Leader election and log replication",
    chapter: Chapter::Normal,
    story: "All servers start as followers. The first to time out starts a leader election for a new \
        term, and wins with a majority of votes. Then log replication begins: the leader orders all \
        commands and sends them to its followers.",
    watch: "The first election, then each command as it is replicated to all five logs.",
    document: r#"
{
  "protocol": "raft" }"#,
    counterpart: None,
    expects: GOES_WELL,
};

pub(super) const FAILOVER: Preset = Preset {
    name: "raft-failover",
    title: "Election, replication and failover",
    chapter: Chapter::Crashes,
    story: "Server 0 wins the first leader election, replicates a command and crashes. Server 1 \
        times out next, and becomes the leader of term 2. When server 0 restarts, it follows \
        the new leader and catches up.",
    watch: "The timeout bars: the first one to run out starts an election.",
    document: r#"
{
  "protocol": "raft",
  "latency": {"model": "uniform", "min_ms": 22, "max_ms": 30},
  "settings": {"election_min_ms": 150, "election_max_ms": 300, "heartbeat_ms": 60,
    "client_timeout_ms": 200, "timeouts_ms": [150, 200, 240, 270, 300]},
  "workload": {"requests": 0},
  "script": [
    {"at_ms": 190, "do": "request"},
    {"at_ms": 380, "do": "crash", "node": 0},
    {"at_ms": 480, "do": "request"},
    {"at_ms": 850, "do": "request"},
    {"at_ms": 1100, "do": "restart", "node": 0}] }"#,
    counterpart: None,
    expects: Expect {
        answered: (3, 3),
        drops: &[DropReason::Crashed],
        ..GOES_WELL
    },
};

pub(super) const LEADER_CRASHES: Preset = Preset {
    name: "the-leader-crashes",
    title: "The leader crashes: a new election",
    chapter: Chapter::Crashes,
    story: "The leader, server 0, crashes, and its heartbeats stop. Server 1 has the shortest election \
        timeout of the others and wins the new election. Server 0 restarts as a follower and \
        catches up.",
    watch: "How long the cluster has no leader, and what the old leader does after its restart.",
    document: r#"
{
  "protocol": "raft",
  "settings": {"timeouts_ms": [400, 600, 800, 1000, 1200]},
  "workload": {"requests": 12},
  "script": [
    {"at_ms": 1500, "do": "crash", "node": 0},
    {"at_ms": 4000, "do": "restart", "node": 0}] }"#,
    counterpart: None,
    expects: Expect {
        answered: (12, 12),
        drops: &[DropReason::Crashed],
        ..GOES_WELL
    },
};

pub(super) const TWO_OF_FIVE: Preset = Preset {
    name: "two-of-five-are-down",
    title: "Two of five crash: a majority remains",
    chapter: Chapter::Crashes,
    story: "Two followers crash. The leader and the other two are still a majority, so commands keep \
        committing: 2f + 1 servers tolerate f crashes.",
    watch: "Entries commit as soon as three servers store them.",
    document: r#"
{
  "protocol": "raft",
  "settings": {"timeouts_ms": [400, 600, 800, 1000, 1200]},
  "workload": {"requests": 10},
  "script": [
    {"at_ms": 1500, "do": "crash", "node": 3},
    {"at_ms": 1500, "do": "crash", "node": 4}] }"#,
    counterpart: None,
    expects: Expect {
        answered: (10, 10),
        drops: &[DropReason::Crashed],
        ..GOES_WELL
    },
};

pub(super) const THREE_OF_FIVE: Preset = Preset {
    name: "three-of-five-are-down",
    title: "Three of five crash: no majority",
    chapter: Chapter::BeyondTheBound,
    story: "Three servers crash, including the leader. The other two keep starting elections, but two \
        votes are not a majority. The cluster stays safe but is unavailable until a third server \
        restarts.",
    watch: "Terms without a leader, until the restart at 6000 ms.",
    document: r#"
{
  "protocol": "raft",
  "settings": {"timeouts_ms": [400, 600, 800, 1000, 1200]},
  "workload": {"requests": 10},
  "script": [
    {"at_ms": 1500, "do": "crash", "node": 0},
    {"at_ms": 1500, "do": "crash", "node": 1},
    {"at_ms": 1500, "do": "crash", "node": 2},
    {"at_ms": 6000, "do": "restart", "node": 2}] }"#,
    counterpart: None,
    expects: Expect {
        answered: (10, 10),
        drops: &[DropReason::Crashed],
        ..GOES_WELL
    },
};

pub(super) const IDENTICAL_TIMEOUTS: Preset = Preset {
    name: "all-lose-patience-at-once",
    title: "Split vote: identical election timeouts",
    chapter: Chapter::Timing,
    story: "Every election timeout is exactly 500 ms. All servers become candidates at once, and each \
        votes for itself. This split vote repeats in every term, so no leader is ever elected.",
    watch: "Five candidates in every term, with one vote each.",
    document: r#"
{
  "protocol": "raft",
  "latency": {"model": "constant", "ms": 20},
  "settings": {"election_min_ms": 500, "election_max_ms": 500} }"#,
    counterpart: None,
    expects: Expect {
        answered: (0, 0),
        ..GOES_WELL
    },
};

pub(super) const RANDOMIZED_TIMEOUTS: Preset = Preset {
    name: "a-little-chance",
    title: "Randomized election timeouts",
    chapter: Chapter::Timing,
    story: "With randomized election timeouts, each server draws a new value between 500 and 530 ms \
        every time. Split votes are still common, but eventually one candidate starts early enough \
        to win.",
    watch: "Terms that end in a split vote, and the first term with a leader.",
    document: r#"
{
  "protocol": "raft",
  "latency": {"model": "constant", "ms": 20},
  "settings": {"election_min_ms": 500, "election_max_ms": 530} }"#,
    counterpart: None,
    expects: GOES_WELL,
};

pub(super) const SLOW_FOR_ITS_TIMEOUTS: Preset = Preset {
    name: "too-impatient",
    title: "Election timeout too short for the network",
    chapter: Chapter::Timing,
    story: "Heartbeats take up to 600 ms to arrive, and the election timeout is 400 to 800 ms. \
        Followers time out although the leader is alive, and start needless elections.",
    watch: "Leaders are deposed again and again. Liveness suffers, but no committed entry is lost.",
    document: r#"
{
  "protocol": "raft",
  "latency": {"model": "uniform", "min_ms": 100, "max_ms": 600},
  "until_ms": 20000 }"#,
    counterpart: None,
    expects: Expect {
        answered: (0, 5),
        ..GOES_WELL
    },
};
