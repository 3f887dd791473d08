//! Runs that start from given logs, and figures 7 and 8 of the paper.

use quorumscope_engine::declarations::preset::{Chapter, DropReason, Expect, Preset};

const AS_PRINTED: Expect = Expect {
    breaks: &[],
    answered: (1, 1),
    view: (0, u32::MAX),
    drops: &[],
};

pub(super) const LAST_TERM: Preset = Preset {
    name: "election-restriction",
    title: "Election restriction: the last term decides",
    chapter: Chapter::Crashes,
    story: "The logs of servers 0 and 1 end in term 10, and that of server 2 in term 9. Server 2 times \
        out first, but the election restriction denies it every vote: its log is less up to date. \
        Server 0 wins term 12 and replicates the missing entry.",
    watch: "Server 2 gets no vote in term 11, and receives the entry of term 10 after 500 ms.",
    document: r#"
{
  "protocol": "raft",
  "nodes": 3,
  "until_ms": 2000,
  "latency": {"model": "constant", "ms": 10},
  "workload": {"requests": 0},
  "settings": {
    "election_min_ms": 100000, "election_max_ms": 100000, "logs": [[9, 10], [9, 10], [9]]},
  "script": [
    {"at_ms": 100, "do": "time-out", "node": 2},
    {"at_ms": 500, "do": "time-out", "node": 0},
    {"at_ms": 1000, "do": "request"}] }"#,
    counterpart: None,
    expects: AS_PRINTED,
};

pub(super) const SEVEN: Preset = Preset {
    name: "figure-7",
    title: "Figure 7: repairing inconsistent logs",
    chapter: Chapter::Crashes,
    story: "After many crashes, seven servers have inconsistent logs: some lack entries, others hold \
        uncommitted ones. Server 0 is elected in term 8. Whenever the AppendEntries consistency \
        check fails, it decrements that follower's nextIndex and retries.",
    watch: "How often each follower rejects AppendEntries. Servers 3 and 4 keep their extra entries \
        until the leader appends index 11.",
    document: r#"
{
  "protocol": "raft",
  "nodes": 7,
  "until_ms": 3000,
  "latency": {"model": "constant", "ms": 10},
  "workload": {"requests": 0},
  "settings": {
    "election_min_ms": 100000, "election_max_ms": 100000, "no_op": false,
    "logs": [1114455666, 111445566, 1114, 11144556666, 111445566677, 1114444, 11122233333]},
  "script": [
    {"at_ms": 100, "do": "time-out", "node": 0},
    {"at_ms": 1000, "do": "request"}] }"#,
    counterpart: None,
    expects: AS_PRINTED,
};

pub(super) const SEVEN_BY_TERM: Preset = Preset {
    name: "figure-7-by-terms",
    title: "Figure 7 with fast backtracking",
    chapter: Chapter::Crashes,
    story: "The same seven logs, with fast backtracking. A follower that rejects AppendEntries reports \
        the conflicting term and its first index, so the leader skips a whole term per retry.",
    watch: "No follower rejects AppendEntries more than twice.",
    document: r#"
{
  "protocol": "raft",
  "nodes": 7,
  "until_ms": 3000,
  "latency": {"model": "constant", "ms": 10},
  "workload": {"requests": 0},
  "settings": {
    "election_min_ms": 100000, "election_max_ms": 100000, "no_op": false, "by_term": true,
    "logs": [1114455666, 111445566, 1114, 11144556666, 111445566677, 1114444, 11122233333]},
  "script": [
    {"at_ms": 100, "do": "time-out", "node": 0},
    {"at_ms": 1000, "do": "request"}] }"#,
    counterpart: None,
    expects: AS_PRINTED,
};

