//! The presets of Tendermint.
//!
//! Where two clients ask, the request m1 reaches validator 0 first, and m2 validator 1.

use quorumscope_engine::declarations::preset::{Chapter, DropReason, Expect, Preset};

/// All presets, in the order in which the preset gallery lists them.
pub(super) const ALL: &[&Preset] = &[
    &NORMAL,
    &PHASES,
    &ROTATION,
    &TAKEOVER,
    &DEAD_PROPOSER,
    &LOCK,
    &RESTART,
    &HIDDEN_LOCK,
    &UNLOCK,
    &SLOW_NETWORK,
    &FORK,
    &AMNESIA,
];

/// A document with one request for each client, this latency and these further fields.
macro_rules! document {
    ($ms:literal $(, $fields:expr)*) => {
        concat!(
            r#"{ "protocol": "tendermint", "latency": { "model": "constant", "ms": "#, $ms, " },",
            r#" "workload": { "requests": 1 }, "settings": { "gossip_ms": 3000 }"#,
            $(", ", $fields,)* " }"
        )
    };
}

/// The field `script` with these actions.
macro_rules! script {
    ($actions:literal) => {
        concat!(r#""script": ["#, $actions, "]")
    };
}

/// The fields of a run with two clients, in which validator 1 misses the first copy of m1.
macro_rules! two_values {
    ($($actions:expr),*) => {
        concat!(
            r#""clients": 2, "script": [{ "do": "cut", "from": 4, "to": 1, "until_ms": 1 }"#,
            $(", ", $actions,)* "]"
        )
    };
}

/// The actions by which only validator 0 decides m1, and validator 1 does not see it.
macro_rules! hidden_decision {
    () => {
        r#"{ "do": "cut", "from": 0, "to": 1 },
           { "do": "cut", "from": 0, "to": 2, "kinds": ["precommit"] },
           { "do": "cut", "from": 0, "to": 3, "kinds": ["precommit"] }"#
    };
}

/// The actions by which only validator 0 locks m1.
macro_rules! hidden_polka {
    () => {
        r#"{ "do": "cut", "from": 0, "to": 1, "until_ms": 400 },
           { "do": "cut", "from": 0, "to": 2, "kinds": ["prevote"], "until_ms": 400 },
           { "do": "cut", "from": 0, "to": 3, "kinds": ["prevote"], "until_ms": 400 }"#
    };
}

const fn answers(count: usize) -> Expect {
    Expect {
        breaks: &[],
        answered: (count, count),
        view: (0, u32::MAX),
        drops: &[],
    }
}

const NORMAL: Preset = Preset {
    name: "tendermint-normal",
    title: "One height of Tendermint",
    chapter: Chapter::Normal,
    story: "Validator 0 proposes a request. A quorum of prevotes, called a polka, makes each validator \
        lock it, and a quorum of precommits decides it.",
    watch: "The client has its result after 50 ms and 35 messages.",
    document: document!(10),
    counterpart: Some("tendermint-fork"),
    expects: answers(1),
};

const PHASES: Preset = Preset {
    name: "tendermint-phases",
    title: "Tendermint, phase by phase",
    document: r#"{ "protocol": "tendermint", "latency": { "model": "constant", "ms": 40 } }"#,
    ..ROTATION
};

const ROTATION: Preset = Preset {
    name: "tendermint-rotation",
    title: "The validators take turns",
    chapter: Chapter::Normal,
    story: "Tendermint has a rotating leader: each height has the next proposer, although nothing \
        fails. Every request needs a quorum of prevotes, and then one of precommits.",
    watch: "Validators 0, 1, 2, 3 and 0 again propose the five requests.",
    document: r#"{ "protocol": "tendermint" }"#,
    counterpart: None,
    expects: answers(5),
};

/// The loss costs no vote, so there is room for a user's traitor or crash. It spares the first two
/// proposers, whom the occasions of Byzantine behaviours need, and begins early enough to strike
/// with their two clients too.
const TAKEOVER: Preset = Preset {
    name: "tendermint-takeover",
    title: "The next proposer takes over",
    chapter: Chapter::Omissions,
    story: "Tendermint has a rotating leader. The proposal of validator 2 is lost, so its round ends in \
        votes for nil. The next round has the next proposer, and takes the same steps as any other.",
    watch: "Validator 3 proposes m3 at 1870 ms, in round 1.",
    document: r#"
{
  "protocol": "tendermint",
  "latency": { "model": "constant", "ms": 40 },
  "script": [
    { "at_ms": 600, "do": "omit", "node": 2, "kinds": ["proposal"], "until_ms": 2000 }] }"#,
    counterpart: None,
    expects: Expect {
        drops: &[DropReason::RouterQueueOverflow],
        ..answers(5)
    },
};

const DEAD_PROPOSER: Preset = Preset {
    name: "tendermint-dead-proposer",
    title: "The proposer has crashed",
    chapter: Chapter::Crashes,
    story: "No proposal comes. After a timeout the validators prevote nil and precommit nil, and after \
        another they start round 1, which has the next proposer. It needs no other kind of message.",
    watch: "Round 1 starts at 580 ms, and the client has its result at 620 ms.",
    document: document!(10, script!(r#"{ "do": "crash", "node": 0 }"#)),
    counterpart: None,
    expects: Expect {
        drops: &[DropReason::Crashed],
        ..answers(1)
    },
};

const LOCK: Preset = Preset {
    name: "tendermint-lock",
    title: "Locks protect a hidden decision",
    chapter: Chapter::Partitions,
    story: "Only validator 0 gets a quorum of precommits, and decides m1. The next proposer has not \
        seen m1, and proposes m2. Validators 2 and 3 are locked on m1, so they prevote nil.",
    watch: "Round 1 fails, and round 2 decides m1 again.",
    document: document!(10, two_values!(hidden_decision!())),
    counterpart: Some("tendermint-amnesia"),
    expects: answers(2),
};

const RESTART: Preset = Preset {
    name: "tendermint-restart",
    title: "A lock survives a restart",
    chapter: Chapter::Crashes,
    story: "Only validator 0 decides m1, and the other two that are locked on it restart. Their locks \
        are on stable storage, so they still refuse m2.",
    watch: "Validators 2 and 3 restart at 100 ms, and keep their locks.",
    document: document!(
        10,
        two_values!(
            hidden_decision!(),
            r#"{ "at_ms": 100, "do": "restart", "node": 2 }"#,
            r#"{ "at_ms": 100, "do": "restart", "node": 3 }"#
        )
    ),
    counterpart: None,
    expects: answers(2),
};

const HIDDEN_LOCK: Preset = Preset {
    name: "tendermint-hidden-lock",
    title: "A polka does not decide",
    chapter: Chapter::Partitions,
    story: "Only validator 0 sees a quorum of prevotes for m1, and locks it. The others are free, and \
        decide m2 in round 1. Had validator 0 decided on its polka, they would disagree.",
    watch: "Validator 0 is locked on m1, and decides m2.",
    document: document!(10, two_values!(hidden_polka!())),
    counterpart: None,
    expects: answers(2),
};

const UNLOCK: Preset = Preset {
    name: "tendermint-unlock",
    title: "A later polka overrides a lock",
    chapter: Chapter::Partitions,
    story: "Validator 0 locks m1 in round 0, and validator 1 locks m2 in round 1. Then validator 3 \
        crashes, so a quorum needs both. The older lock must give way to the newer polka.",
    watch: "In round 4, validator 1 refuses m1. In round 5, validator 0 prevotes for m2.",
    document: document!(
        10,
        r#""until_ms": 60000"#,
        two_values!(
            hidden_polka!(),
            r#"{ "at_ms": 700, "do": "cut", "from": 1, "to": 0, "kinds": ["prevote"], "until_ms": 1100 },
               { "at_ms": 700, "do": "cut", "from": 1, "to": 2, "kinds": ["prevote"], "until_ms": 1100 },
               { "at_ms": 700, "do": "cut", "from": 1, "to": 3, "kinds": ["prevote"], "until_ms": 1100 }"#,
            r#"{ "at_ms": 1100, "do": "crash", "node": 3 }"#
        )
    ),
    counterpart: None,
    expects: answers(2),
};

const SLOW_NETWORK: Preset = Preset {
    name: "tendermint-slow-network",
    title: "Timeouts grow until they suffice",
    chapter: Chapter::Timing,
    story: "A message takes 600 ms, but the validators wait only 400 ms for a proposal. Each round adds \
        50 ms to that timeout, until a proposal arrives in time.",
    watch: "Round 5 decides. With a timeout increment of 0, no round does.",
    document: document!(600),
    counterpart: None,
    expects: answers(1),
};

const FORK: Preset = Preset {
    name: "tendermint-fork",
    title: "Two Byzantine validators of four: a fork in one round",
    chapter: Chapter::BeyondTheBound,
    story: "The proposer and validator 1 show validator 2 a request, and validator 3 a no-op, and vote \
        for both. Two quorums of three intersect in two validators, and here both are Byzantine.",
    watch: "Validators 2 and 3 decide different values in round 0.",
    document: document!(
        10,
        script!(
            r#"{ "do": "corrupt", "node": 0, "behaviour": "two-faced", "camps": [[2], [3]] },
            { "do": "corrupt", "node": 1, "behaviour": "two-faced", "camps": [[2], [3]] }"#
        )
    ),
    counterpart: Some("tendermint-normal"),
    expects: Expect {
        breaks: &["agreement"],
        ..answers(1)
    },
};

const AMNESIA: Preset = Preset {
    name: "tendermint-amnesia",
    title: "Amnesia: a fork without a double vote",
    chapter: Chapter::BeyondTheBound,
    story: "Only validator 0 decides m1. Validators 2 and 3 are Byzantine: they ignore their locks, and \
        prevote for m2 in round 1. Neither votes twice in one round.",
    watch: "Validator 0 decides m1, and validator 1 decides m2.",
    document: document!(
        10,
        two_values!(
            hidden_decision!(),
            r#"{ "do": "corrupt", "node": 2, "behaviour": "amnesia" }"#,
            r#"{ "do": "corrupt", "node": 3, "behaviour": "amnesia" }"#
        )
    ),
    counterpart: Some("tendermint-lock"),
    expects: Expect {
        breaks: &["agreement"],
        ..answers(2)
    },
};
