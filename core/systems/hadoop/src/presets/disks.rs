//! Presets on replica placement, disk failures and data loss.

use quorumscope_engine::declarations::preset::{Chapter, DropReason, Expect, Preset};

pub(super) const TWO_OF_THREE: Preset = Preset {
    name: "two-of-three",
    title: "Replication factor 3: two disks fail",
    chapter: Chapter::Crashes,
    story: "With a replication factor of 3, each block is on three of six DataNodes. Two DataNodes lose \
        their disks at once. Every block still has a replica and is re-replicated.",
    watch: "Blocks with only one replica left: the NameNode re-replicates them first.",
    document: r#"
{
  "protocol": "hadoop",
  "cast": {"workers": 6},
  "settings": {"placement": "in-turn"},
  "script": [{"at_ms": 4000, "do": "restart", "node": 1, "keeps": "nothing"}, {"at_ms": 4000, "do": "restart", "node": 2, "keeps": "nothing"}] }"#,
    counterpart: Some("three-of-three"),
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 2),
        drops: &[],
    },
};

pub(super) const THREE_OF_THREE: Preset = Preset {
    name: "three-of-three",
    title: "Data loss: all three replicas fail",
    chapter: Chapter::BeyondTheBound,
    story: "Three of six DataNodes lose their disks at once. Some blocks had all three replicas on \
        them, so the result is data loss.",
    watch: "Which blocks are lost, and which survive.",
    document: r#"
{
  "protocol": "hadoop",
  "cast": {"workers": 6},
  "settings": {"placement": "in-turn"},
  "script": [{"at_ms": 4000, "do": "restart", "node": 1, "keeps": "nothing"}, {"at_ms": 4000, "do": "restart", "node": 2, "keeps": "nothing"}, {"at_ms": 4000, "do": "restart", "node": 3, "keeps": "nothing"}] }"#,
    counterpart: Some("two-of-three"),
    expects: Expect {
        breaks: &["durable", "readable"],
        answered: (0, 0),
        view: (0, 2),
        drops: &[],
    },
};

pub(super) const RACK: Preset = Preset {
    name: "rack-goes-dark",
    title: "Rack failure with rack awareness",
    chapter: Chapter::Crashes,
    story: "A rack fails, and five of ten DataNodes crash with it. Thanks to rack awareness, every \
        block has a replica in the other rack.",
    watch: "All 100 blocks stay available.",
    document: r#"
{
  "protocol": "hadoop",
  "cast": {"workers": 10},
  "latency": {"model": "constant", "ms": 2},
  "until_ms": 12000,
  "settings": {"blocks": 100, "map_ms": 100, "placement": "rack-aware"},
  "script": [{"at_ms": 5000, "do": "crash", "node": 1}, {"at_ms": 5000, "do": "crash", "node": 2}, {"at_ms": 5000, "do": "crash", "node": 3}, {"at_ms": 5000, "do": "crash", "node": 4}, {"at_ms": 5000, "do": "crash", "node": 5}] }"#,
    counterpart: Some("rack-goes-dark-random"),
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 2),
        drops: &[DropReason::Crashed],
    },
};

pub(super) const RACK_RANDOM: Preset = Preset {
    name: "rack-goes-dark-random",
    title: "Rack failure with random placement",
    chapter: Chapter::BeyondTheBound,
    story: "A rack with five of ten DataNodes fails. With random placement, on average one block in \
        twelve has all three replicas in that rack.",
    watch: "Blocks that are unavailable while the rack is down.",
    document: r#"
{
  "protocol": "hadoop",
  "cast": {"workers": 10},
  "latency": {"model": "constant", "ms": 2},
  "until_ms": 12000,
  "settings": {"blocks": 100, "map_ms": 100, "placement": "random"},
  "script": [{"at_ms": 5000, "do": "crash", "node": 1}, {"at_ms": 5000, "do": "crash", "node": 2}, {"at_ms": 5000, "do": "crash", "node": 3}, {"at_ms": 5000, "do": "crash", "node": 4}, {"at_ms": 5000, "do": "crash", "node": 5}] }"#,
    counterpart: Some("rack-goes-dark"),
    expects: Expect {
        breaks: &["readable"],
        answered: (1, 1),
        view: (0, 2),
        drops: &[DropReason::Crashed],
    },
};

pub(super) const RACK_RETURNS: Preset = Preset {
    name: "rack-returns",
    title: "Rack awareness after a partition",
    chapter: Chapter::BeyondTheBound,
    story: "A partition cuts off the second rack, so the job writes all replicas to the first. When it \
        heals, rack awareness copies each block to the second rack, and deletes the surplus replica \
        in the first. Then the first rack fails, and every block is still available.",
    watch: "The Blocks chart after 9 s: one replica of each block moves to the second rack.",
    document: r#"
{
  "protocol": "hadoop",
  "cast": {"workers": 6},
  "latency": {"model": "constant", "ms": 20},
  "until_ms": 13000,
  "settings": {"blocks": 3, "reduces": 1},
  "script": [{"at_ms": 0, "do": "partition", "groups": [[0, 1, 2, 3, 7], [4, 5, 6]], "until_ms": 9000}, {"at_ms": 12000, "do": "crash", "node": 1}, {"at_ms": 12000, "do": "crash", "node": 2}, {"at_ms": 12000, "do": "crash", "node": 3}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 2),
        drops: &[],
    },
};