pub(super) const EIGHT_LOST: Preset = Preset {
    name: "figure-8-overwritten",
    title: "Figure 8: on a majority, but not committed",
    chapter: Chapter::Crashes,
    story: "Raft's commit rule: a leader commits by counting copies only for entries of its own term. \
        An entry of term 2 reaches three of five servers in term 4, so it stays uncommitted. The \
        leader crashes, and server 4 is elected with an entry of a later term and overwrites it.",
    watch: "Index 2 is on three servers at 660 ms, and is overwritten after 820 ms.",
    document: r#"
{
  "protocol": "raft",
  "clients": 3,
  "until_ms": 2000,
  "latency": {"model": "constant", "ms": 10},
  "workload": {"requests": 0},
  "settings": {
    "election_min_ms": 100000, "election_max_ms": 100000, "no_op": false, "client_timeout_ms": 100000},
  "script": [
    {"at_ms": 1, "do": "time-out", "node": 4},
    {"at_ms": 100, "do": "request", "client": 5},
    {"at_ms": 200, "do": "time-out", "node": 0},
    {"at_ms": 300, "until_ms": 400, "do": "partition", "groups": [[0, 1], [2, 3, 4]]},
    {"at_ms": 300, "do": "request", "client": 6},
    {"at_ms": 400, "do": "crash", "node": 0},
    {"at_ms": 420, "do": "time-out", "node": 4},
    {"at_ms": 445, "until_ms": 500, "do": "partition", "groups": [[0, 1, 2, 3], [4]]},
    {"at_ms": 445, "do": "request", "client": 5},
    {"at_ms": 500, "do": "crash", "node": 4},
    {"at_ms": 500, "until_ms": 700, "do": "partition", "groups": [[0, 1, 2], [3, 4]]},
    {"at_ms": 510, "do": "restart", "node": 0},
    {"at_ms": 520, "do": "time-out", "node": 0},
    {"at_ms": 600, "do": "time-out", "node": 0},
    {"at_ms": 700, "do": "crash", "node": 0},
    {"at_ms": 700, "do": "restart", "node": 4},
    {"at_ms": 720, "do": "time-out", "node": 4},
    {"at_ms": 800, "do": "time-out", "node": 4}] }"#,
    counterpart: None,
    expects: Expect {
        drops: &[DropReason::Crashed, DropReason::Partition],
        ..AS_PRINTED
    },
};

pub(super) const EIGHT_KEPT: Preset = Preset {
    name: "figure-8-committed",
    title: "Figure 8: an old entry commits indirectly",
    chapter: Chapter::Crashes,
    story: "The same run until 700 ms, but the leader appends one more command before it crashes. This \
        entry is of its own term: once on three servers it is committed, which commits the old \
        entry indirectly. The election restriction now keeps server 4 from winning: its log ends in \
        an earlier term.",
    watch: "Two entries commit together, and server 4 is denied votes.",
    document: r#"
{
  "protocol": "raft",
  "clients": 3,
  "until_ms": 2000,
  "latency": {"model": "constant", "ms": 10},
  "workload": {"requests": 0},
  "settings": {
    "election_min_ms": 100000, "election_max_ms": 100000, "no_op": false, "client_timeout_ms": 100000},
  "script": [
    {"at_ms": 1, "do": "time-out", "node": 4},
    {"at_ms": 100, "do": "request", "client": 5},
    {"at_ms": 200, "do": "time-out", "node": 0},
    {"at_ms": 300, "until_ms": 400, "do": "partition", "groups": [[0, 1], [2, 3, 4]]},
    {"at_ms": 300, "do": "request", "client": 6},
    {"at_ms": 400, "do": "crash", "node": 0},
    {"at_ms": 420, "do": "time-out", "node": 4},
    {"at_ms": 445, "until_ms": 500, "do": "partition", "groups": [[0, 1, 2, 3], [4]]},
    {"at_ms": 445, "do": "request", "client": 5},
    {"at_ms": 500, "do": "crash", "node": 4},
    {"at_ms": 500, "until_ms": 800, "do": "partition", "groups": [[0, 1, 2], [3, 4]]},
    {"at_ms": 510, "do": "restart", "node": 0},
    {"at_ms": 520, "do": "time-out", "node": 0},
    {"at_ms": 600, "do": "time-out", "node": 0},
    {"at_ms": 700, "do": "request", "client": 7},
    {"at_ms": 800, "do": "crash", "node": 0},
    {"at_ms": 800, "do": "restart", "node": 4},
    {"at_ms": 820, "do": "time-out", "node": 4},
    {"at_ms": 900, "do": "time-out", "node": 4}] }"#,
    counterpart: None,
    expects: Expect {
        answered: (2, 2),
        drops: &[DropReason::Crashed, DropReason::Partition],
        ..AS_PRINTED
    },
};
