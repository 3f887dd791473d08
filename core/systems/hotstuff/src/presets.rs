//! The presets of HotStuff.

use quorumscope_engine::declarations::preset::{Chapter, DropReason, Expect, Preset};

/// All presets, in the order in which the preset gallery lists them.
pub(super) const ALL: &[&Preset] = &[
    &PHASES,
    &NORMAL,
    &BASIC,
    &CHAINED,
    &PIPELINE,
    &UPLINK,
    &DEAD_LEADER,
    &NEVER_FOUR,
    &LONE_QC,
    &HIDDEN_LOCK,
    &STALE_LEADER,
    &FORKING,
    &BROKEN_LOCKS,
    &FORK,
];

const PHASES: Preset = Preset {
    name: "hotstuff-phases",
    title: "HotStuff, phase by phase",
    document: r#"{ "protocol": "hotstuff", "latency": { "model": "constant", "ms": 40 }, "settings": { "variant": "basic" } }"#,
    ..NORMAL
};

const NORMAL: Preset = Preset {
    name: "hotstuff-normal",
    title: "Basic HotStuff",
    chapter: Chapter::Normal,
    story: "A leader proposes a block. Votes go to it alone, and it sends them on as a quorum \
        certificate (QC). After three such rounds, the block is decided.",
    watch: "The replicas never talk to each other: every round is a star around the leader.",
    document: r#"{ "protocol": "hotstuff", "settings": { "variant": "basic" } }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (6, 6),
        drops: &[],
    },
};

const CHAINED: Preset = Preset {
    name: "hotstuff-chained",
    title: "Chained HotStuff",
    chapter: Chapter::Normal,
    story: "Each leader proposes a chain of blocks. Votes go to it alone, and it sends them on as a \
        quorum certificate (QC) inside its next proposal. A block is committed once it heads a \
        three-chain.",
    watch: "A request is followed by three empty blocks, which only carry QCs. Then the next replica \
        leads.",
    document: r#"{ "protocol": "hotstuff" }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (5, 5),
        view: (21, 21),
        drops: &[],
    },
};

const BASIC: Preset = Preset {
    name: "hotstuff-basic",
    title: "Three phases of basic HotStuff",
    chapter: Chapter::Normal,
    story: "The leader collects three rounds of votes for one block, and combines each into a quorum \
        certificate (QC). The replicas never talk to each other.",
    watch: "The client has its result at 90 ms. The run takes 32 messages.",
    document: r#"
{
  "protocol": "hotstuff",
  "latency": { "model": "constant", "ms": 10 }, "workload": { "requests": 1 },
  "settings": { "variant": "basic" } }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (2, 2),
        drops: &[],
    },
};

const PIPELINE: Preset = Preset {
    name: "hotstuff-pipeline",
    title: "Four requests in a pipeline",
    chapter: Chapter::Normal,
    story: "With pipelining, each QC is the first phase of one block, the second of its parent and the \
        third of its grandparent. The leader changes in every view.",
    watch: "The results arrive at 90, 110, 130 and 150 ms: one for each view.",
    document: r#"
{
  "protocol": "hotstuff",
  "latency": { "model": "constant", "ms": 10 }, "workload": { "requests": 1 },
  "clients": 4, "settings": { "views_per_leader": 1 } }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (4, 4),
        view: (8, 8),
        drops: &[],
    },
};

/// `docs/guides/costs.md` has the sources of its parameters, and the run at full size.
const UPLINK: Preset = Preset {
    name: "hotstuff-uplink",
    title: "128 replicas at 25 Mbit/s",
    chapter: Chapter::Normal,
    story: "An experiment by Berger, Ben Toumia and Reiser (2024): one leader sends each block of 400 \
        operations, with its quorum certificate, to 127 replicas. To keep the run small, one request \
        stands for 400 operations.",
    watch: "The leader's uplink needs 0.75 s for a block of 400, which allows about 530 operations a second. \
        Turn on signature aggregation in the settings, and it needs 0.53 s.",
    document: r#"
{
  "protocol": "hotstuff", "nodes": 128, "bandwidth_mbit": 25,
  "latency": { "model": "regions", "places": ["ireland", "virginia", "oregon", "sao-paulo",
    "frankfurt", "mumbai", "tokyo", "sydney"] },
  "workload": { "requests": 8, "concurrency": 5, "gap_ms": 0, "request_bytes": 12800 },
  "settings": { "aggregate_signatures": false, "views_per_leader": 1000,
    "view_timeout_ms": 30000, "client_timeout_ms": 30000 } }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (8, 8),
        view: (12, 12),
        drops: &[],
    },
};

