//! The presets of atomic commit.

use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

/// All presets, in the order in which the preset gallery lists them.
pub(super) const ALL: &[&Preset] = &[
    &NORMAL,
    &VOTE_NO,
    &RETRIED,
    &BLOCKED,
    &COOPERATIVE,
    &COORDINATOR_LOG,
    &PARTICIPANT_LOG,
    &BESIDE_PAXOS,
    &THREE_PHASES,
    &BACKUP_ABORTS,
    &BACKUP_COMMITS,
    &PARTITION,
];

const HOLDS: Expect = Expect {
    breaks: &[],
    answered: (0, 0),
    view: (0, u32::MAX),
    drops: &[],
};

const NORMAL: Preset = Preset {
    name: "commit-normal",
    title: "Two-phase commit",
    chapter: Chapter::Normal,
    story: "The coordinator asks three participants to vote. All vote yes, so it logs the decision to \
        commit and sends it. Two-phase commit takes three message delays until every participant has \
        decided.",
    watch: "Each participant is in doubt, and holds its locks, from its vote until the decision arrives.",
    document: r#"
{
  "protocol": "commit",
  "latency": {"model": "constant", "ms": 10} }"#,
    counterpart: None,
    expects: HOLDS,
};

const VOTE_NO: Preset = Preset {
    name: "commit-vote-no",
    title: "One no vote aborts the transaction",
    chapter: Chapter::Normal,
    story: "Participant 2 votes no. Atomic commit needs a yes vote from every participant, not from a \
        majority, so all abort.",
    watch: "Participant 2 aborts at once. The others must wait for the coordinator.",
    document: r#"
{
  "protocol": "commit",
  "latency": {"model": "constant", "ms": 10},
  "settings": {"vote_no": [2]} }"#,
    counterpart: None,
    expects: HOLDS,
};

const BLOCKED: Preset = Preset {
    name: "commit-blocked",
    title: "Blocked: the coordinator crashes",
    chapter: Chapter::Crashes,
    story: "The coordinator crashes while the yes votes are in flight. The participants are in doubt, \
        and none of them knows the decision. Two-phase commit blocks until the coordinator restarts \
        at 600 ms, finds no decision in its log, and aborts.",
    watch: "The participants hold their locks for 600 ms. Asking each other does not help.",
    document: r#"
{
  "protocol": "commit",
  "latency": {"model": "constant", "ms": 10},
  "script": [
    {"at_ms": 15, "do": "crash", "node": 0},
    {"at_ms": 600, "do": "restart", "node": 0}] }"#,
    counterpart: Some("commit-beside-paxos"),
    expects: HOLDS,
};

const COOPERATIVE: Preset = Preset {
    name: "commit-cooperative",
    title: "Cooperative termination",
    chapter: Chapter::Crashes,
    story: "The decision to commit reaches only participant 1, and the coordinator crashes. With \
        cooperative termination, the others ask their peers and learn the decision. Without it, they \
        stay blocked.",
    watch: "At 260 ms, participants 2 and 3 ask for the decision.",
    document: r#"
{
  "protocol": "commit",
  "latency": {"model": "constant", "ms": 10},
  "until_ms": 2000,
  "script": [
    {"at_ms": 20, "do": "cut", "from": 0, "to": 2, "kinds": ["commit"], "until_ms": 21},
    {"at_ms": 20, "do": "cut", "from": 0, "to": 3, "kinds": ["commit"], "until_ms": 21},
    {"at_ms": 25, "do": "crash", "node": 0}] }"#,
    counterpart: None,
    expects: HOLDS,
};

const COORDINATOR_LOG: Preset = Preset {
    name: "commit-coordinator-log",
    title: "Recovery from the coordinator's log",
    chapter: Chapter::Crashes,
    story: "The decision to commit reaches only participant 1, and the coordinator crashes. It wrote the \
        decision to stable storage first, so after its restart it sends the same decision again.",
    watch: "The coordinator's log survives the crash.",
    document: r#"
{
  "protocol": "commit",
  "latency": {"model": "constant", "ms": 10},
  "script": [
    {"at_ms": 20, "do": "cut", "from": 0, "to": 2, "kinds": ["commit"], "until_ms": 21},
    {"at_ms": 20, "do": "cut", "from": 0, "to": 3, "kinds": ["commit"], "until_ms": 21},
    {"at_ms": 25, "do": "crash", "node": 0},
    {"at_ms": 100, "do": "restart", "node": 0}] }"#,
    counterpart: None,
    expects: HOLDS,
};

const PARTICIPANT_LOG: Preset = Preset {
    name: "commit-participant-log",
    title: "Recovery from a participant's log",
    chapter: Chapter::Crashes,
    story: "Participant 2 crashes after its yes vote and misses the decision. Its vote is on stable \
        storage, so after its restart it is still in doubt, and asks instead of aborting.",
    watch: "Participant 2 restarts in doubt at 50 ms.",
    document: r#"
{
  "protocol": "commit",
  "latency": {"model": "constant", "ms": 10},
  "script": [
    {"at_ms": 15, "do": "crash", "node": 2},
    {"at_ms": 50, "do": "restart", "node": 2}] }"#,
    counterpart: None,
    expects: HOLDS,
};

