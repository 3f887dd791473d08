//! Presets with Byzantine nodes within the fault threshold.

use super::{Chapter, DropReason, Expect, Preset};

pub(super) const TWO_FACED_HELD: Preset = Preset {
    name: "two-faced-held",
    title: "Equivocation by the primary",
    chapter: Chapter::Byzantine,
    story: "This is equivocation: a Byzantine primary sends conflicting PRE-PREPAREs for one sequence \
        number, one to two backups and another to the third. Any two quorums of three share an \
        honest replica, so at most one proposal commits.",
    watch: "Two conflicting PRE-PREPAREs for one sequence number; only one reaches a quorum.",
    document: r#"{ "nodes": 4,
  "script": [
    { "do": "corrupt", "node": 0, "behaviour": "two-faced", "camps": [[1, 2], [3]] }] }"#,
    counterpart: Some("three-replicas"),
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, u32::MAX),
        drops: &[],
    },
};

pub(super) const LYING_PRIMARY: Preset = Preset {
    name: "lying-primary",
    title: "A lying primary and two rival requests",
    chapter: Chapter::Byzantine,
    story: "Two clients send one request each. The primary proposes one to two backups, and the other \
        to the third, for the same sequence number. Only one proposal gets a quorum.",
    watch: "No two honest replicas execute different requests first.",
    document: r#"{ "clients": 2,
  "latency": { "model": "constant", "ms": 40 },
  "workload": { "requests": 1 },
  "script": [{ "do": "corrupt", "node": 0, "behaviour": "two-faced", "split_clients": true }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (2, 2),
        view: (0, u32::MAX),
        drops: &[],
    },
};

pub(super) const TWO_OF_SEVEN: Preset = Preset {
    name: "two-of-seven",
    title: "Two Byzantine replicas of seven: safe",
    chapter: Chapter::Byzantine,
    story: "The primary and a backup collude: they send two groups conflicting proposals and vote for \
        both. Seven replicas tolerate f = 2, and only one group reaches the quorum of five.",
    watch: "The Byzantine replicas vote for both proposals; one proposal still lacks honest votes.",
    document: r#"{ "nodes": 7,
  "script": [
    { "do": "corrupt", "node": 0, "behaviour": "two-faced", "camps": [[2, 3, 4], [5, 6]] },
    { "do": "corrupt", "node": 1, "behaviour": "two-faced", "camps": [[2, 3, 4], [5, 6]] }] }"#,
    counterpart: Some("three-of-seven"),
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, u32::MAX),
        drops: &[],
    },
};

pub(super) const FIVE_RIGHT: Preset = Preset {
    name: "five-right",
    title: "Five replicas, quorum of four: safe",
    chapter: Chapter::Byzantine,
    story: "The primary of five replicas equivocates. With a quorum of four, any two quorums share an \
        honest replica. Neither conflicting proposal gets four votes, and a view change follows.",
    watch: "Neither proposal gets four votes. With a quorum of 2f + 1 = 3, both would commit.",
    document: r#"{ "nodes": 5,
  "script": [
    { "do": "corrupt", "node": 0, "behaviour": "two-faced", "camps": [[1, 2], [3, 4]] }] }"#,
    counterpart: Some("five-wrong"),
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (1, u32::MAX),
        drops: &[],
    },
};