const DEAD_LEADER: Preset = Preset {
    name: "hotstuff-dead-leader",
    title: "The pacemaker replaces a dead leader",
    chapter: Chapter::Crashes,
    story: "The first leader has crashed. The others time out, tell each other so, and send their high \
        QCs to the next leader.",
    watch: "View 5 begins at 1020 ms, and the client has its result at 1110 ms.",
    document: r#"
{
  "protocol": "hotstuff",
  "latency": { "model": "constant", "ms": 10 }, "workload": { "requests": 1 },
  "script": [
    { "do": "crash", "node": 0 }] }"#,
    counterpart: Some("hotstuff-never-four"),
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (9, 9),
        drops: &[DropReason::Crashed],
    },
};

const NEVER_FOUR: Preset = Preset {
    name: "hotstuff-never-four",
    title: "Certificates, but never a three-chain",
    chapter: Chapter::Crashes,
    story: "The leader changes in every view, and one of the four replicas has crashed. A commit needs \
        four views in a row with live leaders, and there are only ever three.",
    watch: "Block after block is certified, but a gap breaks every chain. Set the views per leader to 4.",
    document: r#"
{
  "protocol": "hotstuff",
  "latency": { "model": "constant", "ms": 10 }, "workload": { "requests": 1 },
  "settings": { "views_per_leader": 1 },
  "script": [
    { "do": "crash", "node": 3 }] }"#,
    counterpart: Some("hotstuff-dead-leader"),
    expects: Expect {
        breaks: &["progress"],
        answered: (0, 0),
        view: (16, 16),
        drops: &[DropReason::Crashed],
    },
};

