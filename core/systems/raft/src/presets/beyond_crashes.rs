//! Presets on faults that Raft does not tolerate: lost persistent state and Byzantine servers.

use quorumscope_engine::declarations::preset::{Chapter, DropReason, Expect, Preset};

const BREAKS: Expect = Expect {
    breaks: &[],
    answered: (0, 100),
    view: (0, u32::MAX),
    drops: &[],
};

pub(super) const LOST_VOTE: Preset = Preset {
    name: "a-vote-forgotten",
    title: "Lost persistent state: a double vote",
    chapter: Chapter::BeyondTheBound,
    story: "Raft requires votedFor to be persistent state. Server 2 votes for server 0, loses that \
        record in a restart, and votes for server 1 in the same term. The link between servers 0 \
        and 1 is down, so both become leader and commit: Election Safety is violated.",
    watch: "Two leaders in one term, and two different entries at index 1.",
    document: r#"
{
  "protocol": "raft",
  "nodes": 3,
  "clients": 2,
  "until_ms": 2000,
  "latency": {"model": "constant", "ms": 10},
  "workload": {"requests": 0},
  "settings": {
    "election_min_ms": 100000, "election_max_ms": 100000, "no_op": false, "client_timeout_ms": 200},
  "script": [
    {"at_ms": 0, "do": "cut", "from": 0, "to": 1, "both": true},
    {"at_ms": 100, "do": "time-out", "node": 0},
    {"at_ms": 125, "do": "restart", "node": 2, "keeps": "no-vote"},
    {"at_ms": 130, "do": "time-out", "node": 1},
    {"at_ms": 0, "do": "cut", "from": 4, "to": 0},
    {"at_ms": 200, "do": "request", "client": 3},
    {"at_ms": 200, "do": "request", "client": 4}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[
            "election-safety",
            "one-vote",
            "log-matching",
            "state-machine-safety",
        ],
        ..BREAKS
    },
};

pub(super) const LOST_VOTE_OF_FOUR: Preset = Preset {
    name: "a-vote-forgotten-among-four",
    title: "Quorum intersection masks a double vote",
    chapter: Chapter::Crashes,
    story: "The same double vote, with four servers. A majority is now three, so the quorum \
        intersection is at least two servers. One of them loses its vote in a restart, but the \
        other still prevents a second leader.",
    watch: "Server 1 gets too few votes in term 1.",
    document: r#"
{
  "protocol": "raft",
  "nodes": 4,
  "clients": 2,
  "until_ms": 2000,
  "latency": {"model": "constant", "ms": 10},
  "workload": {"requests": 0},
  "settings": {
    "election_min_ms": 100000, "election_max_ms": 100000, "no_op": false, "client_timeout_ms": 200},
  "script": [
    {"at_ms": 0, "do": "cut", "from": 0, "to": 1, "both": true},
    {"at_ms": 100, "do": "time-out", "node": 0},
    {"at_ms": 125, "do": "restart", "node": 2, "keeps": "no-vote"},
    {"at_ms": 130, "do": "time-out", "node": 1},
    {"at_ms": 0, "do": "cut", "from": 5, "to": 0},
    {"at_ms": 200, "do": "request", "client": 4},
    {"at_ms": 200, "do": "request", "client": 5}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["one-vote"],
        ..BREAKS
    },
};

pub(super) const EMPTY_DISK: Preset = Preset {
    name: "an-empty-disk-votes",
    title: "Disk loss violates Leader Completeness",
    chapter: Chapter::BeyondTheBound,
    story: "A command is committed on servers 0 and 2. Server 2 restarts with an empty disk, and server \
        0 crashes. The two running servers elect a leader that lacks the command, which violates \
        Leader Completeness. Its log overwrites the committed entry.",
    watch: "The client got a reply to a command that the new leader's log lacks.",
    document: r#"
{
  "protocol": "raft",
  "nodes": 3,
  "workload": {"requests": 1},
  "settings": {"timeouts_ms": [400, 600, 800]},
  "script": [
    {"at_ms": 0, "until_ms": 2000, "do": "cut", "from": 0, "to": 1, "kinds": ["append"]},
    {"at_ms": 1500, "do": "restart", "node": 2, "keeps": "nothing"},
    {"at_ms": 1510, "do": "crash", "node": 0},
    {"at_ms": 4000, "do": "request"},
    {"at_ms": 6000, "do": "restart", "node": 0}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[
            "leader-completeness",
            "committed-stays",
            "state-machine-safety",
        ],
        drops: &[DropReason::Crashed],
        ..BREAKS
    },
};

pub(super) const USURPER: Preset = Preset {
    name: "one-who-appoints-itself",
    title: "Byzantine fault: an unelected leader",
    chapter: Chapter::BeyondTheBound,
    story: "Raft does not tolerate Byzantine faults: a leader never has to prove its votes. Server 4 \
        skips the election, claims to be leader and sends its own log. The followers accept it and \
        delete committed entries.",
    watch: "Four logs lose committed entries to one Byzantine server.",
    document: r#"
{
  "protocol": "raft",
  "workload": {"requests": 10},
  "settings": {"timeouts_ms": [400, 600, 800, 1000, 1200]},
  "script": [{"at_ms": 2000, "do": "corrupt", "node": 4, "behaviour": "usurp"}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["leader-completeness", "committed-stays"],
        ..BREAKS
    },
};

pub(super) const TWO_STORIES: Preset = Preset {
    name: "a-leader-with-two-stories",
    title: "Byzantine fault: the leader equivocates",
    chapter: Chapter::BeyondTheBound,
    story: "Raft does not tolerate equivocation. Its Byzantine leader, server 0, sends every second \
        server a different entry for the same index. Entries are not signed by the client, and \
        followers do not compare them, so the logs diverge unnoticed. pBFT prevents this with its \
        prepare phase.",
    watch: "Two groups of followers apply different entries at the same index.",
    document: r#"
{
  "protocol": "raft",
  "settings": {"timeouts_ms": [400, 600, 800, 1000, 1200]},
  "script": [{"at_ms": 0, "do": "corrupt", "node": 0, "behaviour": "two-stories"}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["log-matching", "state-machine-safety"],
        ..BREAKS
    },
};

pub(super) const SAME_LIAR: Preset = Preset {
    name: "same-liar-raft-and-pbft",
    title: "Side by side: Raft and pBFT under equivocation",
    chapter: Chapter::BeyondTheBound,
    story: "Four nodes each, and on both sides a Byzantine leader sends conflicting proposals. Raft's \
        followers trust their leader and apply different entries, which violates State Machine \
        Safety. pBFT's backups first compare what they received, so only one proposal commits.",
    watch: "Raft violates safety with the first request. pBFT answers it and violates nothing.",
    document: r#"
{
  "protocol": "raft",
  "nodes": 4,
  "until_ms": 2000,
  "latency": {"model": "constant", "ms": 30},
  "workload": {"requests": 0},
  "settings": {"timeouts_ms": [70, 600, 800, 1000], "no_op": false},
  "script": [
    {"at_ms": 0, "do": "corrupt", "node": 0, "behaviour": "two-stories"},
    {"at_ms": 110, "do": "request"},
    {"at_ms": 600, "do": "request"},
    {"at_ms": 1100, "do": "request"}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["log-matching", "state-machine-safety"],
        answered: (3, 3),
        ..BREAKS
    },
};

pub(super) const FAR_TERMS: Preset = Preset {
    name: "a-term-far-ahead",
    title: "Byzantine fault: inflated terms",
    chapter: Chapter::BeyondTheBound,
    story: "Server 4 is Byzantine and replies with inflated terms, 1000 too high. Every leader that \
        sees such a term must step down, so almost nothing commits. One Byzantine server is enough \
        to stall Raft.",
    watch: "Each leader steps down after one round trip.",
    document: r#"
{
  "protocol": "raft",
  "settings": {"timeouts_ms": [400, 600, 800, 1000, 1200]},
  "script": [{"at_ms": 0, "do": "corrupt", "node": 4, "behaviour": "huge-terms"}] }"#,
    counterpart: None,
    expects: BREAKS,
};

pub(super) const FALSE_ANSWER: Preset = Preset {
    name: "one-server-is-believed",
    title: "Byzantine fault: wrong replies",
    chapter: Chapter::BeyondTheBound,
    story: "A Byzantine leader, server 0, sends the client wrong replies. A Raft client trusts a single \
        reply, so it accepts them. A pBFT client waits for f + 1 matching replies.",
    watch: "The client accepts a result that no server computed.",
    document: r#"
{
  "protocol": "raft",
  "settings": {"timeouts_ms": [400, 600, 800, 1000, 1200]},
  "script": [{"at_ms": 0, "do": "corrupt", "node": 0, "behaviour": "false-answer"}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["answer"],
        answered: (5, 5),
        ..BREAKS
    },
};