const BESIDE_PAXOS: Preset = Preset {
    name: "commit-beside-paxos",
    title: "2PC and Paxos without their coordinator",
    chapter: Chapter::Crashes,
    story: "The coordinator crashes for good at 15 ms, and so does the Paxos proposer beside it. \
        Two-phase commit blocks, because only the coordinator may decide. In Paxos, a second \
        proposer gets a value chosen by a majority of the acceptors.",
    watch: "From 250 ms on, the second proposer completes a ballot. The participants stay in doubt.",
    document: r#"
{
  "protocol": "commit",
  "latency": {"model": "constant", "ms": 10},
  "until_ms": 1000,
  "script": [
    {"at_ms": 15, "do": "crash", "node": 0}] }"#,
    counterpart: Some("commit-blocked"),
    expects: Expect {
        breaks: &["termination"],
        ..HOLDS
    },
};

const THREE_PHASES: Preset = Preset {
    name: "commit-3pc",
    title: "Three-phase commit",
    chapter: Chapter::Normal,
    story: "Three-phase commit adds a precommit round between the votes and the decision. No node \
        commits before every running participant knows that all voted yes. This takes five message \
        delays instead of three.",
    watch: "The participants pass through the phase precommitted.",
    document: r#"
{
  "protocol": "commit",
  "latency": {"model": "constant", "ms": 10},
  "settings": {"phases": 3} }"#,
    counterpart: None,
    expects: HOLDS,
};

const BACKUP_ABORTS: Preset = Preset {
    name: "commit-3pc-abort",
    title: "Three-phase commit: a backup aborts",
    chapter: Chapter::Crashes,
    story: "The coordinator crashes while the yes votes are in flight. Participant 1 takes over and \
        finds no participant precommitted. So no node can have committed, and it is safe to abort.",
    watch: "At 260 ms, participant 1 collects the phases of the others.",
    document: r#"
{
  "protocol": "commit",
  "latency": {"model": "constant", "ms": 10},
  "settings": {"phases": 3},
  "script": [
    {"at_ms": 15, "do": "crash", "node": 0}] }"#,
    counterpart: None,
    expects: HOLDS,
};

const BACKUP_COMMITS: Preset = Preset {
    name: "commit-3pc-takeover",
    title: "Three-phase commit: a backup commits",
    chapter: Chapter::Crashes,
    story: "The precommit reaches only participant 1, and the coordinator crashes. Participant 1 takes \
        over, precommits the others, and commits.",
    watch: "No participant waits for the coordinator to restart.",
    document: r#"
{
  "protocol": "commit",
  "latency": {"model": "constant", "ms": 10},
  "settings": {"phases": 3},
  "script": [
    {"at_ms": 20, "do": "cut", "from": 0, "to": 2, "kinds": ["precommit"], "until_ms": 21},
    {"at_ms": 20, "do": "cut", "from": 0, "to": 3, "kinds": ["precommit"], "until_ms": 21},
    {"at_ms": 25, "do": "crash", "node": 0}] }"#,
    counterpart: Some("commit-3pc-partition"),
    expects: HOLDS,
};

const PARTITION: Preset = Preset {
    name: "commit-3pc-partition",
    title: "Three-phase commit under a network partition",
    chapter: Chapter::BeyondTheBound,
    story: "A network partition separates the coordinator and participant 1 from the others. Each side \
        takes the silence of the other for a crash. One side is precommitted and commits; the other \
        is not, and aborts.",
    watch: "Participant 1 commits at 130 ms, and participant 2 aborts at 610 ms.",
    document: r#"
{
  "protocol": "commit",
  "latency": {"model": "constant", "ms": 10},
  "settings": {"phases": 3},
  "until_ms": 1000,
  "script": [
    {"at_ms": 15, "do": "partition", "groups": [[0, 1], [2, 3]]}] }"#,
    counterpart: Some("commit-3pc-takeover"),
    expects: Expect {
        breaks: &["agreement"],
        ..HOLDS
    },
};

const RETRIED: Preset = Preset {
    name: "commit-retried",
    title: "An idempotent retry",
    chapter: Chapter::Omissions,
    story: "The acknowledgement of participant 1 is lost, so the coordinator sends its decision \
        again. Committing is idempotent: the second message changes nothing.",
    watch: "Participant 1 receives the decision twice, and ends in the same state as the others.",
    document: r#"
{
  "protocol": "commit",
  "latency": {"model": "constant", "ms": 10},
  "script": [{"until_ms": 130, "do": "omit", "node": 1, "kinds": ["ack"]}] }"#,
    counterpart: None,
    expects: HOLDS,
};