pub(super) const SLOW_PRIMARY: Preset = Preset {
    name: "slow-primary",
    title: "Performance attack by a slow primary",
    chapter: Chapter::Byzantine,
    story: "A Byzantine primary delays each PRE-PREPARE by 300 ms, too little to trigger a timeout. \
        This performance attack violates neither safety nor liveness, but slows every request.",
    watch: "Response times rise sharply, and the view never changes.",
    document: r#"
{ "script": [{ "do": "corrupt", "node": 0, "behaviour": "slow-primary", "delay_ms": 300 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const WITHHELD_PROPOSALS: Preset = Preset {
    name: "withheld-proposals",
    title: "The primary ignores one backup",
    chapter: Chapter::Byzantine,
    story: "A Byzantine primary withholds all messages from one backup. The other three replicas form a \
        quorum without it. Checkpoints and state transfer let it catch up.",
    watch: "One replica learns of decisions only through checkpoints.",
    document: r#"
{ "workload": { "requests": 12, "gap_ms": 200 }, "settings": { "checkpoint_interval": 4 },
  "script": [{ "do": "corrupt", "node": 0, "behaviour": "withhold", "to": [3] }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (12, 12),
        view: (0, u32::MAX),
        drops: &[DropReason::Withheld],
    },
};

pub(super) const DOUBLE_VOTE: Preset = Preset {
    name: "double-vote",
    title: "Equivocation by a backup: a double vote",
    chapter: Chapter::Byzantine,
    story: "A Byzantine backup votes twice at every sequence number: for the proposed request and for a \
        digest that nobody proposed. Votes are counted per digest, so the second never reaches a \
        quorum.",
    watch: "A vote for an unknown digest beside every quorum.",
    document: r#"{ "script": [{ "do": "corrupt", "node": 2, "behaviour": "double-vote" }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const FALSE_ALARMS: Preset = Preset {
    name: "false-alarms",
    title: "Spurious VIEW-CHANGE messages",
    chapter: Chapter::Byzantine,
    story: "A Byzantine backup demands a view change every 400 ms although the primary works. A replica \
        joins only when f + 1 others ask, so the view stays the same.",
    watch: "VIEW-CHANGE messages that no other replica joins.",
    document: r#"{ "script": [{ "do": "corrupt", "node": 3, "behaviour": "false-view-change",
               "every_ms": 400 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const FAR_VIEW: Preset = Preset {
    name: "far-view",
    title: "A VIEW-CHANGE 1000 views ahead",
    chapter: Chapter::Byzantine,
    story: "A Byzantine backup repeatedly demands a view 1000 ahead. One replica cannot force a view \
        change. It takes f + 1, at least one of them honest, and the others then join the smallest \
        of their views.",
    watch: "VIEW-CHANGEs for views that no replica enters.",
    document: r#"{ "script": [
    { "do": "corrupt", "node": 3, "behaviour": "false-view-change", "ahead": 1000 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const IGNORED_CLIENT: Preset = Preset {
    name: "ignored-client",
    title: "Censorship: the primary ignores a client",
    chapter: Chapter::Byzantine,
    story: "A Byzantine primary serves one client and censors the other. That client broadcasts its \
        request, and the backups forward it and start a timer for it. The timer expires however \
        busy the primary is, and a view change follows.",
    watch: "Requests of one client executed while the other waits, and then view 1.",
    document: r#"{ "clients": 2, "workload": { "requests": 6, "gap_ms": 100 },
  "script": [{ "do": "corrupt", "node": 0, "behaviour": "ignored-client", "client": 5 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (12, 12),
        view: (1, 1),
        drops: &[],
    },
};

pub(super) const SKIPPED_NUMBERS: Preset = Preset {
    name: "skipped-numbers",
    title: "A sequence number above the high watermark",
    chapter: Chapter::Byzantine,
    story: "A Byzantine primary skips a million sequence numbers to exhaust them. Backups reject any \
        number above the high watermark, so the request waits for a view change. The new primary \
        starts at sequence number 1.",
    watch: "PRE-PREPAREs that no backup accepts, then sequence number 1 in view 1.",
    document: r#"{ "workload": { "requests": 2, "gap_ms": 100 },
  "script": [{ "do": "corrupt", "node": 0, "behaviour": "skipped-numbers", "ahead": 1000000 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (2, 2),
        view: (1, 1),
        drops: &[],
    },
};

pub(super) const LYING_NEW_VIEW: Preset = Preset {
    name: "lying-new-view",
    title: "An invalid NEW-VIEW is rejected",
    chapter: Chapter::Byzantine,
    story: "The primary crashes, and its successor is Byzantine: its NEW-VIEW omits prepared requests. \
        The backups recompute the list from the VIEW-CHANGE certificates, reject the NEW-VIEW and \
        move to view 2.",
    watch: "Every honest replica rejects the NEW-VIEW.",
    document: r#"{ "nodes": 7,
  "script": [
    { "do": "corrupt", "node": 1, "behaviour": "lying-new-view" },
    { "at_ms": 700, "do": "crash", "node": 0 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (2, 2),
        drops: &[DropReason::Crashed],
    },
};

pub(super) const HIDDEN_CERTIFICATE: Preset = Preset {
    name: "hidden-certificate",
    title: "A prepared certificate is hidden",
    chapter: Chapter::Byzantine,
    story: "Replica 1 misses the PRE-PREPARE. The primary crashes, and a Byzantine backup omits its \
        prepared certificate from its VIEW-CHANGE. A committed request is prepared at two honest \
        replicas, so at least one of any three VIEW-CHANGEs carries it.",
    watch: "The NEW-VIEW carries over sequence number 1, which only one of its VIEW-CHANGEs mentions.",
    document: r#"{ "latency": { "model": "constant", "ms": 10 },
  "workload": { "requests": 2, "gap_ms": 400 },
  "script": [
    { "do": "corrupt", "node": 3, "behaviour": "hiding-view-change" },
    { "do": "cut", "from": 0, "to": 1, "kinds": ["pre-prepare"] },
    { "at_ms": 200, "do": "crash", "node": 0 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (2, 2),
        view: (1, 1),
        drops: &[DropReason::Crashed],
    },
};

pub(super) const REPLAYED: Preset = Preset {
    name: "replayed",
    title: "A replay attack",
    chapter: Chapter::Byzantine,
    story: "A Byzantine primary replays each of its messages 700 ms later. The replay attack has no \
        effect: no PRE-PREPARE, vote or request is accepted twice.",
    watch: "Replayed messages that change nothing.",
    document: r#"
{ "script": [{ "do": "corrupt", "node": 0, "behaviour": "replay", "after_ms": 700 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const WRONG_STATE: Preset = Preset {
    name: "wrong-state",
    title: "State transfer from a Byzantine replica",
    chapter: Chapter::Byzantine,
    story: "After a partition, replica 3 needs a state transfer. The first replica that it asks is \
        Byzantine and sends a wrong state with a valid checkpoint certificate. The digest does not \
        match, so replica 3 asks the next one.",
    watch: "The wrong state is rejected, and another replica is asked.",
    document: r#"{ "latency": { "model": "constant", "ms": 10 },
  "workload": { "requests": 20, "gap_ms": 100 },
  "settings": { "checkpoint_interval": 2 },
  "script": [
    { "do": "corrupt", "node": 0, "behaviour": "lying-state" },
    { "until_ms": 1500, "do": "partition", "groups": [[0, 1, 2], [3]] }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (20, 20),
        view: (0, 0),
        drops: &[DropReason::Partition],
    },
};

pub(super) const WRONG_ANSWERS: Preset = Preset {
    name: "wrong-answers",
    title: "A Byzantine replica sends wrong replies",
    chapter: Chapter::Byzantine,
    story: "A Byzantine replica replies to every request with a wrong result. The client accepts a \
        result only with f + 1 matching replies, so at least one is from an honest replica.",
    watch: "One wrong reply to every request, which the client ignores.",
    document: r#"{ "script": [{ "do": "corrupt", "node": 2, "behaviour": "corrupt-reply" }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const TWO_REQUESTS: Preset = Preset {
    name: "two-requests",
    title: "A Byzantine client reuses a timestamp",
    chapter: Chapter::Byzantine,
    story: "A Byzantine client signs two different requests with one timestamp and sends each to half \
        of the replicas. The primary orders the one that it received. Execution is at most once per \
        timestamp, so all replicas execute that one and drop the other.",
    watch: "Backups forward the client's second request, but execute the first.",
    document: r#"{ "workload": { "requests": 2, "gap_ms": 100 },
  "script": [{ "do": "corrupt", "node": 4, "behaviour": "two-requests" }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (2, 2),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const UNVERIFIABLE: Preset = Preset {
    name: "unverifiable",
    title: "A Byzantine client forces view changes",
    chapter: Chapter::Byzantine,
    story: "A Byzantine client authenticates its requests so that replicas 1 and 2 cannot verify them. \
        They reject the honest primary's PRE-PREPARE, and later requests wait for a view change \
        each time. Safety holds, but the honest client is served slowly.",
    watch: "Rejected PRE-PREPAREs, and honest primaries that are replaced.",
    document: r#"{ "clients": 2, "workload": { "requests": 3, "gap_ms": 100 },
  "script": [{ "do": "corrupt", "node": 4, "behaviour": "unverifiable" }], "until_ms": 10000 }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (3, 3),
        view: (1, 100),
        drops: &[],
    },
};