const LONE_QC: Preset = Preset {
    name: "hotstuff-lone-qc",
    title: "A QC that only the leader knows",
    chapter: Chapter::Partitions,
    story: "Replica 0 forms a quorum certificate for the first request, and is cut off before anybody \
        hears of it. The next leader proposes the other request at the same height.",
    watch: "The block of view 1 is certified at 30 ms, and orphaned all the same.",
    document: r#"
{
  "protocol": "hotstuff",
  "latency": { "model": "constant", "ms": 10 }, "workload": { "requests": 1 },
  "clients": 2, "until_ms": 2000, "settings": { "variant": "basic" },
  "script": [
    { "do": "cut", "from": 4, "to": 1, "until_ms": 5 },
    { "do": "cut", "from": 0, "to": 1 },
    { "at_ms": 25, "do": "isolate", "node": 0 }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (2, 2),
        view: (4, 4),
        drops: &[],
    },
};

const HIDDEN_LOCK: Preset = Preset {
    name: "hotstuff-hidden-lock",
    title: "Why there is a third phase",
    chapter: Chapter::Omissions,
    story: "Only replica 0 has the first QC, and the next leader does not hear from it. With three \
        phases, nobody is locked yet, so the leader need not wait for everybody: it has \
        responsiveness.",
    watch: "The result arrives at 1110 ms. With two phases, replica 0 is locked and refuses view 2, and \
        it takes 3100 ms.",
    document: r#"
{
  "protocol": "hotstuff",
  "latency": { "model": "constant", "ms": 10 }, "workload": { "requests": 1 },
  "settings": { "variant": "basic" },
  "script": [
    { "do": "cut", "from": 0, "kinds": ["pre-commit", "commit"], "until_ms": 500 },
    { "do": "cut", "from": 0, "kinds": ["timeout", "new-view"], "until_ms": 2000 },
    { "do": "corrupt", "node": 3, "behaviour": "withhold", "kinds": ["prepare-vote"] }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (3, 3),
        drops: &[DropReason::Withheld],
    },
};

const STALE_LEADER: Preset = Preset {
    name: "hotstuff-stale-leader",
    title: "Locks stop a stale proposal",
    chapter: Chapter::Byzantine,
    story: "Only replica 0 learns that the first block is committed. The next leader is Byzantine, and \
        proposes another block at the same height, without the newest quorum certificate.",
    watch: "At 1040 ms the locked replicas refuse. View 3 commits the first block everywhere.",
    document: r#"
{
  "protocol": "hotstuff",
  "latency": { "model": "constant", "ms": 10 }, "workload": { "requests": 1 },
  "settings": { "variant": "basic" },
  "script": [
    { "do": "cut", "from": 0, "kinds": ["decide"] },
    { "do": "corrupt", "node": 1, "behaviour": "fork", "depth": 1 }] }"#,
    counterpart: Some("hotstuff-broken-locks"),
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (4, 4),
        drops: &[],
    },
};

const FORKING: Preset = Preset {
    name: "hotstuff-forking",
    title: "The forking attack",
    chapter: Chapter::Byzantine,
    story: "A Byzantine leader builds on a QC that is two blocks old. That is still the replicas' lock, \
        so they vote for its block, and two blocks of correct leaders are orphaned.",
    watch: "At 70 ms, the block of view 4 abandons those of views 2 and 3. Their requests are proposed \
        again.",
    document: r#"
{
  "protocol": "hotstuff",
  "latency": { "model": "constant", "ms": 10 }, "workload": { "requests": 1 },
  "clients": 3, "settings": { "views_per_leader": 1 },
  "script": [
    { "do": "corrupt", "node": 3, "behaviour": "fork" }] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (3, 3),
        view: (16, 16),
        drops: &[],
    },
};

const BROKEN_LOCKS: Preset = Preset {
    name: "hotstuff-broken-locks",
    title: "Two replicas break their locks",
    chapter: Chapter::BeyondTheBound,
    story: "Replica 0 has committed the first block. Two Byzantine replicas ignore their locks, and form \
        a quorum certificate for another block with replica 3, which never locked.",
    watch: "Replicas 0 and 3 commit different blocks at height 1, although nobody votes twice in one \
        view.",
    document: r#"
{
  "protocol": "hotstuff",
  "latency": { "model": "constant", "ms": 10 }, "workload": { "requests": 1 },
  "settings": { "variant": "basic" },
  "script": [
    { "do": "cut", "from": 0, "kinds": ["decide"] },
    { "do": "corrupt", "node": 1, "behaviour": "fork", "depth": 1 },
    { "do": "corrupt", "node": 2, "behaviour": "fork", "depth": 1 },
    { "do": "cut", "from": 0, "to": 3, "kinds": ["commit"] }] }"#,
    counterpart: Some("hotstuff-stale-leader"),
    expects: Expect {
        breaks: &["agreement"],
        answered: (1, 1),
        view: (3, 40),
        drops: &[],
    },
};

const FORK: Preset = Preset {
    name: "hotstuff-fork",
    title: "Two chains",
    chapter: Chapter::BeyondTheBound,
    story: "Two of the four replicas equivocate. Each correct replica is shown a three-chain of its own, \
        and both chains have valid QCs.",
    watch: "At 80 ms, replicas 2 and 3 commit different blocks at height 1.",
    document: r#"
{
  "protocol": "hotstuff",
  "latency": { "model": "constant", "ms": 10 }, "workload": { "requests": 1 },
  "script": [
    { "do": "corrupt", "node": 0, "behaviour": "two-faced", "camps": [[2], [3]] },
    { "do": "corrupt", "node": 1, "behaviour": "two-faced", "camps": [[2], [3]] }] }"#,
    counterpart: Some("hotstuff-chained"),
    expects: Expect {
        breaks: &["agreement"],
        answered: (1, 1),
        view: (5, 40),
        drops: &[],
    },
};