pub(super) const TEN: Preset = Preset {
    name: "ten-at-once",
    title: "Correlated failure with random placement",
    chapter: Chapter::BeyondTheBound,
    story: "A correlated failure wipes the disks of 10 of 40 DataNodes. With random placement of 800 \
        blocks, some blocks have all three replicas on those ten.",
    watch: "Only a few blocks are lost, but the job cannot finish without them.",
    document: r#"
{
  "protocol": "hadoop",
  "cast": {"workers": 40},
  "latency": {"model": "constant", "ms": 1},
  "until_ms": 12000,
  "settings": {"blocks": 800, "map_ms": 100, "store_ms": 0, "placement": "random"},
  "script": [{"at_ms": 8000, "do": "restart", "node": 1, "keeps": "nothing"}, {"at_ms": 8000, "do": "restart", "node": 2, "keeps": "nothing"}, {"at_ms": 8000, "do": "restart", "node": 5, "keeps": "nothing"}, {"at_ms": 8000, "do": "restart", "node": 8, "keeps": "nothing"}, {"at_ms": 8000, "do": "restart", "node": 12, "keeps": "nothing"}, {"at_ms": 8000, "do": "restart", "node": 17, "keeps": "nothing"}, {"at_ms": 8000, "do": "restart", "node": 21, "keeps": "nothing"}, {"at_ms": 8000, "do": "restart", "node": 26, "keeps": "nothing"}, {"at_ms": 8000, "do": "restart", "node": 30, "keeps": "nothing"}, {"at_ms": 8000, "do": "restart", "node": 35, "keeps": "nothing"}] }"#,
    counterpart: Some("ten-at-once-in-turn"),
    expects: Expect {
        breaks: &["durable", "readable"],
        answered: (0, 0),
        view: (0, 2),
        drops: &[],
    },
};

pub(super) const TEN_IN_TURN: Preset = Preset {
    name: "ten-at-once-in-turn",
    title: "Correlated failure with round-robin placement",
    chapter: Chapter::Crashes,
    story: "The same correlated failure of 10 of 40 DataNodes. Round-robin placement puts each block on \
        three neighbours, so there are only 40 replica sets (copysets). None lies entirely within \
        the ten.",
    watch: "The same disks fail, but no data is lost.",
    document: r#"
{
  "protocol": "hadoop",
  "cast": {"workers": 40},
  "latency": {"model": "constant", "ms": 1},
  "until_ms": 12000,
  "settings": {"blocks": 800, "map_ms": 100, "store_ms": 0, "placement": "in-turn"},
  "script": [{"at_ms": 8000, "do": "restart", "node": 1, "keeps": "nothing"}, {"at_ms": 8000, "do": "restart", "node": 2, "keeps": "nothing"}, {"at_ms": 8000, "do": "restart", "node": 5, "keeps": "nothing"}, {"at_ms": 8000, "do": "restart", "node": 8, "keeps": "nothing"}, {"at_ms": 8000, "do": "restart", "node": 12, "keeps": "nothing"}, {"at_ms": 8000, "do": "restart", "node": 17, "keeps": "nothing"}, {"at_ms": 8000, "do": "restart", "node": 21, "keeps": "nothing"}, {"at_ms": 8000, "do": "restart", "node": 26, "keeps": "nothing"}, {"at_ms": 8000, "do": "restart", "node": 30, "keeps": "nothing"}, {"at_ms": 8000, "do": "restart", "node": 35, "keeps": "nothing"}] }"#,
    counterpart: Some("ten-at-once"),
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 2),
        drops: &[],
    },
};

pub(super) const BAD_BLOCK: Preset = Preset {
    name: "bad-block",
    title: "A corrupted replica",
    chapter: Chapter::Omissions,
    story: "A block is corrupted on its way to the last DataNode of its pipeline, which here does \
        not verify it. The corrupted replica is stored. The block's checksum reveals the error when \
        it is read.",
    watch: "The corrupted replica in the Blocks chart.",
    document: r#"
{
  "protocol": "hadoop",
  "latency": {"model": "constant", "ms": 20},
  "settings": {"placement": "in-turn", "slots": 2, "unverified_writes": true},
  "script": [{"do": "omit", "node": 1, "direction": "receive", "cause": "corruption", "checksum": false, "kinds": ["block"], "at_ms": 400, "until_ms": 500}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 2),
        drops: &[],
    },
};
